package org.alphadelta.chaos.nodes;

import com.google.common.base.Throwables;
import com.google.common.collect.Maps;
import com.google.common.collect.ObjectArrays;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.node.NoFalseAlarm;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Acts for a scenario's operators: it starts and stops machines, types commands until a node takes
 * them, and waits for the result. All methods block, and throw {@link MissionFailed} when the
 * patience is used up.
 */
public final class OperatorDriver {

  /** How long a wait may last after the last start of a node and the last end of a fault. */
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  /** On slow chains, a wait may last this many block intervals instead. */
  private static final long PATIENCE_BLOCKS = 20;

  private static final Duration POLL = Duration.ofMillis(150);
  private static final long RETYPE_MILLIS = 1_500;

  /**
   * A transaction that a node has taken may be lost with that node, and is sent again after this
   * time.
   */
  private static final long RESEND_MILLIS = 30_000;

  private static final long MAX_LAG_BLOCKS = 2;
  private static final Duration REPORT_DELAY = Duration.ofSeconds(1);
  private static final long STALL_MILLIS = 5_000;
  public static final String OPERATOR = "(operator)";

  /** The present wait of one operator. */
  private static final class Wait {
    String lastRefusal = "";
    long nextTryMillis;
    int refusals;
    Optional<String> node = Optional.empty();
  }

  private final RunContext run;
  private final Nodes nodes;
  private final Services services;
  private final ChainWatch chains;

  private volatile long excusedMillis;

  private volatile int operation;
  private long stallMillis = Long.MAX_VALUE;
  private final ThreadLocal<Wait> waits = ThreadLocal.withInitial(Wait::new);

  public OperatorDriver(RunContext run, Nodes nodes, Services services) {
    this.run = run;
    this.nodes = nodes;
    this.services = services;
    this.chains = new ChainWatch(run);
    run.subscribe(
        event -> {
          switch (event) {
            case Event.OperationStarted(int number) -> operation = number;
            case Event.RuleEnded ended -> resetDeadline();
            default -> {}
          }
        });
  }

  public ChainWatch chains() {
    return chains;
  }

  public Services services() {
    return services;
  }

  public Stage stage() {
    return chains.stage();
  }

  public ChainParameters parametersInForce() {
    return chains
        .committee()
        .parameters()
        .orElseGet(
            () ->
                Objects.requireNonNull(run.homes().pairs().get(stage().pair()))
                    .alpha()
                    .parameters()
                    .chain());
  }

  /** Returns the name for the chains of another upgrade or restart. */
  public PairName nextPair() {
    return stage()
        .pair()
        .next()
        .orElseThrow(
            () ->
                NotDone.mistake(
                    "A scenario has at most three upgrades and restarts that succeed. Remove this one."));
  }

  /** Returns the address that a node has in the newest committee, or else that of its first key. */
  public Address addressOf(String node, NetworkId network) {
    return new Address(
        network, run.homes().roster().find(node).orElseThrow().keyIn(chains.committee()));
  }

  /** Returns the node on which the last wait has depended, if it was a single one. */
  public Optional<String> lastAwaitedNode() {
    return waits.get().node;
  }

  /**
   * Does work that needs new blocks. It is tried without a running quorum too, but then soon ends
   * as stalled.
   */
  public void runOrStallWithoutQuorum(PairName pair, Runnable work) {
    stallMillis = stage().hasQuorum(pair) ? Long.MAX_VALUE : run.loop().nowMillis() + STALL_MILLIS;
    try {
      work.run();
    } finally {
      stallMillis = Long.MAX_VALUE;
    }
  }

  /**
   * Lets the operators of these nodes work at the same time, each on a thread of its own, and
   * returns when all have finished. If some have failed, it throws the failure of the first in the
   * list.
   */
  public void runInParallel(List<String> some, Consumer<String> work) {
    record Failure(Throwable cause, Wait lastWait) {}
    Map<String, Failure> failures = new ConcurrentHashMap<>();
    List<Thread> threads = new ArrayList<>();
    for (String node : some) {
      threads.add(
          Thread.ofPlatform()
              .daemon()
              .name(Logbook.OPERATORS)
              .start(
                  () -> {
                    try {
                      work.accept(node);
                    } catch (RuntimeException | Error e) {
                      failures.put(node, new Failure(e, waits.get()));
                    }
                  }));
    }
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      threads.forEach(Thread::interrupt);
      threads.forEach(Uninterruptibles::joinUninterruptibly);
      throw new CancellationException();
    }
    for (String node : some) {
      Failure failure = failures.get(node);
      if (failure != null) {
        waits.set(failure.lastWait());
        Throwables.throwIfUnchecked(failure.cause());
      }
    }
  }

  /** Lets the present wait begin anew. Any thread may call this. */
  public void resetDeadline() {
    excusedMillis = run.loop().nowMillis();
  }

  /** Adds an event to the history, and returns when all readers have seen it. */
  public void record(Event event) {
    runOnLoop(() -> run.record(event));
  }

  private void runOnLoop(Runnable action) {
    run.loop()
        .callAndWait(
            () -> {
              action.run();
              return true;
            });
  }

  /** Waits for a condition. {@code what} completes "waiting for". */
  public void await(String what, BooleanSupplier condition) {
    resetDeadline();
    waits.set(new Wait());
    long patienceMillis = 0;
    while (!Waiting.until(POLL, POLL, condition)) {
      if (Thread.interrupted()) {
        throw new CancellationException();
      }
      if (run.loop().nowMillis() > stallMillis) {
        throw NotDone.stalled();
      }
      patienceMillis = Math.max(patienceMillis, patienceMillis());
      if (run.loop().nowMillis() - excusedMillis > patienceMillis) {
        throw new MissionFailed(
            "gave up waiting for "
                + what
                + " after "
                + patienceMillis / 1_000
                + " s"
                + waits.get().lastRefusal);
      }
    }
  }

  /** A Delta chain has no block until its Alpha chain has reached the gate. */
  private long patienceMillis() {
    long gate =
        chains.height(ChainName.of(stage().pair(), ChainKind.DELTA)) == 0
            ? run.scenario().network().deltaGate().orElse(0)
            : 0;
    return Math.max(
        PATIENCE.toMillis(),
        (PATIENCE_BLOCKS + 2 * gate) * parametersInForce().blockIntervalMillis());
  }

  /** Waits for something that one node must do. */
  public void await(String node, String what, BooleanSupplier condition) {
    await(
        what,
        () -> {
          waits.get().node = Optional.of(node);
          return condition.getAsBoolean();
        });
  }

  /**
   * Types a command that a node may refuse for good, which ends the operation. The refusal of a
   * node that is behind counts for nothing, because that node judges by an outdated state.
   */
  public Terminal.Outcome typeOrThrowIfFinallyRefused(
      String node, Predicate<Terminal.Outcome> isFinal, Supplier<Terminal.Outcome> command) {
    waits.get().node = Optional.of(node);
    ChainName alpha = ChainName.of(pairOf(node), ChainKind.ALPHA);
    long height = Math.max(chains.lastChangeHeight(alpha), chains.height(alpha) - MAX_LAG_BLOCKS);
    boolean isCurrent =
        Stream.of(respondingMachine(node), operatorMachine(node))
            .distinct()
            .allMatch(
                machine ->
                    machine.member().status().stream()
                        .flatMap(status -> status.chains().stream())
                        .anyMatch(
                            chain ->
                                chain.genesisHash().equals(run.homes().id(alpha).genesis())
                                    && chain.height() >= height));
    Terminal.Outcome outcome = command.get();
    if (isCurrent
        && (outcome.exitCode() == ExitCode.NO || outcome.exitCode() == ExitCode.USAGE)
        && isFinal.test(outcome)) {
      // The history must have the blocks by which the node has judged.
      Waiting.until(REPORT_DELAY, () -> false);
      throw new NotDone(
          OperationOutcome.REFUSED,
          node + ": " + outcome.lastLine().replaceFirst("^adn: (refused by the node: )?", ""));
    }
    return outcome;
  }

  /** Tests for the stable codes with which a node begins its reasons. */
  public static Predicate<Terminal.Outcome> hasRefusalCode(String... codes) {
    return outcome -> Stream.of(codes).anyMatch(code -> outcome.err().contains(" " + code + ": "));
  }

  /** Types a command until it succeeds. A fault may take its node or its peers away for a while. */
  public void retryUntilSuccess(String what, Supplier<Terminal.Outcome> command) {
    await(what, () -> tryCommandIfDue(command));
  }

  private boolean tryCommandIfDue(Supplier<Terminal.Outcome> command) {
    Wait wait = waits.get();
    if (run.loop().nowMillis() < wait.nextTryMillis) {
      return false;
    }
    Terminal.Outcome outcome = command.get();
    if (outcome.exitCode() == ExitCode.FAILURE && outcome.err().contains("\tat ")) {
      // A second try would hide the bug.
      throw new MissionFailed(
          "'"
              + outcome.line()
              + "' crashed: "
              + outcome
                  .err()
                  .lines()
                  .filter(line -> !line.startsWith("\t"))
                  .collect(Collectors.joining(" ")));
    }
    boolean done = outcome.exitCode() == ExitCode.DONE;
    String refusal = done ? "" : "; " + outcome.complaint();
    if (!done && !refusal.equals(wait.lastRefusal)) {
      run.terminal().comment(outcome.complaint());
    }
    wait.lastRefusal = refusal;
    wait.refusals += done ? 0 : 1;
    wait.nextTryMillis = run.loop().nowMillis() + (done ? RESEND_MILLIS : RETYPE_MILLIS);
    return done;
  }

  /** Types a command whenever it is due again, until it has had its effect. */
  public void retryUntilEffect(
      String what, BooleanSupplier effect, Supplier<Terminal.Outcome> command) {
    await(what, () -> effect.getAsBoolean() || (tryCommandIfDue(command) && effect.getAsBoolean()));
  }

  /** Types a command of a validator until a block holds its transaction, and returns that. */
  public Transaction sendUntilIncluded(
      String node, Class<? extends Payload> kind, Supplier<Terminal.Outcome> command) {
    retryUntilEffect(
        "a block with the transaction of " + node,
        () -> chains.findIncludedTransaction(node, kind).isPresent(),
        command);
    return chains.findIncludedTransaction(node, kind).orElseThrow();
  }

  /**
   * Types a command on any machine of a node. Its signer's operator approves each request that the
   * command names.
   */
  public Terminal.Outcome type(String node, String line, Object... values) {
    return type(operatorMachine(node), line, values);
  }

  public Terminal.Outcome type(NodeHome machine, String line, Object... values) {
    String node = run.scenario().nodeOf(machine.name());
    waits.get().node = Optional.of(node);
    Object[] all = ObjectArrays.concat(values, (Object) machine.path());
    Set<String> approved = new HashSet<>();
    while (true) {
      Terminal.Outcome outcome = run.terminal().type(line + " --home %s", all);
      Optional<String> request =
          SignerSetup.findRequestId(outcome.out() + outcome.err()).filter(approved::add);
      if (request.isEmpty() || stage().hasBuiltInSigners(node)) {
        return outcome;
      }
      services.signer(node).orElseThrow().approve(request.get());
    }
  }

  public List<NodeHome> machines(String node) {
    return stage().deployment().machinesOf(node, stage().committee()).stream()
        .map(run.homes()::node)
        .toList();
  }

  /** Returns the first machine of a node that responds. */
  public NodeHome respondingMachine(String node) {
    return responsiveMachines(node).getFirst();
  }

  /** Returns the machines of a node that would not keep an operator waiting, or else the first. */
  public List<NodeHome> responsiveMachines(String node) {
    List<NodeHome> all = machines(node);
    List<NodeHome> some =
        all.size() == 1
            ? all
            : run.loop()
                .callAndWait(
                    () ->
                        all.stream()
                            .filter(one -> nodes.isResponsive(one.name()) && !isLeftToItsFault(one))
                            .toList());
    return some.isEmpty() ? all.subList(0, 1) : some;
  }

  /**
   * Returns the machine at which a node's operator sits during this operation. A refusal is no
   * reason to try another, because all must take every command.
   */
  public NodeHome operatorMachine(String node) {
    return new Draws(run.scenario().seed()).of(node).of(operation).among(responsiveMachines(node));
  }

  /**
   * Waits out the timed faults of clusters whose last operation this is, because the runbooks of
   * the next one need the other machines.
   */
  public void awaitClustersRecovered() {
    if (!run.scenario().network().clustered().isEmpty()) {
      await(
          "the end of a machine's fault",
          () ->
              run.loop()
                  .callAndWait(
                      () ->
                          run.homes().nodes().stream()
                              .flatMap(this::listFaultsOfSibling)
                              .noneMatch(rule -> rule.endsSoonAfter(operation))));
    }
  }

  /** Returns the faults that are on for a machine with siblings. Call it on the loop's thread. */
  private Stream<Rule> listFaultsOfSibling(NodeHome machine) {
    return run.scenario().hasSiblings(machine.name())
        ? run.scenario().faults().stream()
            .filter(
                rule ->
                    rule.aimsAt(machine.name())
                        && run.facts().faults().listActive().contains(rule.id()))
        : Stream.empty();
  }

  /** The operators go on with the siblings of a machine whose fault ends only with an operation. */
  private boolean isLeftToItsFault(NodeHome machine) {
    return listFaultsOfSibling(machine).anyMatch(rule -> rule.duration().isEmpty());
  }

  /** Returns the honest running nodes of some chains that respond now, validators first. */
  public Stream<NodeHome> findRespondingHonestNodes(PairName pair) {
    return stage().running().stream()
        .filter(node -> pairOf(node) == pair && run.homes().roster().isHonest(node))
        .sorted(Comparator.comparing(node -> !isMember(node)))
        .map(this::respondingMachine)
        .filter(node -> node.member().status().isPresent());
  }

  /** Chooses a node to name in a command. After a refusal, the operator tries the next one. */
  public Optional<NodeHome> chooseNextAfterRefusals(Stream<NodeHome> nodes) {
    int refusals = waits.get().refusals;
    List<NodeHome> first = nodes.limit(refusals + 1L).toList();
    return first.stream().skip(refusals % Math.max(1, first.size())).findFirst();
  }

  /** Returns the chains on which a node belongs now. */
  public PairName pairOf(String node) {
    return stage().pairOf(node);
  }

  /** Returns whether a node is a validator of the chains on which it belongs. */
  public boolean isMember(String node) {
    Stage now = stage();
    return now.members(now.pairOf(node)).contains(node);
  }

  /** Acts on a machine's process, on the loop's thread. */
  public void actOnProcess(NodeHome machine, Consumer<SupervisedNode> action) {
    runOnLoop(() -> action.accept(nodes.get(machine.name())));
  }

  /** Starts a fault on the machine that a rule names. */
  public void inject(HostFault fault, Rule rule) {
    runOnLoop(() -> nodes.inject(fault, rule, new Draws(run.scenario().seed()).of(operation)));
  }

  /** Ends a fault of {@link #inject}. */
  public void lift(HostFault fault, Rule rule) {
    runOnLoop(() -> nodes.lift(fault, rule));
  }

  public void start(NodeHome machine) {
    actOnProcess(
        machine, process -> List.of(OPERATOR, Nodes.UNBORN).forEach(process::releaseStartHold));
  }

  public void stop(NodeHome machine) {
    signalAndAwaitExit(machine, SupervisedNode::stop);
  }

  /** Restarts a machine, unless the scenario has stopped it. */
  public void restart(NodeHome machine) {
    if (!stage().stopped().contains(run.scenario().nodeOf(machine.name()))) {
      stop(machine);
      start(machine);
    }
  }

  public void kill(NodeHome machine) {
    signalAndAwaitExit(machine, SupervisedNode::kill);
  }

  /** Brings about the exit of a machine, which stays down until {@link #start}. */
  public void signalAndAwaitExit(NodeHome machine, Consumer<SupervisedNode> signal) {
    SupervisedNode process = nodes.get(machine.name());
    runOnLoop(
        () -> {
          process.addStartHold(OPERATOR);
          signal.accept(process);
        });
    await("the exit of " + machine.name(), () -> run.loop().callAndWait(process::isDown));
    services.killArchive(machine.name());
  }

  /** Kills a machine and destroys its home. */
  public void killAndDeleteHome(NodeHome machine) {
    kill(machine);
    run.terminal().shell("rm -r %s", machine.path());
    runOnLoop(nodes.get(machine.name()).record()::onRebuilt);
  }

  /**
   * Returns whether a machine got a new home while it was stopped, and has not run since. Call it
   * on the loop's thread.
   */
  public boolean hasUnusedHome(NodeHome machine) {
    return stage().stopped().contains(machine.name())
        && nodes.get(machine.name()).record().heights().isEmpty();
  }

  /** Returns the newest height at which a block or a relay has shown a validator's signature. */
  public long lastSignedHeight(ChainName chain, String node) {
    return run.loop()
        .callAndWait(
            () ->
                machines(node).stream()
                    .map(one -> nodes.get(one.name()).lastSigned(chain).height())
                    .reduce(chains.lastSignedHeight(chain, node), Math::max));
  }

  /** Waits for a height, unless an upgrade leaves the chain without a quorum first. */
  public void awaitHeight(ChainName chain, long height) {
    BooleanSupplier hasEnded =
        () ->
            chains.isUpgraded(chain.pair())
                && chain.kind() == ChainKind.ALPHA
                && !hasQuorumWithout(chain.pair(), "");
    while (chains.height(chain) < height && !hasEnded.getAsBoolean()) {
      long next = chains.height(chain) + 1;
      await(
          chain.words() + " block " + next,
          () -> chains.height(chain) >= next || hasEnded.getAsBoolean());
    }
  }

  /**
   * Waits until all machines of these nodes have new blocks of both their chains, and the
   * validators among them have signed some. Chains whose honest running validators are too few need
   * not advance.
   */
  public void awaitNewBlocksOn(List<String> some) {
    // The next block may have been under way already.
    Map<ChainName, Long> goals =
        Maps.toMap(List.of(ChainName.values()), chain -> chains.height(chain) + 2);

    for (String node : some.stream().filter(run.homes().roster()::isHonest).toList()) {
      for (ChainKind kind : ChainKind.values()) {
        awaitNewBlocksOn(node, kind, goals);
      }
    }
  }

  private void awaitNewBlocksOn(String node, ChainKind kind, Map<ChainName, Long> goals) {
    await(
        node,
        node
            + (isMember(node) ? " to sign" : " to follow")
            + " new blocks of "
            + ChainName.of(pairOf(node), kind).words(),
        () -> {
          ChainName chain = ChainName.of(pairOf(node), kind);
          return !hasQuorumWithout(chain.pair(), "")
              || approveSignerRequestsAndCheckHeight(node, chain, goals.getOrDefault(chain, 0L));
        });
  }

  /**
   * Returns whether the running validators of some chains are a quorum without one node. Byzantine
   * nodes count only on the newest chains.
   */
  public boolean hasQuorumWithout(PairName pair, String without) {
    Stage now = stage();
    long running =
        now.signing(pair).stream()
            .filter(
                node ->
                    !node.equals(without)
                        && (pair == now.pair() || run.homes().roster().isHonest(node)))
            .count();
    return 3 * running > 2L * now.members(pair).size();
  }

  private boolean approveSignerRequestsAndCheckHeight(String node, ChainName chain, long height) {
    // A chain that has no block yet may be waiting for any member's signer.
    for (String one : chains.height(chain) == 0 ? stage().signing(chain.pair()) : List.of(node)) {
      services
          .signer(one)
          .filter(any -> needsSignerApproval(one))
          .ifPresent(SignerHost::approveAll);
    }
    return (!isMember(node) || chains.lastSignedHeight(chain, node) >= height)
        && run.loop()
            .callAndWait(
                () ->
                    machines(node).stream()
                        .filter(machine -> !isLeftToItsFault(machine))
                        .map(machine -> nodes.get(machine.name()))
                        .allMatch(
                            one ->
                                one.isUp()
                                    && one.record().heights().getOrDefault(chain, 0L) >= height));
  }

  public void awaitLeftBehind(String node) {
    await(
        node + " to reach the upgrade that it has missed",
        () ->
            readConditionCodes(respondingMachine(node))
                .anyMatch(
                    List.of(ConditionCode.LEFT_BEHIND.label(), ConditionCode.STAYING_BEHIND.label())
                        ::contains));
  }

  /** The mainnet build opens no port before its signer has attested the genesis. */
  private boolean needsSignerApproval(String node) {
    return responsiveMachines(node).stream().anyMatch(OperatorDriver::needsSignerApproval);
  }

  private static boolean needsSignerApproval(NodeHome machine) {
    return readConditionCodes(machine).anyMatch(ConditionCode.APPROVAL_NEEDED.label()::equals)
        || (machine.requiredBuildNetwork() == NetworkId.MAINNET
            && machine.member().status().isEmpty());
  }

  /** Returns whether an honest node has a critical condition although its chains can decide. */
  public boolean hasAlarm() {
    return stage().running().stream()
        .filter(node -> run.homes().roster().isHonest(node) && hasQuorumWithout(pairOf(node), ""))
        .flatMap(node -> machines(node).stream())
        .flatMap(OperatorDriver::readConditionCodes)
        .anyMatch(code -> NoFalseAlarm.mustClearAfterFaults(code, run.scenario()));
  }

  public static Stream<String> readConditionCodes(NodeHome machine) {
    return machine.member().status().stream()
        .flatMap(status -> status.conditions().stream())
        .map(ConditionJson::code);
  }
}
