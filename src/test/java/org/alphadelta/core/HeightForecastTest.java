package org.alphadelta.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class HeightForecastTest {
  private final HeightForecast forecast = new HeightForecast(100, 0, OptionalLong.of(2_000));

  @Test
  void trafficCanBringAWeekForwardByHours() {
    assertThat(forecast.formatEarliest(100 + 7 * 43_200, 1_900)).contains("1970-01-07 15:36 UTC");
  }

  @Test
  void namesNoEarliestTimeThatIsTheSameOrUnknown() {
    assertThat(forecast.formatEarliest(200, 1_900)).isEmpty();
    assertThat(HeightForecast.NONE.formatEarliest(1_000_000, 1_900)).isEmpty();
  }
}
