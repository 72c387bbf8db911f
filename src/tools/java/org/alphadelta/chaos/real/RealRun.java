package org.alphadelta.chaos.real;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.EndCause;
import org.alphadelta.chaos.history.History;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.OtherBuilds;

/**
 * Runs a scenario on real node processes and records its history. Honest nodes are the unchanged
 * jar. They reach each other only through {@link Relays}, and are observed from outside: through
 * their messages, their public HTTP port and their disks.
 *
 * <p>The history's clock starts when the nodes are up. No process outlives the run.
 */
public final class RealRun {
  /**
   * How to run.
   *
   * @param directory receives {@code homes/} and {@code logs/}, which must not exist yet
   * @param jars the users' jars with further behaviours, which each Byzantine process loads
   * @param stop ends the run early when it becomes true, such as after a violation
   * @param progress receives lines for the user
   */
  public record Options(
      Path directory, List<Path> jars, BooleanSupplier stop, Consumer<String> progress) {
    public Options {
      jars = List.copyOf(jars);
    }
  }

  private RealRun() {}

  /** Returns one sentence for each part of the scenario that real processes cannot run. */
  public static List<String> refusals(Scenario scenario) {
    List<String> refusals = new ArrayList<>();
    if (!scenario.network().signers().nodes().isEmpty()) {
      refusals.add(
          "'network.remote-signers' runs only in the simulator. Remove it, or use --on sim.");
    }
    if (!scenario.network().clustered().isEmpty()) {
      refusals.add(
          "'network.clustered' runs only in the simulator. 'adn chaos cluster' tests a clustered"
              + " validator on real processes.");
    }
    if (scenario.changes().stream().anyMatch(change -> change.kind() == Change.Kind.ROTATE)) {
      refusals.add(
          "A change that rotates a key runs only in the simulator. Use 'replace', or rehearse a rotation with 'adn testnet run --change-validators'.");
    }
    for (Rule rule : scenario.faults()) {
      if (Labeled.of(HostFault.class, rule.does())
          .filter(fault -> !fault.entry().runsOn().contains(Mode.REAL))
          .isPresent()) {
        refusals.add("'" + rule.id() + "' runs only in the simulator. Remove it, or use --on sim.");
      }
    }

    scenario
        .upgrade()
        .flatMap(Scenario.Upgrade::target)
        .filter(target -> OtherBuilds.isNeededFor(target))
        .ifPresent(
            target ->
                refusals.add(
                    "This build cannot run an upgrade to "
                        + target
                        + " on real processes. Remove"
                        + " 'upgrade.target', or rehearse the handover with 'adn testnet run'."));
    return List.copyOf(refusals);
  }

  /**
   * Runs the scenario on the calling thread, which also calls the history's readers.
   *
   * @throws OperatorError if the scenario has {@link #refusals}, or a node does not start
   */
  public static void run(Scenario scenario, History history, Options options) {
    if (!refusals(scenario).isEmpty()) {
      throw new OperatorError(ExitCode.USAGE, refusals(scenario));
    }
    try {
      supervise(scenario, history, options);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      history.record(new Event.RunEnded(EndCause.INTERRUPTED));
      Thread.currentThread().interrupt();
    }
  }

  private static void supervise(Scenario scenario, History history, Options options)
      throws IOException, InterruptedException {
    Path directory = options.directory().toAbsolutePath();
    EventLoop loop = new EventLoop();
    history.timeBy(loop);
    try (Relays relays = new Relays(Homes.names(scenario))) {
      Homes homes =
          Homes.create(
              scenario, Files.createDirectories(directory.resolve("homes")), relays.addresses());
      RunContext run = new RunContext(scenario, homes, loop, history, options.progress());
      try (Launcher launcher = new Launcher(run, directory.resolve("logs"), options.jars());
          Supervisor supervisor = new Supervisor(run, launcher)) {
        relays.serve(homes.nodes().stream().map(NodeHome::backend).toList(), supervisor.traffic());
        supervisor.run(options.stop());
      }
    }
  }
}
