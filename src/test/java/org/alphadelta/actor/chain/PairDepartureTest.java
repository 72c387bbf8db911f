package org.alphadelta.actor.chain;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.SplitChains;
import org.junit.jupiter.api.Test;

class PairDepartureTest {
  private static final ChainHead BEHIND = ChainHead.genesis(SplitChains.CLOSED_DELTA.origin());

  private final PairDeparture departure = new PairDeparture();

  @Test
  void aValidatorOwesItsDeltaVotesUntilTheClosingBlockIsProven() {
    departure.leaveAlpha(SplitChains.ACTIVATION);
    departure.marked(ChainKind.ALPHA);
    assertThat(departure.deltaLimit(BEHIND)).isEmpty();

    departure.closedElsewhere();
    assertThat(departure.deltaLimit(BEHIND)).contains(new Consensus.StopAfter(1));
    assertThat(departure.closes(false)).as("before Delta's limit is on disk").isFalse();

    departure.marked(ChainKind.DELTA);
    assertThat(departure.closes(false)).isTrue();
    assertThat(departure.closes(false)).as("a second time").isFalse();
  }

  @Test
  void aValidatorThatStaysIsNeverLimited() {
    departure.closedElsewhere();
    assertThat(departure.deltaLimit(BEHIND)).isEmpty();
    assertThat(departure.alphaLimit()).isEmpty();
  }
}
