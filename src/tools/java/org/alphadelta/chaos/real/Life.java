package org.alphadelta.chaos.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.NoFalseAlarm;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.ledger.Payload;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Carries out the operations of a scenario's life, one after the other, on a thread of its own. An
 * operation is over when the nodes that it concerns work again.
 */
final class Life {

  /**
   * The Alpha blocks, and about the seconds, that each operation between a proposal and its
   * activation gets.
   */
  private static final long BLOCKS_PER_OPERATION = 15;

  private static final Duration ALARM_DELAY = Duration.ofSeconds(8);
  private static final Duration ALARM_POLL = Duration.ofSeconds(1);
  private static final long WAIT_BLOCKS = 10;
  private static final long TRANSFER_CREDITS = 500;

  /** The number of the operation is added, so that the fee differs from the one in force. */
  private static final long RIVAL_FEE = 20;

  private final RunContext run;
  private final Crew crew;
  private final GovernanceOperations governance;
  private final Narrator narrator;
  private final Scene scene;
  private final Clients clients;
  private final Trading trading;
  private final Restart restart;

  Life(RunContext run, Crew crew, Clients clients, Narrator narrator) {
    this.run = run;
    this.crew = crew;
    this.governance = new GovernanceOperations(run, crew, clients, narrator);
    this.scene = new Scene(run, crew);
    this.clients = clients;
    this.trading = new Trading(run, crew);
    this.restart = new Restart(run, crew, clients);
    this.narrator = narrator;
  }

  /**
   * Returns whether all operations have succeeded, and all nodes have worked in the calm period,
   * which {@code calm} begins.
   */
  boolean live(Runnable calm) {
    try (trading) {
      for (int number = 1; number <= run.scenario().life().size(); number++) {
        int next = number;
        Optional<String> failure = failure(() -> operate(next));
        crew.record(new Event.OperationEnded(number, failure));
        if (failure.isPresent()) {
          return false;
        }
      }
    }
    run.loop().execute(calm);
    return failure(this::watchCalm).isEmpty();
  }

  /**
   * Gives critical conditions the time to end. Where time is virtual, they also get some to begin.
   */
  private void watchCalm() {
    crew.awaitWorking(crew.stage().running());
    if (Simulation.isActive()) {
      clients.pauseAlpha(true);
      Waiting.until(ALARM_DELAY, ALARM_POLL, crew::hasAlarm);
    }
    Waiting.until(NoFalseAlarm.PATIENCE.plus(ALARM_DELAY), ALARM_POLL, () -> !crew.hasAlarm());
  }

  private Optional<String> failure(Runnable work) {
    try {
      work.run();
      return Optional.empty();
    } catch (MissionFailed failed) {
      run.say(String.valueOf(failed.getMessage()));
      return Optional.of(String.valueOf(failed.getMessage()));
    }
  }

  private void operate(int number) {
    if (number == 1) {
      crew.stage().running().forEach(this::start);
      crew.awaitWorking(crew.stage().running());
    }
    Operation operation = run.scenario().life().get(number - 1);
    narrator.before(operation, scene);
    run.say(number + "/" + run.scenario().life().size() + " " + operation.describe());
    run.terminal().comment(operation.describe());
    crew.record(new Event.OperationStarted(number));
    Stage before = crew.stage();
    perform(operation, number);
    crew.enter(run.scenario().stageAfter(number));
    if (crew.stage().pair() != before.pair()) {
      crew.stage().signing().stream()
          .filter(before.signing()::contains)
          .forEach(
              node ->
                  maintenance(node)
                      .recoverIfBarred(
                          before.pair(),
                          crew.stage().pair(),
                          before.committee().members().size() == 1));
    }
    new Sentries(run).handOver(crew);
    if (operation.kind() != Operation.Kind.PROPOSE
        && operation.kind() != Operation.Kind.BACKUP
        && !operation.kind().needsSettling()
        && operation.kind() != Operation.Kind.SETTLE) {
      crew.awaitWorking(
          crew.stage().running().stream()
              .filter(node -> !trading.lags(node))
              .filter(
                  node ->
                      operation.node().isEmpty()
                          || operation.node().equals(node)
                          || operation.newcomers().contains(node))
              .toList());
    }
    new Sentries(run).inspect().forEach(crew::record);
    narrator.after(operation, scene);
  }

  private void perform(Operation operation, int number) {
    String node = operation.node();
    switch (operation.kind()) {
      case ADD, REMOVE, REPLACE, ROLE, ROTATE, LEAVE ->
          change(
              operation.change().orElseThrow(),
              operation.races() ? OptionalLong.of(RIVAL_FEE + number) : OptionalLong.empty());
      case SET_PARAMETERS -> governance.setParameters(operation.arguments());
      case RESTART -> restart.perform(operation, number);
      case UPGRADE -> {
        governance.propose(operation, 0);
        governance.activate();
      }
      case PROPOSE ->
          governance.propose(
              operation,
              BLOCKS_PER_OPERATION
                  * run.scenario().life().stream()
                      .skip(number)
                      .takeWhile(later -> later.kind() != Operation.Kind.ACTIVATE)
                      .count());
      case ACTIVATE -> {
        operation
            .arguments()
            .text("fails-over")
            .ifPresent(
                cluster ->
                    new SwapFailover(crew, governance, clients, cluster).run(maintenance(cluster)));
        governance.activate();
      }
      case JOIN -> {
        if (operation.arguments().flag("stays")) {
          maintenance(node).listArchives();
        }
        join(node, pins(operation));
        if (crew.stage().joinsBehind(operation)) {
          crew.awaitLeftBehind(node);
          maintenance(node).follow(crew.stage().after(operation));
        }
      }
      case TRANSFER -> transfer(operation);
      case LAG -> trading.lag(node);
      case PAY -> trading.pay(node, number);
      case EXCHANGE -> trading.exchange(node, number);
      case SETTLE -> trading.settle();
      case BACKUP -> {
        if (operation.isCopy()) {
          maintenance(node).copy();
        } else {
          maintenance(node).backUp();
        }
      }
      case RESTORE -> {
        if (operation.isCopy()) {
          maintenance(node).tryCopy();
        } else {
          maintenance(node).restore();
        }
      }
      case LOSE_DISK -> maintenance(node).loseDisk();
      case LOSE_SIGNER -> maintenance(node).loseSigner();
      case FOLLOW -> {
        maintenance(node).recoverIfBarred(crew.stage().place(node), crew.stage().pair(), false);
        maintenance(node).follow(crew.stage().after(operation));
      }
      case HIJACK -> {
        new HostileNode(run, crew, run.homes().node(node))
            .attack(new Draws(run.scenario().seed()).of(number));
        maintenance(node).rebuild();
      }
      case MOVE -> maintenance(node).move();
      case DROP_CHAINS -> maintenance(node).drop();
      case FAIL_OVER -> new FailOver(run, crew, node).perform(operation);
      case STOP ->
          crew.machines(node)
              .reversed()
              .forEach(operation.arguments().flag("kill") ? crew::kill : crew::stop);
      case START -> {
        if (operation.arguments().flag("without-parameters")) {
          run.terminal().shell("rm -rf %s", run.homes().node(node).layout().parameters());
        }
        crew.machines(node).forEach(crew::start);
      }
      case WAIT -> {
        operation.arguments().number("before-activation").ifPresent(governance::approach);
        ChainName alpha = ChainName.of(crew.stage().pair(), ChainKind.ALPHA);
        crew.awaitHeight(
            alpha,
            crew.chains().height(alpha)
                + operation.arguments().number("blocks").orElse(WAIT_BLOCKS));
      }
    }
  }

  private Maintenance maintenance(String node) {
    return new Maintenance(run, crew, run.homes().node(node));
  }

  private void start(String node) {
    maintenance(node).saveKeys();
    crew.machines(node).forEach(crew::start);
  }

  private void change(Change change, OptionalLong rivalFee) {
    change
        .newcomer()
        .ifPresent(
            node -> {
              join(node, run.homes().pins(crew.stage().pair()));
              if (!run.homes().isFirst(node)) {
                crew.awaitWorking(List.of(node));
              }
            });
    governance.change(change, rivalFee);
    if (change.kind() == Change.Kind.ROTATE) {
      maintenance(change.node()).saveKeys();
    }
  }

  private void join(String node, Path pins) {
    run.homes().pin(run.homes().node(node), pins);
    start(node);
  }

  private Path pins(Operation join) {
    PairName pair = crew.stage().pair();
    if (!join.pins().equals("recent")) {
      return run.homes().pins(crew.stage().pinned(join));
    }
    Path file = run.homes().node(join.node()).beside("pins.json");
    crew.insist(
        "a recent pin",
        () ->
            run.terminal()
                .type(
                    "genesis pin %s --pins %s --node %s",
                    file,
                    run.homes().pins(pair),
                    crew.witnesses(crew.place(join.node())).limit(1).map(NodeHome::rest).toList()));
    return file;
  }

  private void transfer(Operation transfer) {
    String node = transfer.node();
    NetworkId network = crew.stage().network();
    Address from = new Address(network, run.homes().node(node).node().key());
    Address to =
        transfer
            .arguments()
            .text("to")
            .map(name -> run.homes().addressOf(name, network))
            .orElse(new Address(network, Scene.payee(node)));
    crew.send(
        node,
        Payload.TransferPublic.class,
        () ->
            crew.type(
                node,
                "tx transfer --after-split --chain alpha --from %s --to %s --amount %s",
                from,
                to,
                TRANSFER_CREDITS));
  }

  /** Verifies the honest nodes' homes and archives, on the loop's thread and after the life. */
  void verifyJournals() {
    for (String node :
        crew.stage().places().keySet().stream().filter(run.homes().roster()::isHonest).toList()) {
      for (NodeHome machine : crew.machines(node)) {
        if (!crew.hasUnusedHome(machine)) {
          Optional<String> flaw = journalFlaw(machine);
          String detail = flaw.orElse("the journal is verified");
          run.record(
              new Event.Inspected(machine.name(), "journals.verified", flaw.isEmpty(), detail));
        }
      }
    }
  }

  private Optional<String> journalFlaw(NodeHome machine) {
    HomeLayout archive = machine.layout().archive();
    List<Path> homes =
        Files.exists(archive.current())
            ? List.of(machine.path(), archive.root())
            : List.of(machine.path());
    for (Path home : homes) {
      Terminal.Outcome outcome = run.terminal().type("journal verify --home %s", home);
      if (outcome.exitCode() != ExitCode.DONE) {
        Stream<String> findings =
            outcome.out().lines().filter(line -> !line.startsWith("unchecked"));
        return Optional.of(outcome.complaint() + "; " + findings.findFirst().orElse(""));
      }
    }
    return Optional.of("its archive has made a safety stop")
        .filter(any -> crew.services().hasArchiveFailed(machine.name()));
  }
}
