package org.alphadelta.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.node.health.HealthSnapshot.SeenVotes;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.junit.jupiter.api.Test;

class VoteMeterTest {
  @Test
  void aVoteFromBeforeThisProcessIsNoNews() {
    VoteMeter meter = new VoteMeter(0);
    Position old = new Position(120, 0, SigningStep.PRECOMMIT);
    Position next = new Position(161, 0, SigningStep.PREVOTE);

    assertThat(meter.recordSample(old, old, 17_000)).isEqualTo(new SeenVotes(0, 17_000));
    assertThat(meter.recordSample(next, old, 18_000)).isEqualTo(new SeenVotes(161, 0));
    assertThat(meter.recordSample(next, old, 19_000)).isEqualTo(new SeenVotes(161, 1_000));
  }
}
