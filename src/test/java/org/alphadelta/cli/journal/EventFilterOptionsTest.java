package org.alphadelta.cli.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class EventFilterOptionsTest {
  @Test
  void aDurationCountsBackFromNow() {
    long before = System.currentTimeMillis();
    Instant since = EventFilterOptions.time("--since", "1h");

    assertThat(since.plusSeconds(3600).toEpochMilli())
        .isBetween(before, System.currentTimeMillis());
    assertThat(EventFilterOptions.time("--since", "999999999w")).isEqualTo(Instant.EPOCH);
  }
}
