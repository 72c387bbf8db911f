package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestFiles;
import org.alphadelta.TestVolumes;
import org.alphadelta.app.HomeTree;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Directories;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.node.runtime.PendingEvents;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.backup.StoredBackup;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.SigningHold;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests backups and restores of a validator that has signed, without a running node. */
@NotInMainnetBuild
@Tag("campaign")
class BackupTest extends BackupScene {
  @Test
  void aBackupHoldsNoSecretAndSignsNothingEvenIfCopiedByHand() throws IOException {
    Files.writeString(old.resolve("config/tls.key"), "secret");
    Files.writeString(old.resolve("config/key-store.conf"), "password = secret");
    Files.writeString(old.resolve("config/local.conf"), "adn.rest.port = 0");
    Files.writeString(
        old.resolve("config/adn.conf"), "include file(\"local.conf\")", StandardOpenOption.APPEND);
    HomeTree before = HomeTree.of(old);
    backUp();
    assertThat(HomeTree.of(old)).isEqualTo(before);
    assertThat(HomeTree.of(backup.resolve("home")).files().keySet())
        .contains("config/pins.json", "config/local.conf", "genesis.cache")
        .doesNotContain("signing/origin", "signing/validator", "signing/claim")
        .noneMatch(name -> name.contains("key") || name.contains("passphrase"));
    assertThat(cli.type("backup verify %s", backup).exitsWith(0).out())
        .containsPattern("validator +ax[a-z]*1")
        .contains(" KiB");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)))
        .isEqualTo("rwx------");
    assertThat(SigningHold.of(new HomeLayout(backup.resolve("home"))).restoringMarker().isSet())
        .isTrue();
    isRefused(backup, backup.resolve("home"), ExitCode.USAGE);
    cli.type("backup create %s --home %s", backup, old).isRefused(ExitCode.USAGE, "");
  }

  @Test
  void aBackupWithABlockThatNobodyHasSignedIsRefused() throws IOException {
    GenesisPair pair = InputFile.readValidGenesis(sole.pair());
    HomeLayout home = new HomeLayout(old).archive(); // no journal has to fit these chains
    new ChainDirectory(new FileDisk(), home, pair.id()).createIfAbsent(pair);
    TestChains chains =
        new TestChains(
            List.of(GenesisGenerator.origin(pair.alpha()), GenesisGenerator.origin(pair.delta())));
    try (LevelBlockStore store = LevelBlockStore.open(home.blocks(pair.id(), ChainKind.ALPHA))) {
      ChainOrigin origin = store.initialize(chains.alpha.origin());
      store.append(
          TestChains.certify(origin.chain(), chains.build(chains.alpha), List.of()),
          origin.founders(),
          origin.state());
    }
    backUp();

    cli.type("backup verify %s", backup).isRefused(ExitCode.NO, "forged");
    restore(backup, fresh).isRefused(ExitCode.NO, "forged");
    assertThat(fresh).doesNotExist();
  }

  @Test
  void anArchiveWhoseVolumeIsAwayStopsABackupAndARestore() throws IOException {
    addTable();
    backUp();
    Path share = directory.resolve("unmounted");
    Files.move(old.resolve("archive"), directory.resolve("share"));
    Files.createSymbolicLink(old.resolve("archive"), share);

    cli.type("backup create %s --home %s", directory.resolve("second"), old)
        .isRefused(ExitCode.NOT_READY, share.toString());
    restore(backup, old).isRefused(ExitCode.NOT_READY, share.toString());
    assertThat(isHeld(old)).isFalse();
  }

  @Test
  void aRestoredHomeSignsNothingUntilItIsRecovered() throws IOException {
    backUp();
    Files.createDirectories(fresh);
    Files.createSymbolicLink(
        fresh.resolve("signing"), Files.createDirectory(directory.resolve("volume")));
    restore(backup, fresh).exitsWith(0);
    Directories.copy(old.resolve("keys"), fresh.resolve("keys"));
    refusesToSign(fresh);
    move(directory.resolve("on"), fresh, ticket(directory.resolve("third")))
        .isRefused(ExitCode.SAFETY_STOP, "");
    recover(fresh).exitsWith(0);
    assertThat(isHeld(fresh)).isFalse();
    assertThat(fresh.resolve("signing")).isSymbolicLink();
  }

  @Test
  void keysThatAreCopiedIntoANewHomeNeitherSignNorAttest() {
    Directories.copy(old.resolve("config"), fresh.resolve("config"));
    Directories.copy(old.resolve("keys"), fresh.resolve("keys"));
    cli.type("genesis import %s --home %s", sole.pair(), fresh).exitsWith(0);
    assertThat(fresh.resolve("signing")).doesNotExist();
    refusesToSign(fresh);
    recover(fresh).isRefused(ExitCode.USAGE, "--node");
  }

  @Test
  void aNodeWithASignerIsRestoredWithoutTicketOrRecovery() throws IOException {
    Files.writeString(
        old.resolve("config/adn.conf"),
        "\nadn.signer.link-key = \"" + Actors.v(1).hex() + "\"\n",
        StandardOpenOption.APPEND);
    change(old, SignRecord::toRemoteSignerStub);
    move(backup, old, ticket(fresh)).isRefused(ExitCode.USAGE, "--move-to");
    backUp();
    assertThat(restore(backup, fresh).exitsWith(0).out()).contains("adn start");
    assertThat(SigningHold.of(new HomeLayout(fresh)).reason()).isEmpty();
    assertThat(cli.type("signer status --home %s -o json", fresh).json().path("owner").asString())
        .isEqualTo("signer");
    recover(fresh).exitsWith(0);
    assertThat(states(fresh)).isEqualTo(states(old));
  }

  @Test
  void aRestoredObserverAwaitsNoWatermark() throws IOException {
    Files.delete(old.resolve("keys/validator.key"));
    Directories.delete(old.resolve("signing"));
    backUp();
    restore(backup, fresh).exitsWith(0);
    assertThat(isHeld(fresh)).isFalse();
  }

  @Test
  void aKilledRestoreSignsNothingAndLowersNoSigningState() throws IOException {
    killsRestores(9);
  }

  @Test
  @Tag("full")
  void aRestoreCanBeKilledAtAnyFileOperation() throws IOException {
    killsRestores(1);
  }

  private void killsRestores(int stride) throws IOException {
    backUp();
    change(old, state -> state.covering(50).withLastSignableHeight(70));
    HomeTree before = HomeTree.of(old);
    Collection<SignRecord> signed = states(old);
    cli.type("backup restore %s --home %s", backup, old).exitsWith(ExitCode.NOT_CONFIRMED);
    boolean finished = false;
    for (int operations = 0; !finished; operations += stride) {
      Path home = directory.resolve("killed" + operations);
      Directories.copy(old, home);
      finished = restores(dyingAfter(operations), backup, home, Instant.now());
      assertThat(states(home)).isEqualTo(signed);
      Map<String, Hash> files = new TreeMap<>(HomeTree.of(home).files());
      files.remove("restoring.new");
      assertThat(isHeld(home) || files.equals(before.files())).isTrue();
      assertThat(restores(new FileDisk(), backup, home, Instant.now())).isTrue();
      assertThat(states(home)).isEqualTo(signed);
      assertThat(isHeld(home)).isTrue();
      assertThat(home.resolve("restoring")).doesNotExist();
      assertThat(new PendingEvents(new FileDisk(), new HomeLayout(home)).readAll())
          .hasSize(finished ? 2 : 1)
          .hasOnlyElementsOfType(HomeEvent.Restored.class);
      assertThat(home.resolve("quarantine/genesis.cache.1")).exists();
    }
  }

  @Test
  void noWatermarkLetsAHalfRestoredHomeSign() {
    backUp();
    restore(backup, old).exitsWith(0);
    SigningHold.of(new HomeLayout(old)).restoringMarker().set(List.of());
    recover(old).isRefused(ExitCode.SAFETY_STOP, "");
    refusesToSign(old);
    SigningHold.of(new HomeLayout(old)).restoringMarker().clear();
    recover(old).exitsWith(0);
    assertThat(isHeld(old)).isFalse();
  }

  @Test
  void aDamagedOrIncompleteBackupIsRefused() throws IOException {
    backUp();
    for (String name : List.of("manifest.json", "SHA256SUMS", "home/genesis.cache")) {
      Path file = backup.resolve(name);
      byte[] whole = Files.readAllBytes(file);
      int lastLine =
          new String(whole, StandardCharsets.ISO_8859_1).stripTrailing().lastIndexOf('\n') + 1;
      for (int at : List.of(0, 10, whole.length / 2, lastLine, whole.length - 2)) {
        Files.write(file, Arrays.copyOf(whole, at));
        cannotBeOpened(backup);
        Files.write(file, whole);
        TestFiles.flipBit(file, at);
        cannotBeOpened(backup);
      }
      Files.delete(file);
      isRefused(backup, fresh, ExitCode.NO);
      isRefused(backup, old, ExitCode.NO);
      cli.type("backup verify %s", backup).isRefused(ExitCode.NO, name);
      Files.write(file, whole);
    }
    isRefused(directory.resolve("missing"), fresh, ExitCode.USAGE);
    isRefused(backup.resolve("manifest.json"), fresh, ExitCode.USAGE);
    assertThat(fresh).doesNotExist();
  }

  @Test
  void aBackupThatListsOtherPathsIsRefused() throws IOException {
    backUp();
    Path list = backup.resolve("SHA256SUMS");
    String honest = Files.readString(list);
    Files.createDirectories(backup.resolve("home/config/x"));
    // These paths keep the list sorted, and their files have the listed hash.
    for (String path : List.of("config/x/../../../outside", "config/tls.key")) {
      Files.copy(backup.resolve("home/config/pins.json"), backup.resolve("home").resolve(path));
      Files.writeString(list, honest.replace("config/pins.json", path));
      cannotBeOpened(backup);
    }
    Files.writeString(list, honest);
    restore(backup, fresh).exitsWith(0);
    assertThat(fresh.resolve("config/tls.key")).doesNotExist();
  }

  /** The large file stands in for databases of its size, for which a start needs 152 MiB. */
  @Test
  @Tag("full")
  void aRestoreLeavesTheRoomThatAStartNeeds() throws IOException {
    Files.write(
        Files.createDirectories(old.resolve("params")).resolve("large"), new byte[120 << 20]);
    backUp();
    try (TestVolumes volumes = new TestVolumes()) {
      restore(backup, volumes.mount(fresh, "size=260m")).isRefused(ExitCode.NO_ROOM, "");
      restore(backup, volumes.mount(directory.resolve("larger"), "size=280m")).exitsWith(0);
    }
  }

  @Test
  void aBackupOfAnotherVersionIsNotCalledDamaged() throws IOException {
    backUp();
    Path manifest = backup.resolve("manifest.json");
    for (int format : List.of(1, FormatFile.CURRENT + 1)) {
      String text = Files.readString(manifest).replaceFirst("(\"format\"\\D+)\\d+", "$1" + format);
      Files.writeString(manifest, text);
      Files.writeString(
          backup.resolve("SHA256SUMS"), Sha256.plain(Bytes.utf8(text)).hex() + "  manifest.json\n");
      cli.type("backup verify %s", backup).isRefused(ExitCode.WRONG_BUILD, "format " + format);
      isRefused(backup, fresh, ExitCode.WRONG_BUILD);
    }
  }

  @Test
  void aSecondBackupSharesTablesAndOutlivesTheFirst() throws IOException {
    String table = addTable();
    String inherited = table.replace("first", "later");
    HomeLayout archive = new HomeLayout(old).archive();
    new StoreFiles(archive.blocks("first", ChainKind.ALPHA))
        .copyWithHardLinksTo(archive.blocks("later", ChainKind.ALPHA));
    backUp();
    assertThat(Files.isSameFile(in(backup, table), in(backup, inherited))).isTrue();
    Path second = directory.resolve("second");
    assertThat(create(second).out()).containsPattern("reused +[1-9].* from " + backup);
    assertThat(Files.isSameFile(in(second, table), in(backup, table))).isTrue();
    assertThat(Files.isSameFile(in(second, table), old.resolve(table))).isFalse();

    Directories.delete(backup);
    HomeTree before = HomeTree.of(second);
    cli.type("backup verify %s", second).exitsWith(0);
    restore(second, fresh).exitsWith(0);
    assertThat(HomeTree.of(second)).isEqualTo(before);
    assertThat(fresh.resolve(table)).hasSameBinaryContentAs(old.resolve(table));
    assertThat(Files.isSameFile(fresh.resolve(table), in(second, table))).isFalse();
    assertThat(Files.isSameFile(fresh.resolve(table), fresh.resolve(inherited))).isTrue();
  }

  @Test
  void aBackupInheritsNoDamageAndNoFileOfTheHome() throws IOException {
    String table = addTable();
    backUp();
    TestFiles.flipBit(in(backup, table), 20);
    Path second = directory.resolve("second");
    assertThat(cli.type("backup create %s --home %s --verify", second, old).exitsWith(0).err())
        .contains("note: " + in(backup, table));
    cli.type("backup verify %s", second).exitsWith(0);

    Directories.delete(backup);
    Files.delete(in(second, table));
    Files.createLink(in(second, table), old.resolve(table));
    Path third = directory.resolve("third");
    create(third);
    assertThat(Files.isSameFile(in(third, table), old.resolve(table))).isFalse();

    TestFiles.flipBit(old.resolve(table), 20);
    cli.type("backup create %s --home %s", backup, old).isRefused(ExitCode.NO, table);
    assertThat(backup).doesNotExist();
  }

  /** Gives the home an archived chain, and returns the path of its table of pages in the home. */
  private String addTable() throws IOException {
    Path blocks = new HomeLayout(old).archive().blocks("first", ChainKind.ALPHA);
    try (LevelBlockStore store = LevelBlockStore.open(blocks)) {
      store.initialize(new TestChains(Actors.committee(4, 1), 0).alpha.origin());
    }
    LevelBlockStore.open(blocks).close();
    return old.relativize(TestFiles.first(new StoreFiles(blocks).pages(), ".pages")).toString();
  }

  private Cli.Outcome create(Path next) {
    return cli.type("backup create %s --home %s", next, old).exitsWith(0);
  }

  private static Path in(Path backup, String path) {
    return backup.resolve("home").resolve(path);
  }

  @Test
  void aBackupOfAnotherValidatorOrNetworkOrIntoARunningNodeIsRefused() throws IOException {
    backUp();
    try (HomeLock lock = HomeLock.acquire(new HomeLayout(old))) {
      restore(backup, old).isRefused(ExitCode.SAFETY_STOP, "");
      move(directory.resolve("move"), old, ticket(fresh)).isRefused(ExitCode.SAFETY_STOP, "");
    }
    assertThat(isHeld(old)).isFalse();
    Path key = Files.createDirectories(fresh.resolve("keys")).resolve("validator.key");
    HomeFiles.createFile(key, "Ed25519 public key: " + Actors.v(1).hex() + "\n", true);
    isRefused(backup, fresh, ExitCode.NO);
    Path testnet = Files.createDirectories(directory.resolve("testnet/config"));
    Files.writeString(testnet.resolve("adn.conf"), "adn.network = testnet");
    isRefused(backup, directory.resolve("testnet"), ExitCode.NO);
    SignRecord own = states(old).iterator().next();
    ChainId other = new ChainId(own.chain().network(), 0, ChainKind.ALPHA, Sha256.plain());
    FileSignState.overwrite(
        new FileDisk(), new HomeLayout(old), SignRecord.initial(other, own.validator()));
    isRefused(backup, old, ExitCode.NO);
    isRefused(backup, directory, ExitCode.USAGE);
  }

  private static void cannotBeOpened(Path file) {
    assertThatThrownBy(() -> StoredBackup.openAndVerify(file))
        .isInstanceOfSatisfying(
            OperatorError.class, error -> assertThat(error.exitCode()).isEqualTo(ExitCode.NO));
  }
}
