package org.alphadelta.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeysRecoverTest {
  private static final String PHRASE = "abandon ".repeat(11) + "about";

  @TempDir private Path directory;
  private Path key;
  private Path words;

  @BeforeEach
  void writeSecrets() throws IOException {
    key = directory.resolve("my.key");
    words = directory.resolve("words");
    HomeFiles.createFile(words, PHRASE + "\n", true);
    HomeFiles.createFile(directory.resolve("passphrase"), "secret\n", true);
  }

  @Test
  @Tag("slow")
  void aValidatorsKeyIsRecoveredButDoesNotCountAsNew() throws IOException {
    Path fresh = directory.resolve("fresh");
    Cli.Outcome made = keys("generate --account 3 -o json", key, fresh);
    HomeLayout home = new HomeLayout(directory.resolve("home"));
    Cli.init(home.root(), "devnet");
    Files.delete(home.validatorKey());

    Cli.Outcome recovered =
        keys("recover --path m/44h/1h/3h/0h/0h -o json", home.validatorKey(), fresh);

    assertThat(recovered.json()).isEqualTo(made.json());
    assertThat(Files.readString(fresh).split(" ")).hasSize(24);
    assertThat(made + " " + recovered).doesNotContain(Files.readString(fresh).substring(0, 20));
    ValidatorId id = new ValidatorId(KeyFile.readPublicKey(home.validatorKey()).orElseThrow());
    assertThat(HomeFiles.homeSigning(new FileDisk(), home, id).readHistory().knowsAllSignatures())
        .isFalse();
  }

  @Test
  void writesNoKeyWithAnotherAddressThanTheExpectedOne() {
    Address other = new Address(NetworkId.DEVNET, Actors.pair(1).publicKey());

    keys("recover --address " + other, key, words).isRefused(3, "--address");
    assertThat(key).doesNotExist();
  }

  @Test
  void aPhraseAmongTheArgumentsIsNotRepeated() {
    for (String verb : List.of("recover", "generate")) {
      assertThat(keys(verb, key, PHRASE).exitsWith(2).err()).doesNotContain("abandon");
      assertThat(keys(verb + " " + PHRASE, key, words).exitsWith(2).err())
          .doesNotContain("abandon");
    }
  }

  @Test
  void aPhraseFileIsNeverOverwrittenAndMustBePrivate() throws IOException {
    keys("generate", key, words).isRefused(2, "adn keys recover");
    Files.setPosixFilePermissions(words, PosixFilePermissions.fromString("rw-r--r--"));
    keys("recover", key, words).isRefused(2, "chmod");

    assertThat(words).hasContent(PHRASE);
    assertThat(key).doesNotExist();
  }

  private Cli.Outcome keys(String command, Path file, Object phraseFile) {
    String line = "keys " + command + " %s --phrase-file %s --passphrase-file %s";
    return new Cli().type(line, file, phraseFile, directory.resolve("passphrase"));
  }
}
