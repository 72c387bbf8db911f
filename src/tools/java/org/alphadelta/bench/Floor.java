package org.alphadelta.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.alphadelta.api.json.Json;
import org.alphadelta.harness.Ports;

/**
 * Runs the baseline benchmark, which measures a minimal consensus protocol ({@link FloorRound}) on
 * this machine for comparison with real validators. Each validator runs in its own process.
 */
final class Floor {
  private Floor() {}

  /**
   * Runs the baseline benchmark (a minimal consensus protocol) and returns the mean of all
   * validators' measurements.
   *
   * @param transactions the number of transactions in each block
   * @param transactionBytes the size of each transaction, including key and signature
   */
  static FloorResult measure(LoadOptions load, int transactions, int transactionBytes)
      throws IOException {
    String ports =
        Ports.free(load.validators, (int) ProcessHandle.current().pid()).stream()
            .map(String::valueOf)
            .collect(Collectors.joining(","));
    List<Process> processes = new CopyOnWriteArrayList<>();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> end(processes), "stop-floor"));
    try (TemporaryFolder folder = TemporaryFolder.create()) {
      try {
        for (int i = 0; i < load.validators; i++) {
          List<Object> arguments =
              List.of(
                  i,
                  ports,
                  transactions,
                  transactionBytes,
                  load.warmUp,
                  load.seconds,
                  folder.path());
          processes.add(start(load.java(), arguments));
        }
        List<FloorResult> results = new ArrayList<>();
        for (Process process : processes) {
          results.add(result(process));
        }
        return FloorResult.mean(results);
      } finally {
        end(processes);
      }
    }
  }

  private static void end(List<Process> processes) {
    processes.forEach(Process::destroyForcibly);
    processes.forEach(process -> process.onExit().join());
  }

  private static Process start(List<String> options, List<Object> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
    command.add("-XX:+UseSerialGC");
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path", "")));
    command.add(FloorValidator.class.getName());
    arguments.forEach(argument -> command.add(argument.toString()));
    return new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
  }

  private static FloorResult result(Process process) throws IOException {
    try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
      // Java Flight Recorder may also write to standard output.
      Optional<String> line = out.lines().filter(l -> l.startsWith("{")).findFirst();
      return line.map(json -> Json.read(json, FloorResult.class))
          .orElseThrow(
              () ->
                  new IOException(
                      "a baseline validator exited without a result; see its error output above"));
    }
  }
}
