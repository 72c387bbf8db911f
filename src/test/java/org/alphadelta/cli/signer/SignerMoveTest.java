package org.alphadelta.cli.signer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signer;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.ValidatorKeyFiles;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.SigningFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("campaign")
class SignerMoveTest {
  private static final ChainId CHAIN =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Sha256.plain(Bytes.utf8("genesis")));

  @TempDir private Path directory;
  private final Cli cli = new Cli();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aValidatorMovesWithItsWatermarkOnceTheOperatorConfirms(boolean firstKeyIsGone)
      throws Exception {
    HomeLayout node = new HomeLayout(directory.resolve("node"));
    SignerHome signer = SignerHome.of(directory.resolve("signer"));
    Cli.init(node.root(), "devnet");
    ValidatorKeyFiles files = new ValidatorKeyFiles(node.validatorKey());
    Signer next =
        files
            .load(
                node.validatorKey().resolveSibling("passphrase"),
                new SecureRandom(),
                (file, list) -> AtomicFile.ownerOnly(file).replace(list),
                key -> key)
            .rotation()
            .prepareNextKey();
    List<PublicKey> keys = files.readPublicKeys();
    List<Path> rotated = files.listRotatedFiles();
    SignRecord record = SignRecord.initial(CHAIN, new ValidatorId(keys.getFirst())).covering(40);
    FileSignState.overwrite(new FileDisk(), node, record);

    String move = "signer init --home %s --network devnet --from %s";
    cli.type(move, signer.root(), node.root()).exitsWith(ExitCode.NOT_CONFIRMED);
    assertThat(node.validatorKey()).exists();
    if (firstKeyIsGone) {
      Files.delete(node.validatorKey());
    }
    cli.type(move + " --yes", signer.root(), node.root()).exitsWith(ExitCode.DONE);

    assertThat(signer.readSettings().publicKeys()).isEqualTo(keys).endsWith(next.publicKey());
    assertThat(files.readPublicKeys()).isEqualTo(keys);
    assertThat(node.validatorKey()).doesNotExist();
    assertThat(signer.readState().history().knowsAllSignatures()).isTrue();
    assertThat(node.validatorState()).doesNotExist();
    assertThat(SignStates.readAll(node).values()).containsExactly(record.toRemoteSignerStub());
    assertThat(rotated).isNotEmpty().noneMatch(Files::exists);
    assertThat(new SigningFolder(signer.layout()).readEntries())
        .containsExactly(
            new SigningFolder.State(
                signer.layout().signState(CHAIN, new ValidatorId(keys.getFirst())), record));
    assertThat(cli.type("signer status --home %s -o json", signer.root()).json().get("sign_states"))
        .hasSize(1);
  }
}
