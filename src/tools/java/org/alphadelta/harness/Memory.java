package org.alphadelta.harness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Digits;

/** Measures the resident memory of a process. */
public final class Memory {
  private static final long KIB_PER_MIB = 1024;

  /** Current and peak resident memory in MiB. Without {@code /proc}, both are the current value. */
  public record Resident(long nowMib, long mostMib) {}

  private Memory() {}

  /**
   * Returns a process's anonymous resident memory in MiB. This is memory that is not backed by a
   * file, so the kernel cannot reclaim it. Returns 0 if the system has no {@code /proc}.
   */
  public static long anonymousMib(long pid) throws IOException {
    Path status = Path.of("/proc", String.valueOf(pid), "status");
    return Files.exists(status) ? parseMib(Files.readAllLines(status), "RssAnon") : 0;
  }

  /**
   * Returns the resident memory of a process, or 0 if the process is gone. Reads {@code
   * /proc/PID/status} if it exists, and otherwise runs {@code ps}.
   */
  public static Resident of(long pid) throws IOException {
    Path status = Path.of("/proc", String.valueOf(pid), "status");
    if (Files.exists(status)) {
      return parse(Files.readAllLines(status));
    }
    long now = readResidentKib(pid) / KIB_PER_MIB;
    return new Resident(now, now);
  }

  /** Returns the MiB that new processes can use, or empty if the system has no {@code /proc}. */
  public static OptionalLong availableMib() throws IOException {
    Path figures = Path.of("/proc/meminfo");
    return Files.exists(figures)
        ? OptionalLong.of(parseMib(Files.readAllLines(figures), "MemAvailable"))
        : OptionalLong.empty();
  }

  /** Asks Linux to kill this process first if memory runs out; see proc_pid_oom_score_adj(5). */
  public static void markForOomKill(long pid) {
    try {
      Files.writeString(Path.of("/proc", String.valueOf(pid), "oom_score_adj"), "1000");
    } catch (IOException unsupported) {
      // The system chooses for itself.
    }
  }

  public static Resident parse(List<String> lines) {
    long now = parseMib(lines, "VmRSS");
    return new Resident(now, Math.max(now, parseMib(lines, "VmHWM")));
  }

  /** Returns a figure of {@code /proc/PID/status} in MiB, or 0 if it is absent. */
  private static long parseMib(List<String> lines, String name) {
    Matcher match = Pattern.compile(name + ":\\s+([0-9]+) kB").matcher(String.join("\n", lines));
    return match.find() ? Digits.toLong(match.group(1)) / KIB_PER_MIB : 0;
  }

  private static long readResidentKib(long pid) throws IOException {
    Process process = new ProcessBuilder("ps", "-o", "rss=", "-p", String.valueOf(pid)).start();
    String text =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    return text.matches("[0-9]+") ? Digits.toLong(text) : 0;
  }
}
