package org.alphadelta.operator.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the choice of a watermark on a chain whose newest certified height is 32. */
class ChainTipTest {
  private static final ChainId CHAIN =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Hash.of(new byte[Hash.LENGTH]));

  private static Position watermark(int validators, boolean advances, boolean risk) {
    boolean needed = ChainTip.isNeededForQuorum(Actors.v(1), Actors.committee(validators, 0));
    return new ChainTip(CHAIN, 32, needed, advances, Optional.empty()).chooseWatermark(risk);
  }

  @ParameterizedTest
  @CsvSource({
    "4, true,  false, 34,  PRECOMMIT",
    "4, true,  true,  34,  PRECOMMIT",
    "4, false, true,  33,  NONE",
    "2, false, true,  33,  NONE"
  })
  void choosesTheSafeWatermarkWhereThereIsOne(
      int validators, boolean advances, boolean risk, long height, SigningStep step) {
    assertThat(watermark(validators, advances, risk))
        .extracting(Position::height, Position::step)
        .containsExactly(height, step);
  }

  @ParameterizedTest(name = "{3}")
  @CsvSource({
    "2, false, false, two validators have no safe position",
    "3, true,  false, nor have three",
    "4, false, false, nor has a chain that makes no block"
  })
  void refusesAWatermarkThatMaySignTwiceOrStallTheChain(
      int validators, boolean advances, boolean risk, String why) {
    assertThatThrownBy(() -> watermark(validators, advances, risk), why)
        .isInstanceOfSatisfying(
            OperatorError.class, e -> assertThat(e.exitCode()).isEqualTo(ExitCode.NO));
  }
}
