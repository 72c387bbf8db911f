package org.alphadelta.node.chain.monitor;

import static org.alphadelta.node.chain.monitor.ChainSummary.EVERY_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChainSummaryTest {
  private final ChainSummary summary = new ChainSummary(0, 100);

  @Test
  void eachMinuteIsSummedUpOnceEvenWithoutBlocks() {
    summary.addTransactions(3);
    assertThat(summary.summarizeIfDue(EVERY_MILLIS - 1, 150, 2, Activity.VALIDATING)).isEmpty();
    summary.addTransactions(4);

    assertThat(summary.summarizeIfDue(EVERY_MILLIS, 151, 0, Activity.VALIDATING))
        .contains(new ChainSummary.Minute(151, 51, 7, 2));
    assertThat(summary.summarizeIfDue(EVERY_MILLIS + 1, 151, 0, Activity.VALIDATING)).isEmpty();
    assertThat(summary.summarizeIfDue(2 * EVERY_MILLIS, 151, 0, Activity.VALIDATING))
        .contains(new ChainSummary.Minute(151, 0, 0, 0));
  }

  @Test
  void anArchivedChainFallsSilentAfterItsLastBlocks() {
    assertThat(summary.summarizeIfDue(EVERY_MILLIS, 101, 0, Activity.ARCHIVED)).isPresent();
    assertThat(summary.summarizeIfDue(2 * EVERY_MILLIS, 101, 0, Activity.ARCHIVED)).isEmpty();
  }
}
