package org.alphadelta.chaos.clients;

import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.chaos.clients.Cashier.Bill;
import org.alphadelta.chaos.nodes.NotDone;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.Trader;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Waiting;

/**
 * The operations of payers and of an exchange. Their commands go on in the background until {@link
 * #finishPaymentsAndReconcile}. A lagging node holds its payments for that long, so they meet the
 * operations in between on a machine of any speed.
 */
public final class Trading implements AutoCloseable {
  private static final long CREDITS = 250;
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The timeout of a payment whose node may come to prove it. The operators give up sooner. */
  private static final Duration PATIENT = Duration.ofHours(1);

  /** The timeout of a payment whose node may never have the proof. */
  private static final Duration BRIEF = Duration.ofSeconds(2);

  /** How long the operators wait for commands to which no node owes a result. */
  private static final Duration GRACE = Duration.ofSeconds(15);

  /** Work in the background, which must come to its end while {@code isOwed} holds. */
  private record Job(Thread thread, BooleanSupplier isOwed) {
    boolean isOver() {
      return !thread.isAlive();
    }
  }

  private final RunContext run;
  private final OperatorDriver driver;
  private final Keepers keepers;
  private final Cashier cashier;
  private final ModelExchange exchange;
  private final Payroll payroll;
  private final Payouts payouts;
  private final SteadyPayer steady;
  private final Set<String> lagging = ConcurrentHashMap.newKeySet();
  private final List<Bill> keyed = new ArrayList<>();
  private final List<Job> jobs = new CopyOnWriteArrayList<>();
  private final Set<Trader> repeating = ConcurrentHashMap.newKeySet();

  public Trading(RunContext run, OperatorDriver driver) {
    this.run = run;
    this.driver = driver;
    this.keepers = new Keepers(run, driver);
    this.cashier = new Cashier(run, driver, keepers);
    this.exchange = new ModelExchange(driver, cashier, keepers);
    this.payroll = new Payroll(run, driver, cashier);
    this.payouts = new Payouts(run, driver, cashier);
    this.steady = new SteadyPayer(run, driver, cashier, keepers);
  }

  /** Begins the orders on a validator's admin ports. {@code number} is that of the operation. */
  public void startOrders(String node, int number) {
    payouts.start(node);
    steady.payAlsoFrom(node);
    payroll.startPaymentsIfGuaranteed(node, number);
  }

  public Cashier cashier() {
    return cashier;
  }

  public Payroll payroll() {
    return payroll;
  }

  public Keepers keepers() {
    return keepers;
  }

  public boolean isLagging(String node) {
    return lagging.contains(node);
  }

  public void cutOffFromPeers(String node) {
    if (lagging.add(node)) {
      driver.awaitNewBlocksOn(List.of(node));
      driver.actOnProcess(run.homes().node(node), process -> process.setCutOffFromPeers(true));
    }
  }

  /** Gives a node its peers back if it lags. */
  public void reconnectIfLagging(String node) {
    if (lagging.remove(node)) {
      driver.actOnProcess(run.homes().node(node), process -> process.setCutOffFromPeers(false));
    }
  }

  /** Closes all business before a restart, as its runbook says. */
  public void finishBeforeRelaunch() {
    if (!jobs.isEmpty() || !lagging.isEmpty()) {
      tryFinishAndReconcile();
    }
  }

  /**
   * Returns when each command has ended, or has sent its transfer to a lagging node. {@code number}
   * is that of the operation.
   */
  public void sendDepositsAndWait(String node, int number) {
    startRepeating(Trader.STEADY, () -> steady.payNextBill(this::sleepAndCheckJobActive));
    PairName pair = driver.pairOf(node);
    boolean isPatient =
        pair == driver.stage().pair()
            && run.homes().roster().isHonest(node)
            && !run.homes().isPruned(node);
    // A lagging node may still run older chains.
    PairName first = isLagging(node) ? PairName.SOURCE : pair;
    BooleanSupplier isOwed =
        () -> !isLagging(node) && keepers.nodesWithBlocksSince(first).contains(node);
    // These bills equal those of earlier operations, whose open attempts they must not resume.
    String user = "operation-" + number;
    Map<Job, StringWriter> commands = new LinkedHashMap<>();
    for (Bill bill : createBills(number)) {
      StringWriter err = new StringWriter();
      commands.put(
          startJob(() -> cashier.pay(bill, node, isPatient ? PATIENT : BRIEF, user, err), isOwed),
          err);
    }
    if (driver.stage().remaining().contains(node)
        && run.homes().roster().isHonest(node)
        && driver.hasQuorumWithout(pair, "")) {
      Stream.of(ChainKind.values()).forEach(kind -> cashier.payAfterSplit(node, kind));
    }
    awaitJobsThatMustFinish("a payment through " + node, commands.keySet());
    Waiting.until(
        GRACE,
        () ->
            commands.entrySet().stream()
                .allMatch(
                    one ->
                        one.getKey().isOver()
                            || (isLagging(node)
                                && one.getValue().toString().contains("sent transaction"))));
    Stream.of(ChainName.values())
        .forEach(chain -> driver.awaitHeight(chain, cashier.lastPaymentHeight(chain)));
  }

  private List<Bill> createBills(int number) {
    List<Bill> bills = new ArrayList<>();
    keyed.stream()
        .findFirst()
        .ifPresent(
            used -> bills.add(depositBill(used.chain(), Trader.KEYED, CREDITS + 1, used.key())));
    for (ChainKind kind : ChainKind.values()) {
      keyed.add(
          depositBill(
              kind, Trader.KEYED, CREDITS, Optional.of("order-" + number + "-" + kind.label())));
      for (long credits : List.of(CREDITS, CREDITS, Cashier.TOO_MUCH)) {
        bills.add(depositBill(kind, Trader.PLAIN, credits, Optional.empty()));
      }
    }
    bills.addAll(keyed);
    return bills;
  }

  private static Bill depositBill(
      ChainKind chain, Trader from, long credits, Optional<String> key) {
    return new Bill(chain, from, Trader.EXCHANGE, credits, key);
  }

  /** Returns when the exchange has read its feed once, and has begun its withdrawals. */
  public void startExchange(String node, int number) {
    exchange.preferNode(node);
    driver.await(
        "the exchange's feed", () -> exchange.tryResumeOrRestartFeed() || !lagging.isEmpty());
    startRepeating(Trader.EXCHANGE, exchange::creditDeposits);
    String key = "withdrawal-" + number;
    PairName pinned = keepers.pinFilePairFor(driver.pairOf(node));
    BooleanSupplier isOwed = () -> !keepers.nodesWithBlocksSince(pinned).isEmpty();
    startJob(
        () -> exchange.withdraw(ChainKind.ALPHA, CREDITS, key + "a", this::sleepAndCheckJobActive),
        isOwed);
    startJob(
        () -> exchange.withdraw(ChainKind.DELTA, CREDITS, key + "b", this::sleepAndCheckJobActive),
        isOwed);
    startJob(
        () ->
            exchange.withdraw(
                ChainKind.ALPHA, Cashier.TOO_MUCH, key + "c", this::sleepAndCheckJobActive),
        isOwed);
  }

  public void finishPaymentsAndReconcile() {
    if (!tryFinishAndReconcile()) {
      throw NotDone.stalled();
    }
  }

  /** Ends all business, and returns whether the chains have worked, so that it is reconciled. */
  private boolean tryFinishAndReconcile() {
    lagging.stream().sorted().toList().forEach(this::reconnectIfLagging);
    repeating.clear();
    payouts.stop();
    if (keepers.honestNodesOfNewestChains().isEmpty()) {
      interruptJobs();
      exchange.recordUnreconciled();
      return false;
    }
    awaitJobsThatMustFinish("the end of all payments", jobs);
    Waiting.until(GRACE, () -> jobs.stream().allMatch(Job::isOver));
    interruptJobs();
    driver.await("the exchange's reconciliation", exchange::tryRecordReconciliation);
    return true;
  }

  private void awaitJobsThatMustFinish(String what, Collection<Job> some) {
    some.forEach(job -> driver.await(what, () -> job.isOver() || !job.isOwed().getAsBoolean()));
  }

  /** Interrupts the remaining commands, as a user would. Each may still pay, but only once. */
  private void interruptJobs() {
    List<Job> left = List.copyOf(jobs);
    interruptAllJobs();
    Waiting.until(GRACE, () -> left.stream().allMatch(Job::isOver));
  }

  /**
   * Repeats a trader's step until {@link #finishPaymentsAndReconcile}, unless that is being done
   * already.
   */
  private void startRepeating(Trader trader, Runnable step) {
    if (repeating.add(trader)) {
      startJob(
          () -> {
            while (sleepAndCheckJobActive() && repeating.contains(trader)) {
              step.run();
            }
          },
          () -> false);
    }
  }

  /** Waits between two commands, and returns whether the calling job goes on. */
  private boolean sleepAndCheckJobActive() {
    Waiting.until(PAUSE, PAUSE.dividedBy(4), () -> false);
    return jobs.stream().anyMatch(job -> job.thread().equals(Thread.currentThread()));
  }

  private Job startJob(Runnable work, BooleanSupplier isOwed) {
    jobs.add(new Job(run.loop().runInBackground("trader", work), isOwed));
    return jobs.getLast();
  }

  @Override
  public void close() {
    payroll.close();
    payouts.close();
    interruptAllJobs();
  }

  private void interruptAllJobs() {
    List<Job> left = List.copyOf(jobs);
    jobs.clear();
    left.forEach(job -> job.thread().interrupt());
  }
}
