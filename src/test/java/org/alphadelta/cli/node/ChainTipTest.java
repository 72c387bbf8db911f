package org.alphadelta.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.Actors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the choice of a watermark on a chain whose newest certified height is 32. */
class ChainTipTest {
  private static final ChainId CHAIN =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Hash.of(new byte[Hash.LENGTH]));

  private static Position watermark(int validators, boolean advances, long given, boolean risk) {
    return ChainTip.of(CHAIN, 32, Actors.committee(validators, 0), Actors.v(1), advances)
        .watermark(
            Optional.of(new Position(given, Integer.MAX_VALUE, SigningStep.PRECOMMIT))
                .filter(position -> given > 0),
            risk);
  }

  @ParameterizedTest
  @CsvSource({
    "4, true,  0,   false, 34,  PRECOMMIT",
    "4, true,  0,   true,  34,  PRECOMMIT",
    "4, true,  134, false, 134, PRECOMMIT",
    "4, true,  30,  true,  30,  PRECOMMIT",
    "4, false, 0,   true,  33,  NONE",
    "2, false, 0,   true,  33,  NONE",
    "2, false, 32,  true,  32,  PRECOMMIT"
  })
  void choosesTheSafeWatermarkWhereThereIsOne(
      int validators, boolean advances, long given, boolean risk, long height, SigningStep step) {
    assertThat(watermark(validators, advances, given, risk))
        .extracting(Position::height, Position::step)
        .containsExactly(height, step);
  }

  @ParameterizedTest(name = "{4}")
  @CsvSource({
    "2, false, 33,  false, two validators would stop for ever",
    "2, false, 33,  true,  accepting double signing does not accept a stall",
    "2, false, 0,   false, two validators have no safe position",
    "3, true,  0,   false, nor have three",
    "4, false, 0,   false, nor has a chain that makes no block",
    "4, true,  33,  false, too low",
    "4, true,  135, true,  too high"
  })
  void refusesAWatermarkThatMaySignTwiceOrStallTheChain(
      int validators, boolean advances, long given, boolean risk, String why) {
    assertThatThrownBy(() -> watermark(validators, advances, given, risk), why)
        .isInstanceOfSatisfying(
            OperatorError.class, e -> assertThat(e.exitCode()).isEqualTo(ExitCode.NO));
  }
}
