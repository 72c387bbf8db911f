package org.alphadelta.node.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** The time since the machine booted. Unlike the monotonic clock, it includes suspensions. */
public final class Uptime {
  private Uptime() {}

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
