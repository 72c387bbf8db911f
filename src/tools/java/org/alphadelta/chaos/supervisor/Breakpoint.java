package org.alphadelta.chaos.supervisor;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Diagnosis;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.nodes.Narrator;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.Scene;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.simulator.SimulatedProcess;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.node.api.json.Json;

/**
 * Stops a simulated run at a moment, and writes the thread stacks of every process and the status
 * of every node. No process shuts down, so the homes stay as a kill would leave them.
 *
 * @param millis the moment, on the history's clock
 * @param ending returns the result with which the simulation ends
 */
public record Breakpoint(long millis, Function<Diagnosis, Object> ending) implements Narrator {
  public static final String STATUSES = "statuses";
  public static final String STACKS = "stacks";

  @Override
  public void onRunStarted(Scene scene) {
    Simulation.pauseAndInspectAfter(
        Duration.ofMillis(millis),
        living -> ending.apply(dumpStacksAndStatuses(scene.run(), living)));
  }

  private Diagnosis dumpStacksAndStatuses(RunContext run, List<Simulation.Stopped> living) {
    Map<Long, String> names = new HashMap<>();
    names.put(living.getFirst().process().pid(), MergedLog.RUNNER);
    for (String name : run.processes().names()) {
      run.processes().pid(name).ifPresent(pid -> names.put(pid, name));
    }
    List<Runnable> questions = new ArrayList<>();
    for (Simulation.Stopped one : living) {
      String name = names.getOrDefault(one.process().pid(), "command-" + one.process().pid());
      write(run, STACKS, name + ".txt", formatStacks(one.process()));
      run.homes().nodes().stream()
          .filter(node -> node.name().equals(name) && !one.wasFrozen())
          .forEach(node -> questions.add(() -> unpauseAndRecordStatus(run, node, one.process())));
    }
    questions.stream()
        .map(Thread::startVirtualThread)
        .toList()
        .forEach(Uninterruptibles::joinUninterruptibly);
    run.logbook()
        .statuses()
        .forEach(
            (node, status) ->
                write(run, STATUSES, node + ".json", Json.toTree(status).toPrettyString()));
    return run.logbook().diagnosis(millis);
  }

  /** Lets a node run until it has answered, which usually takes about a millisecond. */
  private static void unpauseAndRecordStatus(
      RunContext run, NodeHome node, SimulatedProcess process) {
    LiveMember old = node.member(); // its connections belong to the paused runner
    process.pause(false);
    LiveMember.of(old.name(), old.home(), old.p2pPort(), old.restPort(), old.address())
        .status()
        .ifPresent(status -> run.logbook().onStatus(node.name(), status));
    process.pause(true);
  }

  /**
   * Threads with the same stack, such as those of an idle pool, are listed together. Call this only
   * when a run ends. In Java 25, taking the stack of a virtual thread that waits for its turn
   * submits it again, which changes the course of the simulation.
   */
  private static String formatStacks(SimulatedProcess process) {
    Map<String, String> namesByStack = new LinkedHashMap<>();
    for (Thread thread : process.threads()) {
      String stack =
          Stream.of(thread.getStackTrace())
              .map(frame -> "\tat " + frame.toString().replace("simulated//", "") + "\n")
              .collect(Collectors.joining());
      namesByStack.merge(
          stack, "\"" + thread.getName() + "\" " + thread.getState() + "\n", String::concat);
    }
    return namesByStack.entrySet().stream()
        .map(one -> one.getValue() + one.getKey())
        .collect(Collectors.joining("\n"));
  }

  private static void write(RunContext run, String folder, String file, String text) {
    try {
      Path directory = Files.createDirectories(run.homes().directory().resolveSibling(folder));
      Files.writeString(directory.resolve(file), text + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
