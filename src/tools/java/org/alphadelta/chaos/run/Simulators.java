package org.alphadelta.chaos.run;

import com.google.common.base.Throwables;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BinaryOperator;
import org.alphadelta.chaos.history.HistoryJson;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.JvmOptionsFile;
import org.alphadelta.harness.simulator.Sandbox;
import org.alphadelta.node.api.json.Json;

/**
 * The JVMs in which a search runs {@link SimulatedRun}. A JVM simulates one machine at a time, and
 * its first run costs four times as much as a later one. So several runs at once need several
 * worker processes, which stay until {@link #close}. A single run at a time stays in this JVM,
 * unless that lacks the simulator's options, as that of a user's test does.
 *
 * <p>A worker speaks in lines of JSON on its standard streams, and exits when its input ends.
 */
public final class Simulators implements AutoCloseable {
  /** A worker has grown to 2.5 GB in 50 scenarios. */
  private static final long BYTES_PER_WORKER = 4L << 30;

  private static final String ENDED = "ENDED";
  private static final String FAILED = "FAILED";

  private record Order(List<String> jars, long seed) {}

  /** A call of the run to the outside, its reply, or the end of the run. */
  private record Message(String topic, String text) {}

  /** Workers for single runs. They stay warm until this JVM ends. */
  private static final Queue<Process> LASTING = new ConcurrentLinkedQueue<>();

  private final int count;
  private final Queue<Process> own = new ConcurrentLinkedQueue<>();

  /** Prepares for {@code count} runs at once. A worker starts when a run needs it. */
  public Simulators(int count) {
    this.count = count;
  }

  /** Returns the number of workers for which this machine has cores and memory, at least 1. */
  public static int maxWorkers() {
    long bytes =
        ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class)
            .getTotalMemorySize();
    return Math.clamp(bytes / BYTES_PER_WORKER, 1, Runtime.getRuntime().availableProcessors());
  }

  int count() {
    return count;
  }

  /**
   * Does what {@link Sandbox#run} does for a {@link SimulatedRun}.
   *
   * @throws IllegalStateException if the simulation or its worker fails. The worker is replaced.
   */
  String run(List<Path> jars, long seed, BinaryOperator<String> outside) {
    if (count == 1 && Sandbox.fitsThisJvm()) {
      return Sandbox.with(jars).run(seed, SimulatedRun.class, outside);
    }
    Queue<Process> idle = count == 1 ? LASTING : own;
    Process worker = Objects.requireNonNullElseGet(idle.poll(), Simulators::startWorker);
    boolean isReusable = false;
    try {
      String ending =
          runInWorker(worker, new Order(Json.mapList(jars, Path::toString), seed), outside);
      isReusable = idle.add(worker);
      return ending;
    } catch (IOException e) {
      throw new IllegalStateException("The simulator's process has failed: " + e.getMessage(), e);
    } finally {
      if (!isReusable) {
        worker.destroyForcibly().onExit().join();
      }
    }
  }

  private static String runInWorker(Process worker, Order order, BinaryOperator<String> outside)
      throws IOException {
    BufferedReader in = worker.inputReader(StandardCharsets.UTF_8);
    PrintWriter out = new PrintWriter(worker.outputWriter(StandardCharsets.UTF_8), true);
    out.println(Json.toTree(order));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (!line.startsWith("{")) {
        System.err.println(line); // from the JVM itself
        continue;
      }
      Message call = parseJson(line, Message.class);
      switch (call.topic()) {
        case ENDED -> {
          return call.text();
        }
        case FAILED -> throw new IllegalStateException(call.text());
        default ->
            out.println(
                Json.toTree(new Message(call.topic(), outside.apply(call.topic(), call.text()))));
      }
    }
    throw new IOException("it has exited with code " + worker.onExit().join().exitValue());
  }

  /**
   * Reads what a run has sent. An attacker's frames can make that longer than {@link Json} allows.
   *
   * @throws IllegalStateException if it is not JSON, which ends only this run
   */
  static <T> T parseJson(String text, Class<T> type) {
    return Json.read(
        HistoryJson.parse(text)
            .orElseThrow(() -> new IllegalStateException("The simulator has sent a broken line.")),
        type);
  }

  /** A worker ignores Ctrl-C, so that its parent can end the run in good order. */
  private static Process startWorker() {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "trap '' HUP INT TERM; exec \"$@\"", "sh"));
    command.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
    command.addAll(
        Sandbox.fitsThisJvm()
            ? ManagementFactory.getRuntimeMXBean().getInputArguments()
            : JvmOptionsFile.options("all", "chaos", "simulation"));
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path", ""), Simulators.class.getName()));
    try {
      return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the workers. No run may be in progress. */
  @Override
  public void close() {
    for (Process worker = own.poll(); worker != null; worker = own.poll()) {
      worker.destroyForcibly().onExit().join();
    }
  }

  /** Runs a worker. */
  public static void main(String[] arguments) {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    System.setOut(System.err);
    BinaryOperator<String> outside =
        (topic, text) -> {
          out.println(Json.toTree(new Message(topic, text)));
          return readJsonOrHalt(in, Message.class).text();
        };
    while (true) {
      Order order = readJsonOrHalt(in, Order.class);
      try {
        Sandbox sandbox = Sandbox.with(Json.mapList(order.jars(), Path::of));
        String ending = sandbox.run(order.seed(), SimulatedRun.class, outside);
        out.println(Json.toTree(new Message(ENDED, ending)));
      } catch (OperatorError | IllegalStateException e) {
        out.println(Json.toTree(new Message(FAILED, String.valueOf(e.getMessage()))));
      } catch (RuntimeException | Error e) {
        out.println(Json.toTree(new Message(FAILED, Throwables.getStackTraceAsString(e))));
      }
    }
  }

  private static <T> T readJsonOrHalt(BufferedReader parent, Class<T> type) {
    String line = parent.lines().findFirst().orElse("");
    if (line.isEmpty()) {
      Runtime.getRuntime().halt(ExitCode.DONE);
    }
    return Json.read(line, type);
  }
}
