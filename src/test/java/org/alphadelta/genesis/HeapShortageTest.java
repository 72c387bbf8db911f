package org.alphadelta.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapShortageTest {
  private static final long MIB = 1 << 20;

  /** Measured with 100,000 accounts in the parameters. */
  @Test
  void theRequiredHeapCoversStartUpAndPeers() {
    long genesis = 75 * MIB / 10;
    long atStart = 130 * MIB;
    long running = 74 * MIB;
    long enough = HeapShortage.of(genesis, 0).orElseThrow().needed();
    assertThat(enough).isGreaterThanOrEqualTo(atStart);
    long forPeers = enough * HeapShortage.MAX_FOR_PEERS / 100;
    assertThat(enough - forPeers).isGreaterThanOrEqualTo(running);
    assertThat(HeapShortage.of(genesis, enough)).isEmpty();
    assertThat(HeapShortage.of(genesis, enough - 1)).isPresent();
  }

  @Test
  void theLineSaysWhatWasFoundAndWhatIsEnough() {
    String line = HeapShortage.of(15 * MIB, 154 * MIB).orElseThrow().sentence();
    assertThat(line)
        .startsWith("java heap: found 154 MB, expected at least 272 MB for a genesis of 15 MB;");
  }
}
