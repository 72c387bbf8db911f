package org.alphadelta.chaos.clients;

import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.alphadelta.chaos.clients.Cashier.Bill;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.PaymentOrder;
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
 * A person who pays one bill after the other, with a key file or from a validator's home. If a
 * command times out or is killed, it types that command again, through any node or in any home of
 * that validator. The history has each bill once, so a second transfer violates {@code paid-once}.
 * Only one thread may pay.
 */
final class SteadyPayer {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int MAX_RUNS = 8;

  /** About the time in which a simulated command starts and pays. */
  private static final int MAX_LIFE_MILLIS = 500;

  /** What happens to the first command of a bill. */
  private enum Mishap {
    NONE,
    TIMEOUT,
    KILL_AFTER_SENDING,
    KILL_AT_ANY_TIME
  }

  /**
   * A bill, the machines through which it can be paid, and its command for a machine and a timeout.
   */
  private record Plan(
      PaymentOrder order,
      List<NodeHome> machines,
      BiFunction<NodeHome, Duration, List<String>> command) {}

  private final RunContext run;
  private final OperatorDriver driver;
  private final Cashier cashier;
  private final Keepers keepers;
  private volatile Optional<String> validator = Optional.empty();
  private long bills;

  /** Stays the same, because a command that follows a result must be a new payment. */
  private long credits = 1_000;

  SteadyPayer(RunContext run, OperatorDriver driver, Cashier cashier, Keepers keepers) {
    this.run = run;
    this.driver = driver;
    this.cashier = cashier;
    this.keepers = keepers;
  }

  /** Lets this validator pay some of the bills, unless each would need an approval. */
  void payAlsoFrom(String node) {
    if (!driver.stage().hasSigner(node) && run.homes().roster().isHonest(node)) {
      validator = Optional.of(node);
    }
  }

  /** Returns when a bill has a result, or is given up, as it is once {@code pause} is false. */
  void payNextBill(BooleanSupplier pause) {
    Draws draws = new Draws(run.scenario().seed()).of("bill").of(++bills);
    List<String> nodes = keepers.honestNodesOfNewestChains();
    if (nodes.isEmpty()) {
      return;
    }
    PairName pair = driver.stage().pair();
    ChainKind chain = draws.of("chain").among(List.of(ChainKind.values()));
    Plan plan =
        validator.filter(nodes::contains).isPresent() && draws.of("home").chance(0.4)
            ? planFromHome(validator.orElseThrow(), chain, pair, draws.of("key").chance(0.5))
            : planWithKeyFile(nodes, chain, pair);
    NodeHome machine = draws.of(0).among(plan.machines());
    long id = cashier.recordPaymentStarted(machine.name(), plan.order());
    Terminal.Outcome outcome = typeWithMishap(plan, machine, draws);
    int runs = 1;
    // The first repeat comes at once, so that it often finds its transfer pending.
    while (runs < MAX_RUNS
        && !hasResult(outcome)
        && !mayHaveTold(outcome)
        && (runs == 1 ? !Thread.currentThread().isInterrupted() : pause.getAsBoolean())
        && isCommandStillValid(pair)) {
      machine = draws.of(runs++).among(plan.machines());
      cashier.record(new Event.PaymentRepeated(id, machine.name(), outcome.exitCode()));
      outcome = type(plan, machine, TIMEOUT);
    }
    // With an idempotency key, exit code 3 speaks only for its own run.
    boolean speaksForAllRuns =
        outcome.exitCode() == ExitCode.DONE || runs == 1 || plan.order().key().isEmpty();
    if (hasResult(outcome) && speaksForAllRuns) {
      cashier.recordOutcome(id, outcome);
    } else {
      run.terminal().comment("Payment " + id + " is given up: " + outcome.complaint());
      cashier.record(new Event.PaymentEnded(id, ExitCode.CANNOT_TELL, Optional.empty()));
    }
    if (outcome.exitCode() != ExitCode.DONE) {
      credits++; // An equal command could resume this bill.
    }
  }

  private Plan planWithKeyFile(List<String> nodes, ChainKind chain, PairName pair) {
    Bill bill = new Bill(chain, Trader.STEADY, Trader.EXCHANGE, credits, Optional.empty());
    return new Plan(
        bill.toOrder(),
        nodes.stream().flatMap(node -> driver.machines(node).stream()).toList(),
        (machine, timeout) ->
            cashier.toCommand(bill, machine.name(), pair, keepers.pinFilePairFor(pair), timeout));
  }

  private Plan planFromHome(String node, ChainKind chain, PairName pair, boolean hasKey) {
    PaymentOrder order =
        new PaymentOrder(
            chain,
            run.homes().node(node).node().key(),
            Trader.EXCHANGE.key(),
            credits,
            hasKey ? Optional.of("bill-" + bills) : Optional.empty());
    return new Plan(
        order,
        driver.machines(node),
        (machine, timeout) -> cashier.toCommand(order, machine, pair, timeout));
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

  private Terminal.Outcome typeWithMishap(Plan plan, NodeHome machine, Draws draws) {
    long killMillis = run.loop().nowMillis() + draws.of("kill").below(MAX_LIFE_MILLIS);
    List<String> words = plan.command().apply(machine, TIMEOUT);
    return switch (Mishap.values()[(int) (bills % Mishap.values().length)]) {
      case NONE -> type(plan, machine, TIMEOUT);
      case TIMEOUT -> type(plan, machine, Duration.ZERO);
      case KILL_AFTER_SENDING ->
          run.terminal().typeAndKill(words, err -> err.contains("sent transaction"));
      case KILL_AT_ANY_TIME ->
          run.terminal().typeAndKill(words, err -> run.loop().nowMillis() > killMillis);
    };
  }

  private Terminal.Outcome type(Plan plan, NodeHome machine, Duration timeout) {
    return run.terminal().type(plan.command().apply(machine, timeout), new StringWriter());
  }
}
