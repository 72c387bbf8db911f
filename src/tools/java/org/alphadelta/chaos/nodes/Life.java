package org.alphadelta.chaos.nodes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.alphadelta.chaos.attack.Attacks;
import org.alphadelta.chaos.check.NoFalseAlarm;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.OperationOutcome;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.ledger.Payload;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.chain.SnapshotFiles;
import org.alphadelta.store.disk.FileDisk;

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
  private static final int TRACE_FRAMES = 3;
  private static final long WAIT_BLOCKS = 10;

  /** The number of the operation is added, so that the fee differs from the one in force. */
  private static final long RIVAL_FEE = 20;

  private final RunContext run;
  private final OperatorDriver driver;
  private final GovernanceOperations governance;
  private final Narrator narrator;
  private final Scene scene;
  private final Clients clients;
  private final Trading trading;
  private final Restart restart;
  private final List<Operation> done = new ArrayList<>();

  /** The stage for which the operators have last done the work that follows an upgrade. */
  private Stage attended;

  private volatile boolean cancelled;

  Life(RunContext run, OperatorDriver driver, Clients clients, Narrator narrator) {
    this.run = run;
    this.driver = driver;
    this.governance = new GovernanceOperations(run, driver, clients, narrator);
    this.scene = new Scene(run, driver);
    this.clients = clients;
    this.trading = new Trading(run, driver);
    this.restart = new Restart(run, driver, clients, trading.cashier());
    this.narrator = narrator;
    this.attended = driver.stage();
  }

  /**
   * Returns whether no operation has failed, and all nodes have worked in the calm period, which
   * {@code calm} begins.
   */
  boolean live(Runnable calm) {
    try (trading) {
      for (int number = 1; number <= run.scenario().life().size(); number++) {
        Event.OperationEnded ended = operate(number);
        driver.record(ended);
        if (ended.failure().isPresent()) {
          return false;
        }
      }
    }
    run.loop().execute(calm);
    return attempt(0, this::watchCalm).failure().isEmpty();
  }

  /**
   * Gives critical conditions the time to end. Where time is virtual, they also get some to begin.
   */
  private void watchCalm() {
    driver.awaitWorking(driver.stage().running());
    if (Simulation.isActive()) {
      clients.pauseAlpha(true);
      Waiting.until(ALARM_DELAY, ALARM_POLL, driver::hasAlarm);
    }
    Waiting.until(NoFalseAlarm.PATIENCE.plus(ALARM_DELAY), ALARM_POLL, () -> !driver.hasAlarm());
  }

  /** Only a {@link MissionFailed} of a command or a wait can be a node's fault. */
  private Event.OperationEnded attempt(int number, Runnable work) {
    OperationOutcome outcome = OperationOutcome.DONE;
    String reason = "";
    try {
      work.run();
    } catch (RuntimeException e) {
      if (e instanceof CancellationException || cancelled) {
        throw new CancellationException();
      }
      outcome =
          switch (e) {
            case NotDone end -> end.outcome();
            case MissionFailed.InShell shell -> OperationOutcome.MISTAKEN;
            case MissionFailed failed -> OperationOutcome.FAILED;
            default -> OperationOutcome.MISTAKEN;
          };
      reason =
          e instanceof NotDone || e instanceof MissionFailed
              ? String.valueOf(e.getMessage())
              : e + " at " + Stream.of(e.getStackTrace()).limit(TRACE_FRAMES).toList();
      run.say(outcome.label() + ": " + reason);
    }
    return new Event.OperationEnded(
        number, outcome, reason, driver.awaited(), governance.takeSubject());
  }

  /** Call this before interrupting the life, so that an interrupted command is not blamed. */
  void cancel() {
    cancelled = true;
  }

  /** Whatever the chains have decided, the nodes must work afterwards. */
  private Event.OperationEnded operate(int number) {
    Operation operation = run.scenario().life().get(number - 1);
    Event.OperationEnded ended = attempt(number, () -> begin(operation, number));
    if (ended.failure().isPresent()) {
      return ended;
    }
    Event.OperationEnded checked = attempt(number, () -> attend(operation));
    return checked.failure().isPresent() ? checked : ended;
  }

  private void begin(Operation operation, int number) {
    if (number == 1) {
      driver.stage().running().forEach(this::start);
      driver.awaitWorking(driver.stage().running());
    }
    narrator.before(operation, scene);
    run.say(number + "/" + run.scenario().life().size() + " " + operation.describe());
    run.terminal().comment(operation.describe());
    Optional<String> obstacle = driver.stage().obstacle(operation);
    driver.record(new Event.OperationStarted(number));
    if (obstacle.isPresent()) {
      throw new NotDone(OperationOutcome.SKIPPED, obstacle.get());
    }
    if (operation.recoversReplacedKey(done)) {
      throw NotDone.mistake(
          "A replaced key must not be recovered. Name the node that has taken its place.");
    }
    switch (operation.kind()) {
      case ADD,
          REMOVE,
          REPLACE,
          ROLE,
          ROTATE,
          LEAVE,
          SET_PARAMETERS,
          UPGRADE,
          PROPOSE,
          ACTIVATE,
          WAIT,
          PAY,
          EXCHANGE,
          SETTLE ->
          driver.onChain(driver.stage().pair(), () -> perform(operation, number));
      default -> perform(operation, number);
    }
    done.add(operation);
  }

  /** An upgrade may activate or fail during any operation. */
  private void attend(Operation operation) {
    driver.awaitClusters();
    governance.catchUp();
    Stage before = attended;
    attended = driver.stage();
    if (attended.pair() != before.pair()) {
      attended.signing().stream()
          .filter(before.signing()::contains)
          .forEach(
              node ->
                  maintenance(node)
                      .recoverIfBarred(
                          before.pair(),
                          attended.pair(),
                          before.committee().members().size() == 1));
    }
    new Sentries(run).handOver(driver);
    new Sentries(run).holdBack(driver);
    if (operation.kind() != Operation.Kind.PROPOSE
        && operation.kind() != Operation.Kind.BACKUP
        && !operation.kind().needsSettling()
        && operation.kind() != Operation.Kind.SETTLE) {
      driver.awaitWorking(
          driver.stage().running().stream()
              .filter(node -> !trading.lags(node))
              .filter(
                  node ->
                      operation.node().isEmpty()
                          || attended.pair() != before.pair()
                          || operation.node().equals(node)
                          || operation.newcomers().contains(node))
              .toList());
    }
    new Sentries(run).recordLinks(driver);
    driver.awaitClusters(); // a late step of an upgrade may have started one
    narrator.after(operation, scene);
  }

  private void perform(Operation operation, int number) {
    String node = operation.node();
    trading.prepareFor(operation);
    switch (operation.kind()) {
      case ADD, REMOVE, REPLACE, ROLE, ROTATE, LEAVE ->
          change(
              operation.change().orElseThrow(),
              operation.races() ? OptionalLong.of(RIVAL_FEE + number) : OptionalLong.empty());
      case SET_PARAMETERS -> governance.setParameters(operation.arguments());
      case RESTART -> restart.perform(operation, number);
      case UPGRADE -> governance.upgrade(operation);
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
                    new SwapFailover(driver, governance, clients, cluster)
                        .run(maintenance(cluster)));
        governance.activate();
      }
      case JOIN -> {
        List<String> peers = operation.arguments().list("peers");
        if (!peers.isEmpty()
            && driver.stage().hasQuorum()
            && driver.stage().stopped().containsAll(peers)) {
          throw NotDone.mistake("All its 'peers' are stopped. Start one first.");
        }
        if (operation.arguments().flag("stays")) {
          maintenance(node).listArchives();
        }
        boolean needsSnapshot = mustJoinFromSnapshot(operation, number);
        join(node, driver.stage().pinned(operation), pins(operation));
        if (needsSnapshot) {
          driver.awaitWorking(List.of(node));
          boolean hasOne = run.logged(node).contains(LogCode.GENESIS_SNAPSHOT_FETCHED.code());
          driver.record(
              new Event.Inspected(
                  node,
                  "join.snapshot",
                  hasOne,
                  hasOne ? "" : "it prunes, but took none of its peers' snapshots"));
        }
        if (driver.stage().joinsBehind(operation)) {
          driver.awaitLeftBehind(node);
          maintenance(node).cross();
        }
      }
      case TRANSFER -> driver.onChain(driver.place(node), () -> transfer(operation));
      case LAG -> trading.lag(node);
      case PAY -> trading.pay(node, number);
      case EXCHANGE -> trading.exchange(node, number);
      case SETTLE -> trading.settle();
      case DRILL -> {
        clients.pauseAlpha(true);
        try {
          new Drill(run, driver).perform(new Draws(run.scenario().seed()).of(number));
        } finally {
          clients.pauseAlpha(false);
        }
      }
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
      case FOLLOW -> maintenance(node).follow();
      case HIJACK -> {
        new HostileNode(run, driver, run.homes().node(node))
            .attack(new Draws(run.scenario().seed()).of(number));
        maintenance(node).rebuild();
      }
      case MOVE -> maintenance(node).move();
      case UPDATE, ROLL_BACK -> new NewBinary(run, driver, operation).perform();
      case DROP_CHAINS -> maintenance(node).drop();
      case FAIL_OVER -> {
        if (!driver.stage().hasQuorum(driver.place(node))) {
          throw NotDone.stalled();
        }
        new FailOver(run, driver, node).perform(operation);
      }
      case STOP ->
          driver
              .machines(node)
              .reversed()
              .forEach(operation.arguments().flag("kill") ? driver::kill : driver::stop);
      case START -> {
        if (operation.arguments().flag("without-parameters")) {
          run.terminal().shell("rm -rf %s", run.homes().node(node).layout().parameters());
        }
        driver.machines(node).forEach(driver::start);
      }
      case CUSTOM -> new Operator(run, driver).perform(operation, run.jars());
      case WAIT -> {
        operation.arguments().number("before-activation").ifPresent(governance::approach);
        ChainName alpha = ChainName.of(driver.stage().pair(), ChainKind.ALPHA);
        driver.awaitHeight(
            alpha,
            driver.chains().height(alpha)
                + operation.arguments().number("blocks").orElse(WAIT_BLOCKS));
        Duration until = operation.arguments().duration("until").orElse(Duration.ZERO);
        Waiting.until(until, ALARM_POLL, () -> run.loop().nowMillis() >= until.toMillis());
      }
    }
  }

  /** An undisturbed observer that prunes takes a snapshot if all validators offer one. */
  private boolean mustJoinFromSnapshot(Operation join, int number) {
    Stage now = driver.stage();
    return Simulation.isActive()
        && run.homes().isPruned(join.node())
        && !now.committee().members().contains(join.node())
        && !join.arguments().flag("stays")
        && join.arguments().list("peers").isEmpty()
        && now.hasQuorum()
        && now.open().isEmpty()
        && now.deployment().settings().isEmpty()
        && now.deployment().sentries().isEmpty()
        && run.scenario().rules().stream()
            .noneMatch(
                rule ->
                    rule.does().equals(Rule.RETIRED_KEYS)
                        || (Attacks.aimsAtJoiners(rule.does())
                            && rule.during().orElse(Span.ALL).contains(number)))
        && run.scenario().faults().stream()
            .noneMatch(rule -> rule.during().orElse(Span.ALL).contains(number))
        && now.signing().stream().anyMatch(run.homes().roster()::isHonest)
        && now.signing().stream()
            .allMatch(node -> snapshots(node).offered(run.homes().pair(now.pair())).isPresent());
  }

  private SnapshotFiles snapshots(String node) {
    return new SnapshotFiles(new FileDisk(), run.homes().node(node).layout());
  }

  private Maintenance maintenance(String node) {
    return new Maintenance(run, driver, run.homes().node(node));
  }

  private void start(String node) {
    maintenance(node).saveKeys();
    driver.machines(node).forEach(driver::start);
  }

  private void change(Change change, OptionalLong rivalFee) {
    change
        .newcomer()
        .ifPresent(
            node -> {
              join(node, driver.place(node), run.homes().pins(driver.place(node)));
              if (!run.homes().isFirst(node)) {
                driver.awaitWorking(List.of(node));
              }
            });
    governance.change(change, rivalFee);
  }

  private void join(String node, PairName pinned, Path pins) {
    run.homes().prepare(node, driver.stage().network(pinned), driver.stage());
    run.homes().pin(run.homes().node(node), pins);
    start(node);
  }

  private Path pins(Operation join) {
    PairName pair = driver.stage().pair();
    if (!join.pins().equals("recent")) {
      return run.homes().pins(driver.stage().pinned(join));
    }
    if (driver.stage().running().stream()
        .noneMatch(node -> !node.equals(join.node()) && driver.place(node) == pair)) {
      throw NotDone.mistake("No node runs that could give a recent pin. Start one first.");
    }
    Path file = run.homes().node(join.node()).beside("pins.json");
    driver.insist(
        "a recent pin",
        () ->
            run.terminal()
                .type(
                    "genesis pin %s --pins %s --node %s",
                    file,
                    run.homes().pins(pair),
                    driver
                        .witnesses(driver.place(join.node()))
                        .limit(1)
                        .map(NodeHome::rest)
                        .toList()));
    return file;
  }

  private void transfer(Operation transfer) {
    String node = transfer.node();
    NetworkId network = driver.stage().network(driver.place(node));
    Address from = new Address(network, run.homes().node(node).node().key());
    Address to =
        transfer
            .arguments()
            .text("to")
            .map(name -> driver.addressOf(name, network))
            .orElse(new Address(network, Scene.payee(node)));
    driver.send(
        node,
        Payload.TransferPublic.class,
        () ->
            driver.ask(
                node,
                OperatorDriver.hasCode("insufficient-balance")
                    .or(any -> run.homes().node(node).node().part() == Roster.Part.JOINER),
                () ->
                    driver.type(
                        node,
                        "tx transfer --after-split --chain alpha --from %s --to %s --amount %s",
                        from,
                        to,
                        Operation.TRANSFER_CREDITS)));
  }
}
