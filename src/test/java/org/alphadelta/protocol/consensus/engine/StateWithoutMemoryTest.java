package org.alphadelta.protocol.consensus.engine;

import static org.alphadelta.protocol.consensus.engine.EngineStage.A;
import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_A;
import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_B;
import static org.alphadelta.protocol.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.VoteType.PREVOTE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.round.Driver;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Restarts a locked validator on the files of 0.5.0. Their signing state has only the last message,
 * and the lock is in the consensus log alone.
 */
class StateWithoutMemoryTest {
  private static final long HEIGHT = 7;
  private static final Optional<Hash> VALUE = Optional.of(A);
  private static final Optional<Hash> NIL = Optional.empty();

  private final EngineStage stage = new EngineStage(4, 3);

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true", "false, true"})
  void keepsItsLockAndGoesOnWithinTheHeight(
      boolean isPrecommitLogged, boolean hasCommitteeChanged) {
    start().hearsProposal(0, BODY_A).hearsVotes(PREVOTE, 0, VALUE, 0, 1).restart();
    assertThat(stage.durable.getLast()).isInstanceOf(LogEntry.Own.class);
    stage.logCutTo(stage.durable.size() - (isPrecommitLogged ? 0 : 1));
    stage.withRecord(Optional.of(stage.record().with(HeightMemory.EMPTY)));
    if (hasCommitteeChanged) {
      stage.own.follow(changeAt(2));
    }

    assertThat(start().votesSaid()).contains(stage.vote(PRECOMMIT, HEIGHT, 0, VALUE, 3).vote());
    stage.hearsVotes(PRECOMMIT, 0, NIL, 0, 1).elapses(TimeoutKind.PRECOMMIT, 0);
    assertThat(stage.hearsProposal(1, BODY_B).votesSaid())
        .containsExactly(stage.vote(PREVOTE, HEIGHT, 1, NIL, 3).vote());

    stage.powerLoss();
    start().hearsVotes(PREVOTE, 2, NIL, 0, 1);
    assertThat(stage.hearsProposal(2, BODY_B).votesSaid())
        .as("the lock also survives the next restart")
        .contains(stage.vote(PREVOTE, HEIGHT, 2, NIL, 3).vote());

    assertThat(stage.hearsVotes(PREVOTE, 3, VALUE, 0, 1).votesSaid())
        .as("it has proposed its locked block again")
        .contains(stage.vote(PRECOMMIT, HEIGHT, 3, VALUE, 3).vote());
    assertThat(Said.decisions(stage.hearsVotes(PRECOMMIT, 3, VALUE, 0, 1))).containsExactly(A);
  }

  private EngineStage start() {
    return stage.start(HEIGHT).answers(HEIGHT, 0, List.of()).answers(HEIGHT, 1, List.of());
  }

  private CommitteeChange changeAt(long height) {
    Header header =
        new Header(
            EngineStage.CHAIN,
            height,
            1,
            A,
            A,
            A,
            EngineStage.FOUNDERS.hash(),
            stage.committee.hash(),
            stage.keys.getFirst(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            0,
            A);
    var precommits = List.of(stage.vote(PRECOMMIT, height, 0, Optional.of(header.hash()), 0));
    return new CommitteeChange(
        header,
        CommitCertificate.of(height, 0, header.hash(), Driver.toSignatures(precommits)),
        stage.committee);
  }
}
