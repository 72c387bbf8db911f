package org.alphadelta.chaos.real;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.api.json.StateApi.AccountJson;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;

/**
 * Sends transfers to the honest validators, round-robin over accounts and nodes. A transfer is
 * answered when the node that took it serves a block that holds it.
 *
 * <p>An account sends the same transfer again until a block holds it. A lost transfer therefore
 * leaves no gap in the account's sequence numbers.
 */
final class Clients implements AutoCloseable {
  private static final long TICK_MILLIS = 20;
  private static final int MAX_IN_FLIGHT = 64;

  /** One transfer in this many goes to Delta, which makes a block for each one. */
  private static final int DELTA_EVERY = 7;

  private static final int SURGE_TRANSFERS = 75;

  /** If a life changes the fees, one transfer in this many accepts only {@link #THRIFTY_FEE}. */
  private static final int THRIFTY_EVERY = 4;

  private static final long THRIFTY_FEE = 5;

  private record Account(ChainName chain, PublicKey key) {}

  private record Request(String node, ChainName chain, Hash transaction) {}

  private final RunContext run;
  private final Nodes nodes;
  private final Set<PublicKey> keys;
  private final boolean feesChange;
  private final Map<Account, Long> nextSequences = new HashMap<>();
  private final Map<Request, Long> unanswered = new HashMap<>();
  private final ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor();
  private long turns;
  private long extraTurns;
  private int surgeLeft;
  private int inFlight;
  private volatile boolean alphaPaused;

  Clients(RunContext run, Nodes nodes) {
    this.run = run;
    this.nodes = nodes;
    this.keys = run.homes().clients().stream().map(KeyPair::publicKey).collect(Collectors.toSet());
    this.feesChange =
        run.scenario().life().stream()
            .anyMatch(one -> one.races() || one.kind() == Operation.Kind.SET_PARAMETERS);
    run.subscribe(this::follow);
  }

  /**
   * Stops or resumes the transfers on Alpha, which then makes only one block per interval. Any
   * thread may call this.
   */
  void pauseAlpha(boolean paused) {
    alphaPaused = paused;
  }

  /** Adds a transfer to each of the next ticks. Any thread may call this. */
  void surge() {
    run.loop().execute(() -> surgeLeft = SURGE_TRANSFERS);
  }

  /** In a life, Alpha gets only as many transfers as Delta while a starting node needs the CPU. */
  private boolean isSpared(long id) {
    return run.scenario().isLife()
        && id % DELTA_EVERY != 1
        && nodes.all().stream().anyMatch(SupervisedNode::isAwaited);
  }

  void begin() {
    if (senders.isShutdown() || keys.isEmpty()) {
      return;
    }
    if (surgeLeft > 0) {
      surgeLeft--;
      extraTurns++;
    }
    long due = extraTurns + run.loop().nowMillis() * run.scenario().transfersPerSecond() / 1_000;
    turns = Math.max(turns, due - MAX_IN_FLIGHT);
    List<SupervisedNode> servers =
        nodes.all().stream()
            .filter(node -> node.isUp() && !node.isFrozen())
            .filter(
                node ->
                    node.home().node().part() != Roster.Part.JOINER
                        && !node.home().node().byzantine())
            .toList();
    for (; turns < due; turns++) {
      if (!servers.isEmpty() && inFlight < MAX_IN_FLIGHT) {
        send(turns, servers.get((int) (turns % servers.size())));
      }
    }
    run.loop().after(TICK_MILLIS, this::begin);
  }

  private void send(long id, SupervisedNode node) {
    List<KeyPair> clients = run.homes().clients();
    KeyPair sender = clients.get((int) (id % clients.size()));
    PublicKey recipient = clients.get((int) ((id + 1) % clients.size())).publicKey();
    ChainName chain = chain(id, node.record());
    Account account = new Account(chain, sender.publicKey());
    if ((alphaPaused || isSpared(id)) && chain.kind() == ChainKind.ALPHA) {
      return;
    }
    if (chain.pair() != PairName.SOURCE && !nextSequences.containsKey(account)) {
      inFlight++;
      senders.execute(() -> lookUp(account, id, node));
      return;
    }
    long sequence = nextSequences.getOrDefault(account, 0L);
    SignedTransaction transfer =
        SignedTransaction.sign(
            new Transaction(
                run.homes().id(chain),
                sender.publicKey(),
                sequence,
                new Payload.TransferPublic(recipient, 1).withMaxFee(maxFee(id, clients.size()))),
            sender);
    Request request = new Request(node.home().name(), chain, transfer.id());
    if (unanswered.putIfAbsent(request, id) == null) {
      run.record(new Event.ClientRequested(id, request.node(), chain, transfer));
      inFlight++;
      senders.execute(
          () -> {
            Optional<OperatorError> error = post(node.home(), transfer);
            run.loop().execute(() -> posted(id, request, error));
          });
    }
  }

  /** A transfer above its highest fee is refused, and the account's next turn replaces it. */
  private long maxFee(long id, int accounts) {
    return feesChange && (id + id / accounts) % THRIFTY_EVERY == 0 ? THRIFTY_FEE : Long.MAX_VALUE;
  }

  /** Asks a node for the sequence number that an account may have inherited, and then sends. */
  private void lookUp(Account account, long id, SupervisedNode node) {
    try {
      long next =
          new ChainProbe(node.home().member().node(), run.homes().id(account.chain()))
              .account(account.key())
              .value()
              .map(AccountJson::nextSequence)
              .orElse(0L);
      run.loop()
          .execute(
              () -> {
                nextSequences.merge(account, next, Math::max);
                if (!senders.isShutdown()) {
                  send(id, node);
                }
              });
    } catch (OperatorError notServedYet) {
      // The account's next turn asks again.
    } finally {
      run.loop().execute(() -> inFlight--);
    }
  }

  /** Starts a thread that records a few balances, as a node serves them on each of its chains. */
  Thread readBalances(SupervisedNode node) {
    Set<ChainName> chains = node.record().heights().keySet();
    return run.loop()
        .inBackground(
            "balances of " + node.home().name(),
            () -> chains.forEach(chain -> readBalances(node.home(), chain)));
  }

  private void readBalances(NodeHome node, ChainName chain) {
    ChainProbe reader = new ChainProbe(node.member().node(), run.homes().id(chain));
    try {
      for (PublicKey owner :
          Stream.concat(Stream.of(node.node().key()), keys.stream().limit(3)).toList()) {
        var entry = reader.account(owner);
        long credits = entry.value().map(AccountJson::balance).orElse(0L);
        Event served = new Event.BalanceServed(node.name(), chain, entry.height(), owner, credits);
        run.loop().execute(() -> run.record(served));
      }
    } catch (OperatorError notServed) {
      // After a handover, for example, the node no longer has its old chains.
    }
  }

  private static ChainName chain(long id, NodeRecord node) {
    PairName pair = node.newestPair();
    ChainName delta = ChainName.of(pair, ChainKind.DELTA);
    return id % DELTA_EVERY == 0 && node.heights().getOrDefault(delta, 0L) > 0
        ? delta
        : ChainName.of(pair, ChainKind.ALPHA);
  }

  private static Optional<OperatorError> post(NodeHome node, SignedTransaction transfer) {
    try {
      node.member()
          .node()
          .post("/network/transaction/broadcast", "application/octet-stream", transfer.canonical());
      return Optional.empty();
    } catch (OperatorError error) {
      return Optional.of(error);
    }
  }

  private void posted(long id, Request request, Optional<OperatorError> error) {
    inFlight--;
    if (error.isPresent()
        && unanswered.remove(request, id)
        && error.get().exitCode() != ExitCode.UNREACHABLE) {
      run.record(
          new Event.ClientAnswered(
              id, OptionalLong.empty(), String.join(" ", error.get().lines())));
    }
  }

  private void follow(Event event) {
    if (!(event instanceof Event.BlockStored stored)) {
      return;
    }
    Block block = stored.block().block();
    for (SignedTransaction included : block.transactions()) {
      Transaction transfer = included.transaction();
      if (keys.contains(transfer.sender())) {
        nextSequences.merge(
            new Account(stored.chain(), transfer.sender()), transfer.sequence() + 1, Math::max);
        Long id = unanswered.remove(new Request(stored.node(), stored.chain(), included.id()));
        if (id != null && nodes.get(stored.node()).isUp()) {
          run.record(new Event.ClientAnswered(id, OptionalLong.of(block.height()), "included"));
        }
      }
    }
  }

  @Override
  public void close() {
    senders.shutdownNow();
  }
}
