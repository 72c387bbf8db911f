package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapSizingTest {
  private long usedMib;
  private long liveMib;
  private long nowMillis;
  private long pauseMillis;
  private long sizeMib = 30;
  private long allocatedMib;
  private int shrinks;
  private final HeapSizing sizing = new HeapSizing(new CountedHeap(), () -> nowMillis * 1_000_000);

  @Test
  void leavesASmallOldGenerationAlone() {
    liveMib = 10;
    assertThat(usedAfterPolling(40)).isEqualTo(40);
    assertThat(usedAfterPolling(41)).isEqualTo(10);
    assertThat(usedAfterPolling(50)).isEqualTo(50);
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

  @Test
  void shrinksOnceAfterEachLoad() {
    liveMib = 20;
    assertThat(shrinksInMinutes(10, 1)).as("the garbage of the start").isEqualTo(1);

    assertThat(usedAfterPolling(81)).isEqualTo(20);
    assertThat(shrinksInMinutes(10, 100)).as("under load").isZero();
    assertThat(shrinksInMinutes(1, 1)).isEqualTo(1);
    assertThat(shrinksInMinutes(10, 1)).isZero();
  }

  @Test
  void shrinksAgainAfterASmallerLoad() {
    liveMib = 200;
    usedAfterPolling(200);
    assertThat(shrinksInMinutes(10, 1)).isEqualTo(1);

    liveMib = 20;
    usedAfterPolling(20);
    assertThat(usedAfterPolling(61)).isEqualTo(20);
    assertThat(shrinksInMinutes(10, 1)).isEqualTo(1);
  }

  @Test
  void returnsTheGarbageThatGathersWhileTheNodeIsIdle() {
    liveMib = 20;
    assertThat(shrinksInMinutes(1, 1)).isEqualTo(1);
    sizeMib += 2;
    assertThat(shrinksInMinutes(10, 1)).as("too little to be worth a pause").isZero();
    sizeMib += 1;
    assertThat(shrinksInMinutes(10, 1)).isEqualTo(1);
  }

  private int shrinksInMinutes(int minutes, long mibPerSecond) {
    shrinks = 0;
    for (int second = 0; second < 60 * minutes; second++) {
      nowMillis += 1_000;
      allocatedMib += mibPerSecond;
      sizing.collectIfDue();
    }
    return shrinks;
  }

  private long usedAfterPolling(long mib) {
    usedMib = mib;
    sizing.collectIfDue();
    return usedMib;
  }

  /** A heap of at most 768 MiB that is sized as {@code conf/jvm.options} says. */
  private final class CountedHeap implements HeapSizing.Heap {
    @Override
    public long oldGenerationUsedBytes() {
      return usedMib << 20;
    }

    @Override
    public long oldGenerationSizeBytes() {
      return sizeMib << 20;
    }

    @Override
    public long allocatedBytes() {
      return allocatedMib << 20;
    }

    @Override
    public void collect() {
      usedMib = liveMib;
      sizeMib = Math.min(688, 14 * liveMib);
      nowMillis += pauseMillis;
    }

    @Override
    public void collectAndShrink() {
      collect();
      sizeMib = liveMib * 21 / 20;
      shrinks++;
    }
  }
}
