package org.alphadelta.node.chain.mempool;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.metrics.GaugeShare;
import org.alphadelta.node.metrics.MempoolMetrics;
import org.alphadelta.node.metrics.MempoolMetrics.Origin;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.pool.FullPool;
import org.alphadelta.protocol.ledger.pool.Share;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.pool.TransactionPool;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Check;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionTracker;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.chain.MempoolFile;

/**
 * The state of a {@link Mempool}. It keeps the {@link TransactionPool}, its {@link
 * TransactionTracker}, the {@link MempoolFile} and the validator's {@link Outbox} in step. Each
 * method writes its changes to the files before it returns, so before a client learns of them.
 */
final class PendingTransactions implements AutoCloseable {
  /** See {@link MempoolFile#MempoolFile}. */
  private static final int SLACK_RECORDS = 20_000;

  private final SignatureVerifier verifier;
  private final InstantSource wallClock;
  private final long lifetimeMillis;
  private final MonotonicClock clock;
  private final List<TransactionFate> unsaved = new ArrayList<>();
  private final UnpaidGossip unpaid = new UnpaidGossip();
  private final TransactionTracker tracker;
  private final TransactionPool pool;
  private final TransactionWatches watches;

  /**
   * Whether the first of the transactions that are being dropped was evicted before it was late.
   */
  private boolean wasEvictedInTime;

  /** Whether blocks had room at the last {@link #recomputeStuckTransfers}. */
  private boolean chainHasRoom;

  /**
   * At the last {@link #recomputeStuckTransfers}, transfers that were due by this time were late.
   */
  private long overdueAtMillis = Long.MIN_VALUE;

  private final boolean hasSigner;
  private final MempoolFile file;
  private final ChainId chain;
  private final ChainKind kind;
  private final MempoolMetrics metrics;
  private final GaugeShare size;

  /** Present on a validator. */
  private Optional<Outbox> outbox = Optional.empty();

  /** Restores the transactions that clients submitted before the node last stopped. */
  PendingTransactions(
      ChainEnvironment environment, ChainState state, BlockContext next, Consumer<String> warning) {
    ChainSettings settings = environment.settings();
    this.verifier = environment.node().verifier();
    this.clock = environment.monotonicClock();
    this.wallClock = environment.clock();
    this.lifetimeMillis = settings.mempoolLifetime().toMillis();
    this.chain = next.chain();
    this.kind = chain.kind();
    this.watches = new TransactionWatches(next.height() - 1);
    this.metrics = environment.node().metrics().mempool();
    this.size = metrics.registerMempool(kind, settings.mempoolMaxTransactions());
    this.tracker = new TransactionTracker(lifetimeMillis, unsaved::add);
    this.pool =
        new TransactionPool(settings.mempoolMaxTransactions(), state, next, this::onDropped);
    this.file =
        new MempoolFile(
            environment.node().disk(),
            environment.node().home().mempool(chain),
            wallClock,
            SLACK_RECORDS);
    this.hasSigner = environment.node().keys().filter(ValidatorKeys::areRemote).isPresent();
    restore(file.readAndRepair(warning), state, environment::holdsKey);
  }

  /**
   * Lets the validator sign. The transactions that earlier runs have left pending enter the mempool
   * first, so that the next one gets the sequence number after them.
   *
   * @param state the state after the newest block
   */
  void openOutboxAndRestorePending(NodeEnvironment node, ChainState state) {
    outbox =
        Optional.of(new Outbox(node, chain, wallClock, () -> tracker.localFates(clock.millis())));
    restore(outbox.get().read(), state, sender -> true);
  }

  private void restore(List<TransactionFate> fates, ChainState state, Predicate<PublicKey> own) {
    for (TransactionFate fate : fates) {
      switch (fate) {
        case TransactionFate.Pending pending -> restore(pending, state, own);
        case TransactionFate.Dropped dropped -> tracker.restore(dropped, clock.millis());
        case TransactionFate.Included included -> {}
      }
    }
    dropExpired();
  }

  private void onDropped(SignedTransaction signed, Rejection reason) {
    PublicKey sender = signed.transaction().sender();
    boolean fallsWithEarlier = reason.equals(DropReasons.EARLIER_DROPPED);
    if (!fallsWithEarlier) {
      // A transfer that is evicted in good time can still pay, at a node that has received it.
      wasEvictedInTime =
          reason.equals(DropReasons.EVICTED) && !tracker.isStuck(sender, overdueAtMillis);
    }
    // Clients' transfers that fall with another one always count. An attacker could otherwise keep
    // their quota full for free, behind a peer's transfer that it evicts and renews.
    tracker
        .shareOf(signed)
        .filter(
            share -> !wasEvictedInTime || (fallsWithEarlier && share.kind() == Share.Kind.CLIENTS))
        .ifPresent(share -> unpaid.chargeUnpaidTransfer(share, sender, clock.nanos()));
    tracker.onDropped(signed, reason, clock.millis());
    metrics.recordDropped(kind, reason);
  }

  /** Counts a rejection. The public port counts its own, because it has further reasons. */
  private Check recordRejectionMetric(Check check, Source source) {
    if (check instanceof Check.Refused(Rejection reason) && !Mempool.isFromHttpPort(source)) {
      metrics.recordRejected(kind, source.isClient() ? Origin.CLIENT : Origin.PEER, reason.code());
    }
    return check;
  }

  private void restore(TransactionFate.Pending before, ChainState state, Predicate<PublicKey> own) {
    Transaction transaction = before.transaction().transaction();
    if (hasSigner
        && own.test(transaction.sender())
        && transaction.payload() instanceof Payload.CastVote vote
        && vote.ballot() != Ballot.YES) {
      // Another machine may have replaced this vote. If it stands, it is signed again.
      return;
    }
    Source source =
        own.test(transaction.sender()) ? Mempool.OWN : selectSourceWithRoom(before.transaction());
    Check check = pool.add(before.transaction(), source, verifier);
    if (check instanceof Check.Applies) {
      tracker.restore(before, source, clock.millis());
    } else if (check instanceof Check.Known) {
      tracker.onSubmitted(before.transaction(), true, clock.millis());
    } else if (check instanceof Check.Refused(Rejection rejection)) {
      boolean used = transaction.sequence() < state.account(transaction.sender()).nextSequence();
      var dropped =
          new TransactionFate.Dropped(before.id(), used ? DropReasons.SEQUENCE_PASSED : rejection);
      tracker.restore(dropped, clock.millis());
      unsaved.add(dropped);
    }
  }

  /** The file does not say under which quota a transaction was accepted. */
  private Source selectSourceWithRoom(SignedTransaction signed) {
    return Stream.of(Mempool.PORT, Source.LOCAL)
        .filter(source -> pool.check(signed, source) instanceof Check.Applies)
        .findFirst()
        .orElse(Mempool.OWN);
  }

  int size() {
    return pool.size();
  }

  int sizeWithoutLargestValidatorShares() {
    return pool.sizeWithoutLargestValidatorShares();
  }

  boolean hasTransfersOfClients() {
    return pool.hasTransfersOfClients();
  }

  Optional<FullPool> occupancyIfNearlyFull() {
    return pool.usageIfNearlyFull();
  }

  /** Returns those of a source's new transactions that may be gossiped at once. */
  List<SignedTransaction> selectForImmediateGossip(List<SignedTransaction> fresh, Source source) {
    return source.isClient() || !unpaid.isInDebt(source.share(), clock.nanos())
        ? fresh
        : fresh.stream().filter(signed -> !isUnlikelyToPay(signed)).toList();
  }

  /** Returns whether a pending transfer is in a share that is in debt, and has no credit. */
  private boolean isUnlikelyToPay(SignedTransaction signed) {
    long now = clock.nanos();
    return unpaid.hasDebts(now)
        && signed.isTransfer()
        && tracker.shareOf(signed).filter(share -> unpaid.isInDebt(share, now)).isPresent()
        && !unpaid.isSenderExpectedToPay(
            signed.transaction().sender(), tracker.countPredecessors(signed), now);
  }

  /** See {@link TransactionPool#setProposes}. */
  void setProposes(boolean now) {
    pool.setProposes(now);
  }

  /**
   * Decides which transfers are stuck: the late ones, and after them those that are unlikely to
   * pay, which could otherwise be renewed before they are late. None is, unless the chain has room.
   *
   * @param minBlockInterval the time that any transfer may have to wait for the next block
   */
  void recomputeStuckTransfers(boolean hasRoom, Duration minBlockInterval) {
    chainHasRoom = hasRoom;
    overdueAtMillis = clock.millis() - minBlockInterval.toMillis();
    pool.markSendersEvictable(hasRoom ? tracker.stuckSenders(overdueAtMillis) : List.of());
    tracker.allPending().forEach(this::addStuckIfUnlikelyToPay);
  }

  private void addStuckIfUnlikelyToPay(SignedTransaction signed) {
    if (chainHasRoom && isUnlikelyToPay(signed)) {
      pool.markEvictable(signed);
    }
  }

  Account accountAfterPending(PublicKey sender) {
    return pool.accountAfterPending(sender);
  }

  Optional<Rejection> checkNonce(PublicKey sender, Bytes nonce) {
    return pool.checkNonce(sender, nonce);
  }

  /** Runs the cheap checks. A pending transaction that a client sends again is offered again. */
  List<Check> runCheapChecks(Mempool.Batch batch) {
    List<Check> checks = new ArrayList<>(pool.check(batch.transactions(), batch.source()));
    for (int i = 0; i < checks.size(); i++) {
      checks.set(
          i,
          pool.moveToClientQuotaIfPending(
              batch.transactions().get(i), batch.source(), checks.get(i)));
      if (recordRejectionMetric(checks.get(i), batch.source()) instanceof Check.Known
          && batch.source().isClient()) {
        tracker.onSubmitted(batch.transactions().get(i), true, clock.millis());
      }
    }
    persistChanges();
    return checks;
  }

  /** Adds transactions of clients or peers, which have passed their costly checks. */
  List<Check> add(Mempool.Batch batch) {
    List<Check> checks = new ArrayList<>();
    batch.transactions().forEach(signed -> checks.add(add(signed, batch.source())));
    persistChanges();
    return checks;
  }

  private Check add(SignedTransaction signed, Source source) {
    if (!source.isClient() && tracker.isRecentlyExpiredLocal(signed, clock.millis())) {
      return recordRejectionMetric(new Check.Refused(DropReasons.EXPIRED), source);
    }
    return recordAdmissionResult(signed, source, pool.addVerified(signed, source));
  }

  /** Checks a transaction that the validator has signed, stores it in the outbox, and adds it. */
  Check addOwn(SignedTransaction signed) {
    Check check = pool.add(signed, Mempool.OWN, verifier);
    if (!(check instanceof Check.Refused)) {
      outbox.orElseThrow().store(new TransactionFate.Pending(signed.id(), signed, lifetimeMillis));
    }
    recordAdmissionResult(signed, Mempool.OWN, check);
    persistChanges();
    return check;
  }

  private Check recordAdmissionResult(SignedTransaction signed, Source source, Check check) {
    long now = clock.millis();
    if (check instanceof Check.Applies) {
      tracker.onAdded(signed, source, now);
      addStuckIfUnlikelyToPay(signed);
    }
    if (source.isClient() && !(check instanceof Check.Refused)) {
      tracker.onSubmitted(signed, check instanceof Check.Known, now);
    }
    return recordRejectionMetric(check, source);
  }

  Optional<SignedTransaction> findLastPending(PublicKey sender) {
    return pool.lastPendingOf(sender);
  }

  List<SignedTransaction> selectBlockCandidates() {
    List<SignedTransaction> candidates = pool.selectForNextBlock();
    persistChanges();
    return candidates;
  }

  TransactionTracker.Offer asOffer(SignedTransaction signed) {
    return tracker.asOffer(signed);
  }

  void onBlockCommitted(ChainState state, BlockContext next, List<SignedTransaction> included) {
    watches.reportBlocks(next.height() - 1, included);
    included.forEach(tracker::onIncluded);
    tracker.setHeight(next.height() - 1);
    pool.recheckAfterBlock(state, next, included);
    persistChanges();
  }

  /** Drops the expired transactions and those that depend on them. */
  void dropExpired() {
    tracker.findExpired(clock.millis()).forEach(signed -> pool.drop(signed, DropReasons.EXPIRED));
    persistChanges();
  }

  void dropAll(Rejection reason) {
    pool.dropAll(reason);
    persistChanges();
  }

  /**
   * Returns the transactions that are due to be offered again. If there are any, it syncs the file.
   * A sync for every transaction would cost much of the throughput, and most are in a block sooner.
   */
  List<TransactionTracker.Offer> takeDueRegossipAndSyncFile() {
    List<TransactionTracker.Offer> offers = tracker.takeDueRebroadcasts(clock.millis());
    if (!offers.isEmpty()) {
      file.sync();
    }
    return offers;
  }

  Iterable<SignedTransaction> all() {
    return tracker.allPending();
  }

  Optional<TransactionFate> fate(Hash id) {
    return tracker.fate(id, clock.millis());
  }

  void watch(TransactionWatch watch) {
    watches.add(watch, this::fate);
  }

  void unwatch(TransactionWatch watch) {
    watches.remove(watch);
  }

  /** Returns the dropped transactions that clients had submitted to this node. */
  List<TransactionFate> localDrops() {
    return tracker.localFates(clock.millis()).stream()
        .filter(TransactionFate.Dropped.class::isInstance)
        .toList();
  }

  private void persistChanges() {
    size.set(pool.size());
    if (unsaved.isEmpty()) {
      return;
    }
    outbox.ifPresent(own -> own.writeIncludedAndDropped(unsaved));
    if (file.needsCompaction()) {
      file.replace(tracker.localFates(clock.millis()));
    } else {
      file.append(unsaved);
    }
    watches.reportDrops(unsaved);
    unsaved.clear();
  }

  @Override
  public void close() {
    watches.endAll();
    size.set(0);
    outbox.ifPresent(Outbox::close);
    file.close();
  }
}
