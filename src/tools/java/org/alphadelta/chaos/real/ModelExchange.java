package org.alphadelta.chaos.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Iterables;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.api.json.Json;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.real.Cashier.Bill;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Terminal;

/**
 * An exchange that follows docs/tasks/run-an-exchange.md, with one method for each section. It also
 * loses its work as a crash would: in the middle of a page, and after each withdrawal. Thread-safe.
 */
final class ModelExchange {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Crew crew;
  private final Cashier cashier;
  private final ExchangeLedger ledger;
  private volatile String ownNode = "";

  ModelExchange(Crew crew, Cashier cashier) {
    this.crew = crew;
    this.cashier = cashier;
    this.ledger = new ExchangeLedger(cashier);
  }

  /** Chooses the node that is always asked first. */
  void use(String node) {
    ownNode = node;
  }

  private List<String> nodes() {
    return crew.stage().places().keySet().stream()
        .sorted(Comparator.comparing(ownNode::equals).reversed())
        .toList();
  }

  /** Credits new deposits, and returns whether any node has served its feed to the end. */
  boolean creditDeposits() {
    return nodes().stream().anyMatch(this::read);
  }

  private synchronized boolean read(String node) {
    Terminal.Outcome outcome = cashier.history(node, ledger.cursor());
    long lines = outcome.out().lines().count();
    if (lines > 2) {
      // A crash loses the second half.
      outcome.out().lines().limit(lines / 2).forEach(line -> ledger.apply(Json.parse(line), node));
      outcome = cashier.history(node, ledger.cursor());
    }
    outcome.out().lines().forEach(line -> ledger.apply(Json.parse(line), node));
    if (outcome.exitCode() != ExitCode.DONE) {
      cashier.record(new Event.FeedRefused(node, outcome.err().strip()));
    }
    return outcome.exitCode() == ExitCode.DONE;
  }

  /** Returns when a withdrawal is paid or cancelled, or when {@code pause} returns false. */
  void withdraw(ChainKind chain, long credits, String key, BooleanSupplier pause) {
    Bill withdrawal = new Bill(chain, Trader.EXCHANGE, Trader.PLAIN, credits, Optional.of(key));
    Bill cancellation = new Bill(chain, Trader.EXCHANGE, Trader.EXCHANGE, 1, Optional.of(key));
    Iterator<String> nodes = Iterables.cycle(nodes()).iterator();
    int results = 0;
    do {
      int exitCode = pay(withdrawal, nodes.next());
      if (exitCode == ExitCode.DONE || (exitCode == ExitCode.NO && cancel(cancellation))) {
        results++;
      }
      // A crash loses the first result.
    } while (results < 2 && pause.getAsBoolean());
  }

  private boolean cancel(Bill cancellation) {
    return nodes().stream().anyMatch(node -> pay(cancellation, node) == ExitCode.DONE);
  }

  private int pay(Bill bill, String node) {
    return cashier.pay(bill, node, TIMEOUT, new StringWriter());
  }

  /** Compares the ledger with proven balances. Returns false if no node has all payments yet. */
  boolean reconcile() {
    return nodes().stream().anyMatch(this::reconcile);
  }

  private synchronized boolean reconcile(String node) {
    Terminal.Outcome shown = cashier.balance(node);
    if (shown.exitCode() != ExitCode.DONE) {
      return false;
    }
    JsonNode report = Json.parse(shown.out());
    Map<ChainName, JsonNode> proven = new EnumMap<>(ChainName.class);
    for (ChainKind kind : ChainKind.values()) {
      proven.put(cashier.chain(report.at("/pair/" + kind.label())), report.path(kind.label()));
    }
    if (!proven.entrySet().stream().allMatch(one -> isRecent(one.getKey(), one.getValue()))
        || !read(node)) {
      return false;
    }
    proven.forEach((chain, account) -> compare(node, chain, account));
    return true;
  }

  /** Stands in for {@code --max-age}, which would depend on the speed of the machine. */
  private boolean isRecent(ChainName chain, JsonNode account) {
    return chain.pair() == crew.stage().pair()
        && account.path("height").asLong() >= cashier.paidUpTo(chain);
  }

  private void compare(String node, ChainName chain, JsonNode account) {
    long height = account.path("height").asLong();
    long proven = account.path("balance").asLong();
    long own = ledger.balance(chain, height);
    cashier.record(new Event.LedgerReconciled(node, chain, height, Trader.EXCHANGE.key(), own));
    cashier.record(
        new Event.Inspected(
            node,
            "exchange.reconciled",
            own == proven,
            "the exchange counts %s credits at %s block %s, and %s are proven"
                .formatted(own, chain.words(), height, proven)));
  }
}
