package org.alphadelta.protocol.consensus.round;

import static org.alphadelta.protocol.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.VoteType.PREVOTE;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Signature;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;

class AwaitedVotersTest {
  private VoteKeeper votes = VoteKeeper.of(Actors.committee(4, 0));

  private void vote(VoteType type, int round, int... validators) {
    Signature unchecked = new Signature(Bytes.of(new byte[64]));
    for (int validator : validators) {
      Vote vote = new Vote(type, 1, round, Optional.empty(), v(validator));
      votes = votes.add(new SignedVote(vote, unchecked), Optional.of(0)).keeper();
    }
  }

  @Test
  void aRoundWaitsForThoseWithoutAVoteInItsFirstOpenStep() {
    vote(PREVOTE, 0, 1, 2);
    assertThat(votes.awaitedVoters(0)).containsExactlyInAnyOrder(v(3), v(4));
    vote(PREVOTE, 0, 3);
    vote(PRECOMMIT, 0, 1);
    vote(PREVOTE, 1, 4);
    assertThat(votes.awaitedVoters(0)).containsExactlyInAnyOrder(v(2), v(3));
    vote(PRECOMMIT, 0, 2, 4);
    assertThat(votes.awaitedVoters(0)).isEmpty();
  }
}
