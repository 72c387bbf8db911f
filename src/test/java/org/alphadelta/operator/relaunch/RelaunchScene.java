package org.alphadelta.operator.relaunch;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Directories;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.founding.FoundingFile;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.genesis.StopReport.ChainEnd;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Alice and Bob found a network from Alice's old home. Bob is only a key, and may be dishonest. */
abstract class RelaunchScene {
  @TempDir Path homes;

  @TempDir Path directory;
  GenesisPair old;
  Path pins;
  KeyPair bob = Actors.pair(7);
  private final List<Object> reports = new ArrayList<>();
  private int runs;

  @BeforeEach
  void aliceCreatesHerNewHome() throws IOException {
    Cli.init(homes.resolve("new"), "testnet");
  }

  /** Replaces the old home with one that has only this genesis, and pins that. */
  void begin(GenesisPair pair) throws IOException {
    old = pair;
    Directories.delete(file("old"));
    Directories.copy(homes.resolve("new"), file("old"));
    new ChainDirectory(new FileDisk(), home(), pair.id()).createIfAbsent(pair);
    pin(Pins.of(pair));
    report("alice", List.of(1), List.of());
    report("bob", List.of(2), List.of());
  }

  void pin(Pins trusted) throws IOException {
    pins = Files.writeString(file("old-pins.json"), PinFile.format(trusted));
  }

  HomeLayout home() {
    return new HomeLayout(file("old"));
  }

  LevelBlockStore open(GenesisPair pair, ChainKind kind) {
    return LevelBlockStore.open(home().blocks(pair.id(), kind));
  }

  /** Executes the blocks of both chains in the old home, up to these heights. */
  void store(TestChains chains, long alpha, long delta, Retention retention) {
    for (ChainKind kind : ChainKind.values()) {
      try (LevelBlockStore store = LevelBlockStore.open(home().blocks(old.id(), kind), retention)) {
        ChainHead head = ChainHead.genesis(store.initialize(GenesisGenerator.origin(old.of(kind))));
        for (CertifiedBlock block :
            kind == ALPHA
                ? chains.alphaBlocks.subList(0, (int) alpha)
                : chains.deltaBlocks.subList(0, (int) delta)) {
          LedgerStep step = Ledger.apply(head, block, chains.view, TestChains.VERIFIER);
          head = ((LedgerStep.Applied) step).storeIn(store);
        }
      }
    }
  }

  void store(TestChains chains) {
    store(chains, chains.alpha.height(), chains.delta.height(), Retention.STANDARD);
  }

  static List<SignedVote> precommits(Block block, Integer... validators) {
    CommitCertificate all =
        TestChains.certify(
                block.header().chain(), block, Stream.of(validators).map(Actors::v).toList())
            .certificate();
    return all.signatures().stream()
        .map(one -> new SignedVote(all.precommitOf(one.validator()), one.signature()))
        .toList();
  }

  void report(String name, List<Integer> keys, List<Block> blocks, Integer... precommitted)
      throws IOException {
    List<ChainEnd> ends = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      List<Block> own = blocks.stream().filter(one -> one.header().chain().kind() == kind).toList();
      List<SignedVote> votes =
          own.stream().flatMap(one -> precommits(one, precommitted).stream()).toList();
      ends.add(
          ChainEnd.of(old.id().chain(kind), own, votes, keys.stream().map(Actors::pair).toList()));
    }
    write(name, new StopReport(ends, false));
  }

  void write(String name, StopReport report) throws IOException {
    reports.addAll(List.of("--stopped", Files.write(file(name), report.canonical().toArray())));
  }

  /** Names the last blocks in the founding file. */
  void choose(ChainHead alpha, ChainHead delta, String more) throws IOException {
    Files.write(
        file("founding"),
        List.of(
            "network = testnet",
            "governors = alice, bob",
            FoundingFile.RelaunchTerms.formatLine(ALPHA, new BlockId(alpha.height(), alpha.hash())),
            FoundingFile.RelaunchTerms.formatLine(DELTA, new BlockId(delta.height(), delta.hash())),
            more));
  }

  Cli.Outcome applyAlice() throws IOException {
    Files.deleteIfExists(file("alice.json"));
    return new Cli()
        .type(
            "validator apply --founding %s --name alice --home %s --stopped %s --out %s",
            file("founding"), homes.resolve("new"), file("alice"), file("alice.json"));
  }

  void apply() throws IOException {
    applyAlice().exitsWith(0);
    ChainId id =
        FoundingFile.read(file("founding"))
            .placeholderChainIdForSigning(InputFile.read(file("bob"), StopReport.CODEC));
    Application signed = Application.sign(id, bob, Optional.empty(), DisplayName.parse("bob"));
    Files.write(file("bob.json"), Json.write(ApplicationJson.of(id, signed)).toArray());
  }

  Cli.Outcome found() throws IOException {
    apply();
    return build();
  }

  Cli.Outcome build() {
    runs++;
    List<Object> words =
        new ArrayList<>(List.of("genesis", "found", "--yes", "-o", "json", file("founding")));
    words.addAll(List.of(file("alice.json"), file("bob.json"), "--old-home", file("old")));
    words.addAll(List.of("--home", homes.resolve("new"), "--out", out()));
    words.addAll(List.of("--old-pins", pins));
    words.addAll(reports);
    return new Cli().run(words.toArray());
  }

  String refused(int exitCode) throws IOException {
    Cli.Outcome outcome = found().exitsWith(exitCode);
    assertThat(out()).doesNotExist();
    return outcome.err();
  }

  GenesisPair pair(JsonNode found) throws IOException {
    return InputFile.read(
        Path.of(found.path("directory").asString(), "genesis.pair"), GenesisPair.CODEC);
  }

  Path out() {
    return file("genesis" + runs);
  }

  Path file(String name) {
    return directory.resolve(name);
  }
}
