package org.alphadelta.node.chain.pair;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.pair.PairState.Fact;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.SplitChains;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PairStateTest {
  private static final ChainHead BEHIND = ChainHead.genesis(SplitChains.CLOSED_DELTA.origin());

  /** Words in capitals are facts, which hold from then on. */
  private static PairState after(String story) {
    PairState state = PairState.opened(Optional.empty());
    Set<Fact> facts = EnumSet.noneOf(Fact.class);
    for (String word : Splitter.on(' ').split(story)) {
      switch (word) {
        case "leave" -> state = state.withLastAlphaHeight(SplitChains.ACTIVATION);
        case "elsewhere" -> state = state.withClosedElsewhere();
        case "alpha" -> state = state.withLastSignableHeightWritten(ChainKind.ALPHA);
        case "delta" -> state = state.withLastSignableHeightWritten(ChainKind.DELTA);
        case "second" -> state = state.idleIfReplacedAndUnused(facts, Duration.ofSeconds(1));
        case "minute" -> state = state.idleIfReplacedAndUnused(facts, Duration.ofMinutes(1));
        case "hour" -> state = state.idleIfReplacedAndUnused(facts, Duration.ofHours(1));
        default -> facts.add(Fact.valueOf(word));
      }
      state = state.closedIfBothChainsEnded(facts);
    }
    return state;
  }

  @ParameterizedTest
  @CsvSource({
    "hour, RUNNING, Staying",
    "DELTA_ENDED hour, CLOSED, Staying",
    "DELTA_ENDED REPLACED second, CLOSED, Staying",
    "DELTA_ENDED REPLACED minute, IDLE, Staying",
    "DELTA_ENDED REPLACED leave hour, CLOSED, Staying",
    "REPLACED minute, RUNNING, Staying",
    "REPLACED hour, IDLE, Staying",
    "REPLACED ALPHA_SPLIT hour, RUNNING, Staying",
    "REPLACED hour leave alpha delta, IDLE, Left",
    "ALPHA_DEPARTED DELTA_ENDED, RUNNING, Staying",
    "leave alpha alpha BOTH_DEPARTED DELTA_ENDED, RUNNING, Leaving",
    "leave alpha delta, RUNNING, Leaving",
    "leave alpha delta BOTH_DEPARTED, CLOSED, Left",
    "leave alpha elsewhere, RUNNING, Leaving",
    "leave alpha elsewhere delta alpha, CLOSED, Left",
    "leave alpha elsewhere delta REPLACED minute, IDLE, Left",
  })
  void takesOnlyTheListedTransitions(String story, PairState.Phase phase, String duty) {
    assertThat(after(story).phase()).isEqualTo(phase);
    assertThat(after(story).duty().getClass().getSimpleName()).isEqualTo(duty);
  }

  @Test
  void aValidatorOwesItsDeltaVotesUntilTheClosingBlockIsProven() {
    assertThat(after("leave alpha").deltaLastSignableHeightIfClosedElsewhere(BEHIND)).isEmpty();
    assertThat(after("leave elsewhere").deltaLastSignableHeightIfClosedElsewhere(BEHIND))
        .contains(new Consensus.StopAfter(1));
  }

  @Test
  void aValidatorThatStaysIsNeverLimited() {
    assertThat(after("elsewhere").deltaLastSignableHeightIfClosedElsewhere(BEHIND)).isEmpty();
    assertThat(after("elsewhere").alphaLastSignableHeight()).isEmpty();
  }
}
