package org.alphadelta.node.chain.pair;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.protocol.consensus.engine.EngineStage;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.TermsBuilder;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.junit.jupiter.api.Test;

/**
 * A pair of four governors and a public validator; Delta begins at Alpha 2, and at Alpha 30 all but
 * validator 4 leave.
 */
class PairLifecycleTest {
  private final TestChains chains = new TestChains(committee(4, 1), 2);

  private PairLifecycle of(PublicKey key) {
    return new PairLifecycle(
        holding(key), Optional.of(chains.alpha), Optional.of(chains.delta), false, false);
  }

  private static Optional<ValidatorKeys> holding(PublicKey... keys) {
    return Optional.of(new ValidatorKeys(Stream.of(keys).map(EngineStage::signer).toList()));
  }

  private PairLifecycle archived(PublicKey key) {
    return new PairLifecycle(
        holding(key), Optional.of(chains.alpha), Optional.of(chains.delta), true, false);
  }

  private void split() {
    chains.upgrade(
        TermsBuilder.from(chains.alpha.chain(), committee(List.of(1, 2, 3, 5), List.of(6)))
            .activation(30)
            .build(),
        List.of(1, 2, 3, 5));
  }

  @Test
  void memberStartsConsensusOnTheNextHeight() {
    chains.alphaTo(4);
    assertThat(of(v(1)).nextConsensusCommand(ChainKind.ALPHA))
        .contains(new Consensus.Start(5, chains.alpha.committee()));
    assertThat(of(v(1)).activity(ChainKind.ALPHA)).isEqualTo(Activity.VALIDATING);
  }

  @Test
  void nonMembersAndObserversOnlySync() {
    chains.alphaTo(2);
    assertThat(of(v(9)).nextConsensusCommand(ChainKind.ALPHA)).isEmpty();
    assertThat(of(v(9)).activity(ChainKind.ALPHA)).isEqualTo(Activity.FOLLOWING);
    PairLifecycle keyless =
        new PairLifecycle(
            Optional.empty(), Optional.of(chains.alpha), Optional.of(chains.delta), false, false);
    assertThat(keyless.nextConsensusCommand(ChainKind.ALPHA)).isEmpty();
    assertThat(keyless.activity(ChainKind.DELTA)).isEqualTo(Activity.FOLLOWING);
  }

  @Test
  void noBlockIsAwaitedOfAChainThatHasNotBegunOrThatThisValidatorHasLeft() {
    chains.alphaTo(1);
    assertThat(of(v(1)).expectedCommittee(ChainKind.ALPHA)).isEqualTo(chains.alpha.committee());
    assertThat(of(v(9)).expectedCommittee(ChainKind.ALPHA).size())
        .as("an observer waits too")
        .isEqualTo(5);
    assertThat(of(v(1)).expectedCommittee(ChainKind.DELTA).isEmpty()).isTrue();
    chains.alphaTo(4);
    split();
    chains.alphaTo(30);
    assertThat(of(v(1)).expectedCommittee(ChainKind.ALPHA).isEmpty())
        .as("a departing validator")
        .isTrue();
    assertThat(of(v(4)).expectedCommittee(ChainKind.ALPHA).size()).as("who stays").isEqualTo(1);
    assertThat(archived(v(4)).expectedCommittee(ChainKind.ALPHA).isEmpty())
        .as("an archived pair")
        .isTrue();
  }

  @Test
  void deltasFirstBlockWaitsForAlphaAtTheLeastHeight() {
    chains.alphaTo(1);
    assertThat(of(v(1)).nextConsensusCommand(ChainKind.DELTA)).isEmpty();
    assertThat(of(v(1)).activity(ChainKind.DELTA)).isEqualTo(Activity.WAITING);
    assertThat(
            new PairLifecycle(
                    holding(v(1)), Optional.empty(), Optional.of(chains.delta), false, false)
                .nextConsensusCommand(ChainKind.DELTA))
        .isEmpty();
    chains.alphaTo(2);
    assertThat(of(v(1)).nextConsensusCommand(ChainKind.DELTA))
        .contains(new Consensus.Start(1, chains.delta.committee()));
    assertThat(of(v(1)).activity(ChainKind.DELTA)).isEqualTo(Activity.VALIDATING);
  }

  @Test
  void departingValidatorStopsAtTheSplitAndClosesDelta() {
    chains.alphaTo(2);
    chains.deltaBlock();
    split();
    assertThat(of(v(1)).nextConsensusCommand(ChainKind.ALPHA))
        .contains(new Consensus.StopAfter(30));
    assertThat(of(v(1)).activity(ChainKind.ALPHA)).isEqualTo(Activity.STOPPED);
    assertThat(of(v(1)).nextConsensusCommand(ChainKind.DELTA))
        .contains(new Consensus.Start(2, chains.delta.committee()));
    assertThat(of(v(1)).activity(ChainKind.DELTA)).isEqualTo(Activity.CLOSING);
    assertThat(of(v(1)).hasLeftBothChains()).isFalse();

    chains.deltaBlock();
    assertThat(of(v(1)).nextConsensusCommand(ChainKind.DELTA)).contains(new Consensus.StopAfter(2));
    assertThat(of(v(1)).hasLeftBothChains()).isTrue();
    assertThat(archived(v(1)).activity(ChainKind.DELTA)).isEqualTo(Activity.ARCHIVED);
  }

  @Test
  void aRemainingValidatorThatFollowsStopsAtTheSplitsButStillClosesDelta() {
    chains.alphaTo(2);
    chains.deltaBlock();
    split();
    assertThat(following().nextConsensusCommand(ChainKind.ALPHA))
        .contains(new Consensus.StopAfter(30));
    assertThat(following().nextConsensusCommand(ChainKind.DELTA))
        .contains(new Consensus.Start(2, chains.delta.committee()));
    assertThat(following().hasLeftBothChains()).isFalse();

    chains.deltaBlock();
    assertThat(following().nextConsensusCommand(ChainKind.DELTA))
        .contains(new Consensus.StopAfter(2));
    assertThat(following().hasLeftBothChains()).isTrue();
  }

  private PairLifecycle following() {
    PublicKey remaining = chains.alpha.committee().keys().getFirst();
    return new PairLifecycle(
        holding(remaining), Optional.of(chains.alpha), Optional.of(chains.delta), false, true);
  }

  @Test
  void deltaDelaysEmptyBlocksExceptItsFirstAndClosingBlock() {
    chains.alphaTo(2);
    assertThat(of(v(4)).deltaEmptyBlockInterval()).contains(Duration.ZERO);
    chains.deltaBlock();
    assertThat(of(v(4)).deltaEmptyBlockInterval())
        .contains(ChainSettings.MIN_DELTA_EMPTY_BLOCK_INTERVAL);
    split();
    assertThat(of(v(4)).deltaEmptyBlockInterval()).contains(Duration.ZERO);
    chains.deltaBlock();
    assertThat(of(v(4)).deltaEmptyBlockInterval())
        .contains(ChainSettings.MIN_DELTA_EMPTY_BLOCK_INTERVAL);
  }

  @Test
  void remainingValidatorContinuesWithTheReducedCommittee() {
    chains.alphaTo(2);
    split();
    assertThat(of(v(4)).nextConsensusCommand(ChainKind.ALPHA))
        .contains(new Consensus.Start(31, committee(List.of(4), List.of())));
    assertThat(of(v(4)).activity(ChainKind.DELTA)).isEqualTo(Activity.VALIDATING);
    assertThat(of(v(4)).hasLeftBothChains()).isFalse();
  }

  private PairLifecycle with(PublicKey... keys) {
    return new PairLifecycle(
        holding(keys), Optional.of(chains.alpha), Optional.of(chains.delta), false, false);
  }

  private void send(int sender, Payload payload) {
    chains.alphaBlock(TestChains.sign(chains.alpha, Actors.pair(sender), payload));
  }

  private ChangeProposal open() {
    return chains.alpha.state().governance().changes().openChanges().getFirst();
  }

  /** Starts Delta, and runs Alpha up to the last block before a change takes effect. */
  private void change(int sender, ValidatorChange change) {
    chains.alphaTo(2);
    chains.deltaBlock();
    send(sender, new Payload.ProposeChange(change));
    if (!change.needsNoVotes()) {
      Hash id = open().id();
      List.of(1, 2, 3).forEach(voter -> send(voter, new Payload.VoteOnChange(id, Ballot.YES)));
      if (open().awaitsNewcomerSyncProof()) {
        send(6, new Payload.ConfirmSync(id, open().challenges().getLast()));
      }
    }
    chains.alphaBlock();
    chains.alphaTo(chains.alpha.state().governance().changes().lastEffectiveHeight() - 1);
  }

  private Application application(Optional<PublicKey> rotates) {
    return Application.sign(chains.alpha.chain(), Actors.pair(6), rotates);
  }

  @Test
  void aNewcomerSignsOnAlphaAtOnceAndOnDeltaAfterItsPromptClosingBlock() {
    change(
        1, new ValidatorChange.Add(application(Optional.empty()), Role.PUBLIC, Optional.empty()));
    assertThat(of(v(6)).nextConsensusCommand(ChainKind.ALPHA))
        .containsInstanceOf(Consensus.Start.class);
    assertThat(of(v(6)).nextConsensusCommand(ChainKind.DELTA)).isEmpty();
    assertThat(of(v(1)).deltaEmptyBlockInterval()).contains(Duration.ZERO);
    assertThat(of(v(1)).departedAndJoiningKeys(ChainKind.DELTA).orElseThrow().joining())
        .contains(v(6));

    chains.deltaBlock();

    assertThat(of(v(6)).nextConsensusCommand(ChainKind.DELTA))
        .containsInstanceOf(Consensus.Start.class);
    assertThat(of(v(1)).deltaEmptyBlockInterval().orElseThrow()).isPositive();
  }

  @Test
  void aRemovedValidatorSignsDeltasClosingBlockAndThenFollows() {
    change(1, new ValidatorChange.Remove(v(5), Optional.empty()));
    assertThat(of(v(5)).nextConsensusCommand(ChainKind.ALPHA))
        .contains(new Consensus.StopAfter(chains.alpha.height()));
    assertThat(of(v(5)).nextConsensusCommand(ChainKind.DELTA))
        .containsInstanceOf(Consensus.Start.class);

    chains.deltaBlock();

    assertThat(of(v(5)).nextConsensusCommand(ChainKind.DELTA)).contains(new Consensus.StopAfter(2));
    assertThat(of(v(5)).hasLeftBothChains()).isFalse();
    assertThat(of(v(5)).activity(ChainKind.DELTA)).isEqualTo(Activity.FOLLOWING);
    assertThat(with(v(5), v(6)).nextConsensusCommand(ChainKind.ALPHA))
        .as("a key that can still join")
        .isEmpty();
  }

  @Test
  void aRotationSetsNoLastSignableHeightEvenIfTheNodeLacksTheNewKey() {
    change(5, new ValidatorChange.Rotate(v(5), application(Optional.of(v(5)))));
    assertThat(with(v(5), v(6)).nextConsensusCommand(ChainKind.ALPHA))
        .containsInstanceOf(Consensus.Start.class);
    assertThat(of(v(5)).nextConsensusCommand(ChainKind.ALPHA)).isEmpty();
  }
}
