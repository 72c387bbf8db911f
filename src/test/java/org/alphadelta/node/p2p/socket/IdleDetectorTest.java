package org.alphadelta.node.p2p.socket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdleDetectorTest {
  private final IdleDetector idle = new IdleDetector();

  @Test
  void theSecondQuietIntervalInARowIsSilence() {
    idle.recordActivity();
    assertThat(idle.endInterval()).isEqualTo(IdleDetector.Interval.HEARD);
    assertThat(idle.endInterval()).isEqualTo(IdleDetector.Interval.QUIET);
    assertThat(idle.endInterval()).isEqualTo(IdleDetector.Interval.SILENT);
  }

  @Test
  void anyMessageResetsTheIdleCount() {
    assertThat(idle.endInterval()).isEqualTo(IdleDetector.Interval.QUIET);
    idle.recordActivity();
    idle.recordActivity();
    assertThat(idle.endInterval()).isEqualTo(IdleDetector.Interval.HEARD);
    assertThat(idle.endInterval()).isEqualTo(IdleDetector.Interval.QUIET);
  }
}
