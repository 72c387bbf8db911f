package org.alphadelta.bench.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds out from Linux's list of threads which nodes are collecting old states. */
public final class CollectorWatch {
  private CollectorWatch() {}

  /** Returns the share of these processes in which the collector runs now. */
  public static double readFractionPruningState(List<Long> pids) {
    return (double) pids.stream().filter(CollectorWatch::isPruningState).count() / pids.size();
  }

  private static boolean isPruningState(long pid) {
    try (Stream<Path> threads = Files.list(Path.of("/proc", String.valueOf(pid), "task"))) {
      return threads.anyMatch(CollectorWatch::isPruningThread);
    } catch (IOException notLinux) {
      return false;
    }
  }

  private static boolean isPruningThread(Path thread) {
    try {
      return Files.readString(thread.resolve("comm")).startsWith("page-collector");
    } catch (IOException ended) {
      return false;
    }
  }
}
