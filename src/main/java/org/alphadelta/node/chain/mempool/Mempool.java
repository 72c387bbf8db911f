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
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.monitor.ChainTrouble;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.pool.FullPool;
import org.alphadelta.protocol.ledger.pool.GossipPace;
import org.alphadelta.protocol.ledger.pool.PartialBlock;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Check;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionTracker;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Holds one chain's pending transactions, signs this validator's own transactions, and decides when
 * the proposer builds a block.
 *
 * <p>{@link ProposalTiming} has the rules for that decision, and {@link Congestion} those for
 * refusing clients.
 *
 * <p>Transactions from peers arrive in small batches through {@link TransactionRelay}. Once a
 * second, the mempool drops expired transactions and hands the relay those that are due to be
 * offered again ({@link TransactionTracker}).
 */
public final class Mempool extends AbstractOnMessageBehavior<Mempool.Command> {

  public sealed interface Command extends LocalMessage {}

  /** Transactions that arrived together and must be applied in order. */
  record Batch(List<SignedTransaction> transactions, Source source) {}

  /**
   * Asks which transactions of each batch the mempool would accept if their signatures were valid.
   * Nothing is added. This lets the caller skip signature checks for transactions that would be
   * rejected anyway.
   */
  record Screen(List<Batch> batches, ActorRef<Screened> replyTo) implements Command {}

  /**
   * The reply to {@link Screen}: one list per batch, with one result per transaction. The lists are
   * empty if the chain is not open yet.
   */
  record Screened(List<List<Check>> checks) implements LocalMessage {}

  /**
   * Adds transactions to the mempool. They must have passed their costly checks. {@code then}
   * receives one result per transaction; it runs inside this actor and must do nothing but send
   * messages.
   */
  record Add(Batch batch, Consumer<List<Check>> then) implements Command {}

  /** Completes and signs a draft, and adds the transaction. */
  public record Submit(
      Draft draft, RequestDeadline deadline, Optional<ActorRef<CommandResult>> replyTo)
      implements Command {}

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

  /**
   * Asks for an account as it will be after its pending transactions. The reply is empty if the
   * chain is not open yet.
   */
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

  /** Subscribes an actor to the transactions that should be gossiped. */
  record Listen(ActorRef<News> listener) implements Command {}

  /** A peer has connected. The listener receives a {@link Backlog} if transactions are pending. */
  record AskBacklog(Source peer) implements Command {}

  /** What the mempool tells its {@link TransactionRelay}. */
  sealed interface News extends LocalMessage {}

  /**
   * The mempool lacks transactions of a {@link Match}. The relay adds those that it is still
   * checking, and replies.
   */
  record Incomplete(PartialBlock block, ActorRef<Matched> replyTo) implements News {}

  /** Transactions to gossip, and who can propose them. */
  sealed interface GossipNews extends News {}

  /** The committee of the next block. It is sent at the start, and whenever it changes. */
  record Proposers(Committee committee) implements GossipNews {}

  /** A validator has read its pending transactions from its files. */
  record Restored(List<TransactionTracker.Offer> offers) implements GossipNews {}

  /** The first pending transactions, for a peer that has just connected. */
  record Backlog(String peer, List<TransactionTracker.Offer> offers) implements GossipNews {}

  /** Transactions that still wait, and may have been lost on their way to the proposers. */
  record Overdue(List<TransactionTracker.Offer> offers) implements GossipNews {}

  /**
   * Reports transactions that were just added to the mempool.
   *
   * @param urgent whether they must not wait for the end of the interval
   * @param interval the time between two gossip messages ({@link GossipPace})
   */
  record Fresh(
      List<SignedTransaction> transactions, Source source, boolean urgent, Duration interval)
      implements GossipNews {}

  /** Sets how long the proposer waits after a block before it builds an empty block. */
  public record SetEmptyBlockInterval(Duration duration) implements Command {}

  private record GatherDue() implements Command {}

  private record SweepDue() implements Command {}

  private record SignerDue() implements Command {}

  /** The interval at which transactions are expired and offered again. */
  static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);

  /** The most transactions that a new peer gets at once. The others follow as {@link Overdue}. */
  static final int MAX_BACKLOG = 1_000;

  /** The chain counts as stalled once even an empty block is late by this much. */
  static final Duration STALLED_AFTER = Duration.ofSeconds(15);

  static final Source OWN = Source.ofClients("own", true);
  static final Source PORT = Source.PORT;

  private final ChainEnvironment environment;
  private final MonotonicClock clock;
  private final TimerScheduler<Command> timers;
  private final ActorRef<ChainLedger.Reported> reports;
  private final ProposalTiming timing;
  private final Congestion congestion;
  private Optional<ActorRef<News>> listener = Optional.empty();
  private Optional<PendingTransactions> pool = Optional.empty();
  private Optional<BlockContext> next = Optional.empty();
  private final OwnTransactions own = new OwnTransactions(new OwnPool());
  private final RecentEntries recent = new RecentEntries();
  private Optional<ChainState> state = Optional.empty();
  private Optional<Gather> gathering = Optional.empty();

  /** Whether this validator has left the chain, or the chain has ended. */
  private boolean over;

  /** The validators that have had a backlog since the last sweep. Reconnecting earns no other. */
  private final Set<PublicKey> backlogged = new HashSet<>();

  /** The number of transactions in the last block. */
  private int included;

  private long includedBytes;

  /** The height of the last block that was nearly full. */
  private long fullHeight = Long.MIN_VALUE;

  /**
   * Creates the actor. {@code emptyBlockInterval} is the time between a block and the next empty
   * block.
   */
  public static Behavior<Command> create(
      ChainEnvironment environment,
      Duration emptyBlockInterval,
      ActorRef<ChainLedger.Reported> reports) {
    return WithTimers.setup(
        (context, timers) ->
            new Mempool(context, timers, environment, emptyBlockInterval, reports));
  }

  private Mempool(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ChainEnvironment environment,
      Duration emptyBlockInterval,
      ActorRef<ChainLedger.Reported> reports) {
    super(context);
    this.environment = environment;
    this.clock = environment.monotonicClock();
    this.timers = timers;
    this.reports = reports;
    this.timing = new ProposalTiming(clock, emptyBlockInterval);
    this.congestion = new Congestion(clock);
    timers.startTimerAtFixedRate(new SweepDue(), SWEEP_INTERVAL);
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      pool.ifPresent(PendingTransactions::close);
    }
    return this;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Screen(List<Batch> batches, ActorRef<Screened> replyTo) ->
          replyTo.tell(new Screened(batches.stream().map(this::runCheapChecks).toList()));
      case Add(Batch batch, Consumer<List<Check>> then) -> then.accept(add(batch));
      case Submit submit -> submitDraft(submit);
      case Gather gather -> sendProposalTransactionsWhenDue(gather);
      case Match match -> matchCompactBlock(match);
      case Advanced advanced -> onBlockCommitted(advanced);
      case Listen listen -> {
        listener = Optional.of(listen.listener());
        next.ifPresent(block -> listen.listener().tell(new Proposers(block.committee())));
        sendRestoredToRelay();
      }
      case SetEmptyBlockInterval(Duration duration) -> {
        timing.setEmptyBlockInterval(duration);
        gathering.ifPresent(this::sendProposalTransactionsWhenDue);
      }
      case SignerDue due -> signQueuedDrafts();
      case GatherDue due -> sendProposalTransactionsIfRequested();
      case Lookup(Hash id, ActorRef<Optional<TransactionFate>> replyTo) ->
          replyTo.tell(pool.flatMap(held -> held.fate(id)));
      case AskAvailable(PublicKey sender, ActorRef<Optional<Account>> replyTo) ->
          replyTo.tell(pool.map(held -> held.accountAfterPending(sender)));
      case Watch(TransactionWatch watch) ->
          pool.ifPresentOrElse(held -> held.watch(watch), watch::endWait);
      case Unwatch(TransactionWatch watch) -> pool.ifPresent(held -> held.unwatch(watch));
      case AskBacklog(Source peer) -> pool.ifPresent(held -> sendBacklogToRelay(held, peer));
      case Leave leave -> {
        over = true;
        pool.ifPresent(this::expireAndRegossip);
      }
      case SweepDue due -> pool.ifPresent(this::expireAndRegossip);
      case Retire(ChainId chain, OpenRelays relays) -> {
        relays.unregisterMempoolKeepingDrops(
            chain, pool.map(PendingTransactions::localDrops).orElse(List.of()));
        return Behaviors.stopped();
      }
    }
    return this;
  }

  private void matchCompactBlock(Match match) {
    PartialBlock block =
        PartialBlock.of(match.compact(), pool.map(PendingTransactions::all).orElse(List.of()));
    if (listener.isPresent() && !block.missingPositions().isEmpty()) {
      listener.get().tell(new Incomplete(block, match.replyTo()));
    } else {
      match.replyTo().tell(new Matched(block));
    }
  }

  private Optional<ValidatorKeys> keys() {
    return environment.node().keys();
  }

  /** Returns whether this node signs for a member of the committee. */
  private boolean signsForCommitteeMember() {
    return keys().flatMap(held -> held.findSignerIn(next.orElseThrow().committee())).isPresent();
  }

  private void sendRestoredToRelay() {
    if (keys().isPresent() && pool.isPresent()) {
      listener.ifPresent(to -> to.tell(new Restored(backlogOffers(pool.get()))));
    }
  }

  private static List<TransactionTracker.Offer> backlogOffers(PendingTransactions held) {
    return held.selectBlockCandidates().stream().limit(MAX_BACKLOG).map(held::asOffer).toList();
  }

  private void sendBacklogToRelay(PendingTransactions held, Source peer) {
    if (peer.share().validator().filter(key -> !backlogged.add(key)).isPresent()) {
      return;
    }
    List<TransactionTracker.Offer> first = backlogOffers(held);
    if (!first.isEmpty()) {
      listener.ifPresent(to -> to.tell(new Backlog(peer.name(), first)));
    }
  }

  private void expireAndRegossip(PendingTransactions held) {
    if (over) {
      held.dropAll(DropReasons.CHAIN_LEFT);
    }
    held.dropExpired();
    held.recomputeStuckTransfers(hasSpareBlockCapacity(), minBlockInterval());
    congestion.onExpiredDropped(held.sizeWithoutLargestValidatorShares());
    backlogged.clear();
    reports.tell(
        new ChainLedger.Reported(
            next.orElseThrow().chain().kind(),
            new ChainTrouble.PoolSwept(
                held.occupancyIfNearlyFull().filter(this::isIgnoredByProposers))));
    List<TransactionTracker.Offer> offers = held.takeDueRegossipAndSyncFile();
    if (!offers.isEmpty()) {
      listener.ifPresent(to -> to.tell(new Overdue(offers)));
    }
  }

  /**
   * Returns whether the last block took less than a tenth of the transactions that it could have.
   */
  private boolean isIgnoredByProposers(FullPool full) {
    return 10 * included < Math.min(full.pending(), BlockLimits.MAX_TRANSACTIONS)
        && 10 * includedBytes < next.orElseThrow().parameters().maxBlockBytes();
  }

  /**
   * Returns whether blocks come, and so many in a row had room that one was an honest proposer's.
   * Otherwise every transfer waits, and replacing old ones with new ones would help nobody.
   */
  private boolean hasSpareBlockCapacity() {
    BlockContext block = next.orElseThrow();
    return fullHeight < block.height() - 1 - block.committee().toleratedFaults()
        && timing.lateness().compareTo(STALLED_AFTER) < 0;
  }

  private List<Check> runCheapChecks(Batch batch) {
    if (pool.isEmpty()) {
      return List.of();
    }
    List<Check> checks = pool.get().runCheapChecks(batch);
    return signsForCommitteeMember()
        ? congestion.refuseIfCongested(batch, checks, pool.get())
        : checks;
  }

  static boolean isFromHttpPort(Source source) {
    return source.equals(PORT) || source.equals(Source.LOCAL);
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

  private void submitDraft(Submit submit) {
    Optional<ValidatorKeys> keys = keys();
    if (keys.isEmpty() || pool.isEmpty()) {
      String why = "This node cannot sign: it has no validator key, or the chain is not open yet.";
      submit.replyTo().ifPresent(to -> to.tell(CommandResult.notReady(why)));
      return;
    }
    if (own.enqueueOrRefuse(keys.get(), submit)) {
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
      return next.orElseThrow().chain();
    }

    @Override
    public Optional<Rejection> checkNonce(PublicKey sender, Bytes nonce) {
      return pool.orElseThrow().checkNonce(sender, nonce);
    }

    @Override
    public Transaction buildTransaction(Signer sender, Draft draft) {
      long sequence = pool.orElseThrow().accountAfterPending(sender.publicKey()).nextSequence();
      return new Transaction(
          chain(), sender.publicKey(), draft.sequence().orElse(sequence), draft.payload());
    }

    @Override
    public Optional<Bytes> signerContext(Payload payload) {
      return state.flatMap(now -> VoteContext.of(chain(), now, payload));
    }

    @Override
    public Optional<SignedTransaction> findLastPending(PublicKey sender) {
      return pool.orElseThrow().findLastPending(sender);
    }

    @Override
    public CommandResult storeAndAdd(SignedTransaction signed) {
      PendingTransactions held = pool.orElseThrow();
      boolean clientsWaited = held.hasTransfersOfClients();
      Check check = held.addOwn(signed);
      onAdded(new Batch(List.of(signed), OWN), List.of(check), clientsWaited);
      return toCommandResult(signed, check);
    }
  }

  private List<Check> add(Batch batch) {
    PendingTransactions held = pool.orElseThrow();
    boolean clientsWaited = held.hasTransfersOfClients();
    List<Check> checks = held.add(batch);
    onAdded(batch, checks, clientsWaited);
    return checks;
  }

  /** Passes the new transactions of a batch on to the relay, and to a proposer that waits. */
  private void onAdded(Batch batch, List<Check> checks, boolean clientsWaited) {
    PendingTransactions held = pool.orElseThrow();
    List<SignedTransaction> fresh = new ArrayList<>();
    for (int i = 0; i < checks.size(); i++) {
      if (checks.get(i) instanceof Check.Applies) {
        fresh.add(batch.transactions().get(i));
      }
    }
    if (!fresh.isEmpty()) {
      if (!clientsWaited && held.hasTransfersOfClients()) {
        congestion.onFirstClientTransfer();
      }
      gossipNewTransactions(
          held.selectForImmediateGossip(fresh, batch.source()),
          batch.source(),
          held.size() == fresh.size());
      gathering.ifPresent(this::sendProposalTransactionsWhenDue);
    }
  }

  /**
   * Hands new transactions to the relay. If they are {@code alone} in the mempool, a proposer may
   * be waiting for them. That cannot be so with a minimum block interval: the relay holds them only
   * after it has just sent others, and the block that took those has started a longer pause.
   */
  private void gossipNewTransactions(List<SignedTransaction> fresh, Source source, boolean alone) {
    Duration pause = minBlockInterval();
    Duration interval = GossipPace.interval(pause, timing.blockTime());
    if (!source.member() || source.equals(OWN)) {
      recent.add(fresh, interval, clock.millis());
    }
    boolean urgent =
        (alone && pause.compareTo(interval) < 0)
            || !fresh.stream().allMatch(SignedTransaction::isTransfer);
    listener.ifPresent(to -> to.tell(new Fresh(fresh, source, urgent, interval)));
  }

  private Duration minBlockInterval() {
    BlockContext block = next.orElseThrow();
    return Duration.ofMillis(
        ChainSettings.minBlockIntervalMillis(block.chain().kind(), block.parameters()));
  }

  private void sendProposalTransactionsWhenDue(Gather gather) {
    gathering = Optional.of(gather);
    Duration delay = timing.remainingWait(pool.map(PendingTransactions::size).orElse(0));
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
                        pool.map(PendingTransactions::selectBlockCandidates).orElse(List.of()),
                        recent.ids(clock.millis()))));
    gathering = Optional.empty();
    timers.cancel(new GatherDue());
  }

  private void onBlockCommitted(Advanced advanced) {
    if (next.filter(now -> now.height() >= advanced.next().height()).isPresent()) {
      return;
    }
    // After a restart, skip the wait: the other validators' propose timers are already running.
    boolean resumed = next.isEmpty() && advanced.next().height() > 1;
    Committee committee = advanced.next().committee();
    if (next.filter(before -> before.committee().equals(committee)).isEmpty()) {
      listener.ifPresent(to -> to.tell(new Proposers(committee)));
    }
    ChainParameters parameters = advanced.next().parameters();
    if (advanced.next().chain().kind() == ChainKind.ALPHA
        && next.filter(before -> !before.parameters().equals(parameters)).isPresent()) {
      timing.setEmptyBlockInterval(ChainSettings.emptyBlockInterval(ChainKind.ALPHA, parameters));
    }
    next = Optional.of(advanced.next());
    state = Optional.of(advanced.state());
    timing.onBlockCommitted(resumed);
    gathering = gathering.filter(g -> g.height() >= advanced.next().height());
    if (pool.isPresent()) {
      pool.get().onBlockCommitted(advanced.state(), advanced.next(), advanced.included());
    } else {
      pool =
          Optional.of(
              new PendingTransactions(
                  environment,
                  advanced.state(),
                  advanced.next(),
                  LogCode.STORAGE_MEMPOOL_DAMAGED::log));
      if (keys().isPresent()) {
        pool.get().setProposes(signsForCommitteeMember());
        pool.get().openOutboxAndRestorePending(environment.node(), advanced.state());
      }
      sendRestoredToRelay();
    }
    over |= advanced.next().committee().isEmpty();
    included = advanced.included().size();
    includedBytes = advanced.included().stream().mapToLong(SignedTransaction::size).sum();
    if (10 * includedBytes > 9L * parameters.maxBlockBytes()
        || 10 * included > 9 * BlockLimits.MAX_TRANSACTIONS) {
      fullHeight = advanced.next().height() - 1;
    }
    pool.orElseThrow().setProposes(signsForCommitteeMember());
    int left = pool.orElseThrow().size();
    congestion.onBlockCommitted(
        included, pool.orElseThrow().sizeWithoutLargestValidatorShares(), minBlockInterval());
    timing.observeLoad(included, left);
  }
}
