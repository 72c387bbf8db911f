package org.alphadelta.bench;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.app.Main;
import org.alphadelta.bench.load.TemporaryFolder;
import org.alphadelta.bench.measure.Consumption;
import org.alphadelta.bench.measure.ProcessorTime;
import org.alphadelta.bench.measure.Rounded;
import org.alphadelta.core.Digits;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Memory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code adn bench idle} command. */
@Command(
    name = "idle",
    hidden = true,
    description =
        "Measure how often an idle validator wakes up. "
            + "It runs alone, with default timing. The CPU time of 'adn status' is measured too. It needs Linux.",
    footer = {"  adn bench idle --warm-up 10 --seconds 10"})
final class IdleBench extends Benchmark {
  private static final Pattern SLEEPS = Pattern.compile("\\bvoluntary_ctxt_switches:\\s+(\\d+)");

  /** The median leaves out the first run, if that has to write a class-data archive. */
  private static final int STATUS_RUNS = 3;

  @Mixin private final RunOptions run = new RunOptions();

  /**
   * A wake-up is a voluntary context switch of any thread, including the JVM's own. The JIT
   * compiler's are counted apart, because they end when the node is warm.
   */
  record Report(
      BigDecimal wakeUpsPerSecond,
      BigDecimal compilerWakeUpsPerSecond,
      BigDecimal coresPerValidator,
      int residentMb,
      BigDecimal statusCpuSeconds) {}

  @Override
  void checkOptions() {
    run.checkOptions();
    if (!Consumption.isAvailable()) {
      throw OperatorError.usage("This benchmark reads /proc. Run it on Linux.");
    }
  }

  @Override
  Report measure() throws IOException {
    new Training(this::say).beforeBenchmark();
    try (TemporaryFolder folder = TemporaryFolder.create();
        LiveNetwork network =
            LiveNetwork.found(folder.path(), 1, List.of(), NetworkOptions.DEFAULT_TIMING)) {
      LiveMember node = network.members().getFirst();
      network.start(node, Main.class, run.jvmOptions());
      LoadedNetwork.awaitBlocks(network, network.members(), Duration.ofMinutes(1));
      long pid = network.pid(node);
      Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(run.warmUp));
      Map<String, Long> before = readWakeUpsByThread(pid);
      ProcessorTime from = ProcessorTime.of(List.of(pid));
      Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(run.seconds));
      Map<Boolean, Double> byCompiler = new HashMap<>();
      readWakeUpsByThread(pid)
          .forEach(
              (thread, count) ->
                  byCompiler.merge(
                      thread.contains("CompilerThre") || thread.contains("Training replay"),
                      (double) (count - before.getOrDefault(thread, 0L)),
                      Double::sum));
      ProcessorTime to = ProcessorTime.of(List.of(pid));
      Report report =
          new Report(
              Rounded.ratio(1, byCompiler.getOrDefault(false, 0.0), to.elapsedSeconds(from)),
              Rounded.ratio(1, byCompiler.getOrDefault(true, 0.0), to.elapsedSeconds(from)),
              Rounded.ratio(3, to.usedCpuMicros(from) / 1e6, to.elapsedSeconds(from)),
              (int) Memory.of(pid).nowMib(),
              Rounded.to(2, measureStatusCpuSeconds(node)));
      network.kill(node);
      return report;
    }
  }

  private static Map<String, Long> readWakeUpsByThread(long pid) throws IOException {
    Map<String, Long> counts = new HashMap<>();
    try (Stream<Path> threads = Files.list(Path.of("/proc", String.valueOf(pid), "task"))) {
      for (Path thread : threads.toList()) {
        try {
          String name = thread + " " + Files.readString(thread.resolve("comm"));
          SLEEPS
              .matcher(Files.readString(thread.resolve("status")))
              .results()
              .forEach(line -> counts.put(name, Digits.toLong(line.group(1))));
        } catch (IOException ended) {
          // Linux keeps no count for a thread that has ended.
        }
      }
    }
    return counts;
  }

  private static double measureStatusCpuSeconds(LiveMember node) throws IOException {
    double[] seconds = new double[STATUS_RUNS];
    for (int i = 0; i < STATUS_RUNS; i++) {
      seconds[i] = Consumption.measureCommand("status --home %s", node.home()).childrenCpuSeconds();
    }
    Arrays.sort(seconds);
    return seconds[STATUS_RUNS / 2];
  }
}
