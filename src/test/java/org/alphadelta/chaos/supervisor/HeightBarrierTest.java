package org.alphadelta.chaos.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;

class HeightBarrierTest {
  private final HeightBarrier barrier = new HeightBarrier();
  private final List<String> delivered = new ArrayList<>();

  private void send(String to, VoteType type, long height, int round) {
    Vote vote =
        new Vote(
            type, height, round, Optional.empty(), new PublicKey(Sha256.tagged("key").bytes()));
    SignedVote signed = new SignedVote(vote, Signature.of(new byte[Signature.LENGTH]));
    PeerMessage frame =
        new PeerMessage.ConsensusFrame(ChainKind.ALPHA, new ConsensusMessage.VoteMessage(signed));
    String name = type == VoteType.PREVOTE ? "prevote" : "precommit";
    barrier.deliverOrHold(
        new Transmission("v1", to, PairName.SOURCE, frame),
        () -> delivered.add(to + " " + name + " " + height + "/" + round));
  }

  private static HeightBarrier.Hold beforePrecommit(Position signed) {
    return new HeightBarrier.BeforeVote("v2", ChainName.ALPHA, SigningStep.PRECOMMIT, signed);
  }

  @Test
  void holdsOnlyThePrecommitsOfLaterHeightsUntilEveryReasonHasEnded() {
    barrier.hold("one", new HeightBarrier.AtHeight(ChainName.ALPHA, 5));
    barrier.hold("two", new HeightBarrier.AtHeight(ChainName.ALPHA, 5));
    barrier.hold("another chain", new HeightBarrier.AtHeight(ChainName.DELTA, 0));
    send("v2", VoteType.PRECOMMIT, 6, 0);
    send("v2", VoteType.PREVOTE, 6, 0);
    send("v2", VoteType.PRECOMMIT, 5, 0);
    barrier.release("one");

    assertThat(delivered).containsExactly("v2 prevote 6/0", "v2 precommit 5/0");
    assertThat(barrier.isHoldingChainBack()).isTrue();

    barrier.release("two");

    assertThat(delivered).endsWith("v2 precommit 6/0");
    assertThat(barrier.isHoldingChainBack()).isFalse();
  }

  @Test
  void givesANodeThePrecommitsOfARoundOnlyAfterItsOwn() {
    barrier.hold("kill", beforePrecommit(new Position(6, 0, SigningStep.NONE)));
    send("v2", VoteType.PRECOMMIT, 5, 3);
    send("v2", VoteType.PREVOTE, 6, 0);
    send("v3", VoteType.PRECOMMIT, 6, 0);
    send("v2", VoteType.PRECOMMIT, 6, 0);
    send("v2", VoteType.PRECOMMIT, 6, 1);

    assertThat(delivered).containsExactly("v2 precommit 5/3", "v2 prevote 6/0", "v3 precommit 6/0");

    barrier.hold("kill", beforePrecommit(new Position(6, 0, SigningStep.PRECOMMIT)));

    assertThat(delivered).hasSize(4).endsWith("v2 precommit 6/0");
  }
}
