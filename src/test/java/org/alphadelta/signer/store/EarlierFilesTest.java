package org.alphadelta.signer.store;

import static org.alphadelta.signer.serve.SignerStage.ACTIVATION;
import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.alphadelta.signer.serve.SignerStage.CERTIFICATE;
import static org.alphadelta.signer.serve.SignerStage.DONE;
import static org.alphadelta.signer.serve.SignerStage.RIVAL;
import static org.alphadelta.signer.serve.SignerStage.SECOND;
import static org.alphadelta.signer.serve.SignerStage.transaction;
import static org.alphadelta.signer.serve.SignerStage.yes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.alphadelta.app.release.PackedHome;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.serve.SignerStage;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.StoreDamage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The recorded signer of format 6 has attested, prevoted, signed one Yes, dismissed another, and
 * followed the split. One transfer is approved until the year 2100, and another awaits approval.
 */
class EarlierFilesTest {
  private static final SignerMessage.Sign NO =
      transaction(1, new Payload.CastVote(CERTIFICATE.proposal(), Ballot.NO));
  private final WatchedDisk watched = new WatchedDisk();
  @TempDir private Path directory;

  private SignerHome unpack(String name) throws IOException {
    PackedHome.unpack(
        Files.readString(Path.of("src/test/resources/released-signers/0.4.0.txt")),
        directory.resolve(name));
    return new SignerHome(watched.disk, directory.resolve(name), InstantSource.system());
  }

  @Test
  void keepsItsStateAndApprovalsAndIsClosedToTheEarlierRelease() throws IOException {
    SignerHome home = unpack("signer");
    try (SignerStage signer = new SignerStage(home, home.openState())) {
      assertThat(home.layout().formatFile()).hasContent(String.valueOf(FormatFile.CURRENT));
      assertThat(home.readState().attestations()).hasSize(1);
      assertThat(home.readState().remembered())
          .containsExactly(new ValidatorState.RememberedSince(ALPHA, 0));
      signer.approveTheOnlyRequest();
      for (long amount = 1; amount <= 2; amount++) {
        assertThat(signer.answer(transaction(amount, new Payload.TransferPublic(SECOND, amount))))
            .isEqualTo(DONE);
      }
      assertThat(signer.answer(NO)).isEqualTo(GovernanceRejections.YES_IS_FINAL);
      assertThat(signer.answer(yes(0, RIVAL, RIVAL))).isNotEqualTo(DONE);
      assertThat(signer.mark()).contains((long) ACTIVATION);
      assertThat(signer.send(CERTIFICATE)).isEqualTo(DONE);
    }
    Files.delete(FileStateStore.path(home));
    assertThat(home.readState().suspension()).as("the old files do not return").isPresent();
  }

  @Test
  @Tag("slow")
  void anInterruptedConversionLosesNothing() throws IOException {
    boolean hasFailed = true;
    for (int step = 0; hasFailed; step++) {
      SignerHome home = unpack("signer" + step);
      ValidatorState before = home.readState();
      hasFailed = watched.failsAt(step, () -> home.openState().close());
      if (Files.exists(FileStateStore.path(home))) {
        assertThat(home.layout().formatFile()).hasContent(String.valueOf(FormatFile.CURRENT));
      }
      try (StateStore store = home.openState()) {
        assertThat(store.readValidator()).isEqualTo(before);
      }
    }
  }

  @Test
  void aDamagedYesCountsAsSigned() throws IOException {
    SignerHome home = unpack("signer");
    for (String folder : List.of("used", "signed")) {
      Files.writeString(
          home.root()
              .resolve(folder)
              .resolve(Permission.yesId(ALPHA, CERTIFICATE.proposal()).hex()),
          "");
    }
    try (SignerStage signer = new SignerStage(home, home.openState())) {
      assertThat(signer.answer(NO)).isEqualTo(GovernanceRejections.YES_IS_FINAL);
    }
  }

  @Test
  void aCommandChangesNothingBesideASignerOfTheEarlierRelease() throws IOException {
    SignerHome home = unpack("signer");
    String approve =
        "signer approve " + home.readState().requests().getFirst().id().hex() + " --home %s --yes";
    HomeLock running = HomeLock.acquire(home.layout());
    try (running) {
      new Cli().type("signer approvals --home %s", home.root()).exitsWith(0);
      new Cli().type(approve, home.root()).exitsWith(ExitCode.WRONG_BUILD);
      assertThat(home.layout().formatFile()).hasContent("6");
    }
    new Cli().type(approve, home.root()).exitsWith(0);
    assertThat(home.layout().formatFile()).hasContent(String.valueOf(FormatFile.CURRENT));
  }

  @Test
  void anOldCopyOverAConvertedDirectoryIsRefused() throws IOException {
    SignerHome converted = unpack("converted");
    converted.openState().close();
    SignerHome mixed = unpack("mixed");
    Files.copy(FileStateStore.path(converted), FileStateStore.path(mixed));
    assertThatThrownBy(mixed::openState).isInstanceOf(StoreDamage.class);
  }
}
