package org.alphadelta.cli.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EventFilterOptionsTest {
  @Test
  void aDurationCountsBackFromNow() {
    long before = System.currentTimeMillis();
    long since = EventFilterOptions.millis("--since", "1h");

    assertThat(since + 3_600_000).isBetween(before, System.currentTimeMillis());
    assertThat(EventFilterOptions.millis("--since", "999999999w")).isZero();
  }
}
