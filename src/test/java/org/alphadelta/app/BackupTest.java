package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestFiles;
import org.alphadelta.backup.Backup;
import org.alphadelta.backup.BackupArchive;
import org.alphadelta.backup.BackupManifest;
import org.alphadelta.backup.Destination;
import org.alphadelta.backup.HomeCheck;
import org.alphadelta.backup.Restore;
import org.alphadelta.backup.SignStates;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.governance.Actors;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.inspect.verify.JournalVerifier;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.store.signing.SigningHold;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups, restores and moves of a validator that has signed, without a running node. */
@Tag("slow")
@NotInMainnetBuild
class BackupTest {
  private static final HomeCheck CHECK =
      new HomeCheck(new JournalVerifier(NodeEvents.codecs(), Ed25519.verifier(), List.of()));

  @TempDir private Path directory;
  private final Cli cli = new Cli();
  private SoleValidator sole;
  private Path old;
  private Path fresh;
  private Path zip;

  /** Stands for the end of the process. No code catches an error. */
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }

  @BeforeEach
  void found() {
    sole = SoleValidator.found(directory);
    old = sole.home();
    fresh = directory.resolve("fresh");
    zip = directory.resolve("backup.zip");
    change(old, state -> state.covering(10));
  }

  @AfterEach
  void end() {
    sole.close();
  }

  private static void change(Path home, UnaryOperator<SignRecord> change) {
    HomeLayout layout = new HomeLayout(home);
    SignStates.of(layout)
        .values()
        .forEach(state -> FileSignState.overwrite(new FileDisk(), layout, change.apply(state)));
  }

  private static Collection<SignRecord> states(Path home) {
    return List.copyOf(SignStates.of(new HomeLayout(home)).values());
  }

  private static boolean isHeld(Path home) {
    return SigningHold.of(new HomeLayout(home)).reason().isPresent();
  }

  private void backUp() {
    cli.type("backup create %s --home %s", zip, old).exitsWith(0);
  }

  private Cli.Outcome restore(Path file, Path home) {
    return cli.type("backup restore %s --home %s --yes", file, home);
  }

  private String ticket(Path home) {
    return cli.type("backup ticket --home %s", home).exitsWith(0).out().strip();
  }

  private Cli.Outcome move(Path file, Path from, String ticket) {
    return cli.type("backup create %s --home %s --move-to %s --yes", file, from, ticket);
  }

  private Cli.Outcome raise(Path home, String options) {
    return cli.type("signer watermark raise --home %s --unchecked --yes " + options, home);
  }

  private void refusesToSign(Path home) {
    cli.type("genesis import %s --home %s", sole.pair(), home).isRefused(ExitCode.SAFETY_STOP, "");
    Adn.Outcome start = Adn.run("start", "--home", home.toString());
    assertThat(start.exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(start.err()).hasLineCount(1);
  }

  private void isRefused(Path file, Path home, int exitCode) {
    HomeTree before = HomeTree.of(directory);
    restore(file, home).isRefused(exitCode, "");
    assertThat(HomeTree.of(directory).files().entrySet())
        .filteredOn(entry -> !entry.getKey().endsWith("/lock"))
        .isSubsetOf(before.files().entrySet());
    assertThat(HomeTree.of(directory).files().keySet()).isEqualTo(before.files().keySet());
  }

  @Test
  void aBackupHoldsNoSecretAndSignsNothingEvenIfUnpackedByHand() throws IOException {
    Files.writeString(old.resolve("config/tls.key"), "secret");
    HomeTree before = HomeTree.of(old);
    backUp();
    assertThat(HomeTree.of(old)).isEqualTo(before);
    assertThat(entries(zip).keySet())
        .contains("config/adn.conf", "config/pins.json", "genesis.cache", "signing/restored")
        .noneMatch(name -> name.contains("key") || name.contains("passphrase"));
    assertThat(cli.type("backup verify %s", zip).exitsWith(0).out())
        .containsPattern("validator +ax[a-z]*1")
        .contains(" KiB");
    cli.type("backup create %s --home %s", zip, old).isRefused(ExitCode.USAGE, "");
  }

  @Test
  void aRestoredHomeSignsNothingUntilBothWatermarksAreRaised() throws IOException {
    backUp();
    Files.createDirectories(fresh);
    Files.createSymbolicLink(
        fresh.resolve("signing"), Files.createDirectory(directory.resolve("volume")));
    restore(zip, fresh).exitsWith(0);
    Directories.copy(old.resolve("keys"), fresh.resolve("keys"));
    refusesToSign(fresh);
    move(directory.resolve("on.zip"), fresh, ticket(directory.resolve("third")))
        .isRefused(ExitCode.SAFETY_STOP, "");
    raise(fresh, "--chain alpha --height 20").exitsWith(0);
    raise(fresh, "--chain alpha --height 21").exitsWith(0);
    refusesToSign(fresh);
    raise(fresh, "--chain delta --height 20").exitsWith(0);
    assertThat(isHeld(fresh)).isFalse();
    assertThat(fresh.resolve("signing")).isSymbolicLink();
  }

  @Test
  void theKeyIsBarredFromTheChainsThatNobodyHasRaised() {
    SignRecord own = states(old).iterator().next();
    ChainId later = new ChainId(own.chain().network(), 1, ChainKind.DELTA, Sha256.plain());
    FileSignState.overwrite(
        new FileDisk(), new HomeLayout(old), SignRecord.fresh(later, own.key()));
    backUp();
    restore(zip, fresh).exitsWith(0);
    for (SignRecord state : states(old)) {
      if (!state.chain().equals(later)) {
        String chain = state.chain().kind().label();
        raise(fresh, "--height 20 --chain " + chain + " --genesis " + state.chain().genesis().hex())
            .exitsWith(0);
      }
    }
    assertThat(states(fresh))
        .extracting(state -> state.watermark().height())
        .containsExactlyInAnyOrder(20L, 20L, Long.MAX_VALUE - 1);
  }

  @Test
  void aRestoreKilledAtAnyFileOperationSignsNothingAndLowersNoSigningState() throws IOException {
    backUp();
    change(old, state -> state.covering(50).stoppedAfter(70));
    HomeTree before = HomeTree.of(old);
    Collection<SignRecord> signed = states(old);
    cli.type("backup restore %s --home %s", zip, old).exitsWith(ExitCode.NOT_CONFIRMED);
    boolean finished = false;
    for (int operations = 0; !finished; operations++) {
      Path home = directory.resolve("killed" + operations);
      Directories.copy(old, home);
      finished = restores(dyingAfter(operations), zip, home, Instant.now());
      assertThat(states(home)).isEqualTo(signed);
      Map<String, Hash> files = new TreeMap<>(HomeTree.of(home).files());
      files.remove("restoring.new");
      assertThat(isHeld(home) || files.equals(before.files())).isTrue();
      assertThat(restores(new FileDisk(), zip, home, Instant.now())).isTrue();
      assertThat(states(home)).isEqualTo(signed);
      assertThat(isHeld(home)).isTrue();
      assertThat(home.resolve("restoring")).doesNotExist();
      assertThat(home.resolve("quarantine/genesis.cache.1")).exists();
    }
  }

  @Test
  void noWatermarkLetsAHalfRestoredHomeSign() {
    backUp();
    restore(zip, old).exitsWith(0);
    SigningHold.of(new HomeLayout(old)).restoring().set(List.of());
    raise(old, "--accept-double-signing").isRefused(ExitCode.SAFETY_STOP, "");
    refusesToSign(old);
  }

  @Test
  void aMoveRetiresTheOldHomeAndLetsOneHomeSignOnce() {
    String ticket = ticket(fresh);
    move(zip, old, ticket.substring(0, ticket.length() - 1)).isRefused(ExitCode.USAGE, "");
    assertThat(isHeld(old)).isFalse();
    move(zip, old, ticket).exitsWith(0);
    refusesToSign(old);
    raise(old, "--chain alpha --height 20").isRefused(ExitCode.SAFETY_STOP, "");
    isRefused(zip, old, ExitCode.SAFETY_STOP);
    Path other = directory.resolve("other");
    move(directory.resolve("second.zip"), old, ticket(other)).isRefused(ExitCode.SAFETY_STOP, "");
    move(directory.resolve("again.zip"), old, ticket).exitsWith(0);

    restore(zip, other).exitsWith(0);
    assertThat(isHeld(other)).isTrue();
    restore(zip, fresh).exitsWith(0);
    assertThat(isHeld(fresh)).isFalse();
    assertThat(states(fresh)).isEqualTo(states(old));

    Path back = directory.resolve("back.zip");
    move(back, fresh, ticket(old)).exitsWith(0);
    restore(back, old).exitsWith(0);
    assertThat(List.of(isHeld(old), isHeld(fresh))).containsExactly(false, true);
    isRefused(zip, fresh, ExitCode.SAFETY_STOP);
    restore(back, old).exitsWith(0);
    assertThat(isHeld(old)).isTrue();
  }

  @Test
  void aMoveThatIsRestoredLateOrOverLaterSignaturesIsAnOrdinaryBackup() throws IOException {
    Directories.copy(old, fresh);
    move(zip, old, ticket(fresh)).exitsWith(0);
    Path late = directory.resolve("late");
    Directories.copy(fresh, late);
    restores(new FileDisk(), zip, late, Instant.now().plus(Duration.ofHours(25)));
    assertThat(isHeld(late)).isTrue();
    change(fresh, state -> state.covering(11));
    restore(zip, fresh).exitsWith(0);
    assertThat(isHeld(fresh)).isTrue();
  }

  @Test
  void aMoveKilledAtAnyFileOperationLeavesNoValidArchiveBesideAHomeThatSigns() throws IOException {
    var origin =
        new BackupManifest.Origin(
            Instant.now().toString(),
            SoleValidator.NETWORK,
            SignStates.validator(new HomeLayout(old)),
            false,
            Optional.of(ticket(fresh)));
    for (int operations = 0; !Files.exists(zip); operations++) {
      Path scratch = Files.createDirectory(directory.resolve("scratch" + operations));
      try {
        new Backup(dyingAfter(operations), new HomeLayout(old), origin, CHECK)
            .writeTo(zip, scratch);
      } catch (Killed killed) {
        Path left = scratch.resolve("unfinished.zip");
        if (!isHeld(old)) {
          assertThatThrownBy(() -> BackupArchive.open(left)).isInstanceOf(OperatorError.class);
        }
      }
    }
    assertThat(isHeld(old)).isTrue();
  }

  @Test
  void aDamagedOrIncompleteArchiveIsRefused() throws IOException {
    backUp();
    byte[] whole = Files.readAllBytes(zip);
    Path bad = directory.resolve("bad.zip");
    for (int at : List.of(0, 10, whole.length / 2, whole.length - 90, whole.length - 1)) {
      Files.write(bad, Arrays.copyOf(whole, at));
      isRefused(bad, fresh, ExitCode.NO);
      Files.write(bad, whole);
      TestFiles.flipBit(bad, at);
      isRefused(bad, old, ExitCode.NO);
      cli.type("backup verify %s", bad).isRefused(ExitCode.NO, "");
    }
    isRefused(directory.resolve("missing.zip"), fresh, ExitCode.USAGE);
    assertThat(fresh).doesNotExist();
  }

  @Test
  void aResealedArchiveWithOtherPathsOrContentIsRefused() throws IOException {
    backUp();
    String outside = directory.resolve("outside").toString();
    for (String path : List.of("../outside", outside, "params/..", "keys/passphrase")) {
      Map<String, String> entries = entries(zip);
      entries.put(path, entries.remove("genesis.cache"));
      entries.compute("manifest.json", (name, text) -> text.replace("genesis.cache", path));
      isRefused(sealed(entries), fresh, ExitCode.NO);
    }
    Map<String, String> entries = entries(zip);
    entries.compute("config/adn.conf", (name, text) -> text.replace('#', ' '));
    isRefused(sealed(entries), fresh, ExitCode.NO);
    restore(sealed(entries(zip)), fresh).exitsWith(0);
  }

  @Test
  void aBackupOfAnotherValidatorOrNetworkOrIntoARunningNodeIsRefused() throws IOException {
    backUp();
    try (HomeLock lock = HomeLock.require(new HomeLayout(old))) {
      restore(zip, old).isRefused(ExitCode.SAFETY_STOP, "");
      move(directory.resolve("move.zip"), old, ticket(fresh)).isRefused(ExitCode.SAFETY_STOP, "");
    }
    assertThat(isHeld(old)).isFalse();
    Path key = Files.createDirectories(fresh.resolve("keys")).resolve("validator.key");
    HomeFiles.write(key, "Ed25519 public key: " + Actors.v(1).hex() + "\n", true);
    isRefused(zip, fresh, ExitCode.NO);
    Path testnet = Files.createDirectories(directory.resolve("testnet/config"));
    Files.writeString(testnet.resolve("adn.conf"), "adn.network = testnet");
    isRefused(zip, directory.resolve("testnet"), ExitCode.NO);
    SignRecord own = states(old).iterator().next();
    ChainId other = new ChainId(own.chain().network(), 0, ChainKind.ALPHA, Sha256.plain());
    FileSignState.overwrite(
        new FileDisk(), new HomeLayout(old), SignRecord.fresh(other, own.key()));
    isRefused(zip, old, ExitCode.NO);
    isRefused(zip, directory, ExitCode.USAGE);
  }

  /** Returns false if the restore was killed. */
  private boolean restores(Disk disk, Path file, Path home, Instant now) throws IOException {
    var to = new Destination(new HomeLayout(home), Optional.empty(), false);
    try (BackupArchive archive = BackupArchive.open(file)) {
      Restore.plan(disk, archive, to, Files.createTempDirectory(directory, "plan"), now).run();
      return true;
    } catch (Killed killed) {
      return false;
    }
  }

  /** Counts only the operations after which a killed process would leave something else. */
  private static Disk dyingAfter(int operations) {
    AtomicInteger left = new AtomicInteger(operations);
    Set<String> changes = Set.of("create", "rename", "append", "write", "delete");
    return InterceptedDisk.of(
        new FileDisk(),
        (operation, path) -> {
          boolean counts =
              changes.contains(operation) && (!operation.equals("delete") || Files.exists(path));
          if (counts && left.getAndDecrement() <= 0) {
            throw new Killed();
          }
        });
  }

  /** Returns the entries of a ZIP file, with one character for each byte. */
  private static Map<String, String> entries(Path file) throws IOException {
    Map<String, String> entries = new LinkedHashMap<>();
    try (ZipFile open = new ZipFile(file.toFile())) {
      for (ZipEntry entry : open.stream().toList()) {
        byte[] content = open.getInputStream(entry).readAllBytes();
        entries.put(entry.getName(), new String(content, StandardCharsets.ISO_8859_1));
      }
    }
    return entries;
  }

  private Path sealed(Map<String, String> entries) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new ZipOutputStream(bytes)) {
      out.setComment(" ".repeat(64));
      for (Map.Entry<String, String> entry : entries.entrySet()) {
        out.putNextEntry(new ZipEntry(entry.getKey()));
        out.write(entry.getValue().getBytes(StandardCharsets.ISO_8859_1));
      }
    }
    byte[] body = Arrays.copyOf(bytes.toByteArray(), bytes.size() - 64);
    Path file = Files.write(directory.resolve("resealed.zip"), body);
    return Files.writeString(file, Sha256.plain(Bytes.of(body)).hex(), StandardOpenOption.APPEND);
  }
}
