package org.alphadelta.bench.floor;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.alphadelta.bench.load.TemporaryFolder;
import org.alphadelta.bench.measure.LoadResult;
import org.alphadelta.bench.measure.Rounded;
import org.alphadelta.harness.JvmOptionsFile;
import org.alphadelta.harness.Ports;
import org.alphadelta.node.api.json.Json;

/**
 * The baseline of {@code AgreementBench}: a minimal consensus protocol ({@link FloorRound}), with a
 * process for each validator.
 *
 * @param transactions the number of transactions in each block
 */
public record Floor(int validators, int transactions, int warmUpSeconds, int seconds) {
  /** The means of all validators, in the terms of {@link LoadResult}. */
  public record Report(
      int transactionsPerBlock,
      BigDecimal txPerSecond,
      BigDecimal blocksPerSecond,
      BigDecimal p50Ms,
      BigDecimal cpuUsPerTx,
      BigDecimal syncsPerBlock) {}

  public Report measure(List<String> javaOptions) throws IOException {
    String ports =
        Ports.free(validators, (int) ProcessHandle.current().pid()).stream()
            .map(String::valueOf)
            .collect(Collectors.joining(","));
    List<Process> processes = new CopyOnWriteArrayList<>();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> killAll(processes), "stop-floor"));
    try (TemporaryFolder folder = TemporaryFolder.create()) {
      try {
        for (int i = 0; i < validators; i++) {
          List<Object> arguments =
              List.of(i, ports, transactions, warmUpSeconds, seconds, folder.path());
          processes.add(startValidator(javaOptions, arguments));
        }
        List<FloorValidator.Result> results = new ArrayList<>();
        for (Process process : processes) {
          results.add(awaitResult(process));
        }
        return report(results);
      } finally {
        killAll(processes);
      }
    }
  }

  private Report report(List<FloorValidator.Result> results) {
    double blocks = mean(results, FloorValidator.Result::blocksPerSecond);
    return new Report(
        transactions,
        Rounded.to(1, blocks * transactions),
        Rounded.to(1, blocks),
        Rounded.to(2, mean(results, FloorValidator.Result::p50Millis)),
        Rounded.to(0, mean(results, FloorValidator.Result::cpuMicros) * validators / transactions),
        Rounded.to(2, mean(results, FloorValidator.Result::syncs)));
  }

  private static <T> double mean(List<T> all, ToDoubleFunction<T> figure) {
    return all.stream().mapToDouble(figure).average().orElseThrow();
  }

  private static void killAll(List<Process> processes) {
    processes.forEach(Process::destroyForcibly);
    processes.forEach(process -> process.onExit().join());
  }

  private static Process startValidator(List<String> options, List<Object> arguments)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
    command.add("-XX:+UseSerialGC");
    command.addAll(JvmOptionsFile.options("all"));
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path", "")));
    command.add(FloorValidator.class.getName());
    arguments.forEach(argument -> command.add(argument.toString()));
    return new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
  }

  private static FloorValidator.Result awaitResult(Process process) throws IOException {
    try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
      // Java Flight Recorder may also write to standard output.
      Optional<String> line = out.lines().filter(l -> l.startsWith("{")).findFirst();
      return line.map(json -> Json.read(json, FloorValidator.Result.class))
          .orElseThrow(
              () ->
                  new IOException(
                      "a baseline validator exited without a result; see its error output above"));
    }
  }
}
