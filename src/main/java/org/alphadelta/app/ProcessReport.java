package org.alphadelta.app;

import java.io.IOException;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Printable;
import org.alphadelta.core.log.RecentLog;
import org.alphadelta.node.api.json.AccessApi;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * What only the node's own process knows, for {@code adn debug dump}. Its settings depend on its
 * options and its environment, and the configuration file may have changed since its start.
 */
final class ProcessReport {
  private ProcessReport() {}

  /** Leaves the settings in the home, so that the dump of a frozen or dead node has them too. */
  static void saveSettings(NodeConfig config) {
    AtomicFile.ownerOnly(config.home().startSettings()).replace(Bytes.utf8(listSettings(config)));
  }

  static AccessApi.ProcessJson collect(BuildInfo build, NodeConfig config) {
    return new AccessApi.ProcessJson(
        Json.toTree(build).toPrettyString(),
        listSettings(config),
        listThreads(),
        readLog(config.home()));
  }

  private static String listSettings(NodeConfig config) {
    return config.settings().entries().stream()
        .map(
            entry ->
                Printable.escapeLine(entry.key() + " = " + entry.shown() + "  # " + entry.origin())
                    + "\n")
        .collect(Collectors.joining());
  }

  private static String listThreads() {
    StringBuilder text = new StringBuilder();
    Thread.getAllStackTraces()
        .forEach(
            (thread, frames) -> {
              text.append(thread.getName()).append(": ").append(thread.getState()).append("\n");
              for (StackTraceElement frame : frames) {
                text.append("\tat ").append(frame).append("\n");
              }
            });
    return text.toString();
  }

  private static String readLog(HomeLayout home) {
    try {
      return RecentLog.read(home.recentLog());
    } catch (IOException e) {
      return "The copy of the log cannot be read: " + e;
    }
  }
}
