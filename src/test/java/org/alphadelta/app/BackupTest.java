package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestFiles;
import org.alphadelta.backup.BackupArchive;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.Actors;
import org.alphadelta.harness.Directories;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.FormatFile;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.store.signing.SigningHold;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests backups and restores of a validator that has signed, without a running node. */
@Tag("slow")
@NotInMainnetBuild
class BackupTest extends BackupScene {
  @Test
  void aBackupHoldsNoSecretAndSignsNothingEvenIfUnpackedByHand() throws IOException {
    Files.writeString(old.resolve("config/tls.key"), "secret");
    Files.writeString(old.resolve("config/key-store.conf"), "password = secret");
    Files.writeString(old.resolve("config/local.conf"), "adn.rest.port = 0");
    Files.writeString(
        old.resolve("config/adn.conf"), "include file(\"local.conf\")", StandardOpenOption.APPEND);
    HomeTree before = HomeTree.of(old);
    backUp();
    assertThat(HomeTree.of(old)).isEqualTo(before);
    assertThat(entries(zip).keySet())
        .contains("config/pins.json", "genesis.cache")
        .doesNotContain("signing/origin")
        .containsSubsequence("config/local.conf", "config/adn.conf")
        .noneMatch(name -> name.contains("key") || name.contains("passphrase"));
    assertThat(cli.type("backup verify %s", zip).exitsWith(0).out())
        .containsPattern("validator +ax[a-z]*1")
        .contains(" KiB");
    cli.type("backup create %s --home %s", zip, old).isRefused(ExitCode.USAGE, "");
  }

  @Test
  void aRestoredHomeSignsNothingUntilItIsRecovered() throws IOException {
    backUp();
    Files.createDirectories(fresh);
    Files.createSymbolicLink(
        fresh.resolve("signing"), Files.createDirectory(directory.resolve("volume")));
    restore(zip, fresh).exitsWith(0);
    Directories.copy(old.resolve("keys"), fresh.resolve("keys"));
    refusesToSign(fresh);
    move(directory.resolve("on.zip"), fresh, ticket(directory.resolve("third")))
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
    change(old, SignRecord::atSigner);
    move(zip, old, ticket(fresh)).isRefused(ExitCode.USAGE, "--move-to");
    backUp();
    assertThat(restore(zip, fresh).exitsWith(0).out()).contains("adn start");
    assertThat(SigningHold.of(new HomeLayout(fresh)).reason()).isEmpty();
    assertThat(cli.type("signer status --home %s -o json", fresh).json().path("owner").asText())
        .isEqualTo("signer");
    recover(fresh).exitsWith(0);
    assertThat(states(fresh)).isEqualTo(states(old));
  }

  @Test
  void aRestoredObserverAwaitsNoWatermark() throws IOException {
    Files.delete(old.resolve("keys/validator.key"));
    Directories.delete(old.resolve("signing"));
    backUp();
    restore(zip, fresh).exitsWith(0);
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
    change(old, state -> state.covering(50).stoppedAfter(70));
    HomeTree before = HomeTree.of(old);
    Collection<SignRecord> signed = states(old);
    cli.type("backup restore %s --home %s", zip, old).exitsWith(ExitCode.NOT_CONFIRMED);
    boolean finished = false;
    for (int operations = 0; !finished; operations += stride) {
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
    recover(old).isRefused(ExitCode.SAFETY_STOP, "");
    refusesToSign(old);
    SigningHold.of(new HomeLayout(old)).restoring().clear();
    recover(old).exitsWith(0);
    assertThat(isHeld(old)).isFalse();
  }

  @Test
  void aDamagedOrIncompleteArchiveIsRefused() throws IOException {
    backUp();
    byte[] whole = Files.readAllBytes(zip);
    Path bad = directory.resolve("bad.zip");
    for (int at : List.of(0, 10, whole.length / 2, whole.length - 90, whole.length - 1)) {
      Files.write(bad, Arrays.copyOf(whole, at));
      cannotBeOpened(bad);
      Files.write(bad, whole);
      TestFiles.flipBit(bad, at);
      cannotBeOpened(bad);
    }
    isRefused(bad, fresh, ExitCode.NO);
    isRefused(bad, old, ExitCode.NO);
    cli.type("backup verify %s", bad).isRefused(ExitCode.NO, "");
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
      cannotBeOpened(sealed(entries));
    }
    Map<String, String> entries = entries(zip);
    entries.compute("config/adn.conf", (name, text) -> text.replace('#', ' '));
    isRefused(sealed(entries), fresh, ExitCode.NO);
    restore(sealed(entries(zip)), fresh).exitsWith(0);
  }

  @Test
  void aBackupOfAnotherVersionIsNotCalledDamaged() throws IOException {
    backUp();
    for (int format : List.of(1, FormatFile.CURRENT + 1)) {
      Map<String, String> entries = entries(zip);
      entries.compute(
          "manifest.json",
          (name, text) -> text.replaceFirst("(\"format\"\\D+)\\d+", "$1" + format));
      Path other = sealed(entries);
      cli.type("backup verify %s", other).isRefused(ExitCode.WRONG_BUILD, "format " + format);
      isRefused(other, fresh, ExitCode.WRONG_BUILD);
    }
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
        new FileDisk(), new HomeLayout(old), SignRecord.fresh(other, own.validator()));
    isRefused(zip, old, ExitCode.NO);
    isRefused(zip, directory, ExitCode.USAGE);
  }

  private static void cannotBeOpened(Path file) {
    assertThatThrownBy(() -> BackupArchive.open(file))
        .isInstanceOfSatisfying(
            OperatorError.class, error -> assertThat(error.exitCode()).isEqualTo(ExitCode.NO));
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
