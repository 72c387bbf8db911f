package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.SignatureChecks;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.TransactionRules;
import org.alphadelta.ledger.pool.TransactionPool.Check;
import org.alphadelta.ledger.pool.TransactionPool.Source;
import org.alphadelta.ledger.pool.TransactionTracker;
import org.alphadelta.metrics.MempoolMetrics;
import org.alphadelta.wire.Limits;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.PeerMessage.TransactionGossip;

/**
 * Passes transactions from peers and from the public HTTP port to the {@link Mempool}, and gossips
 * newly accepted transactions. It gossips them again while they wait, and to each new peer.
 *
 * <p>Each batch goes through three steps. First the mempool screens it, which means running the
 * cheap checks. Then {@link SignatureChecks} runs the {@link CostlyCheck}s of the transactions that
 * passed: first the signature, then a proposal's terms and keys. A peer whose transaction fails
 * them is disconnected. Finally the mempool adds the valid transactions. The mempool gets only one
 * small screening request at a time, so untrusted peers cannot keep it too busy to supply
 * transactions for the next block.
 *
 * <p>Senders are served round-robin. Batches from the same sender are handled in order, because a
 * transaction may depend on an earlier transaction.
 */
public final class TransactionRelay extends AbstractOnMessageBehavior<TransactionRelay.Command> {

  public sealed interface Command extends LocalMessage {}

  /**
   * Submits a signed transaction from the public port. The reply says whether it was accepted.
   *
   * @param isLocal whether the client is a program on this machine that does not relay for others
   */
  public record Submit(
      SignedTransaction transaction, boolean isLocal, ActorRef<CommandResult> replyTo)
      implements Command {}

  record Event(PeerConnection.Event event) implements Command {}

  private record Screened(Mempool.Screened result) implements Command {}

  /** The mempool has received the valid transactions of this batch. */
  private record Handled(TransactionBatch batch) implements Command {}

  private record News(Mempool.News news) implements Command {}

  /** The last repeated offer to a peer has been written to its socket. */
  private record Offered(PeerConnection peer) implements Command {}

  private record GossipDue() implements Command {}

  /**
   * New transactions are collected for an interval and then gossiped in one message. The interval
   * is the time between the last two blocks, divided by this number. A fast chain then does not
   * wait for gossip, and a busy one does not pay for many small messages. A transaction is gossiped
   * immediately if nothing was gossiped recently or the mempool was empty, because a proposer may
   * be waiting for it.
   */
  private static final int GOSSIPS_PER_BLOCK = 8;

  static final Duration MIN_GOSSIP_INTERVAL = Duration.ofMillis(4);
  static final Duration MAX_GOSSIP_INTERVAL = Duration.ofMillis(20);

  /** Runs a task after a delay. */
  interface Timer {
    /**
     * The JDK's timer. Akka's would take 10 to 20 ms for a delay of 4 ms, because it ticks every 10
     * ms, and faster ticks would keep an idle node busy.
     */
    Timer PRECISE =
        (delay, task) ->
            CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(task);

    void after(Duration delay, Runnable task);
  }

  private final ChainId chain;
  private final ActorRef<Mempool.Command> mempool;
  private final SignatureChecks checks;
  private final MempoolMetrics metrics;
  private final Timer timer;
  private final ActorRef<Mempool.Screened> screened;
  private final Map<String, PeerConnection> connections = new LinkedHashMap<>();
  private final Map<String, Deque<TransactionBatch>> queues = new LinkedHashMap<>();

  /**
   * The batches that are waiting for the mempool's preliminary check, which comes before signature
   * verification.
   */
  private final Deque<TransactionBatch> due = new ArrayDeque<>();

  /** The batches that were sent to the mempool for its preliminary check and have no result yet. */
  private final List<TransactionBatch> asked = new ArrayList<>();

  /**
   * The new transactions that have not been gossiped yet, grouped by the peer or port that they
   * came from.
   */
  private final Map<Source, List<SignedTransaction>> fresh = new LinkedHashMap<>();

  /** The peers that have not read their last repeated offer. They get no other until they have. */
  private final Set<PeerConnection> unread = new HashSet<>();

  /** Whether a {@link GossipDue} is on its way. */
  private boolean collecting;

  private Duration gossipInterval = MIN_GOSSIP_INTERVAL;

  static Behavior<Command> create(
      ChainId chain, ActorRef<Mempool.Command> mempool, NodeEnvironment node, Timer timer) {
    return Behaviors.setup(context -> new TransactionRelay(context, timer, chain, mempool, node));
  }

  private TransactionRelay(
      ActorContext<Command> context,
      Timer timer,
      ChainId chain,
      ActorRef<Mempool.Command> mempool,
      NodeEnvironment node) {
    super(context);
    this.chain = chain;
    this.mempool = mempool;
    this.checks = node.checks();
    this.metrics = node.metrics().mempool();
    this.timer = timer;
    this.screened = context.messageAdapter(Mempool.Screened.class, Screened::new);
    mempool.tell(new Mempool.Listen(context.messageAdapter(Mempool.News.class, News::new)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Submit(SignedTransaction transaction, boolean isLocal, var replyTo) ->
          take(new TransactionBatch.Submitted(transaction, isLocal, replyTo));
      case Event event -> onEvent(event.event());
      case Screened(Mempool.Screened result) -> screened(result.checks());
      case Handled(TransactionBatch batch) -> done(batch);
      case News(Mempool.News news) -> onNews(news);
      case Offered(PeerConnection peer) -> unread.remove(peer);
      case GossipDue gossipDue -> {
        collecting = false;
        gossipFresh();
      }
    }
    return this;
  }

  private void onEvent(PeerConnection.Event event) {
    PeerConnection connection = event.connection();
    switch (event) {
      case PeerConnection.Opened opened -> {
        connections.put(connection.name(), connection);
        if (receivesGossip(connection)) {
          mempool.tell(new Mempool.AskBacklog(connection.name()));
        }
      }
      case PeerConnection.Closed closed -> {
        connections.remove(connection.name(), connection);
        unread.remove(connection);
        Optional.ofNullable(queues.get(connection.name())).ifPresent(TransactionRelay::keepFirst);
      }
      case PeerConnection.Received received -> {
        if (received.message() instanceof TransactionGossip gossip) {
          gossiped(
              new TransactionBatch.Gossiped(
                  List.of(received),
                  gossip.transactions().stream()
                      .filter(t -> t.transaction().chain().kind() == chain.kind())
                      .toList()));
        }
      }
    }
  }

  /** Queues a peer's transactions, unless one of them could never be valid on this chain. */
  private void gossiped(TransactionBatch batch) {
    Optional<Rejection> misdirected =
        batch.transactions().stream()
            .flatMap(signed -> TransactionRules.checkChain(signed.transaction(), chain).stream())
            .findFirst();
    if (misdirected.isPresent()) {
      invalid(batch, misdirected.get());
      batch.done();
    } else {
      take(batch);
    }
  }

  /** Reports a transaction that can never be valid. It may be called on any thread. */
  private void invalid(TransactionBatch batch, Rejection reason) {
    if (batch instanceof TransactionBatch.Gossiped) {
      metrics.rejected(chain.kind(), MempoolMetrics.Origin.PEER, reason.code());
    }
    batch.invalid(reason);
  }

  /** Drops the queued batches of a disconnected peer, except the batch that is in progress. */
  private static void keepFirst(Deque<TransactionBatch> queue) {
    while (queue.size() > 1) {
      queue.removeLast().done();
    }
  }

  /**
   * Queues a batch. Gossip that waits behind the batch in progress is joined, so a busy node takes
   * fewer and larger batches through the three steps.
   */
  private void take(TransactionBatch batch) {
    Deque<TransactionBatch> queue =
        queues.computeIfAbsent(batch.queue(), key -> new ArrayDeque<>());
    if (queue.isEmpty()) {
      queue.add(batch);
      screen(batch);
    } else if (queue.size() > 1
        && queue.getLast() instanceof TransactionBatch.Gossiped waiting
        && batch instanceof TransactionBatch.Gossiped next) {
      Optional<TransactionBatch.Gossiped> joined = waiting.joinedWith(next);
      joined.ifPresent(both -> queue.removeLast());
      queue.add(joined.orElse(next));
    } else {
      queue.add(batch);
    }
  }

  private void screen(TransactionBatch batch) {
    due.add(batch);
    ask();
  }

  /**
   * Sends the next waiting batches to the mempool for a preliminary check without signatures. One
   * request holds about as many transactions as one gossip message. Does nothing while an earlier
   * request is unanswered.
   */
  private void ask() {
    if (!asked.isEmpty() || due.isEmpty()) {
      return;
    }
    List<Mempool.Batch> batches = new ArrayList<>();
    int room = Limits.MAX_GOSSIPED_TRANSACTIONS;
    do {
      TransactionBatch next = due.remove();
      asked.add(next);
      batches.add(new Mempool.Batch(next.transactions(), next.source()));
      room -= Math.max(1, next.transactions().size());
    } while (!due.isEmpty() && due.getFirst().transactions().size() < room);
    mempool.tell(new Mempool.Screen(batches, screened));
  }

  private void screened(List<List<Check>> results) {
    for (int i = 0; i < asked.size(); i++) {
      screened(asked.get(i), results.get(i));
    }
    asked.clear();
    ask();
  }

  private void screened(TransactionBatch batch, List<Check> results) {
    BatchVerification verification = new BatchVerification(batch, results);
    if (verification.steps().isEmpty()) {
      batch.answer(results);
      done(batch);
      return;
    }
    ActorRef<Command> self = getContext().getSelf();
    checks.check(
        batch.from(),
        batch.queue(),
        verification.steps(),
        verification::passes,
        result -> {
          verification.failure().ifPresent(reason -> invalid(batch, reason));
          add(batch, verification.valid(result.valid().size()), mempool, self);
        });
  }

  /**
   * Passes the valid transactions to the mempool. This runs on the signature verification thread
   * instead of in the actor, which saves a thread switch.
   */
  private static void add(
      TransactionBatch batch,
      List<SignedTransaction> valid,
      ActorRef<Mempool.Command> mempool,
      ActorRef<Command> relay) {
    if (valid.isEmpty()) {
      relay.tell(new Handled(batch));
      return;
    }
    mempool.tell(
        new Mempool.Add(
            new Mempool.Batch(valid, batch.source()),
            results -> {
              relay.tell(new Handled(batch));
              batch.answer(results);
            }));
  }

  /** Finishes a batch of transactions and starts the next queued batch from the same sender. */
  private void done(TransactionBatch batch) {
    batch.done();
    Deque<TransactionBatch> queue = queues.get(batch.queue());
    if (queue != null) {
      queue.remove();
      if (queue.isEmpty()) {
        queues.remove(batch.queue());
      } else {
        screen(queue.getFirst());
      }
    }
  }

  private void onNews(Mempool.News news) {
    switch (news) {
      case Mempool.Fresh added -> collect(added);
      case Mempool.Backlog(String peer, List<SignedTransaction> transactions) ->
          Optional.ofNullable(connections.get(peer)).ifPresent(to -> offer(to, transactions));
      case Mempool.Overdue(List<TransactionTracker.Offer> offers) -> offerAgain(offers);
    }
  }

  /**
   * Gossips overdue transactions to the peers that get new ones. If there is no such peer, an
   * untrusted peer may be the only way to the committee.
   */
  private void offerAgain(List<TransactionTracker.Offer> offers) {
    Optional<PeerConnection> lastResort = anyUntrusted();
    Map<PeerConnection, List<SignedTransaction>> byPeer = new LinkedHashMap<>();
    for (TransactionTracker.Offer offer : offers) {
      Source source = offer.from().orElse(Mempool.PORT);
      List<PeerConnection> peers = listeners(source);
      if (peers.isEmpty() && !source.member()) {
        peers = lastResort.filter(peer -> !peer.name().equals(source.name())).stream().toList();
      }
      for (PeerConnection peer : peers) {
        byPeer.computeIfAbsent(peer, key -> new ArrayList<>()).addAll(offer.transactions());
      }
    }
    byPeer.forEach(this::offer);
  }

  /** Picks at random, because a rotation could give one sender the same peer every time. */
  private Optional<PeerConnection> anyUntrusted() {
    List<PeerConnection> untrusted =
        connections.values().stream().filter(peer -> !receivesGossip(peer)).toList();
    return untrusted.isEmpty()
        ? Optional.empty()
        : Optional.of(untrusted.get(ThreadLocalRandom.current().nextInt(untrusted.size())));
  }

  private void offer(PeerConnection peer, List<SignedTransaction> transactions) {
    if (unread.add(peer)) {
      List<TransactionGossip> frames = TransactionGossip.batches(transactions);
      frames.subList(0, frames.size() - 1).forEach(peer::send);
      peer.send(frames.getLast(), getContext().getSelf(), new Offered(peer));
    }
  }

  private void collect(Mempool.Fresh news) {
    if (!listeners(news.source()).isEmpty()) {
      fresh.computeIfAbsent(news.source(), key -> new ArrayList<>()).addAll(news.transactions());
    }
    gossipInterval =
        Duration.ofMillis(
            Math.clamp(
                news.blockTime().toMillis() / GOSSIPS_PER_BLOCK,
                MIN_GOSSIP_INTERVAL.toMillis(),
                MAX_GOSSIP_INTERVAL.toMillis()));
    if (news.alone() || !collecting) {
      gossipFresh();
    }
  }

  private void gossipFresh() {
    if (fresh.isEmpty()) {
      return;
    }
    if (!collecting) {
      collecting = true;
      ActorRef<Command> self = getContext().getSelf();
      timer.after(gossipInterval, () -> self.tell(new GossipDue()));
    }
    fresh.forEach(
        (source, transactions) -> {
          List<PeerConnection> others = listeners(source);
          TransactionGossip.batches(transactions)
              .forEach(batch -> PeerConnection.broadcast(others, batch));
        });
    fresh.clear();
  }

  /**
   * Returns whether transactions are gossiped to this peer. Untrusted peers get no gossip, because
   * they never propose blocks. They would also forward each transaction back to all validators.
   * That would use up the validators' CPU budget for untrusted peers, which joining nodes need.
   */
  private static boolean receivesGossip(PeerConnection peer) {
    return peer.peerClass() != PeerClass.STRANGER;
  }

  /**
   * Returns the peers to which transactions from {@code source} are gossiped. Transactions from
   * another committee member are not forwarded to the rest of the committee. That member gossips
   * them to the committee itself, and can also propose them.
   */
  private List<PeerConnection> listeners(Source source) {
    boolean ofOtherMember = source.member() && !source.equals(Mempool.OWN);
    return connections.values().stream()
        .filter(peer -> receivesGossip(peer) && !peer.name().equals(source.name()))
        .filter(peer -> !ofOtherMember || peer.peerClass() != PeerClass.MEMBER)
        .toList();
  }
}
