package org.alphadelta.cli.signer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.QuickKeys;
import org.alphadelta.core.crypto.ValidatorKeyFiles;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.SignerHome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("campaign")
class SignerInitTest {
  @TempDir private Path directory;

  @Test
  void movesEveryKeyOfARotatedValidatorOutOfItsHome() throws Exception {
    Path node = directory.resolve("node");
    Cli.init(node, "testnet");
    ValidatorKeyFiles files = new ValidatorKeyFiles(node.resolve("keys/validator.key"));
    PublicKey first = files.readPublicKeys().getFirst();
    Passphrase passphrase = Passphrase.read(node.resolve("keys/passphrase"));
    Path spare = Files.createDirectory(node.resolve(ValidatorKeyFiles.SPARE_DIRECTORY));
    String prefix = "validator-" + first.hex().substring(0, 8);
    QuickKeys.write(node.resolve("keys/" + prefix + "-1.key"), Actors.pair(1), passphrase);
    QuickKeys.write(spare.resolve(prefix + "-1.key"), Actors.pair(1), passphrase);
    QuickKeys.write(spare.resolve(prefix + "-2.key"), Actors.pair(2), passphrase);
    SignerHome signer = SignerHome.of(directory.resolve("signer"));

    new Cli()
        .type("signer init --home %s --network testnet --from %s --yes", signer.root(), node)
        .exitsWith(0);

    List<PublicKey> all = List.of(first, Actors.v(1), Actors.v(2));
    assertThat(signer.readSettings().publicKeys()).isEqualTo(all);
    for (HeldKey key : signer.readSettings().keys()) {
      Path file = signer.root().resolve(((HeldKey.InFile) key.source()).file());
      assertThat(KeyFile.readPublicKey(file)).contains(key.publicKey());
    }
    assertThat(files.readPublicKeys()).isEqualTo(all);
    assertThat(node.resolve("keys")).isDirectoryNotContaining("glob:**/validator*.key");
    assertThat(spare).isEmptyDirectory();
  }
}
