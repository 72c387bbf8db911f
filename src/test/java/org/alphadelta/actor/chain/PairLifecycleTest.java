package org.alphadelta.actor.chain;

import static org.alphadelta.governance.Actors.committee;
import static org.alphadelta.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.consensus.engine.EngineStage;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.ValidatorKeys;
import org.alphadelta.governance.TermsBuilder;
import org.alphadelta.ledger.TestChains;
import org.junit.jupiter.api.Test;

/**
 * A pair of four governors and a public validator; Delta begins at Alpha 2, and at Alpha 30 all but
 * validator 4 leave.
 */
class PairLifecycleTest {
  private final TestChains chains = new TestChains(committee(4, 1), 2);

  private PairLifecycle of(PublicKey key) {
    return new PairLifecycle(
        holding(key), Optional.of(chains.alpha), Optional.of(chains.delta), false);
  }

  private static Optional<ValidatorKeys> holding(PublicKey... keys) {
    return Optional.of(new ValidatorKeys(Stream.of(keys).map(EngineStage::signer).toList()));
  }

  private PairLifecycle archived(PublicKey key) {
    return new PairLifecycle(
        holding(key), Optional.of(chains.alpha), Optional.of(chains.delta), true);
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
    assertThat(of(v(1)).next(ChainKind.ALPHA))
        .contains(new Consensus.Start(5, chains.alpha.committee()));
    assertThat(of(v(1)).activity(ChainKind.ALPHA)).isEqualTo(Activity.AGREEING);
  }

  @Test
  void nonMembersAndObserversOnlySync() {
    chains.alphaTo(2);
    assertThat(of(v(9)).next(ChainKind.ALPHA)).isEmpty();
    assertThat(of(v(9)).activity(ChainKind.ALPHA)).isEqualTo(Activity.FOLLOWING);
    PairLifecycle keyless =
        new PairLifecycle(
            Optional.empty(), Optional.of(chains.alpha), Optional.of(chains.delta), false);
    assertThat(keyless.next(ChainKind.ALPHA)).isEmpty();
    assertThat(keyless.activity(ChainKind.DELTA)).isEqualTo(Activity.FOLLOWING);
  }

  @Test
  void noBlockIsAwaitedOfAChainThatHasNotBegunOrThatThisValidatorHasLeft() {
    chains.alphaTo(1);
    assertThat(of(v(1)).awaited(ChainKind.ALPHA)).isEqualTo(chains.alpha.committee());
    assertThat(of(v(9)).awaited(ChainKind.ALPHA).size()).as("an observer waits too").isEqualTo(5);
    assertThat(of(v(1)).awaited(ChainKind.DELTA).isEmpty()).isTrue();
    chains.alphaTo(4);
    split();
    chains.alphaTo(30);
    assertThat(of(v(1)).awaited(ChainKind.ALPHA).isEmpty()).as("a leaver").isTrue();
    assertThat(of(v(4)).awaited(ChainKind.ALPHA).size()).as("who stays").isEqualTo(1);
    assertThat(archived(v(4)).awaited(ChainKind.ALPHA).isEmpty()).as("an archived pair").isTrue();
  }

  @Test
  void deltasFirstBlockWaitsForAlphaAtTheLeastHeight() {
    chains.alphaTo(1);
    assertThat(of(v(1)).next(ChainKind.DELTA)).isEmpty();
    assertThat(of(v(1)).activity(ChainKind.DELTA)).isEqualTo(Activity.WAITING);
    assertThat(
            new PairLifecycle(holding(v(1)), Optional.empty(), Optional.of(chains.delta), false)
                .next(ChainKind.DELTA))
        .isEmpty();
    chains.alphaTo(2);
    assertThat(of(v(1)).next(ChainKind.DELTA))
        .contains(new Consensus.Start(1, chains.delta.committee()));
    assertThat(of(v(1)).activity(ChainKind.DELTA)).isEqualTo(Activity.AGREEING);
  }

  @Test
  void departingValidatorStopsAtTheSplitAndClosesDelta() {
    chains.alphaTo(2);
    chains.deltaBlock();
    split();
    assertThat(of(v(1)).next(ChainKind.ALPHA)).contains(new Consensus.StopAfter(30));
    assertThat(of(v(1)).activity(ChainKind.ALPHA)).isEqualTo(Activity.STOPPED);
    assertThat(of(v(1)).next(ChainKind.DELTA))
        .contains(new Consensus.Start(2, chains.delta.committee()));
    assertThat(of(v(1)).activity(ChainKind.DELTA)).isEqualTo(Activity.CLOSING);
    assertThat(of(v(1)).over()).isFalse();

    chains.deltaBlock();
    assertThat(of(v(1)).next(ChainKind.DELTA)).contains(new Consensus.StopAfter(2));
    assertThat(of(v(1)).over()).isTrue();
    assertThat(archived(v(1)).activity(ChainKind.DELTA)).isEqualTo(Activity.ARCHIVED);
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
    assertThat(of(v(4)).next(ChainKind.ALPHA))
        .contains(new Consensus.Start(31, committee(List.of(4), List.of())));
    assertThat(of(v(4)).activity(ChainKind.DELTA)).isEqualTo(Activity.AGREEING);
    assertThat(of(v(4)).over()).isFalse();
  }
}
