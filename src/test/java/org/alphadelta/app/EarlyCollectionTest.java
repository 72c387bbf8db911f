package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EarlyCollectionTest {
  private long usedMib;
  private long liveMib;
  private long nowMillis;
  private long pauseMillis;
  private final EarlyCollection early =
      new EarlyCollection(() -> usedMib << 20, this::collect, () -> nowMillis * 1_000_000);

  @Test
  void leavesASmallOldGenerationAlone() {
    liveMib = 10;
    assertThat(usedAfterPolling(80)).isEqualTo(80);
    assertThat(usedAfterPolling(81)).isEqualTo(10);
    assertThat(usedAfterPolling(80)).isEqualTo(80);
  }

  @Test
  void allowsGarbageInProportionToLiveData() {
    liveMib = 200;
    assertThat(usedAfterPolling(201)).isEqualTo(200);
    assertThat(usedAfterPolling(300)).isEqualTo(300);
    assertThat(usedAfterPolling(301)).isEqualTo(200);
  }

  @Test
  void learnsFromACollectionOfTheJvm() {
    liveMib = 400;
    usedAfterPolling(400);
    liveMib = 50;
    usedAfterPolling(50);
    assertThat(usedAfterPolling(91)).isEqualTo(50);
  }

  @Test
  void aFloodOfGarbageCannotKeepTheNodePaused() {
    liveMib = 10;
    pauseMillis = 100;
    assertThat(usedAfterPolling(400)).isEqualTo(10);
    nowMillis += 799;
    assertThat(usedAfterPolling(400)).isEqualTo(400);
    nowMillis++;
    assertThat(usedAfterPolling(400)).isEqualTo(10);
  }

  private long usedAfterPolling(long mib) {
    usedMib = mib;
    early.runFullGcIfDue();
    return usedMib;
  }

  private void collect() {
    usedMib = liveMib;
    nowMillis += pauseMillis;
  }
}
