package org.alphadelta.chaos.supervisor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.EndCause;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.nodes.Computers;
import org.alphadelta.chaos.nodes.EventLoop;
import org.alphadelta.chaos.nodes.Homes;
import org.alphadelta.chaos.nodes.Installations;
import org.alphadelta.chaos.nodes.Logbook;
import org.alphadelta.chaos.nodes.Narrator;
import org.alphadelta.chaos.nodes.NodeLauncher;
import org.alphadelta.chaos.nodes.Relays;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.ScenarioGenesisFiles;
import org.alphadelta.chaos.nodes.Services;
import org.alphadelta.chaos.operations.NewBinary;
import org.alphadelta.chaos.operations.Sentries;
import org.alphadelta.chaos.operations.UpdateOperation;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Release;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.chaos.workload.Workload;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.OtherBuilds;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.SyncDelay;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.simulator.Simulation;

/**
 * Runs a scenario on whole nodes, real or simulated, and records its history. Honest nodes are the
 * unchanged jar. They reach each other only through {@link Relays}, and are observed from outside:
 * through their messages, their public HTTP port and their disks.
 *
 * <p>The history's clock starts when the nodes are up. No process outlives the run.
 */
public final class NetworkRun {
  /**
   * How to run.
   *
   * @param directory receives {@code homes/} and {@code logs/}, which must not exist yet
   * @param jars the users' jars with further behaviours, which each Byzantine process loads
   * @param stop ends the run early when it becomes true, such as after a violation
   * @param progress receives lines for the user
   * @param facts those of the history's checker, from which the clients learn their accounts
   */
  public record Options(
      Path directory,
      List<Path> jars,
      BooleanSupplier stop,
      Consumer<String> progress,
      Narrator narrator,
      RunFacts facts,
      Workload workload) {
    public Options {
      jars = List.copyOf(jars);
    }
  }

  private NetworkRun() {}

  /** Returns one sentence for each part of the scenario that real processes cannot run. */
  public static List<String> refusals(Scenario scenario) {
    List<String> refusals = new ArrayList<>();
    refusals.addAll(deploymentRefusals(scenario));
    refusals.addAll(agentRefusals(scenario));

    ScenarioGenesisFiles.findTooShortPeriod(scenario).ifPresent(refusals::add);

    for (Rule rule : scenario.faults()) {
      HostFault.of(rule)
          .flatMap(fault -> findFaultRefusal(fault, rule, scenario))
          .ifPresent(why -> refusals.add("'" + rule.id() + "' " + why));
    }

    return List.copyOf(refusals);
  }

  private static Optional<String> findFaultRefusal(HostFault fault, Rule rule, Scenario scenario) {
    String node = rule.node().orElse("");
    Stage first = scenario.firstStage();
    if (!fault.runsOn(Mode.SIM) && !fault.runsOn(Mode.REAL)) {
      return Optional.of("runs only in the engine simulator. Remove it, or use --on engine.");
    }
    if (rule.arguments().flag("every-access") && rule.arguments().text("directory").isPresent()) {
      return Optional.of("hangs the whole disk with 'every-access'. Remove 'directory'.");
    }
    if (fault.has(Trait.NEEDS_SIGNER) && !first.hasSigner(scenario.nodeOf(node))) {
      return Optional.of(
          "needs a remote signer. Add " + scenario.nodeOf(node) + " to 'network.remote-signers'.");
    }
    String validator = scenario.nodeOf(node);
    if (fault.has(Trait.ETCD) && !first.usesEtcd(validator)) {
      return Optional.of(
          "needs etcd, and a lone signer has none. Move "
              + validator
              + " from 'network.remote-signers' to 'network.redundant-signers'.");
    }
    return fault.has(Trait.ON_SIGNER) && !first.signerHosts(validator).contains(node)
        ? Optional.of("strikes the signer of all machines. Write 'node = " + validator + "'.")
        : Optional.empty();
  }

  private static List<String> deploymentRefusals(Scenario scenario) {
    List<String> refusals = new ArrayList<>();
    Stage first = scenario.firstStage();

    if (!scenario.hasOperations()
        && (scenario.validators().stream().anyMatch(first::hasSigner)
            || !scenario.deployment().equals(Deployment.DEFAULT))) {
      refusals.add(
          "A signer or another deployment needs operators. Add 'operations = [{ does = wait }]'.");
    }
    scenario.byzantine().stream()
        .filter(scenario.network().clustered()::contains)
        .forEach(
            node ->
                refusals.add(
                    node
                        + " is a cluster, and only a single machine can lie. Let another node lie."));
    scenario.rules().stream()
        .filter(
            rule ->
                !scenario.deployment().relays()
                    && (Labeled.of(NetworkFault.class, rule.does()).isPresent()
                        || rule.does().equals(HostFault.PEERS_CUT.label())
                        || rule.at()
                            .filter(at -> at.signs().isPresent() || at.round().isPresent())
                            .isPresent()))
        .forEach(
            rule ->
                refusals.add(
                    rule.id()
                        + ": only relays see and disturb messages. Remove 'network.relays'."));
    return refusals;
  }

  /** Returns one sentence for each thing that this machine or this build lacks for a scenario. */
  public static List<String> missingPrerequisites(Scenario scenario) {
    List<String> lacks = new ArrayList<>();
    if (!Simulation.isActive()
        && scenario.network().clustered().stream().anyMatch(scenario.firstStage()::usesEtcd)
        && !EtcdCluster.isOnPath("etcd")) {
      lacks.add(
          "This cluster needs etcd. Install the Debian package etcd-server, or use --on sim.");
    }
    if (!Simulation.isActive()
        && scenario.operations().stream()
            .anyMatch(one -> one.is("lose-etcd") && one.arguments().flag("snapshot"))
        && !EtcdCluster.isOnPath("etcdctl")) {
      lacks.add(
          "A snapshot of etcd needs etcdctl. Install the Debian package etcd-client, or use --on sim.");
    }
    if (!Simulation.isActive()
        && scenario.faults().stream().anyMatch(rule -> HostFault.has(rule, Trait.TRACES))
        && !SyncDelay.isPossible()) {
      lacks.add(
          "A fault of etcd's disk needs strace, and on some systems root. Install it, or use --on sim.");
    }

    if (!scenario.deployment().tokens().isEmpty() && SignerSetup.findSoftHsm().isEmpty()) {
      lacks.add("A token needs SoftHSM. Install the Debian package softhsm2.");
    }
    if (networks(scenario).anyMatch(network -> network != NetworkId.DEVNET)
        && OtherBuilds.isNeededFor(NetworkId.TESTNET)) {
      lacks.add("This build cannot run the scenario's networks. Unset ADN_BUILD.");
    }

    return lacks;
  }

  private static Stream<NetworkId> networks(Scenario scenario) {
    return Stream.concat(
        Stream.of(scenario.deployment().startsAs()),
        scenario.operations().stream().flatMap(one -> one.target().stream()));
  }

  /**
   * Checks that this machine can run a scenario, and writes nothing.
   *
   * @throws OperatorError with exit code 2 if there are {@link #refusals} or {@link
   *     #missingPrerequisites}, or if a release does not exist
   */
  public static void requirePossible(Scenario scenario) {
    List<String> reasons =
        Stream.concat(refusals(scenario).stream(), missingPrerequisites(scenario).stream())
            .toList();
    if (!reasons.isEmpty()) {
      throw new OperatorError(ExitCode.USAGE, reasons);
    }
    Installations.requireReleases(scenario);
  }

  /**
   * Runs the scenario on the calling thread, which also calls the history's readers.
   *
   * @return a function that adds a diagnosis to the checker's result
   * @throws OperatorError if {@link #requirePossible} fails, or a node does not start
   */
  public static UnaryOperator<Result> run(Scenario scenario, RunHistory history, Options options) {
    requirePossible(scenario);
    try {
      return setUpAndRun(scenario, history, options)::addDiagnosis;
    } catch (MissionFailed e) {
      if (history.isEmpty() && !history.isInterrupted() && isFaultOfAdn(e)) {
        String complaint =
            String.valueOf(e.getMessage()).replace(options.directory().toAbsolutePath() + "/", "");
        history.record(new Event.RunStarted(Mode.SIM, new Roster(List.of())));
        history.record(new Event.SetUpFailed(complaint));
        history.record(new Event.RunEnded(EndCause.VIOLATION));
        return UnaryOperator.identity();
      }
      throw new OperatorError(ExitCode.CANNOT_TELL, "Cannot set the network up: " + e.getMessage());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      history.record(new Event.RunEnded(EndCause.INTERRUPTED));
      Thread.currentThread().interrupt();
      return UnaryOperator.identity();
    }
  }

  /**
   * A simulated machine lacks nothing but perhaps room, and no fault is on yet. A usage error may
   * come from the scenario's own settings.
   */
  private static boolean isFaultOfAdn(MissionFailed failure) {
    return Simulation.isActive()
        && failure instanceof MissionFailed.InCommand command
        && command.exitCode() != ExitCode.USAGE
        && command.exitCode() != ExitCode.NO_ROOM;
  }

  private static Logbook setUpAndRun(Scenario scenario, RunHistory history, Options options)
      throws IOException, InterruptedException {
    Path directory = options.directory().toAbsolutePath();
    EventLoop loop = new EventLoop();
    history.setClock(loop);
    Files.createDirectories(directory.resolve("logs"));
    Computers computers = new Computers(scenario, directory, loop, history);
    Logbook logbook = new Logbook(scenario, directory, loop);
    Installations installations = new Installations(scenario, computers);
    Terminal terminal =
        Terminal.open(directory.resolve("commands.sh"), logbook)
            .withHost(computers)
            .withLaunchers(installations::launcherFor);
    installations.findAndBuildReleases(
        terminal, networks(scenario).distinct().toList(), options.progress());
    if (networks(scenario).anyMatch(NetworkId.MAINNET::equals)) {
      terminal
          .withBuildFor(NetworkId.MAINNET)
          .type("version")
          .orThrow(); // builds it now, if need be
    }
    List<String> relayed = scenario.deployment().relays() ? Homes.names(scenario) : List.of();
    try (Relays relays = new Relays(relayed);
        Processes processes =
            new Processes(directory.resolve("processes.json"), nodeEnvironment(), List.of())) {
      Homes homes =
          new Homes(
              scenario, Files.createDirectories(directory.resolve("homes")), relays, terminal);
      if (Simulation.isActive()) {
        // A relay passes each connection on to a node's own port, so its port adds no delay.
        homes
            .nodes()
            .forEach(
                node ->
                    Simulation.registerPeerPortDelay(
                        node.member().p2pPort(), scenario.deployment().linkDelay()));
        relays
            .addresses()
            .values()
            .forEach(door -> Simulation.registerPeerPortDelay(door.port(), Duration.ZERO));
      }
      RunContext run =
          new RunContext(
              scenario,
              homes,
              loop,
              history,
              options.progress(),
              processes,
              logbook,
              computers,
              installations,
              options.jars(),
              options.facts());
      history.subscribe(logbook::onEntry);
      run.subscribe(homes::onEvent);

      try (Services services = new Services(run)) {
        services.setUpSignersAndClusters();
        new Sentries(run).configure();
        try (NodeLauncher launcher = new NodeLauncher(run);
            Supervisor supervisor = new Supervisor(run, launcher, services, options)) {
          relays.serve(
              relayed.parallelStream().map(name -> homes.node(name).toRelayBackend()).toList(),
              supervisor.traffic());
          supervisor.run(options.stop());
          return logbook;
        }
      }
    }
  }

  /**
   * Some operations read lines of level INFO, so the caller's {@code ADN_LOG} may only add detail.
   */
  private static Map<String, String> nodeEnvironment() {
    Map<String, String> environment = OperatorCommands.withoutNodeVariables(System.getenv());
    if (environment.getOrDefault("ADN_LOG", "").matches("(?i)WARN|ERROR|OFF")) {
      environment.remove("ADN_LOG");
    }
    return environment;
  }

  /** Returns a sentence for each machine that would need an agent inside another release. */
  private static List<String> agentRefusals(Scenario scenario) {
    Stream<String> updated =
        scenario.operations().stream()
            .filter(
                one ->
                    one.is("update")
                        && !UpdateOperation.release(one.arguments()).equals(Release.THIS))
            .flatMap(
                one ->
                    scenario.deployment().machinesOf(one.node(), scenario.network()).stream()
                        .filter(host -> NewBinary.isHostSelected(one.arguments(), host)));
    return Stream.concat(
            scenario.deployment().releases().values().stream().flatMap(one -> one.nodes().stream()),
            updated)
        .distinct()
        .filter(
            node ->
                scenario.byzantine().contains(Homes.withoutTwinSuffix(node))
                    || NodeLauncher.hasFaultRule(scenario, node, Trait.IN_PROCESS))
        .map(
            node ->
                node
                    + " runs another release, but lies and faults of a disk or clock act only inside this one. Aim them at another node.")
        .toList();
  }
}
