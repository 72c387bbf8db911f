package org.alphadelta.protocol.consensus.engine;

import static org.alphadelta.protocol.consensus.engine.HeightState.Phase.ACTING;
import static org.alphadelta.protocol.consensus.engine.HeightState.Phase.CLOSED;
import static org.alphadelta.protocol.consensus.engine.HeightState.Phase.EXCHANGING;
import static org.alphadelta.protocol.consensus.engine.HeightState.Phase.OVERTAKEN;
import static org.alphadelta.protocol.consensus.engine.HeightState.Phase.PAUSING;
import static org.alphadelta.protocol.consensus.engine.HeightState.Phase.REPLAYING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.protocol.consensus.engine.HeightState.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the legal and illegal transitions between the phases of a height. */
class HeightStateTest {
  @Test
  void aHeightBeginsByReadingItsLog() {
    assertThat(in(REPLAYING).isInPhase(REPLAYING)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void anExchangeBeginsAfterTheReplayOnly(Phase phase) {
    goes(
        phase,
        HeightState::enterStartupVoteExchange,
        phase == REPLAYING ? Optional.of(EXCHANGING) : NOWHERE);
  }

  @ParameterizedTest
  @EnumSource
  void aHeightPausesAfterTheReplayOrTheExchange(Phase phase) {
    boolean may = phase == REPLAYING || phase == EXCHANGING;
    goes(phase, HeightState::enterBlockIntervalPause, may ? Optional.of(PAUSING) : NOWHERE);
  }

  @ParameterizedTest
  @EnumSource
  void aHeightActsAfterThePauseOnly(Phase phase) {
    goes(phase, HeightState::enterActivePhase, phase == PAUSING ? Optional.of(ACTING) : NOWHERE);
  }

  @ParameterizedTest
  @EnumSource
  void everyHeightCanClose(Phase phase) {
    boolean unheard = phase == EXCHANGING || phase == OVERTAKEN;
    goes(phase, HeightState::close, Optional.of(unheard ? OVERTAKEN : CLOSED));
  }

  @ParameterizedTest
  @EnumSource
  void twoPhasesAreClosed(Phase phase) {
    assertThat(in(phase).isClosed()).isEqualTo(phase == CLOSED || phase == OVERTAKEN);
  }

  private static final Optional<Phase> NOWHERE = Optional.empty();

  private interface Step {
    void of(HeightState height);
  }

  private static void goes(Phase from, Step step, Optional<Phase> to) {
    HeightState height = in(from);
    if (to.isPresent()) {
      step.of(height);
    } else {
      assertThatIllegalStateException().isThrownBy(() -> step.of(height));
    }
    assertThat(Stream.of(Phase.values()).filter(height::isInPhase))
        .containsExactly(to.orElse(from));
  }

  private static HeightState in(Phase phase) {
    HeightState height = BoundsTest.height();
    switch (phase) {
      case REPLAYING -> {}
      case EXCHANGING -> height.enterStartupVoteExchange();
      case PAUSING -> height.enterBlockIntervalPause();
      case ACTING -> {
        height.enterBlockIntervalPause();
        height.enterActivePhase();
      }
      case CLOSED -> height.close();
      case OVERTAKEN -> {
        height.enterStartupVoteExchange();
        height.close();
      }
    }
    return height;
  }
}
