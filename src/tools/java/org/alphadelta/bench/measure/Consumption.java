package org.alphadelta.bench.measure;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Digits;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.Terminal;

/**
 * What a process and its ended children have used so far, as Linux counts it in {@code /proc}.
 *
 * @param writtenBytes to files and sockets, whether or not they have reached a device
 * @param diskBytes the pages that it has made the kernel write to devices, also through mapped
 *     files
 */
public record Consumption(
    double cpuSeconds, double childrenCpuSeconds, long writtenBytes, long diskBytes) {
  private static final double TICKS_PER_SECOND = 100;

  /**
   * The position of {@code utime} after the name in {@code stat}. It is followed by {@code stime},
   * {@code cutime} and {@code cstime} (proc(5)).
   */
  private static final int USER_TIME = 11;

  public static boolean isAvailable() {
    return Files.exists(Path.of("/proc/self/io"));
  }

  public static Consumption of(long pid) throws IOException {
    Path folder = Path.of("/proc", String.valueOf(pid));
    String stat = Files.readString(folder.resolve("stat"));
    List<String> fields = Splitter.on(' ').splitToList(stat.substring(stat.lastIndexOf(')') + 2));
    var io =
        Splitter.on('\n')
            .omitEmptyStrings()
            .withKeyValueSeparator(": ")
            .split(Files.readString(folder.resolve("io")));
    return new Consumption(
        parseCpuSeconds(fields, USER_TIME),
        parseCpuSeconds(fields, USER_TIME + 2),
        Digits.toLong(io.getOrDefault("wchar", "0")),
        Digits.toLong(io.getOrDefault("write_bytes", "0")));
  }

  private static double parseCpuSeconds(List<String> fields, int user) {
    return (Digits.toLong(fields.get(user)) + Digits.toLong(fields.get(user + 1)))
        / TICKS_PER_SECOND;
  }

  public Consumption since(Consumption before) {
    return new Consumption(
        cpuSeconds - before.cpuSeconds,
        childrenCpuSeconds - before.childrenCpuSeconds,
        writtenBytes - before.writtenBytes,
        diskBytes - before.diskBytes);
  }

  /**
   * Runs a command in a process of its own, through the launcher if there is one, and returns what
   * it has used.
   */
  public static Consumption measureCommand(String line, Object... values) throws IOException {
    Launch launch = Launch.ofBuiltJar();
    List<String> words = Terminal.words(line, values);
    List<String> command =
        Path.of(launch.launcher()).isAbsolute()
            ? Stream.concat(Stream.of(launch.launcher()), words.stream()).toList()
            : launch.adn(words, false);
    long self = ProcessHandle.current().pid();
    Consumption before = of(self);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("'adn " + String.join(" ", words) + "' failed: " + output.strip());
    }
    return of(self).since(before);
  }
}
