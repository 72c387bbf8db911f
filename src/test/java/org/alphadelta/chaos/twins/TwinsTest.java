package org.alphadelta.chaos.twins;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.chaos.engine.Engines;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a sample of the Twins schedules. {@code -Dchaos.twins.step=1} runs all of them. */
@Tag("campaign")
class TwinsTest {
  private static final int STEP = Integer.getInteger("chaos.twins.step", 199);

  @Test
  void fourValidatorsOneDoubledNeverDisagreeAndDecideAfterHealing() {
    assertThat(Trial.twins(STEP, Engines.REAL)).isEmpty();
  }

  @Test
  void thereAre262144Schedules() {
    assertThat(TwinSchedule.ALL).isEqualTo(262_144);
    assertThat(
            java.util.stream.IntStream.range(0, TwinSchedule.ALL)
                .mapToObj(TwinSchedule::of)
                .distinct()
                .count())
        .isEqualTo(TwinSchedule.ALL);
  }
}
