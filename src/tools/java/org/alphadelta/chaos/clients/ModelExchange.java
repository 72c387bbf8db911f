package org.alphadelta.chaos.clients;

import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.alphadelta.chaos.clients.Cashier.Bill;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.Trader;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.Json;
import tools.jackson.databind.JsonNode;

/**
 * An exchange that follows "Run an exchange" in docs/tasks/send-credits.md, with one method for
 * each section. It also loses its work as a crash would: in the middle of a page, and after each
 * withdrawal. Thread-safe.
 */
final class ModelExchange {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final OperatorDriver driver;
  private final Cashier cashier;
  private final Keepers keepers;
  private final ExchangeLedger ledger;
  private volatile String ownNode = "";

  ModelExchange(OperatorDriver driver, Cashier cashier, Keepers keepers) {
    this.keepers = keepers;
    this.driver = driver;
    this.cashier = cashier;
    this.ledger = new ExchangeLedger(cashier);
  }

  /** Chooses the node that is always asked first. */
  void preferNode(String node) {
    ownNode = node;
  }

  private List<String> nodes() {
    return driver.stage().running().stream()
        .sorted(Comparator.comparing(ownNode::equals).reversed())
        .toList();
  }

  /** Credits new deposits, and returns whether any node has served its feed to the end. */
  boolean creditDeposits() {
    return nodes().stream().anyMatch(this::tryApplyFeedToLedger);
  }

  /** Like {@link #creditDeposits}, but begins a new feed if no node can continue the old one. */
  boolean tryResumeOrRestartFeed() {
    return creditDeposits() || tryStartNewFeed();
  }

  /** The pin file is renewed once the feed has passed an upgrade. */
  private PairName pinnedPair() {
    return Comparators.min(ledger.pair(), driver.stage().pair());
  }

  /**
   * Begins a new feed, unless a node owes the rest of the old one. It must not repeat a deposit.
   */
  private synchronized boolean tryStartNewFeed() {
    PairName newest = driver.stage().pair();
    if (ledger.pair().compareTo(newest) > 0
        || !keepers.nodesWithBlocksSince(ledger.pair()).isEmpty()) {
      return false;
    }
    for (String node :
        Iterables.concat(
            keepers.nodesWithBlocksSince(newest), keepers.honestNodesOfNewestChains())) {
      if (!readProvenAccounts(node, newest, ledger::height).isEmpty()) {
        boolean isWhole =
            ledger.pair() != newest && keepers.nodesWithBlocksSince(newest).contains(node);
        Terminal.Outcome feed =
            cashier.readHistory(node, newest, Optional.of(isWhole ? "genesis" : "now"));
        if (feed.exitCode() == ExitCode.DONE) {
          ledger.expectOpeningBalances();
          feed.out().lines().forEach(line -> ledger.applyFeedLine(Json.parse(line), node));
          return true;
        }
        cashier.record(new Event.FeedRefused(node, feed.err().strip()));
      }
    }
    return false;
  }

  private synchronized boolean tryApplyFeedToLedger(String node) {
    Terminal.Outcome outcome = cashier.readHistory(node, pinnedPair(), ledger.cursor());
    long lines = outcome.out().lines().count();
    if (lines > 2) {
      // A crash loses the second half.
      outcome
          .out()
          .lines()
          .limit(lines / 2)
          .forEach(line -> ledger.applyFeedLine(Json.parse(line), node));
      outcome = cashier.readHistory(node, pinnedPair(), ledger.cursor());
    }
    outcome.out().lines().forEach(line -> ledger.applyFeedLine(Json.parse(line), node));
    if (outcome.exitCode() != ExitCode.DONE) {
      cashier.record(new Event.FeedRefused(node, outcome.err().strip()));
    }
    return outcome.exitCode() == ExitCode.DONE;
  }

  /** Returns when a withdrawal is paid or cancelled, or when {@code pause} returns false. */
  void withdraw(ChainKind chain, long credits, String key, BooleanSupplier pause) {
    Bill withdrawal = new Bill(chain, Trader.EXCHANGE, Trader.PLAIN, credits, Optional.of(key));
    Bill cancellation = new Bill(chain, Trader.EXCHANGE, Trader.EXCHANGE, 1, Optional.of(key));
    // A crash loses the first result.
    for (int tries = 0, results = 0; results < 2 && (tries == 0 || pause.getAsBoolean()); tries++) {
      List<String> nodes = nodes();
      int exitCode =
          nodes.isEmpty() ? ExitCode.UNREACHABLE : pay(withdrawal, nodes.get(tries % nodes.size()));
      if (exitCode == ExitCode.DONE
          || (exitCode == ExitCode.NO && tryPayCancellation(cancellation))) {
        results++;
      }
    }
  }

  private boolean tryPayCancellation(Bill cancellation) {
    return nodes().stream().anyMatch(node -> pay(cancellation, node) == ExitCode.DONE);
  }

  private int pay(Bill bill, String node) {
    return cashier.pay(bill, node, TIMEOUT, "exchange", new StringWriter());
  }

  /**
   * Records the ledger's and the proven balances. Returns false if no node has all payments yet.
   */
  synchronized boolean tryRecordReconciliation() {
    boolean isRefused = false;
    for (String node : nodes()) {
      Map<ChainName, JsonNode> proven =
          readProvenAccounts(
              node,
              driver.stage().pair(),
              chain -> Math.max(cashier.lastPaymentHeight(chain), ledger.height(chain)));
      if (!proven.isEmpty() && tryApplyFeedToLedger(node)) {
        proven.forEach((chain, account) -> recordBalances(node, chain, account));
        return true;
      }
      isRefused |= !proven.isEmpty();
    }
    if (isRefused) {
      tryStartNewFeed();
    }
    return false;
  }

  /** Records that the deposits so far cannot be reconciled, because no node works. */
  void recordUnreconciled() {
    Stream.of(ChainName.values())
        .filter(chain -> cashier.lastPaymentHeight(chain) > 0)
        .forEach(
            chain ->
                cashier.record(new Event.FeedSkipped(chain, cashier.lastPaymentHeight(chain))));
  }

  /**
   * Returns the proven accounts on both chains of a pair, or nothing if the node is behind. The
   * least heights stand in for {@code --max-age}, which would depend on the speed of the machine.
   */
  private Map<ChainName, JsonNode> readProvenAccounts(
      String node, PairName pair, ToLongFunction<ChainName> leastHeight) {
    Terminal.Outcome shown = cashier.readBalance(node, pair);
    if (shown.exitCode() != ExitCode.DONE) {
      return Map.of();
    }
    JsonNode report = Json.parse(shown.out());
    Map<ChainName, JsonNode> proven = new EnumMap<>(ChainName.class);
    for (ChainKind kind : ChainKind.values()) {
      ChainName chain = cashier.chain(report.at("/pair/" + kind.label()));
      JsonNode account = report.path(kind.label());
      if (chain.pair() != pair
          || account.path("height").asLong(0) < leastHeight.applyAsLong(chain)) {
        return Map.of();
      }
      proven.put(chain, account);
    }
    return proven;
  }

  private void recordBalances(String node, ChainName chain, JsonNode account) {
    long height = account.path("height").asLong(0);
    PublicKey owner = Trader.EXCHANGE.key();
    cashier.record(
        new Event.LedgerReconciled(node, chain, height, owner, ledger.balance(chain, height)));
    cashier.record(
        new Event.BalanceServed(node, chain, height, owner, account.path("balance").asLong(0)));
  }
}
