package org.alphadelta.node.chain.mempool;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.pool.GossipPace;
import org.alphadelta.protocol.ledger.pool.PartialBlock;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Check;
import org.alphadelta.protocol.ledger.pool.TransactionTracker.Entry;
import org.alphadelta.protocol.ledger.pool.WaitingFrame;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Holds one chain's pending transactions, gossips them, signs this validator's own, and decides
 * when the proposer builds a block. {@link PendingTransactions}, {@link GossipSender}, {@link
 * OwnTransactions} and {@link ProposalTiming} each do one of these.
 *
 * <p>The actor waits for the chain's newest block, which the ledger sends at its start.
 * Transactions of clients and peers then arrive in small batches through {@link TransactionRelay}.
 * Once a second, the mempool drops expired transactions, and repeats those that are overdue.
 */
public final class Mempool extends AbstractOnMessageBehavior<Mempool.Command> {

  public sealed interface Command extends LocalMessage {}

  /** Transactions that arrived together and must be applied in order. */
  record Batch(
      List<SignedTransaction> transactions, Source source, Optional<PeerConnection> peer) {}

  /**
   * Asks which transactions of each batch the mempool would accept if their signatures were valid.
   * Nothing is added. This lets the caller skip signature checks for transactions that would be
   * rejected anyway.
   */
  record Screen(List<Batch> batches, ActorRef<Screened> replyTo) implements Command {}

  /** The reply to {@link Screen}: one list per batch, with one result per transaction. */
  record Screened(List<List<Check>> checks) implements LocalMessage {}

  /**
   * Adds transactions that have passed their costly checks. Both callbacks run inside this actor,
   * and must do nothing but send messages.
   *
   * @param onWait runs if a peer's batch has to wait, which may last for many blocks
   * @param onEnd gets one result for each transaction of a client, and none for a peer's
   */
  record Add(Batch batch, Runnable onWait, Consumer<List<Check>> onEnd) implements Command {}

  /** Completes and signs a draft, and adds the transaction. */
  public record Submit(
      Draft draft, RequestDeadline deadline, Optional<ActorRef<CommandResult>> replyTo)
      implements Command {}

  /** Like {@link Submit}, for a caller that needs the signed transaction. */
  public record Sign(OwnTransactions.Request request) implements Command {}

  /** Asks which of these idempotent transfers have a nonce that is neither pending nor used. */
  public record FindMissing(List<Transaction> transfers, ActorRef<Missing> replyTo)
      implements Command {}

  public record Missing(List<Transaction> transfers) implements LocalMessage {}

  /** Asks for the pending transactions that a compact block names. */
  public record Match(CompactBlock compact, ActorRef<Matched> replyTo) implements Command {}

  public record Matched(PartialBlock block) implements LocalMessage {}

  /** Asks for the transactions to propose at this height and round. */
  public record Gather(long height, int round, boolean mayWait, ActorRef<Gathered> replyTo)
      implements Command {}

  /**
   * The candidate transactions for a block, in the order in which to try them. {@code recent} has
   * the ids of those that other members may lack.
   */
  public record Gathered(
      long height, int round, List<SignedTransaction> candidates, Set<Hash> recent)
      implements LocalMessage {
    public Gathered {
      candidates = List.copyOf(candidates);
    }
  }

  /**
   * Tells the mempool that a block has been executed. {@code state} is the chain's new state, and
   * {@code included} lists the block's transactions.
   */
  public record Advanced(ChainState state, BlockContext next, List<SignedTransaction> included)
      implements Command {}

  /** Asks whether a transaction is pending or dropped. The reply is empty if it is neither. */
  public record Lookup(Hash id, ActorRef<Optional<TransactionFate>> replyTo) implements Command {}

  /** Asks for an account as it will be after its pending transactions. */
  public record AskAvailable(PublicKey sender, ActorRef<Optional<Account>> replyTo)
      implements Command {}

  /** Reports to a watch when its transactions leave the mempool, or at once if they have. */
  public record Watch(TransactionWatch watch) implements Command {}

  /** Forgets a watch that is not complete. */
  public record Unwatch(TransactionWatch watch) implements Command {}

  /** This validator has left the chain in an upgrade, so nothing that waits can be passed on. */
  public record Leave() implements Command {}

  /** Stops the actor of a chain that the node has left. Its drops pass to {@code relays}. */
  public record Retire(ChainId chain, OpenRelays relays) implements Command {}

  /** Names the relay, which completes a {@link Match}. */
  record Listen(ActorRef<Incomplete> relay) implements Command {}

  /**
   * The mempool lacks transactions of a {@link Match}. The relay adds those that it is still
   * checking, and replies.
   */
  record Incomplete(PartialBlock block, ActorRef<Matched> replyTo) implements LocalMessage {}

  record PeerConnected(PeerConnection peer) implements Command {}

  record PeerDisconnected(PeerConnection peer) implements Command {}

  /** A peer has handled the gossip up to this position. See {@link GossipLink}. */
  record Credit(PeerConnection peer, long position) implements Command {}

  /** Sets how long the proposer waits after a block before it builds an empty block. */
  public record SetEmptyBlockInterval(Duration duration) implements Command {}

  private record GatherDue() implements Command {}

  private record SweepDue() implements Command {}

  private record SignerDue() implements Command {}

  record GossipDue() implements Command {}

  /** Runs a task after a delay. */
  public interface Timer {
    /**
     * The JDK's timer. Akka's would take 10 to 20 ms for a delay of 4 ms, because it ticks every 10
     * ms, and faster ticks would keep an idle node busy.
     */
    Timer PRECISE =
        (delay, task) ->
            CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(task);

    void schedule(Duration delay, Runnable task);
  }

  private record Setup(
      ChainEnvironment environment, Duration emptyBlockInterval, Timer gossipTimer) {}

  /** The interval at which transactions are expired and repeated. */
  static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);

  private final Optional<ValidatorKeys> keys;
  private final MonotonicClock clock;
  private final TimerScheduler<Command> timers;
  private final PendingTransactions pool;
  private final GossipSender gossip;
  private final OwnTransactions own = new OwnTransactions(new OwnPool());
  private final ProposalTiming timing;
  private final RecentEntries recent = new RecentEntries();
  private BlockContext next;
  private ChainState state;
  private Optional<ActorRef<Incomplete>> relay = Optional.empty();
  private Optional<Gather> gathering = Optional.empty();

  /** Whether this validator has left the chain. */
  private boolean hasLeft;

  /**
   * Creates the actor. {@code emptyBlockInterval} is the time between a block and the next empty
   * block.
   */
  public static Behavior<Command> create(
      ChainEnvironment environment, Duration emptyBlockInterval, Timer gossipTimer) {
    var setup = new Setup(environment, emptyBlockInterval, gossipTimer);
    return WithTimers.setup(
        (context, timers) -> awaitFirstBlock(first -> new Mempool(context, timers, setup, first)));
  }

  /** The senders' own limits bound what waits meanwhile, as they bound the mailbox. */
  private static Behavior<Command> awaitFirstBlock(Function<Advanced, Mempool> open) {
    return Behaviors.withStash(
        Integer.MAX_VALUE,
        early ->
            Behaviors.receiveMessage(
                command -> {
                  if (command instanceof Advanced first) {
                    return early.unstashAll(open.apply(first));
                  }
                  if (command instanceof Retire retire) {
                    return retire(retire, List.of());
                  }
                  early.stash(command);
                  return Behaviors.same();
                }));
  }

  private Mempool(
      ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup, Advanced first) {
    super(context);
    ChainEnvironment environment = setup.environment();
    this.keys = environment.node().keys();
    this.clock = environment.monotonicClock();
    this.timers = timers;
    this.next = first.next();
    this.state = first.state();
    this.pool =
        new PendingTransactions(environment, state, next, LogCode.STORAGE_MEMPOOL_DAMAGED::log);
    if (keys.isPresent()) {
      pool.openOutboxAndRestorePending(environment.node(), state);
    }
    this.gossip =
        new GossipSender(context.getSelf(), setup.gossipTimer(), next.chain().kind(), keys);
    gossip.setProposers(next.committee());
    this.timing = new ProposalTiming(clock, setup.emptyBlockInterval());
    // After a restart, skip the wait: the other validators' propose timers are already running.
    timing.onBlockCommitted(next.height() > 1);
    timers.startTimerAtFixedRate(new SweepDue(), SWEEP_INTERVAL);
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      pool.close();
    }
    return this;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Screen(List<Batch> batches, ActorRef<Screened> replyTo) ->
          replyTo.tell(new Screened(batches.stream().map(this::runCheapChecks).toList()));
      case Add add -> addVerified(add);
      case Submit submit -> signAndAdd(toRequest(submit));
      case Sign(OwnTransactions.Request request) -> signAndAdd(request);
      case FindMissing(List<Transaction> transfers, ActorRef<Missing> replyTo) ->
          replyTo.tell(new Missing(transfers.stream().filter(this::isNonceFree).toList()));
      case SignerDue due -> signQueuedDrafts();
      case Gather gather -> sendProposalTransactionsWhenDue(gather);
      case GatherDue due -> sendProposalTransactionsIfRequested();
      case SetEmptyBlockInterval(Duration duration) -> {
        timing.setEmptyBlockInterval(duration);
        gathering.ifPresent(this::sendProposalTransactionsWhenDue);
      }
      case Listen listen -> relay = Optional.of(listen.relay());
      case Match match -> matchCompactBlock(match);
      case Advanced advanced -> onBlockCommitted(advanced);
      case PeerConnected(PeerConnection peer) -> gossip.onPeerConnected(peer);
      case PeerDisconnected(PeerConnection peer) -> gossip.onPeerDisconnected(peer);
      case Credit(PeerConnection peer, long position) -> gossip.onMore(peer, position);
      case GossipDue due -> gossip.onIntervalEnded();
      case Lookup(Hash id, ActorRef<Optional<TransactionFate>> replyTo) ->
          replyTo.tell(pool.fate(id));
      case AskAvailable(PublicKey sender, ActorRef<Optional<Account>> replyTo) ->
          replyTo.tell(Optional.of(pool.accountAfterPending(sender)));
      case Watch(TransactionWatch watch) -> pool.watch(watch);
      case Unwatch(TransactionWatch watch) -> pool.unwatch(watch);
      case SweepDue due -> expireAndRepeat();
      case Leave leave -> {
        hasLeft = true;
        expireAndRepeat();
      }
      case Retire retire -> {
        return retire(retire, pool.localDrops());
      }
    }
    return this;
  }

  private static Behavior<Command> retire(Retire retire, List<TransactionFate> drops) {
    retire.relays().unregisterMempoolKeepingDrops(retire.chain(), drops);
    return Behaviors.stopped();
  }

  private List<Check> runCheapChecks(Batch batch) {
    return findPipe(batch).isPresent() ? pool.checkForValidator(batch) : pool.runCheapChecks(batch);
  }

  private Optional<GossipLink> findPipe(Batch batch) {
    return batch
        .peer()
        .flatMap(gossip::findPipe)
        .filter(link -> batch.transactions().stream().anyMatch(SignedTransaction::isTransfer));
  }

  private void addVerified(Add add) {
    if (add.batch().peer().isPresent()) {
      addGossip(add, add.batch().peer().get());
      announceFresh();
    } else {
      List<Check> checks = pool.addOfClient(add.batch());
      announceFresh();
      add.onEnd().accept(checks);
    }
  }

  private void addGossip(Add add, PeerConnection from) {
    Batch batch = add.batch();
    var frame =
        new WaitingFrame(batch.source(), batch.transactions(), () -> add.onEnd().accept(List.of()));
    findPipe(batch).ifPresentOrElse(link -> link.pipe(frame), () -> pool.addOfPeer(frame));
    if (!frame.isGone()) {
      add.onWait().run();
      gossip.findLink(from).ifPresentOrElse(link -> link.setIncoming(frame), frame::abandon);
    }
  }

  /**
   * Hands the new transactions to peers, and to a proposer that waits. If they are alone in the
   * mempool, another proposer may be waiting for them. That cannot be so with a minimum block
   * interval: gossip holds them only after it has just sent others, and the block that took those
   * has started a longer pause.
   */
  private void announceFresh() {
    List<Entry> fresh = pool.takeFresh();
    if (fresh.isEmpty()) {
      return;
    }
    Duration pause =
        Duration.ofMillis(
            ChainSettings.minBlockIntervalMillis(next.chain().kind(), next.parameters()));
    Duration interval = GossipPace.interval(pause, timing.blockTime());
    List<SignedTransaction> enteredHere =
        fresh.stream().filter(one -> !one.source().member()).map(Entry::signed).toList();
    recent.add(enteredHere, interval, clock.millis());
    gossip.sendNew(fresh, pool.size() == fresh.size() && pause.compareTo(interval) < 0, interval);
    gathering.ifPresent(this::sendProposalTransactionsWhenDue);
  }

  private void expireAndRepeat() {
    if (hasLeft || next.committee().isEmpty()) {
      pool.dropAll(DropReasons.CHAIN_LEFT);
    }
    pool.dropExpired();
    gossip.sendRepeats(pool.takeDueRepeatsAndSyncFile());
    pool.admitWaiting();
    announceFresh();
  }

  private void onBlockCommitted(Advanced advanced) {
    if (advanced.next().height() <= next.height()) {
      return;
    }
    ChainParameters parameters = advanced.next().parameters();
    if (next.chain().kind() == ChainKind.ALPHA && !next.parameters().equals(parameters)) {
      timing.setEmptyBlockInterval(ChainSettings.emptyBlockInterval(ChainKind.ALPHA, parameters));
    }
    next = advanced.next();
    state = advanced.state();
    gossip.setProposers(next.committee());
    timing.onBlockCommitted(false);
    gathering = gathering.filter(g -> g.height() >= next.height());
    pool.onBlockCommitted(state, next, advanced.included());
    timing.observeLoad(advanced.included().size(), pool.size(), next.committee().size());
    pool.admitWaiting();
    announceFresh();
  }

  private void matchCompactBlock(Match match) {
    PartialBlock block = PartialBlock.of(match.compact(), pool.all());
    if (relay.isPresent() && !block.missingPositions().isEmpty()) {
      relay.get().tell(new Incomplete(block, match.replyTo()));
    } else {
      match.replyTo().tell(new Matched(block));
    }
  }

  private void sendProposalTransactionsWhenDue(Gather gather) {
    gathering = Optional.of(gather);
    Duration delay = timing.remainingWait(pool.size());
    if (delay.isZero() || !gather.mayWait()) {
      sendProposalTransactionsIfRequested();
    } else {
      timers.startSingleTimer(new GatherDue(), delay);
    }
  }

  private void sendProposalTransactionsIfRequested() {
    gathering.ifPresent(
        g ->
            g.replyTo()
                .tell(
                    new Gathered(
                        g.height(),
                        g.round(),
                        pool.selectBlockCandidates(),
                        recent.ids(clock.millis()))));
    gathering = Optional.empty();
    timers.cancel(new GatherDue());
  }

  /**
   * Converts the mempool's verdict on a transaction into the reply to the client that submitted it.
   * A transaction that the mempool already knows counts as accepted.
   */
  static CommandResult toCommandResult(SignedTransaction transaction, Check check) {
    return switch (check) {
      case Check.Applies applies -> new CommandResult.Accepted(transaction.id());
      case Check.Known known -> new CommandResult.Accepted(transaction.id());
      case Check.Refused refused -> new CommandResult.Refused(refused.rejection());
    };
  }

  private boolean isNonceFree(Transaction transaction) {
    return transaction.payload() instanceof Payload.TransferPublic transfer
        && pool.checkNonce(transaction.sender(), transfer.nonce()).isEmpty();
  }

  /** Only an operator awaits a reply. */
  private static OwnTransactions.Request toRequest(Submit submit) {
    return new OwnTransactions.Request(
        submit.draft(),
        submit.deadline(),
        submit.replyTo().isPresent(),
        Optional.empty(),
        outcome -> submit.replyTo().ifPresent(to -> to.tell(outcome.result())));
  }

  private void signAndAdd(OwnTransactions.Request request) {
    if (keys.isEmpty()) {
      String why = "This node cannot sign, because it has no validator key.";
      request
          .onEnd()
          .accept(new OwnTransactions.Outcome(CommandResult.notReady(why), Optional.empty()));
    } else if (own.enqueueOrRefuse(keys.get(), request)) {
      signQueuedDrafts();
    }
  }

  private void signQueuedDrafts() {
    if (own.signQueuedDrafts()) {
      timers.startSingleTimer(new SignerDue(), ChainSettings.SIGNER_POLL);
    }
  }

  private final class OwnPool implements OwnTransactions.Pool {
    @Override
    public ChainId chain() {
      return next.chain();
    }

    @Override
    public Optional<Rejection> checkNonce(PublicKey sender, Bytes nonce) {
      return pool.checkNonce(sender, nonce);
    }

    @Override
    public Transaction buildTransaction(Signer sender, Draft draft) {
      long sequence = pool.accountAfterPending(sender.publicKey()).nextSequence();
      return new Transaction(
          chain(), sender.publicKey(), draft.sequence().orElse(sequence), draft.payload());
    }

    @Override
    public Optional<Bytes> signerContext(Payload payload) {
      return VoteContext.of(chain(), state, payload);
    }

    @Override
    public Optional<SignedTransaction> findLastPending(PublicKey sender) {
      return pool.findLastPending(sender);
    }

    @Override
    public CommandResult storeAndAdd(SignedTransaction signed) {
      Check check = pool.addOwn(signed);
      announceFresh();
      return toCommandResult(signed, check);
    }
  }
}
