package org.alphadelta.protocol.consensus.engine;

import static org.alphadelta.protocol.consensus.engine.EngineStage.A;
import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_A;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.junit.jupiter.api.Test;

/** Tests consensus rule 15. */
class BodyRequestsTest {
  @Test
  void asksOneHolderAtATimeUntilAllHaveBeenSilent() {
    EngineStage stage = lacking();
    List<PublicKey> asked = new ArrayList<>(stage.askedFor(A));
    assertThat(stage.elapses(TimeoutKind.REPAIR, 0).askedFor(A)).isEmpty();
    for (int silent = 1; silent <= 5; silent++) {
      assertThat(asked).hasSize(silent);
      asked.addAll(stage.elapses(TimeoutKind.FETCH, 0).askedFor(A));
    }
    assertThat(asked).containsExactlyInAnyOrderElementsOf(stage.keys.subList(0, 5));
    assertThat(stage.elapses(TimeoutKind.REPAIR, 0).askedFor(A)).hasSize(1);
  }

  @Test
  void aLateResponseEndsTheSearch() {
    EngineStage stage = lacking();
    int first = stage.keys.indexOf(stage.askedFor(A).getFirst());
    stage
        .elapses(TimeoutKind.FETCH, 0)
        .hears(first, new ConsensusMessage.ValueResponse(1, A, BODY_A));
    assertThat(stage.effects()).anyMatch(Effect.ValidateBlock.class::isInstance);
    assertThat(stage.elapses(TimeoutKind.FETCH, 0).effects()).isEmpty();
  }

  @Test
  void theSearchGoesOnInTheNextRound() {
    EngineStage stage = lacking().elapses(TimeoutKind.PRECOMMIT, 0);
    assertThat(stage.current().view().orElseThrow().round()).contains(1);
    assertThat(stage.elapses(TimeoutKind.FETCH, 0).askedFor(A)).hasSize(1);
  }

  @Test
  void aRepairRepeatsTheProposalWithoutItsBody() {
    EngineStage stage =
        new EngineStage(4, 0).ready().on(new EngineInput.ValueBuilt(1, 0, A, BODY_A));
    assertThat(stage.elapses(TimeoutKind.REPAIR, 0).broadcasts())
        .filteredOn(ConsensusMessage.ProposalMessage.class::isInstance)
        .containsExactly(
            new ConsensusMessage.ProposalMessage(stage.proposal(0, A, 0), Optional.empty()));
  }

  private static EngineStage lacking() {
    return new EngineStage(7, 6)
        .ready()
        .hearsVotes(VoteType.PRECOMMIT, 0, Optional.of(A), 0, 1, 2, 3, 4);
  }
}
