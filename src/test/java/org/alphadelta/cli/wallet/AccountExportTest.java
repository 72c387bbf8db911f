package org.alphadelta.cli.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.TestVolumes;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Exports from a block store that is open, as it is in a running node. */
@Tag("slow")
class AccountExportTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  @TempDir private Path directory;

  private final Cli cli = new Cli();
  private final TestChains chains = Pairs.chains(PAIR);
  private Path home;
  private LevelBlockStore store;

  @BeforeEach
  void storesEightBlocksAndKeepsTheLastTwoStates() throws IOException {
    home = directory.resolve("home");
    HomeLayout layout = new HomeLayout(home);
    Files.createDirectories(layout.config().getParent());
    new FormatFile(layout).writeIfAbsent(new FileDisk());
    Files.writeString(layout.config(), "");
    new ChainDirectory(new FileDisk(), layout, PAIR.id()).createIfAbsent(PAIR);
    new ChainPointer(new FileDisk(), layout).pointAt(PAIR.id());
    for (int i = 1; i <= 4; i++) {
      chains.alphaBlock(
          TestChains.sign(chains.alpha, Actors.pair(1), TestChains.pay(Actors.v(5 + i), i)));
    }
    Path blocks = layout.blocks(PAIR.id(), ChainKind.ALPHA);
    try (LevelBlockStore first = LevelBlockStore.open(blocks, new Retention(1, 0, 0))) {
      chains.storeAlpha(first);
    }
    // Opening the store again turns its log into a table, which the export links to.
    store = LevelBlockStore.open(blocks);
  }

  @AfterEach
  void closesTheStore() {
    store.close();
  }

  @Test
  void genesisCreateReadsTheExportOfAHeightForAnotherNetwork() throws IOException {
    String text =
        cli.type("account export --home %s --height 7 --for-network devnet", home)
            .exitsWith(0)
            .out();
    Path out = directory.resolve("genesis");
    cli.type(
            "genesis create --generation 0 --out %s --network devnet --governor %s --accounts %s",
            out,
            new Address(NetworkId.DEVNET, Actors.v(1)),
            Files.writeString(directory.resolve("accounts.txt"), text))
        .exitsWith(0);

    SortedMap<PublicKey, Account> balances = new TreeMap<>();
    ChainState earlier = chains.alphaHeads.get(7).state();
    for (int i = 1; i <= 9; i++) {
      PublicKey owner = Actors.v(i);
      earlier
          .findAccount(owner)
          .ifPresent(held -> balances.put(owner, new Account(held.balance(), 0)));
    }
    assertThat(
            InputFile.read(out.resolve("genesis.pair"), GenesisPair.CODEC)
                .alpha()
                .header()
                .stateRoot())
        .isEqualTo(ChainState.of(NetworkId.DEVNET, ChainKind.ALPHA, balances).root());
    assertThat(store.state().root())
        .as("the store is untouched")
        .isEqualTo(chains.alpha.state().root());
  }

  @Test
  void jsonHasTheLatestHeightAndAMissingHeightGetsOneLine() throws IOException {
    JsonNode json = cli.type("account export --home %s -o json", home).json();

    assertThat(json.path("height").asLong()).isEqualTo(8);
    assertThat(json.path("accounts")).hasSize(json.path("count").asInt());
    assertThat(json.path("accounts").findValuesAsString("next_sequence")).contains("4");
    cli.type("account export --home %s --height 1", home).isRefused(3, "adn.state.keep-heights");
    cli.type("account export --home %s --height 9", home).isRefused(4, "height 8");
    cli.type("account export --home %s --chain delta", home).isRefused(4, "delta");
  }

  @Test
  void needsNoRoomInTheHomeAndLinksOnTheVolumeOfTheChains() throws IOException {
    store.close();
    try (TestVolumes volumes = new TestVolumes()) {
      volumes.mount(new HomeLayout(home).temporary(), "size=4k");
      volumes.mount(new HomeLayout(home).chains(), "size=100m");
      addLargeFile(alphaFiles().pages(), 50);

      cli.type("account export --home %s", home).exitsWith(0);

      assertThat(alphaFiles().directory()).isDirectoryNotContaining("glob:**/.adn*");
    }
  }

  @Test
  void refusesACopyThatWouldFillTheNodesVolume() throws IOException {
    store.close();
    try (TestVolumes volumes = new TestVolumes()) {
      volumes.mount(new HomeLayout(home).chains(), "size=150m");
      addLargeFile(volumes.mount(alphaFiles().segments(), "size=100m"), 50);

      cli.type("account export --home %s", home).isRefused(ExitCode.NO_ROOM, "");

      assertThat(alphaFiles().directory()).isDirectoryNotContaining("glob:**/.adn*");
    }
  }

  @Test
  void deletesTheCopyOfAKilledCommandButNotThatOfARunningOne() throws IOException {
    Path running = Files.createDirectory(alphaFiles().directory().resolve(".adn1"));
    Path killed = Files.createDirectory(alphaFiles().directory().resolve(".adn2"));
    Files.setLastModifiedTime(killed, FileTime.fromMillis(0));

    cli.type("account export --home %s", home).exitsWith(0);

    assertThat(running).exists();
    assertThat(killed).doesNotExist();
  }

  private StoreFiles alphaFiles() {
    return new StoreFiles(new HomeLayout(home).blocks(PAIR.id(), ChainKind.ALPHA));
  }

  /** The file is sparse, so it takes room only in a copy. */
  private static void addLargeFile(Path folder, long mib) throws IOException {
    try (var file =
        new RandomAccessFile(Files.createDirectories(folder).resolve("large").toFile(), "rw")) {
      file.setLength(mib << 20);
    }
  }

  @Test
  void anOutputThatFailsIsAnError() {
    PrintWriter closed = new PrintWriter(new StringWriter());
    closed.close();

    assertThat(
            cli.root(closed, new PrintWriter(new StringWriter()))
                .execute("account", "export", "--home", home.toString()))
        .isNotZero();
  }
}
