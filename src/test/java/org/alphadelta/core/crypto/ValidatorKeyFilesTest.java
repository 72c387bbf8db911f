package org.alphadelta.core.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.disk.AtomicFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValidatorKeyFilesTest {
  private static final Passphrase PASSPHRASE = Passphrase.of("a passphrase");
  private static final String SECOND = "validator-" + Actors.v(1).hex().substring(0, 8) + "-1.key";

  @TempDir private Path home;
  private ValidatorKeyFiles files;

  @BeforeEach
  void aHomeWithOneKey() throws IOException {
    QuickKeys.nodeKey(home, Actors.pair(9));
    files = new ValidatorKeyFiles(home.resolve("keys/validator.key"));
    QuickKeys.write(files.first(), Actors.pair(1), PASSPHRASE);
  }

  private ValidatorKeys load() throws KeyFileException {
    return files.load(
        home.resolve("keys/passphrase"),
        new SecureRandom(),
        (file, list) -> AtomicFile.ownerOnly(file).replace(list),
        key -> key);
  }

  @Test
  @Tag("campaign")
  void aPreparedKeySurvivesARestartAndIsOfferedUntilTheChainNamesIt() throws Exception {
    PublicKey next = load().rotation().prepareNextKey().publicKey();
    assertThat(Files.getPosixFilePermissions(home.resolve("keys").resolve(SECOND)))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    ValidatorKeys restarted = load();
    assertThat(restarted.rotation().prepareNextKey().publicKey()).isEqualTo(next);
    restarted.updateCurrentKey(Committee.of(List.of(new Member(next, Role.GOVERNOR))));
    PublicKey third = restarted.rotation().prepareNextKey().publicKey();

    assertThat(files.readPublicKeys()).containsExactly(Actors.v(1), next, third);
  }

  @Test
  void readsTheSpareDirectoryAndIgnoresTheKeysOfAnEarlierValidator() throws Exception {
    Path spare = Files.createDirectory(home.resolve(ValidatorKeyFiles.SPARE_DIRECTORY));
    QuickKeys.write(spare.resolve(SECOND), Actors.pair(2), PASSPHRASE);
    assertThat(load().all())
        .extracting(Signer::publicKey)
        .containsExactly(Actors.v(1), Actors.v(2));

    QuickKeys.write(files.first(), Actors.pair(3), PASSPHRASE);

    assertThat(files.readPublicKeys()).containsExactly(Actors.v(3));
  }

  @Test
  void writesNoKeyUnderAPassphraseThatDoesNotOpenTheFirstKey() throws Exception {
    ValidatorKeys keys = load();
    Files.writeString(home.resolve("keys/passphrase"), "another passphrase\n");
    assertThatThrownBy(() -> keys.rotation().prepareNextKey()).isInstanceOf(SignerRefused.class);
    assertThat(files.listRotatedFiles()).isEmpty();
  }

  @Test
  void aListThatCannotBeReadIsNotReplaced() throws Exception {
    QuickKeys.write(home.resolve("keys").resolve(SECOND), Actors.pair(2), PASSPHRASE);
    Files.createDirectory(files.keyListFile()); // Even root cannot read this.

    assertThatThrownBy(
            () ->
                files.load(
                    home.resolve("keys/passphrase"),
                    new SecureRandom(),
                    (file, list) -> {},
                    key -> key))
        .isInstanceOf(KeyFileException.class);
  }

  private void rotateAndDestroyTheFirstKey() throws Exception {
    QuickKeys.write(home.resolve("keys").resolve(SECOND), Actors.pair(2), PASSPHRASE);
    load();
    Files.delete(files.first());
  }

  @ParameterizedTest
  @ValueSource(strings = {"keys", ValidatorKeyFiles.SPARE_DIRECTORY})
  void aDestroyedFirstKeyStillNamesTheSigningStates(String listDirectory) throws Exception {
    rotateAndDestroyTheFirstKey();
    Files.move(
        files.keyListFile(),
        Files.createDirectories(home.resolve(listDirectory)).resolve("validator.pub"));

    assertThat(load().all()).hasSize(2).first().isEqualTo(new MissingKey(Actors.v(1)));
    assertThat(KeyFile.readPublicKey(files.first())).contains(Actors.v(1));
  }

  @Test
  void aRotatedKeyNeverBecomesAFirstKey() throws Exception {
    rotateAndDestroyTheFirstKey();
    Files.move(home.resolve("keys").resolve(SECOND), files.first());
    assertThatThrownBy(() -> load())
        .isInstanceOf(KeyFileException.class)
        .hasMessageContaining(SECOND);

    Files.move(files.first(), home.resolve("keys").resolve(SECOND));
    Files.delete(files.keyListFile());
    assertThatThrownBy(() -> load()).isInstanceOf(KeyFileException.class);
  }
}
