package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ProcessorDemandTest {
  private long nanos = -5;
  private final ProcessorDemand demand = new ProcessorDemand(() -> nanos);

  private long priceAfter(long pauseNanos) {
    nanos += pauseNanos;
    return demand.budgetCostNanos(100, 0.25);
  }

  @Test
  void anIdleNodeGrantsAWholeCoreOrALargerShare() {
    assertThat(priceAfter(0)).isEqualTo(100);
    assertThat(demand.budgetCostNanos(100, 2)).isEqualTo(50);
  }

  @Test
  void theShareAppliesDuringWorkAndForThreeTimesAsLong() {
    demand.runConsensusWork(() -> assertThat(priceAfter(10)).isEqualTo(400));
    assertThat(priceAfter(29)).isEqualTo(400);
    assertThat(priceAfter(1)).isEqualTo(100);
  }

  @Test
  void oneChainDoesNotEndTheWorkOfAnother() {
    demand.runConsensusWork(
        () -> {
          demand.runConsensusWork(() -> {});
          assertThat(priceAfter(10)).isEqualTo(400);
        });
  }

  @Test
  void longWorkReservesAtMostASecond() {
    for (int i = 0; i < 3; i++) {
      demand.runConsensusWork(() -> nanos += 60 * ProcessorDemand.MAX_RESERVED_NANOS);
    }
    assertThat(priceAfter(ProcessorDemand.MAX_RESERVED_NANOS - 1)).isEqualTo(400);
    assertThat(priceAfter(1)).isEqualTo(100);
  }

  @Test
  void failedWorkEndsToo() {
    assertThatThrownBy(
            () ->
                demand.runConsensusWork(
                    () -> {
                      throw new IllegalStateException();
                    }))
        .isInstanceOf(IllegalStateException.class);
    assertThat(priceAfter(0)).isEqualTo(100);
  }
}
