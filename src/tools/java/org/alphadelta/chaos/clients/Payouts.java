package org.alphadelta.chaos.clients;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.chaos.check.payments.OrdersPaid;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.PaymentOrder;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.Trader;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Waiting;
import org.alphadelta.protocol.genesis.GenesisParameters;

/**
 * Gives idempotent orders to a validator's admin ports, whatever its operators do. All machines get
 * different orders at the same moment, so that they choose the same sequence number.
 *
 * <p>An order with status 202 is left to its machine, and {@code orders-paid} demands its payment.
 * One without an answer is repeated at the next machine, and so are some others.
 */
final class Payouts implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofSeconds(1);
  private static final int MAX_SENDS = 3;

  /** The share of orders that are repeated although a machine has accepted them. */
  private static final double NEEDLESS_REPEATS = 0.2;

  private final RunContext run;
  private final OperatorDriver driver;
  private final Cashier cashier;
  private final AdminOrders ports;
  private final AtomicLong orders = new AtomicLong();
  private final Set<String> payers = new HashSet<>();
  private final List<Thread> clients = new ArrayList<>();
  private final List<Thread> stopped = new ArrayList<>();

  Payouts(RunContext run, OperatorDriver driver, Cashier cashier) {
    this.run = run;
    this.driver = driver;
    this.cashier = cashier;
    this.ports = new AdminOrders(run, driver);
  }

  /** Each machine gets a client of its own, because a frozen one holds up its caller. */
  synchronized void start(String node) {
    if (driver.isMember(node) && run.homes().roster().isHonest(node) && payers.add(node)) {
      List<NodeHome> machines = driver.machines(node);
      for (NodeHome machine : machines) {
        clients.add(
            run.loop().runInBackground("payouts", () -> orderUntilStopped(machines, machine)));
      }
    }
  }

  /** Lets each client end after its present request, which may still be paid. */
  synchronized void stop() {
    stopped.addAll(clients);
    clients.clear();
    payers.clear();
  }

  @Override
  public synchronized void close() {
    stop();
    stopped.forEach(Thread::interrupt);
  }

  private synchronized boolean isOrdering() {
    return clients.contains(Thread.currentThread());
  }

  private void orderUntilStopped(List<NodeHome> machines, NodeHome own) {
    String node = run.scenario().nodeOf(own.name());
    while (isOrdering()) {
      long period = run.loop().nowMillis() / PERIOD.toMillis() + 1;
      Waiting.until(
          PERIOD,
          Duration.ofMillis(Math.max(1, period * PERIOD.toMillis() - run.loop().nowMillis())),
          () -> run.loop().nowMillis() >= period * PERIOD.toMillis());
      Stage now = driver.stage();
      if (isOrdering() && now.runs(node) && now.pairOf(node) == now.pair()) {
        ChainKind kind = period % 2 == 0 ? ChainKind.ALPHA : ChainKind.DELTA;
        order(machines, own, ChainName.of(now.pair(), kind));
      }
    }
  }

  private void order(List<NodeHome> machines, NodeHome first, ChainName newest) {
    long number = orders.incrementAndGet();
    Draws draws = new Draws(run.scenario().seed()).of("payout").of(number);
    PaymentOrder order =
        new PaymentOrder(
            newest.kind(),
            first.node().key(),
            Trader.STEADY.key(),
            number,
            Optional.of("payout-" + number));
    // Half of the orders come from a script that has not noticed the upgrades.
    ChainName named = draws.of("chain").chance(0.5) ? newest : findOldestOfLine(newest);
    long payment = cashier.recordPaymentStarted(first.name(), order);
    for (int sent = 0; sent < MAX_SENDS && isOrdering(); sent++) {
      NodeHome machine = machines.get((machines.indexOf(first) + sent) % machines.size());
      try {
        Hash id = ports.post(AdminOrders.idempotent(order, run.homes().id(named)), machine);
        cashier.record(new Event.OrderAccepted(payment, machine.name(), named.pair(), id));
        if (!draws.of(sent).chance(NEEDLESS_REPEATS)) {
          return;
        }
      } catch (UncheckedIOException down) {
        // The machine has no admin port now.
      } catch (OperatorError failure) {
        run.terminal().comment("Payment " + payment + ": " + failure.lines().getFirst());
        if (failure.exitCode() == ExitCode.NO) {
          // The refusal of a repeat says nothing about the earlier tries.
          if (sent == 0) {
            cashier.record(new Event.PaymentEnded(payment, ExitCode.NO, Optional.empty()));
          }
          return;
        }
      }
    }
  }

  private ChainName findOldestOfLine(ChainName chain) {
    return chain
        .previous()
        .filter(old -> OrdersPaid.carriesOrders(genesis(old.pair()), genesis(chain.pair())))
        .map(this::findOldestOfLine)
        .orElse(chain);
  }

  private GenesisParameters genesis(PairName pair) {
    return Objects.requireNonNull(run.homes().pairs().get(pair)).alpha().parameters();
  }
}
