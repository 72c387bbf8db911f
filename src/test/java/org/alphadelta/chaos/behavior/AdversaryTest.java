package org.alphadelta.chaos.behavior;

import static org.alphadelta.chaos.behavior.FakeHost.block;
import static org.alphadelta.chaos.behavior.FakeHost.frame;
import static org.alphadelta.chaos.behavior.FakeHost.signerOf;
import static org.alphadelta.chaos.behavior.FakeHost.vote;
import static org.alphadelta.protocol.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.VoteType.PREVOTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.OperatorError;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.HeightAnswer;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.PolkaMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.VoteMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.junit.jupiter.api.Test;

class AdversaryTest {
  static final class LatePrecommits implements Behavior {
    @Override
    public void sending(Message message, Context context) {
      if (message.kind() == MessageKind.PRECOMMIT) {
        message.delay(Duration.ofMillis(400));
      }
    }
  }

  static final class Broken implements Behavior {
    @Override
    public void sending(Message message, Context context) {
      throw new Error("boom");
    }
  }

  static final class Hooks implements Behavior {
    @Override
    public void start(Context context) {
      context.fired("start");
    }

    @Override
    public void tick(Context context) {
      context.fired("tick");
    }

    @Override
    public void end(Context context) {
      context.fired("end");
    }
  }

  private static FakeHost host(String rules) {
    Behaviors behaviors =
        Behaviors.consensusAttacks().and(LatePrecommits::new).and(Broken::new).and(Hooks::new);
    return new FakeHost("v4", "byzantine.v4 = [" + rules + "]", behaviors);
  }

  @Test
  void aBehaviourFiresOnlyForTheMessagesThatItTouches() {
    FakeHost host = host("{ does = late-precommits }");
    host.says(vote("v4", PREVOTE, 1));
    assertThat(host.fired).isEmpty();
    host.says(vote("v4", PRECOMMIT, 1));
    assertThat(host.fired)
        .extracting(Event.RuleFired::rule)
        .hasSize(3)
        .containsOnly("v4/late-precommits");
    host.waits(399);
    assertThat(host.sentTo("v1")).containsExactly(vote("v4", PREVOTE, 1));
    host.waits(1);
    assertThat(host.sentTo("v1")).containsExactly(vote("v4", PREVOTE, 1), vote("v4", PRECOMMIT, 1));
  }

  @Test
  void eachRuleSeesWhatTheRuleBeforeItHasLeft() {
    FakeHost host = host("{ does = nil-precommit }, { does = late-precommits }");
    host.says(vote("v4", PRECOMMIT, 1));
    assertThat(host.wire).isEmpty();
    host.waits(400);
    assertThat(host.sentTo("v1"))
        .containsExactly(signerOf("v4").vote(PRECOMMIT, 1, 0, Optional.empty()));
  }

  @Test
  void isHonestOutsideTheWindowAndInTheCalmPeriod() {
    FakeHost host = host("{ does = mute-votes, heights = \"2-3\" }");
    host.says(vote("v4", PREVOTE, 1));
    host.says(vote("v4", PREVOTE, 2));
    host.schedule.beginCalm();
    host.says(vote("v4", PREVOTE, 3));
    assertThat(host.sentTo("v1")).extracting(ConsensusMessage::height).containsExactly(1L, 3L);
  }

  @Test
  void drawsTheChanceOnceForAllReceivers() {
    FakeHost host = host("{ does = mute-votes, chance = 0.5 }");
    for (int round = 0; round < 20; round++) {
      host.says(signerOf("v4").vote(PREVOTE, 1, round, Optional.empty()));
    }
    assertThat(host.sentTo("v1"))
        .hasSizeBetween(1, 19)
        .isEqualTo(host.sentTo("v2"))
        .isEqualTo(host.sentTo("v3"));
  }

  @Test
  void keepsForgedSignaturesFromTheHonestNodeButNotItsOwn() {
    FakeHost host = host("{ does = mute-proposals }");
    SignedVote own = vote("v4", PREVOTE, 1).vote();
    SignedVote forged = vote("v4", PRECOMMIT, 1).vote();
    SignedVote other = vote("v1", PREVOTE, 1).vote();
    host.says(new VoteMessage(own));
    host.hears("v1", new VoteMessage(forged));
    host.hears("v1", signerOf("v4").proposal(0, block(1)));
    host.hears("v1", answer(own, forged, other));
    assertThat(host.delivered)
        .extracting(Transmission::message)
        .containsExactly(frame(answer(own, other)));
  }

  @Test
  void passesAPolkaThatHasAQuorumWithoutTheForgedPrevote() {
    FakeHost host = host("{ does = mute-proposals }");
    host.hears("v1", polka("v1", "v2", "v4"));
    host.hears("v1", polka("v1", "v2", "v3", "v4"));
    assertThat(host.delivered)
        .extracting(Transmission::message)
        .containsExactly(frame(polka("v1", "v2", "v3")));
  }

  @Test
  void aWithheldVoteDoesNotLeakThroughAnswersOrPolkas() {
    FakeHost host = host("{ does = mute-votes }");
    SignedVote other = vote("v1", PREVOTE, 1).vote();
    host.says(vote("v4", PREVOTE, 1));
    host.says(polka("v1", "v2", "v4"));
    host.says(answer(vote("v4", PREVOTE, 1).vote(), other));
    assertThat(host.sentTo("v2")).containsExactly(answer(other));
  }

  @Test
  void startsTicksAndEndsWithItsRule() {
    FakeHost host = host("{ does = hooks, heights = 2 }");
    host.waits(Adversary.TICK_MILLIS);
    host.schedule.onHeightReached(ChainName.ALPHA, 2);
    host.waits(2 * Adversary.TICK_MILLIS);
    host.schedule.onHeightReached(ChainName.ALPHA, 3);
    host.waits(2 * Adversary.TICK_MILLIS);
    assertThat(host.fired)
        .extracting(Event.RuleFired::action)
        .containsExactly("start", "tick", "tick", "end");
  }

  @Test
  void endsItsBehavioursWhenTheNodeStops() {
    FakeHost host = host("{ does = hooks }");
    host.waits(0);
    host.adversary.stop();
    host.waits(2 * Adversary.TICK_MILLIS);
    assertThat(host.fired)
        .extracting(Event.RuleFired::action)
        .containsExactly("start", "tick", "end");
  }

  @Test
  void namesTheClassAndLineOfABehaviourThatThrows() {
    FakeHost host = host("{ does = broken }");
    assertThatThrownBy(() -> host.says(vote("v4", PREVOTE, 1)))
        .isInstanceOf(OperatorError.class)
        .hasMessageContainingAll(Broken.class.getName(), "AdversaryTest.java:", "boom");
  }

  /** Runs a behaviour that does something with each outgoing message. */
  private record Does(BiConsumer<Message, Context> action) implements Behavior {
    @Override
    public void sending(Message message, Context context) {
      action.accept(message, context);
    }

    FakeHost start() {
      return new FakeHost("v4", "byzantine.v4 = { does = does }", Behaviors.NONE.and(() -> this));
    }
  }

  private static void sendTo(String peer) {
    new Does((message, context) -> message.chain().send(peer, vote("v4", PRECOMMIT, 1)))
        .start()
        .says(vote("v4", PREVOTE, 1));
  }

  @Test
  void refusesToSendToAnUnknownNodeButNotToOneThatIsNotConnected() {
    sendTo("v4");
    sendTo("0123abcd");
    assertThatThrownBy(() -> sendTo("V1"))
        .isInstanceOf(OperatorError.class)
        .hasMessageContainingAll("'V1'", "v1, v2, v3, v4");
  }

  @Test
  void refusesToChangeAMessageThatHasPassed() {
    List<Message> kept = new ArrayList<>();
    new Does((message, context) -> kept.add(message)).start().says(vote("v4", PREVOTE, 1));
    Message late = kept.getFirst();

    assertThatIllegalStateException().isThrownBy(late::drop);
    assertThatIllegalStateException().isThrownBy(() -> late.delay(Duration.ofMillis(1)));
    assertThatIllegalStateException().isThrownBy(() -> late.replace(vote("v4", PRECOMMIT, 1)));
  }

  @Test
  void refusesTwoBehavioursWithOneName() {
    assertThatThrownBy(() -> Behaviors.NONE.and(Broken::new).and(Broken::new))
        .isInstanceOf(OperatorError.class)
        .hasMessageContaining(Broken.class.getName());
  }

  private static HeightAnswer answer(SignedVote... votes) {
    return new HeightAnswer(1, List.of(), List.of(votes), List.of());
  }

  private static PolkaMessage polka(String... signers) {
    return new PolkaMessage(
        PolkaCertificate.of(
            1,
            0,
            block(1).hash(),
            Stream.of(signers)
                .map(node -> vote(node, PREVOTE, 1).vote())
                .map(signed -> new VoteSignature(signed.vote().validator(), signed.signature()))
                .toList()));
  }
}
