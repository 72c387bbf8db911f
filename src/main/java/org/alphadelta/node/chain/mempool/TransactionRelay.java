package org.alphadelta.node.chain.mempool;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.metrics.MempoolMetrics;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.SignatureChecks;
import org.alphadelta.protocol.ledger.TransactionRules;
import org.alphadelta.protocol.ledger.pool.CostlyCheck;
import org.alphadelta.protocol.ledger.pool.PartialBlock;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Check;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage.More;
import org.alphadelta.protocol.wire.PeerMessage.MoreRequest;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;

/**
 * Passes transactions from peers and from the public HTTP port to the {@link Mempool}.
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
 *
 * <p>If the mempool has no room for a peer, its batch waits there, and its later frames wait here.
 * An honest peer stops when its credit is used up ({@link GossipLink}), and frames beyond that are
 * dropped. The connection goes on reading, because it also carries the votes that will make room.
 * For the same reason, later frames are dropped if their memory could cost a peer its connection.
 */
public final class TransactionRelay extends AbstractOnMessageBehavior<TransactionRelay.Command> {

  public sealed interface Command extends LocalMessage {}

  /**
   * Submits a signed transaction from the public port. The reply says whether it was accepted.
   *
   * @param source the client
   */
  public record Submit(
      SignedTransaction transaction, Source source, ActorRef<CommandResult> replyTo)
      implements Command {}

  /**
   * Submits a client's transactions. The reply has their results in order. It ends after the first
   * one that fails a costly check, because the later ones were screened as if that one were valid.
   */
  public record SubmitBatch(
      List<SignedTransaction> transactions, Source source, ActorRef<List<CommandResult>> replyTo)
      implements Command {}

  public record Event(PeerConnection.Event event) implements Command {}

  private record Screened(Mempool.Screened result) implements Command {}

  /** The mempool has received the valid transactions of this batch. */
  private record Handled(TransactionBatch batch) implements Command {}

  /** The mempool lets this batch wait. */
  private record Stalled(TransactionBatch batch) implements Command {}

  private record Incomplete(Mempool.Incomplete match) implements Command {}

  private final ChainId chain;
  private final ActorRef<Mempool.Command> mempool;
  private final SignatureChecks checks;
  private final MempoolMetrics metrics;
  private final ActorRef<Mempool.Screened> screened;
  private final Map<String, Deque<TransactionBatch>> queues = new LinkedHashMap<>();

  /** The names of the queues whose first batch waits in the mempool. */
  private final Set<String> stalled = new HashSet<>();

  /**
   * The batches that are waiting for the mempool's preliminary check, which comes before signature
   * verification.
   */
  private final Deque<TransactionBatch> due = new ArrayDeque<>();

  /** The batches that were sent to the mempool for its preliminary check and have no result yet. */
  private final List<TransactionBatch> asked = new ArrayList<>();

  public static Behavior<Command> create(
      ChainId chain, ActorRef<Mempool.Command> mempool, NodeEnvironment node) {
    return Behaviors.setup(context -> new TransactionRelay(context, chain, mempool, node));
  }

  private TransactionRelay(
      ActorContext<Command> context,
      ChainId chain,
      ActorRef<Mempool.Command> mempool,
      NodeEnvironment node) {
    super(context);
    this.chain = chain;
    this.mempool = mempool;
    this.checks = node.checks();
    this.metrics = node.metrics().mempool();
    this.screened = context.messageAdapter(Mempool.Screened.class, Screened::new);
    mempool.tell(
        new Mempool.Listen(context.messageAdapter(Mempool.Incomplete.class, Incomplete::new)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Submit(SignedTransaction transaction, Source source, var replyTo) ->
          enqueueBatch(
              new TransactionBatch.Submitted(
                  List.of(transaction), source, results -> replyTo.tell(results.getFirst())));
      case SubmitBatch(List<SignedTransaction> transactions, Source source, var replyTo) ->
          enqueueBatch(new TransactionBatch.Submitted(transactions, source, replyTo::tell));
      case Event event -> onEvent(event.event());
      case Screened(Mempool.Screened result) -> onScreened(result.checks());
      case Handled(TransactionBatch batch) -> acknowledgeAndStartNextBatch(batch);
      case Stalled(TransactionBatch batch) -> onStalled(batch);
      case Incomplete(Mempool.Incomplete(PartialBlock block, var replyTo)) ->
          replyTo.tell(new Mempool.Matched(block.with(queuedFromMembers())));
    }
    return this;
  }

  /**
   * Returns the members' gossip that has not reached the mempool yet. Under load, a proposal often
   * overtakes it. The ledger verifies the signatures of a rebuilt block, as it does for any other.
   */
  private List<SignedTransaction> queuedFromMembers() {
    return queues.values().stream()
        .flatMap(Deque::stream)
        .filter(batch -> batch.senderClass() == PeerClass.MEMBER)
        .flatMap(batch -> batch.transactions().stream())
        .limit(BlockLimits.MAX_TRANSACTIONS)
        .toList();
  }

  private void onEvent(PeerConnection.Event event) {
    PeerConnection connection = event.connection();
    switch (event) {
      case PeerConnection.Opened opened -> mempool.tell(new Mempool.PeerConnected(connection));
      case PeerConnection.Closed closed -> {
        mempool.tell(new Mempool.PeerDisconnected(connection));
        for (PeerConnection.Received waiting : removeAllButFirst(connection.name())) {
          if (waiting.connection().equals(connection)) {
            waiting.acknowledge();
          } else {
            onReceived(waiting);
          }
        }
      }
      case PeerConnection.Received received -> onReceived(received);
    }
  }

  private void onReceived(PeerConnection.Received received) {
    String queue = received.connection().name();
    if (received.message() instanceof More more) {
      mempool.tell(new Mempool.Credit(received.connection(), more.position()));
      received.acknowledge();
    } else if (!stalled.contains(queue)) {
      enqueueGossip(queue, received);
    } else if (received.message() instanceof TransactionGossip gossip && !gossip.needsCredit()) {
      enqueueGossip("governance of " + queue, received);
    } else if (mayWait(received, messagesIn(Objects.requireNonNull(queues.get(queue))))) {
      received.setAside();
      enqueueGossip(queue, received);
    } else {
      received.acknowledge();
    }
  }

  /** Returns whether a message may wait behind these. A sender repeats its request for credit. */
  private static boolean mayWait(
      PeerConnection.Received next, List<PeerConnection.Received> earlier) {
    if (next.message() instanceof MoreRequest) {
      return !(earlier.getLast().message() instanceof MoreRequest);
    }
    long bytes = 0;
    for (PeerConnection.Received one : earlier) {
      bytes += one.message() instanceof TransactionGossip gossip ? gossip.creditBytes() : 0;
    }
    return bytes < Limits.GOSSIP_CREDIT_BYTES && !next.connection().standing().isMemoryLow();
  }

  private void onStalled(TransactionBatch batch) {
    stalled.add(batch.queueName());
    messagesIn(List.of(batch)).forEach(PeerConnection.Received::setAside);
    removeAllButFirst(batch.queueName()).forEach(this::onReceived);
  }

  /** Removes the messages that wait behind a peer's batch in progress. */
  private List<PeerConnection.Received> removeAllButFirst(String name) {
    Deque<TransactionBatch> queue = queues.get(name);
    if (queue == null) {
      return List.of();
    }
    queues.put(name, new ArrayDeque<>(List.of(queue.remove())));
    return messagesIn(queue);
  }

  private static List<PeerConnection.Received> messagesIn(Collection<TransactionBatch> batches) {
    List<PeerConnection.Received> messages = new ArrayList<>();
    for (TransactionBatch batch : batches) {
      if (batch instanceof TransactionBatch.Gossiped gossiped) {
        messages.addAll(gossiped.messages());
      }
    }
    return messages;
  }

  /** Queues a peer's message, unless one of its transactions could never be valid on this chain. */
  private void enqueueGossip(String queue, PeerConnection.Received received) {
    List<SignedTransaction> transactions =
        received.message() instanceof TransactionGossip gossip
            ? gossip.transactions().stream()
                .filter(t -> t.transaction().chain().kind() == chain.kind())
                .toList()
            : List.of();
    var batch = new TransactionBatch.Gossiped(queue, List.of(received), transactions);
    for (SignedTransaction signed : transactions) {
      Optional<Rejection> misdirected = TransactionRules.checkChain(signed.transaction(), chain);
      if (misdirected.isPresent()) {
        rejectInvalidGossip(batch, misdirected.get());
        batch.acknowledge();
        return;
      }
    }
    enqueueBatch(batch);
  }

  /** Reports a gossiped transaction that can never be valid. It may be called on any thread. */
  private void rejectInvalidGossip(TransactionBatch batch, Rejection reason) {
    if (batch instanceof TransactionBatch.Gossiped gossiped) {
      metrics.recordRejected(chain.kind(), MempoolMetrics.Origin.PEER, reason.code());
      gossiped.disconnectSender(reason);
    }
  }

  /**
   * Queues a batch. Gossip that waits behind the batch in progress is joined, so a busy node takes
   * fewer and larger batches through the three steps.
   */
  private void enqueueBatch(TransactionBatch batch) {
    Deque<TransactionBatch> queue =
        queues.computeIfAbsent(batch.queueName(), key -> new ArrayDeque<>());
    if (queue.isEmpty()) {
      queue.add(batch);
      queueForScreening(batch);
    } else if (queue.size() > 1
        && queue.getLast() instanceof TransactionBatch.Gossiped waiting
        && batch instanceof TransactionBatch.Gossiped next) {
      Optional<TransactionBatch.Gossiped> joined = waiting.tryMerge(next);
      joined.ifPresent(both -> queue.removeLast());
      queue.add(joined.orElse(next));
    } else {
      queue.add(batch);
    }
  }

  private void queueForScreening(TransactionBatch batch) {
    due.add(batch);
    requestScreening();
  }

  /**
   * Sends the next waiting batches to the mempool for a preliminary check without signatures. One
   * request holds about as many transactions as one gossip message. Does nothing while an earlier
   * request is unanswered.
   */
  private void requestScreening() {
    if (!asked.isEmpty() || due.isEmpty()) {
      return;
    }
    List<Mempool.Batch> batches = new ArrayList<>();
    int room = Limits.MAX_GOSSIPED_TRANSACTIONS;
    do {
      TransactionBatch next = due.remove();
      asked.add(next);
      batches.add(next.forMempool(next.transactions()));
      room -= Math.max(1, next.transactions().size());
    } while (!due.isEmpty() && due.getFirst().transactions().size() < room);
    mempool.tell(new Mempool.Screen(batches, screened));
  }

  private void onScreened(List<List<Check>> results) {
    for (int i = 0; i < asked.size(); i++) {
      startVerification(asked.get(i), results.get(i));
    }
    asked.clear();
    requestScreening();
  }

  private void startVerification(TransactionBatch batch, List<Check> results) {
    BatchVerification verification = new BatchVerification(batch, results);
    if (verification.steps().isEmpty()) {
      batch.sendResults(() -> verification.results(0, List.of()));
      acknowledgeAndStartNextBatch(batch);
      return;
    }
    ActorRef<Command> self = getContext().getSelf();
    Consumer<SignatureChecks.Checked<CostlyCheck>> then =
        result -> addValidToMempool(batch, verification, result.valid().size(), self);
    if (batch.mayUseAllCores()) {
      checks.verifyOnAllCores(batch.account(), verification.steps(), verification::runStep, then);
    } else {
      checks.verifyAsync(
          batch.senderClass(), batch.account(), verification.steps(), verification::runStep, then);
    }
  }

  /**
   * Passes the valid transactions to the mempool. This may run on a signature verification thread
   * instead of in the actor, which saves a thread switch.
   */
  private void addValidToMempool(
      TransactionBatch batch, BatchVerification verification, int passed, ActorRef<Command> self) {
    verification.findFailure(passed).ifPresent(reason -> rejectInvalidGossip(batch, reason));
    Consumer<List<Check>> finish =
        added -> {
          self.tell(new Handled(batch));
          batch.sendResults(() -> verification.results(passed, added));
        };
    List<SignedTransaction> valid = verification.validTransactions(passed);
    if (valid.isEmpty()) {
      finish.accept(List.of());
    } else {
      mempool.tell(
          new Mempool.Add(batch.forMempool(valid), () -> self.tell(new Stalled(batch)), finish));
    }
  }

  /** Finishes a batch of transactions and starts the next queued batch from the same sender. */
  private void acknowledgeAndStartNextBatch(TransactionBatch batch) {
    batch.acknowledge();
    stalled.remove(batch.queueName());
    Deque<TransactionBatch> queue = queues.get(batch.queueName());
    if (queue != null) {
      queue.remove();
      if (queue.isEmpty()) {
        queues.remove(batch.queueName());
      } else {
        queueForScreening(queue.getFirst());
      }
    }
  }
}
