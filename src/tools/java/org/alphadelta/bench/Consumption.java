package org.alphadelta.bench;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.core.Digits;

/**
 * What a process and its ended children have used so far, as Linux counts it in {@code /proc}.
 *
 * @param writtenBytes to files and sockets, whether or not they have reached a device
 */
record Consumption(double cpuSeconds, double childrenCpuSeconds, long writtenBytes) {
  private static final double TICKS_PER_SECOND = 100;

  /**
   * The position of {@code utime} after the name in {@code stat}. It is followed by {@code stime},
   * {@code cutime} and {@code cstime} (proc(5)).
   */
  private static final int USER_TIME = 11;

  static Consumption of(long pid) throws IOException {
    Path folder = Path.of("/proc", String.valueOf(pid));
    String stat = Files.readString(folder.resolve("stat"));
    List<String> fields = Splitter.on(' ').splitToList(stat.substring(stat.lastIndexOf(')') + 2));
    var io =
        Splitter.on('\n')
            .omitEmptyStrings()
            .withKeyValueSeparator(": ")
            .split(Files.readString(folder.resolve("io")));
    return new Consumption(
        seconds(fields, USER_TIME),
        seconds(fields, USER_TIME + 2),
        Digits.toLong(io.getOrDefault("wchar", "0")));
  }

  private static double seconds(List<String> fields, int user) {
    return (Digits.toLong(fields.get(user)) + Digits.toLong(fields.get(user + 1)))
        / TICKS_PER_SECOND;
  }

  Consumption since(Consumption before) {
    return new Consumption(
        cpuSeconds - before.cpuSeconds,
        childrenCpuSeconds - before.childrenCpuSeconds,
        writtenBytes - before.writtenBytes);
  }
}
