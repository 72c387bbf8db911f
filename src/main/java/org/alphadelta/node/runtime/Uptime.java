package org.alphadelta.node.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** The time since the machine booted. Unlike the monotonic clock, it includes suspensions. */
public final class Uptime {
  private static final long TIMEOUT_MILLIS = 400;

  private final Supplier<OptionalLong> file;
  private CompletableFuture<OptionalLong> reading =
      CompletableFuture.completedFuture(OptionalLong.empty());

  Uptime(Supplier<OptionalLong> file) {
    this.file = file;
  }

  /**
   * Returns empty if the file does not respond in time. In a container, another program may serve
   * it, so it is read on a thread of its own. At most one such thread hangs. Not thread-safe.
   */
  OptionalLong readOrGiveUp() {
    if (!reading.isDone()) {
      return OptionalLong.empty();
    }
    reading =
        CompletableFuture.supplyAsync(file, Thread.ofPlatform().daemon().name("uptime")::start);
    try {
      return reading.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return OptionalLong.empty();
    } catch (ExecutionException | TimeoutException unavailable) {
      return OptionalLong.empty();
    }
  }

  /** Reads proc_uptime(5), which counts in steps of 10 ms. Returns empty outside Linux. */
  public static OptionalLong readUptimeMillis() {
    try {
      String seconds = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
      return OptionalLong.of(Math.round(1_000 * Double.parseDouble(seconds)));
    } catch (IOException | NumberFormatException unavailable) {
      return OptionalLong.empty();
    }
  }
}
