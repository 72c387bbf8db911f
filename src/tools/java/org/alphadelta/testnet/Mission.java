package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.Postgres;

/**
 * Runs the steps of {@code adn testnet run} in order. The steps create a network, check consensus
 * and a transfer, and vote on an upgrade. They then check the old and the new chains, add a joining
 * validator, audit the balances, and run the final checks. Each step is a class that observes the
 * nodes from outside.
 */
final class Mission {
  /**
   * Nodes that are meant to miss the upgrade are stopped this many blocks before the activation
   * height. The number is small because the chain then slows down: it waits a block interval
   * whenever a stopped node should propose.
   */
  private static final int LATE_BLOCKS = 7;

  private final RunContext run;
  private final SourcePace pace = new SourcePace();
  private Optional<BootstrappedNetwork> network = Optional.empty();
  private Optional<ClusterStep> cluster = Optional.empty();
  private Optional<RemoteSignerStep> signer = Optional.empty();
  private List<Participant> started = List.of();
  private Map<String, Path> decided = Map.of();

  Mission(RunContext run) {
    this.run = run;
  }

  /** Runs all steps. A step that fails is reported as a failed check, not as an exception. */
  Summary run() throws IOException {
    try (pace) {
      attempt(
          () -> {
            steps();
            new FinalChecks(run, started).memory();
          });
    }
    network.ifPresent(this::showHowToJoin);
    return end();
  }

  /** Prints the command that creates an observer of a network that stays running on loopback. */
  private void showHowToJoin(BootstrappedNetwork made) {
    Scenario scenario = run.plan().scenario();
    if (run.plan().keep() && !scenario.cluster() && !scenario.endsInMainnet()) {
      run.runLog()
          .step(
              "observer",
              "To create one: adn init --network %s --observer --pins %s --peer 127.0.0.1:%s"
                  .formatted(
                      scenario.source().network(),
                      run.directory().pins(0),
                      made.founders().getFirst().p2pPort()));
    }
  }

  private interface Part {
    void run() throws IOException;
  }

  private void attempt(Part part) throws IOException {
    try {
      part.run();
    } catch (MissionFailed failure) {
      run.runLog().check(new Check(failure.step(), false, String.valueOf(failure.getMessage())));
      lost();
    } catch (OperatorError failure) {
      run.runLog().check(new Check("answer", false, String.join("; ", failure.lines())));
      lost();
    }
  }

  /** Reports a node that exited unexpectedly, which is often the cause of the failure. */
  private void lost() {
    run.processes()
        .lost()
        .ifPresent(words -> run.runLog().check(new Check("processes", false, words)));
  }

  private void changeValidators() throws IOException {
    ChangeMission changes = new ChangeMission(run);
    try {
      changes.run();
    } finally {
      started = changes.started();
    }
  }

  private void steps() throws IOException {
    if (run.plan().scenario().changesValidators()) {
      changeValidators();
      return;
    }
    BootstrappedNetwork made =
        run.plan().scenario().cluster() ? bootstrapCluster() : new Bootstrap(run).run();
    network = Optional.of(made);
    started = made.founders();
    if (run.plan().scenario().remoteSigner()) {
      List<Participant> machines =
          cluster.map(ClusterStep::machines).orElse(List.of(made.of(made.validators().proposer())));
      signer = Optional.of(new RemoteSignerStep(run, made, machines));
    }
    pace.start(run.plan(), made);
    new ConsensusStep(run, made).run();
    Optional<Participant> signing = cluster.map(ClusterStep::start);
    if (run.plan().includes(ScenarioStep.TRANSFER)) {
      new TransferStep(run, made).run();
      signer.ifPresent(RemoteSignerStep::exercise);
    }
    if (!run.plan().includes(ScenarioStep.VOTES)) {
      return;
    }
    try (Payments payments = new Payments(made)) {
      upgrade(made, signing, payments);
    }
  }

  /** Runs the vote and all later steps, while transfers are being sent. */
  private void upgrade(BootstrappedNetwork made, Optional<Participant> signing, Payments payments)
      throws IOException {
    BalancesStep balances = new BalancesStep(run, made, payments);
    payments.start();
    pace.hold();
    VoteStep.Voted voted = new VoteStep(run, made).run(signing);
    signer.ifPresent(RemoteSignerStep::voted);
    cluster.ifPresent(step -> step.preflight(voted));
    if (!run.plan().includes(ScenarioStep.SPLIT)) {
      return;
    }
    if (!made.validators().approved()) {
      pace.resume();
      new UnchangedStep(run, made, voted).run();
      decided = homes(made.founders(), Participant::home);
      balances.unchanged();
      return;
    }
    Runnable proceed =
        () -> {
          payments.surgeBefore(voted.activation());
          pace.resume();
        };
    if (run.plan().scenario().late()) {
      pace.holdAt(voted.activation() - LATE_BLOCKS);
      late(made, voted, proceed);
    } else {
      proceed.run();
      activation(made, voted);
    }
    if (run.plan().scenario().inherits() && run.plan().includes(ScenarioStep.SWAP)) {
      balances.upgraded(voted, started);
    }
  }

  /**
   * Creates a test network in which one validator runs on several machines with a shared database.
   * The database keeps running after the nodes stop, because the final checks read the validator's
   * journal from it.
   */
  private BootstrappedNetwork bootstrapCluster() throws IOException {
    Hosts hosts = Hosts.create(run, ClusterSetup.MACHINES);
    Postgres database = Postgres.start(hosts.address(0));
    if (run.plan().keep()) {
      run.processes().start("postgresql", database.keeper(), run.directory().log("postgresql"));
    }
    BootstrappedNetwork made = new Bootstrap(run, hosts.address(0)).run();
    cluster = Optional.of(new ClusterStep(new ClusterSetup(run, hosts, database), made));
    return made;
  }

  /**
   * Runs the steps of the scenario that take place at and after the upgrade's activation height.
   */
  private void activation(BootstrappedNetwork made, VoteStep.Voted voted) throws IOException {
    cluster.ifPresent(step -> step.upgrade(voted));
    if (!made.stayers().isEmpty()) {
      new SplitStep(run, made, voted).run();
    }
    if (run.plan().includes(ScenarioStep.SWAP)) {
      swap(made, voted);
      signer.ifPresent(RemoteSignerStep::upgraded);
    }
    if (run.plan().includes(ScenarioStep.JOINER)) {
      started = new ArrayList<>(made.participants().values());
      new JoinStep(run, made).run();
    }
    cluster.ifPresent(ClusterStep::noEvidence);
  }

  /** Runs the scenario with late nodes. {@code proceed} lets the chain reach the activation. */
  private void late(BootstrappedNetwork made, VoteStep.Voted voted, Runnable proceed)
      throws IOException {
    if (run.plan().scenario().endsInMainnet()) {
      LateHandoverStep handover = new LateHandoverStep(run, made, voted);
      handover.leave();
      proceed.run();
      handover.run();
      started = List.copyOf(made.participants().values());
      decided = homes(made.leavers(), Archives::home);
      return;
    }
    LateStep late = new LateStep(run, made, voted);
    late.leave();
    proceed.run();
    new SwapStep(run, made, voted, late.absent()).run();
    started = List.copyOf(made.participants().values());
    late.comeBack();
    decided = homes(started, Participant::home);
  }

  private void swap(BootstrappedNetwork made, VoteStep.Voted voted) throws IOException {
    new SwapStep(run, made, voted, List.of()).run();
    decided = homes(made.stayers(), Participant::home);
    List<Participant> keepers = made.leavers();
    if (run.plan().scenario().endsInMainnet()) {
      keepers = new HandoverStep(run, made, voted, made.leavers()).run();
      decided.putAll(homes(made.leavers(), Archives::home));
    } else {
      decided.putAll(homes(made.leavers(), Participant::home));
    }
    if (made.stayers().isEmpty()) {
      new ConcludedStep(run, made, voted, keepers).run();
    }
  }

  private static Map<String, Path> homes(
      List<Participant> participants, Function<Participant, Path> home) {
    Map<String, Path> homes = new TreeMap<>();
    participants.forEach(participant -> homes.put(participant.name(), home.apply(participant)));
    return homes;
  }

  private Summary end() throws IOException {
    List<Participant> shown =
        network.map(f -> List.copyOf(f.participants().values())).orElse(started);
    StatusPoll last = StatusPoll.ask(started);
    FinalChecks finalChecks = new FinalChecks(run, started);
    finalChecks.stop();
    attempt(() -> finalChecks.decisions(decided)); // Faster from files than from running nodes.
    Map<String, String> journals = started.isEmpty() ? Map.of() : finalChecks.journals();
    finalChecks.time();
    List<SummaryRow> rows =
        shown.stream()
            .map(p -> SummaryRow.of(p, last, journals.getOrDefault(p.name(), "-")))
            .toList();
    return new Summary(
        run.plan().until(), run.runLog().seconds(), run.plan().seed(), run.runLog().checks(), rows);
  }
}
