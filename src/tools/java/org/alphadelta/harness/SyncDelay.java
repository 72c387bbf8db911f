package org.alphadelta.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Slows the disk of any running process, by holding its syncs back with {@code strace}. */
public final class SyncDelay {
  private static final Path TRACING_RULE = Path.of("/proc/sys/kernel/yama/ptrace_scope");
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private SyncDelay() {}

  /** Some systems let only root trace a process that is not the tracer's child. */
  public static boolean isPossible() {
    return EtcdCluster.isOnPath("strace")
        && (SystemCommand.isRoot()
            || Files.notExists(TRACING_RULE)
            || read(TRACING_RULE).startsWith("0"));
  }

  /** Starts the tracer under a name, and waits until it acts. Killing it ends the delay at once. */
  static void start(Processes processes, String name, long pid, Duration by, Path log) {
    List<String> command =
        Terminal.words(
            "strace -fqq -o /dev/null -e trace=fsync,fdatasync -e %s -p %s",
            "inject=fsync,fdatasync:delay_enter=" + by.toMillis() + "ms", pid);
    String traced = "TracerPid:\t" + processes.start(name, command, log).pid() + "\n";
    if (!Waiting.until(PATIENCE, () -> read(Path.of("/proc/" + pid, "status")).contains(traced))) {
      throw new MissionFailed("strace has not attached itself; see " + log);
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
