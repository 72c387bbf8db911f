package org.alphadelta.chaos.nodes.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SigningVerdict;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.SigningHold;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A home whose node has last signed a prevote for nil at height 10, round 0. */
class RecordingSignerTest {
  private static final KeyPair KEY = Actors.pair(1);
  private static final Optional<Hash> BLOCK = Optional.of(Forger.wrongHash());
  private static final ChainId CHAIN =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Forger.wrongHash());

  private HomeLayout home;
  private Watermarks watermarks;
  private Forger forger;

  @BeforeEach
  void sign(@TempDir Path directory) {
    home = new HomeLayout(directory);
    SignedVote own = new Forger(CHAIN, KEY).vote(VoteType.PREVOTE, 10, 0, Optional.empty()).vote();
    SignRecord record =
        SignRecord.initial(CHAIN, new ValidatorId(KEY.publicKey()))
            .withSigned(new OwnMessage.OfVote(own));
    FileSignState.overwrite(new FileDisk(), home, record);
    watermarks = new Watermarks(home);
    RecordingSigner signer = new RecordingSigner(KEY, watermarks);
    signer.onHeightReached(CHAIN, 10);
    forger = new Forger(CHAIN, signer);
  }

  @ParameterizedTest
  @CsvSource({"PREVOTE, 10, 0", "PRECOMMIT, 10, 0", "PREVOTE, 10, 1000000", "PREVOTE, 12, 3"})
  void theHomeNeitherStopsAtAForgedVoteNorSignsItsStepAgain(VoteType type, long height, int round) {
    OwnMessage forged = new OwnMessage.OfVote(forger.vote(type, height, round, BLOCK).vote());
    assertThat(SigningHold.of(home).reason()).as("if the command is killed now").isPresent();

    SignRecord raised = watermarks.raiseAndUnblockStart().getFirst();

    assertThat(SigningHold.of(home).reason()).isEmpty();
    assertThat(raised.contradicts(forged)).isFalse();
    assertThat(raised.checkSigning(forged)).isInstanceOf(SigningVerdict.Refused.class);
    assertThat(raised.watermark().height()).isEqualTo(height);
    assertThat(new SigningFolder(home).readStates()).containsExactly(raised);
  }

  @Test
  void leavesASigningStateThatIsPastTheForgedVotes() {
    forger.vote(VoteType.PRECOMMIT, 9, 4, BLOCK);
    assertThat(watermarks.raiseAndUnblockStart()).isEmpty();
    assertThat(SigningHold.of(home).reason()).isEmpty();
  }

  @Test
  void doesNotReallySignForAFarHeight() {
    SignedVote far = forger.vote(VoteType.PREVOTE, 13, 0, BLOCK).vote();
    assertThat(
            Ed25519.verifier()
                .verify(KEY.publicKey(), far.vote().signingBytes(CHAIN), far.signature()))
        .isFalse();
    assertThat(watermarks.hasForgedPositions()).isFalse();
  }
}
