package org.alphadelta.chaos.real;

import com.google.common.collect.Iterables;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.alphadelta.chaos.real.Cashier.Bill;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Waiting;

/**
 * The operations of payers and of an exchange. Their commands go on in the background until {@link
 * #settle}. A lagging node holds its payments for that long, so they meet the operations in between
 * on a machine of any speed.
 */
final class Trading implements AutoCloseable {
  private static final long CREDITS = 250;
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** The timeout of a payment whose node must come to prove it. The operators give up sooner. */
  private static final Duration PATIENT = Duration.ofHours(1);

  /** The timeout of a payment whose node may never have the proof. */
  private static final Duration BRIEF = Duration.ofSeconds(2);

  private final RunContext run;
  private final Crew crew;
  private final Cashier cashier;
  private final ModelExchange exchange;
  private final Set<String> lagging = new HashSet<>();
  private final List<Bill> keyed = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final Set<Trader> repeating = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  Trading(RunContext run, Crew crew) {
    this.run = run;
    this.crew = crew;
    this.cashier = new Cashier(run, crew, () -> PairName.SOURCE);
    this.exchange = new ModelExchange(crew, cashier);
  }

  boolean lags(String node) {
    return lagging.contains(node);
  }

  void lag(String node) {
    if (lagging.add(node)) {
      crew.awaitWorking(List.of(node));
      crew.tell(run.homes().node(node), process -> process.cutOff(true));
    }
  }

  /**
   * Returns when each command has ended, or has sent its transfer to a lagging node. {@code number}
   * is that of the operation.
   */
  void pay(String node, int number) {
    crew.stage().signing().stream()
        .filter(one -> willProve(one, number))
        .findFirst()
        .ifPresent(this::paySteadily);
    Duration timeout = willProve(node, number) ? PATIENT : BRIEF;
    Map<Thread, StringWriter> commands = new HashMap<>();
    for (Bill bill : bills(number)) {
      StringWriter err = new StringWriter();
      commands.put(start(() -> cashier.pay(bill, node, timeout, err)), err);
    }
    if (crew.stage().stayers().contains(node) && crew.canDecide(crew.place(node), "")) {
      Stream.of(ChainKind.values()).forEach(kind -> cashier.payAfterSplit(node, kind));
    }
    commands.forEach(
        (thread, err) ->
            crew.await(
                "a payment through " + node,
                () ->
                    !thread.isAlive()
                        || (lags(node) && err.toString().contains("sent transaction"))));
    Stream.of(ChainName.values())
        .forEach(chain -> crew.awaitHeight(chain, cashier.paidUpTo(chain)));
  }

  private List<Bill> bills(int number) {
    List<Bill> bills = new ArrayList<>();
    keyed.stream()
        .findFirst()
        .ifPresent(used -> bills.add(deposit(used.chain(), Trader.KEYED, CREDITS + 1, used.key())));
    for (ChainKind kind : ChainKind.values()) {
      keyed.add(
          deposit(
              kind, Trader.KEYED, CREDITS, Optional.of("order-" + number + "-" + kind.label())));
      for (long credits : List.of(CREDITS, CREDITS, Cashier.TOO_MUCH)) {
        bills.add(deposit(kind, Trader.PLAIN, credits, Optional.empty()));
      }
    }
    bills.addAll(keyed);
    return bills;
  }

  private static Bill deposit(ChainKind chain, Trader from, long credits, Optional<String> key) {
    return new Bill(chain, from, Trader.EXCHANGE, credits, key);
  }

  private void paySteadily(String node) {
    Iterator<ChainKind> chains = Iterables.cycle(ChainKind.values()).iterator();
    repeat(
        Trader.STEADY,
        () ->
            cashier.pay(
                deposit(chains.next(), Trader.STEADY, CREDITS, Optional.empty()),
                node,
                PATIENT,
                new StringWriter()));
  }

  /**
   * Returns whether a node keeps all blocks, and runs the newest chains at the next {@code settle}.
   */
  private boolean willProve(String node, int number) {
    Stage now = crew.stage();
    return now.running().contains(node)
        && now.place(node) == now.pair()
        && now.proposed().stream()
            .allMatch(one -> one.yes().contains(node) || now.observers().contains(node))
        && run.scenario().life().stream()
            .skip(number)
            .takeWhile(later -> later.kind() != Operation.Kind.SETTLE)
            .noneMatch(
                later ->
                    (later.kind() == Operation.Kind.STOP && later.node().equals(node))
                        || (later.kind().proposes()
                            && !now.supporters(later).contains(node)
                            && (!now.observers().contains(node)
                                || later.target().equals(Optional.of(NetworkId.MAINNET)))))
        && !run.homes().isPruned(node);
  }

  /** Returns when the exchange has read its feed once, and has begun its withdrawals. */
  void exchange(String node, int number) {
    exchange.use(node);
    crew.await("the exchange's feed", exchange::creditDeposits);
    repeat(Trader.EXCHANGE, exchange::creditDeposits);
    String key = "withdrawal-" + number;
    start(() -> exchange.withdraw(ChainKind.ALPHA, CREDITS, key + "a", this::pause));
    start(() -> exchange.withdraw(ChainKind.DELTA, CREDITS, key + "b", this::pause));
    start(() -> exchange.withdraw(ChainKind.ALPHA, Cashier.TOO_MUCH, key + "c", this::pause));
  }

  void settle() {
    lagging.forEach(node -> crew.tell(run.homes().node(node), process -> process.cutOff(false)));
    lagging.clear();
    repeating.clear();
    threads.forEach(thread -> crew.await("the end of all payments", () -> !thread.isAlive()));
    threads.clear();
    crew.await("the exchange's reconciliation", exchange::reconcile);
  }

  /** Repeats a trader's step until {@link #settle}, unless that is being done already. */
  private void repeat(Trader trader, Runnable step) {
    if (repeating.add(trader)) {
      start(
          () -> {
            while (pause() && repeating.contains(trader)) {
              step.run();
            }
          });
    }
  }

  /** Waits between two commands, and returns whether the life goes on. */
  private boolean pause() {
    return !Waiting.until(PAUSE, () -> closed) && !closed;
  }

  private Thread start(Runnable work) {
    threads.add(run.loop().inBackground("trader", work));
    return threads.getLast();
  }

  @Override
  public void close() {
    closed = true;
    threads.forEach(Thread::interrupt);
  }
}
