package org.alphadelta.chaos.clients;

import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.PaymentOrder;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.ScenarioGenesisFiles;
import org.alphadelta.chaos.nodes.Trader;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.protocol.ledger.state.Mappings;
import tools.jackson.databind.JsonNode;

/** Types the commands of docs/tasks/send-credits.md, and records each payment. Thread-safe. */
public final class Cashier {
  private static final String HISTORY = "account history %s --node %s --pins %s -o json";
  private static final String BALANCE = "account show %s --node %s --pins %s -o json";
  private static final String TRANSFER =
      "tx transfer --key %s --node %s --pins %s --chain %s --to %s --amount %s --wait --timeout %s -o json";
  private static final String TRANSFER_FROM_HOME =
      "tx transfer --home %s --from %s --chain %s --to %s --amount %s --wait --timeout %s -o json";
  private static final String CURSOR = "--cursor %s";
  private static final String KEY = "--idempotency-key %s";

  /** More credits than any account has. */
  static final long TOO_MUCH = 2 * ScenarioGenesisFiles.CREDITS;

  /** A payment to make, with its idempotency key. */
  public record Bill(ChainKind chain, Trader from, Trader to, long credits, Optional<String> key) {
    PaymentOrder toOrder() {
      return new PaymentOrder(chain, from.key(), to.key(), credits, key);
    }
  }

  private final RunContext run;
  private final OperatorDriver driver;
  private final Keepers keepers;
  private final AtomicLong payments = new AtomicLong();
  private final Map<ChainName, Long> paidUpTo = new ConcurrentHashMap<>();

  /** The chains on which each idempotency key was first used. */
  private final Map<String, PairName> keysSince = new ConcurrentHashMap<>();

  Cashier(RunContext run, OperatorDriver driver, Keepers keepers) {
    this.run = run;
    this.driver = driver;
    this.keepers = keepers;
  }

  /**
   * Pays through a node, and returns the exit code. {@code err} receives the command's notes as
   * they come. Only commands of the same {@code user} can resume each other. An idempotency key is
   * not repeated on chains where the guide says that it would pay again.
   */
  int pay(Bill bill, String node, Duration timeout, String user, StringWriter err) {
    PairName pair = driver.pairOf(node);
    PairName first =
        bill.key().map(key -> keysSince.computeIfAbsent(key, unused -> pair)).orElse(pair);
    return keepers.inheritsAccounts(pair, first)
            || keepers.pinFilePairFor(pair) == keepers.pinFilePairFor(first)
        ? pay(
            bill,
            node,
            toCommand(bill, node, pair, keepers.pinFilePairFor(pair), timeout),
            run.terminal().withUser(user),
            err)
        : ExitCode.CANNOT_TELL;
  }

  /** Pays on a pair with the pin file of {@code pinned}. The bill's key is no older than that. */
  public int pay(
      Bill bill, String node, PairName pair, PairName pinned, Duration timeout, StringWriter err) {
    return pay(bill, node, toCommand(bill, node, pair, pinned, timeout), run.terminal(), err);
  }

  private int pay(Bill bill, String node, List<String> command, Terminal user, StringWriter err) {
    long id = recordPaymentStarted(node, bill.toOrder());
    Terminal.Outcome outcome = user.type(command, err);
    recordOutcome(id, outcome);
    return outcome.exitCode();
  }

  List<String> toCommand(Bill bill, String node, PairName pair, PairName pinned, Duration timeout) {
    NetworkId network = run.homes().pair(pair).network();
    List<String> words =
        Terminal.words(
            TRANSFER,
            keyFile(bill.from()),
            url(node),
            run.homes().pinFile(pinned),
            bill.chain().label(),
            new Address(network, bill.to().key()),
            bill.credits(),
            timeout.toSeconds() + "s");
    bill.key().ifPresent(key -> words.addAll(Terminal.words(KEY, key)));
    int since = run.homes().pair(pinned).generation();
    if (since > 0 && run.homes().pair(pinned).network() == network) {
      words.addAll(Terminal.words("--key-since %s", since));
    }
    return words;
  }

  /** Returns the command with which a validator pays an order from a machine's home. */
  List<String> toCommand(PaymentOrder order, NodeHome machine, PairName pair, Duration timeout) {
    List<String> words =
        Terminal.words(
            TRANSFER_FROM_HOME,
            machine.path(),
            order.sender().hex(),
            order.chain().label(),
            new Address(run.homes().pair(pair).network(), order.recipient()),
            order.credits(),
            timeout.toSeconds() + "s");
    order.key().ifPresent(key -> words.addAll(Terminal.words(KEY, key)));
    return words;
  }

  /** Records the end of a payment's last command. */
  void recordOutcome(long id, Terminal.Outcome outcome) {
    Optional<Hash> transaction = Optional.empty();
    if (outcome.exitCode() == ExitCode.DONE) {
      JsonNode report = Json.parse(outcome.out());
      transaction = Optional.of(Hash.ofHex(report.path("transaction").asString("")));
      paidUpTo.merge(
          chain(report.at("/chain/genesis_hash")), report.path("height").asLong(0), Math::max);
    } else {
      run.terminal().comment("Payment " + id + ": " + outcome.complaint());
    }
    record(new Event.PaymentEnded(id, outcome.exitCode(), transaction));
  }

  /**
   * Returns when a node of old chains has a block with a worthless deposit. Only for the operators'
   * thread.
   */
  void payAfterSplit(String node, ChainKind kind) {
    Address cheat = address(Trader.CHEAT, node);
    String account =
        "/network/program/%s/mapping/%s/%s?generation=%s"
            .formatted(
                Mappings.program(kind),
                Mappings.ACCOUNT,
                cheat,
                run.homes().id(ChainName.of(driver.pairOf(node), kind)).generation());
    driver.retryUntilEffect(
        "a deposit after the split",
        () ->
            run.homes()
                .node(node)
                .member()
                .ask(account)
                .filter(entry -> entry.at("/value/next_sequence").asLong(0) > 0)
                .isPresent(),
        () ->
            run.terminal()
                .type(
                    "tx transfer --after-split --key %s --node %s --chain %s --to %s --amount 54",
                    keyFile(Trader.CHEAT),
                    url(node),
                    kind.label(),
                    address(Trader.EXCHANGE, node)));
  }

  Terminal.Outcome readHistory(String node, PairName pinned, Optional<String> cursor) {
    return run.terminal()
        .type(
            HISTORY + " %s",
            address(Trader.EXCHANGE, node),
            url(node),
            run.homes().pinFile(pinned),
            cursor.map(at -> Terminal.words(CURSOR, at)).orElse(List.of()));
  }

  Terminal.Outcome readBalance(String node, PairName pinned) {
    return run.terminal()
        .type(BALANCE, address(Trader.EXCHANGE, node), url(node), run.homes().pinFile(pinned));
  }

  /** Returns the newest block of a chain that a successful payment has named, or 0. */
  long lastPaymentHeight(ChainName chain) {
    return paidUpTo.getOrDefault(chain, 0L);
  }

  ChainName chain(JsonNode genesisHash) {
    return run.homes().findChain(Hash.ofHex(genesisHash.asString(""))).orElseThrow();
  }

  /** Records that a payment begins through a node, and returns its number. */
  long recordPaymentStarted(String node, PaymentOrder order) {
    long id = payments.incrementAndGet();
    record(new Event.PaymentStarted(id, node, order));
    return id;
  }

  /** Adds an event to the history without waiting, because a command may outlive the run. */
  void record(Event event) {
    run.loop().execute(() -> run.record(event));
  }

  private Path keyFile(Trader trader) {
    return trader.writeKeyFileIfMissing(run.homes().directory());
  }

  private Address address(Trader trader, String node) {
    return new Address(run.homes().pair(driver.pairOf(node)).network(), trader.key());
  }

  private URI url(String node) {
    return run.homes().node(node).restUri();
  }
}
