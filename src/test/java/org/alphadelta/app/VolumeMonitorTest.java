package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeMonitorTest {
  @ParameterizedTest
  @CsvSource({"0, 50", "232, 50", "2032, 500", "1000000, 1000"})
  void pollsFasterAsTheDiskFills(long freeMib, long millis) {
    assertThat(VolumeMonitor.pollInterval(freeMib)).hasMillis(millis);
  }
}
