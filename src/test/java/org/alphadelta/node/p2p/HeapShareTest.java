package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapShareTest {
  @ParameterizedTest
  @CsvSource({
    "150, 40, 64, true",
    "100, 40, 64, false",
    "150, 10, 64, false",
    "150, 40, 1024, false",
    "1000, 40, 1024, true"
  })
  void theLargestFramesHaveToFit(int heapMib, int percent, int peers, boolean fits) {
    assertThat(new HeapShare((long) heapMib << 20, percent, peers).checkHeapSize().isEmpty())
        .isEqualTo(fits);
  }

  @Test
  void errorNamesASufficientHeapSize() {
    String problem = new HeapShare(100L << 20, 40, 64).checkHeapSize().orElseThrow();
    int least = Integer.parseInt(problem.replaceAll(".*at least (\\d+) MiB.*", "$1"));
    long usable = least - 16; // one survivor space is always empty
    assertThat(new HeapShare(usable << 20, 40, 64).checkHeapSize()).isEmpty();
    assertThat(new HeapShare((usable - 2) << 20, 40, 64).checkHeapSize()).isPresent();
  }
}
