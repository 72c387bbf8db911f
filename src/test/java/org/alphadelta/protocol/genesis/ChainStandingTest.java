package org.alphadelta.protocol.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.function.Function;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.genesis.ChainStanding.Position;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChainStandingTest {
  @ParameterizedTest
  @CsvSource({
    "BEFORE_SPLIT, BEFORE_SPLIT, CURRENT,   CURRENT,   CURRENT",
    // The old Delta counts until its closing block.
    "AT_SPLIT,     BEFORE_SPLIT, UPGRADING, UPGRADING, CURRENT",
    "AFTER_SPLIT,  BEFORE_SPLIT, STAYING,   STAYING,   CURRENT",
    "AFTER_SPLIT,  BEFORE_SPLIT, LEFT,      LEFT,      CURRENT",
    "AT_SPLIT,     AT_SPLIT,     UPGRADING, UPGRADING, UPGRADING",
    "AT_SPLIT,     AT_SPLIT,     LEFT,      LEFT,      LEFT",
    "AFTER_SPLIT,  AFTER_SPLIT,  STAYING,   STAYING,   STAYING",
    // Only a certificate shows the upgrade.
    "BEFORE_SPLIT, BEFORE_SPLIT, UPGRADING, UPGRADING, CURRENT",
    "BEFORE_SPLIT, BEFORE_SPLIT, LEFT,      LEFT,      LEFT",
    // A late follower still has blocks that do not count.
    "AFTER_SPLIT,  AT_SPLIT,     UPGRADING, LEFT,      UPGRADING",
    // Delta has reported first.
    "BEFORE_SPLIT, AT_SPLIT,     CURRENT,   CURRENT,   LEFT",
    "BEFORE_SPLIT, AFTER_SPLIT,  CURRENT,   CURRENT,   LEFT"
  })
  void eachChainCountsUntilItsOwnSplit(
      Position alpha,
      Position delta,
      ChainStanding ofPair,
      ChainStanding ofAlpha,
      ChainStanding ofDelta) {
    Function<ChainKind, Position> positions = kind -> kind == ChainKind.ALPHA ? alpha : delta;

    assertThat(ChainStanding.of(ChainKind.ALPHA, positions, ofPair)).isEqualTo(ofAlpha);
    assertThat(ChainStanding.of(ChainKind.DELTA, positions, ofPair)).isEqualTo(ofDelta);
  }

  @Test
  void theBlockOfTheSplitIsNotAfterIt() {
    assertThat(Position.of(7, OptionalLong.empty())).isEqualTo(Position.BEFORE_SPLIT);
    assertThat(Position.of(7, OptionalLong.of(7))).isEqualTo(Position.AT_SPLIT);
    assertThat(Position.of(8, OptionalLong.of(7))).isEqualTo(Position.AFTER_SPLIT);
  }
}
