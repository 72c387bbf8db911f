package org.alphadelta.node.chain.mempool;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.pool.TransactionPool;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Check;
import org.alphadelta.protocol.ledger.pool.TransactionTracker;
import org.alphadelta.protocol.ledger.pool.WaitingFrame;
import org.alphadelta.protocol.ledger.pool.WaitingRoom;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.chain.MempoolFile;

/**
 * The state of a {@link Mempool}. It keeps the {@link TransactionPool}, its {@link
 * TransactionTracker} and {@link WaitingRoom}, the {@link MempoolFile} and the validator's {@link
 * Outbox} in step. Each method writes its changes to the files before it returns, so before a
 * client learns of them.
 */
final class PendingTransactions implements AutoCloseable {
  /** See {@link MempoolFile#MempoolFile}. */
  private static final int SLACK_RECORDS = 20_000;

  private final SignatureVerifier verifier;
  private final InstantSource wallClock;
  private final long lifetimeMillis;
  private final MonotonicClock clock;
  private final List<TransactionFate> unsaved = new ArrayList<>();
  private final List<TransactionTracker.Entry> fresh = new ArrayList<>();
  private final WaitingRoom waiting = new WaitingRoom(this::tryTakeFromPeer);
  private final TransactionTracker tracker;
  private final TransactionPool pool;
  private final TransactionWatches watches;
  private final boolean hasOtherMachines;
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
    this.hasOtherMachines =
        environment.node().keys().filter(ValidatorKeys::maySignElsewhere).isPresent();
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
        case TransactionFate.SignedAgain again -> {}
        case TransactionFate.Included included -> {}
      }
    }
    dropExpired();
  }

  private void onDropped(SignedTransaction signed, Rejection reason) {
    tracker.onDropped(signed, reason, clock.millis());
    metrics.recordDropped(kind, reason);
  }

  /** Counts a rejection. The public port counts its own, because it has further reasons. */
  private Check recordRejectionMetric(Check check, Source source) {
    if (check instanceof Check.Refused(Rejection reason)
        && (!source.isClient() || source.equals(Source.OWN))) {
      metrics.recordRejected(kind, source.isClient() ? Origin.CLIENT : Origin.PEER, reason.code());
    }
    return check;
  }

  private void restore(TransactionFate.Pending before, ChainState state, Predicate<PublicKey> own) {
    Transaction transaction = before.transaction().transaction();
    if (hasOtherMachines
        && own.test(transaction.sender())
        && transaction.payload() instanceof Payload.CastVote vote
        && vote.ballot() != Ballot.YES) {
      // Another machine may have replaced this vote. If it stands, it is signed again.
      return;
    }
    Check check = pool.add(before.transaction(), Source.RESTORED, verifier);
    if (check instanceof Check.Applies) {
      tracker.restore(before, clock.millis());
    } else if (check instanceof Check.Known) {
      tracker.onSubmitted(before.transaction(), clock.millis());
    } else if (check instanceof Check.Refused(Rejection rejection)) {
      boolean used = transaction.sequence() < state.account(transaction.sender()).nextSequence();
      var dropped =
          new TransactionFate.Dropped(before.id(), used ? DropReasons.SEQUENCE_PASSED : rejection);
      tracker.restore(dropped, clock.millis());
      unsaved.add(dropped);
    }
  }

  int size() {
    return pool.size();
  }

  Account accountAfterPending(PublicKey sender) {
    return pool.accountAfterPending(sender);
  }

  Optional<Rejection> checkNonce(PublicKey sender, Bytes nonce) {
    return pool.checkNonce(sender, nonce);
  }

  /** Runs the cheap checks. A pending transaction that a client sends becomes local. */
  List<Check> runCheapChecks(Mempool.Batch batch) {
    List<Check> checks = pool.check(batch.transactions(), batch.source());
    for (int i = 0; i < checks.size(); i++) {
      if (recordRejectionMetric(checks.get(i), batch.source()) instanceof Check.Known
          && batch.source().isClient()) {
        tracker.onSubmitted(batch.transactions().get(i), clock.millis());
      }
    }
    persistChanges();
    return checks;
  }

  /** Runs a sentry's cheap checks of what it passes on to its validator. */
  List<Check> checkForValidator(Mempool.Batch batch) {
    return batch.transactions().stream()
        .map(signed -> recordRejectionMetric(pool.checkForValidator(signed), batch.source()))
        .toList();
  }

  /** Adds a client's transactions, which have passed their costly checks. */
  List<Check> addOfClient(Mempool.Batch batch) {
    List<Check> checks = new ArrayList<>();
    for (SignedTransaction signed : batch.transactions()) {
      checks.add(
          recordAdmissionResult(signed, batch.source(), pool.addVerified(signed, batch.source())));
    }
    persistChanges();
    return checks;
  }

  /**
   * Adds a peer's transactions as far as it has room. The others wait for {@link #admitWaiting}.
   */
  void addOfPeer(WaitingFrame frame) {
    waiting.add(frame);
    persistChanges();
  }

  /** Lets waiting peers have the room that has become free. */
  void admitWaiting() {
    waiting.admitWaiting();
    persistChanges();
  }

  private boolean tryTakeFromPeer(SignedTransaction signed, Source source) {
    if (tracker.isRecentlyExpiredLocal(signed, clock.millis())) {
      recordRejectionMetric(new Check.Refused(DropReasons.EXPIRED), source);
    } else if (pool.mustWait(signed, source)) {
      return false;
    } else {
      recordAdmissionResult(signed, source, pool.addVerified(signed, source));
    }
    return true;
  }

  /** Returns the transactions that were added since the last call, in order. */
  List<TransactionTracker.Entry> takeFresh() {
    List<TransactionTracker.Entry> taken = List.copyOf(fresh);
    fresh.clear();
    return taken;
  }

  /** Checks a transaction that the validator has signed, stores it in the outbox, and adds it. */
  Check addOwn(SignedTransaction signed) {
    Check check = pool.add(signed, Source.OWN, verifier);
    if (!(check instanceof Check.Refused)) {
      outbox.orElseThrow().store(new TransactionFate.Pending(signed.id(), signed, lifetimeMillis));
    }
    recordAdmissionResult(signed, Source.OWN, check);
    persistChanges();
    return check;
  }

  private Check recordAdmissionResult(SignedTransaction signed, Source source, Check check) {
    long now = clock.millis();
    if (check instanceof Check.Applies) {
      fresh.add(tracker.onAdded(signed, source, now));
    }
    if (source.isClient() && !(check instanceof Check.Refused)) {
      tracker.onSubmitted(signed, now);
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
   * Returns the repeats that are due. If there are any, it syncs the file. A sync for every
   * transaction would cost much of the throughput, and most are in a block sooner.
   */
  List<TransactionTracker.Repeat> takeDueRepeatsAndSyncFile() {
    List<TransactionTracker.Repeat> repeats = tracker.takeDueRepeats(clock.millis());
    if (!repeats.isEmpty()) {
      file.sync();
    }
    return repeats;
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
