package org.alphadelta.chaos.flood;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/**
 * Measures the attackers' CPU use during attacks, and burns the same amount of CPU between attacks.
 *
 * <p>Attackers and nodes share one machine, so the attackers slow the nodes down merely by using
 * CPU. Burning CPU between attacks keeps the block rates with and without an attack comparable.
 */
final class FloodEffort {
  private static final Duration SLICE = Duration.ofMillis(5);

  private long burstNanos;
  private long burstCpuNanos;

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  /** Measures this process's CPU use from now until {@link Measured#close}. */
  Measured startMeasuring() {
    long begin = System.nanoTime();
    long cpu = cpuNanos();
    return () -> {
      burstNanos += System.nanoTime() - begin;
      burstCpuNanos += cpuNanos() - cpu;
    };
  }

  /** Returns the average number of cores that the attackers used while attacking. */
  private double averageCores() {
    return burstNanos == 0 ? 0 : (double) burstCpuNanos / burstNanos;
  }

  /**
   * Burns as much CPU as the attackers use on average during an attack, until the returned object
   * is closed.
   */
  Measured startBurningCpu() {
    CountDownLatch over = new CountDownLatch(1);
    Thread.ofPlatform().daemon().name("flood-idle").start(() -> burnCpu(over));
    return over::countDown;
  }

  private void burnCpu(CountDownLatch over) {
    long begin = System.nanoTime();
    long cpu = cpuNanos();
    while (over.getCount() > 0) {
      if (cpuNanos() - cpu >= averageCores() * (System.nanoTime() - begin)) {
        Uninterruptibles.sleepUninterruptibly(SLICE);
      }
    }
  }

  /** A period of measuring or burning CPU, which {@link #close} ends. */
  interface Measured extends AutoCloseable {
    @Override
    void close();
  }
}
