package org.alphadelta.chaos.clients;

import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.chaos.clients.Cashier.Bill;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.Trader;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Terminal;

/**
 * A person who pays one bill after the other, without idempotency keys. If a command times out or
 * is killed, it types that command again, through any node. The history has each bill once, so a
 * second transfer violates {@code paid-once}. Not thread-safe.
 */
final class SteadyPayer {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final int MAX_RUNS = 6;

  /** About the time in which a simulated command starts and pays. */
  private static final int MAX_LIFE_MILLIS = 500;

  /** What happens to the first command of a bill. */
  private enum Mishap {
    NONE,
    TIMEOUT,
    KILL_AFTER_SENDING,
    KILL_AT_ANY_TIME
  }

  private final RunContext run;
  private final OperatorDriver driver;
  private final Cashier cashier;
  private final Keepers keepers;
  private long bills;

  /** Stays the same, because a command that follows a result must be a new payment. */
  private long credits = 1_000;

  SteadyPayer(RunContext run, OperatorDriver driver, Cashier cashier, Keepers keepers) {
    this.run = run;
    this.driver = driver;
    this.cashier = cashier;
    this.keepers = keepers;
  }

  /** Returns when a bill has a result, or is given up, as it is once {@code pause} is false. */
  void payNextBill(BooleanSupplier pause) {
    Draws draws = new Draws(run.scenario().seed()).of("bill").of(++bills);
    Optional<NodeHome> first = chooseMachine(draws);
    if (first.isEmpty()) {
      return;
    }
    PairName pair = driver.stage().pair();
    ChainKind chain = draws.of("chain").among(List.of(ChainKind.values()));
    Bill bill = new Bill(chain, Trader.STEADY, Trader.EXCHANGE, credits, Optional.empty());
    long id = cashier.recordPaymentStarted(first.get().name(), bill.toOrder());
    Terminal.Outcome outcome = typeWithMishap(bill, first.get(), pair, draws);
    // The first repeat comes at once, so that it often finds its transfer pending.
    for (int runs = 1;
        runs < MAX_RUNS
            && !hasResult(outcome)
            && !mayHaveTold(outcome)
            && (runs == 1 ? !Thread.currentThread().isInterrupted() : pause.getAsBoolean())
            && isCommandStillValid(pair);
        runs++) {
      NodeHome next = chooseMachine(draws.of(runs)).orElse(first.get());
      cashier.record(new Event.PaymentRepeated(id, next.name(), outcome.exitCode()));
      outcome = run.terminal().type(command(bill, next, pair, TIMEOUT), new StringWriter());
    }
    if (hasResult(outcome)) {
      cashier.recordOutcome(id, outcome);
    } else {
      cashier.record(new Event.PaymentEnded(id, ExitCode.CANNOT_TELL, Optional.empty()));
    }
    if (outcome.exitCode() != ExitCode.DONE) {
      credits++; // An equal command could resume this bill.
    }
  }

  private static boolean hasResult(Terminal.Outcome outcome) {
    return outcome.exitCode() == ExitCode.DONE || outcome.exitCode() == ExitCode.NO;
  }

  /** A command that is killed after its output may have closed its attempt. */
  private static boolean mayHaveTold(Terminal.Outcome outcome) {
    return outcome.exitCode() == Terminal.KILLED && !outcome.out().isBlank();
  }

  /** On another network, the addresses differ. */
  private boolean isCommandStillValid(PairName pair) {
    PairName newest = driver.stage().pair();
    return run.homes().pair(pair).network() == run.homes().pair(newest).network()
        && keepers.pinFilePairFor(pair) == keepers.pinFilePairFor(newest);
  }

  private Terminal.Outcome typeWithMishap(Bill bill, NodeHome node, PairName pair, Draws draws) {
    long killMillis = run.loop().nowMillis() + draws.of("kill").below(MAX_LIFE_MILLIS);
    List<String> patient = command(bill, node, pair, TIMEOUT);
    return switch (Mishap.values()[(int) (bills % Mishap.values().length)]) {
      case NONE -> run.terminal().type(patient, new StringWriter());
      case TIMEOUT ->
          run.terminal().type(command(bill, node, pair, Duration.ZERO), new StringWriter());
      case KILL_AFTER_SENDING ->
          run.terminal().typeAndKill(patient, err -> err.contains("sent transaction"));
      case KILL_AT_ANY_TIME ->
          run.terminal().typeAndKill(patient, err -> run.loop().nowMillis() > killMillis);
    };
  }

  private List<String> command(Bill bill, NodeHome node, PairName pair, Duration timeout) {
    return cashier.toCommand(bill, node.name(), pair, keepers.pinFilePairFor(pair), timeout);
  }

  private Optional<NodeHome> chooseMachine(Draws draws) {
    List<NodeHome> machines =
        keepers.honestNodesOfNewestChains().stream()
            .flatMap(node -> driver.machines(node).stream())
            .toList();
    return machines.isEmpty() ? Optional.empty() : Optional.of(draws.of("node").among(machines));
  }
}
