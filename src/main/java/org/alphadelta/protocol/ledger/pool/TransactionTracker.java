package org.alphadelta.protocol.ledger.pool;

import com.google.common.collect.Iterables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Source;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Follows the transactions of a {@link TransactionPool} over time: when each is offered to peers
 * again, when it is stuck or expires, and why it was dropped. Times are milliseconds on the
 * caller's monotonic clock. Not thread-safe.
 *
 * <p>Gossip has no acknowledgement, so a transaction counts as lost while no block includes it. An
 * offer always starts at its sender's first pending transaction, because a peer refuses
 * transactions after a gap.
 *
 * <p>A transaction is <em>local</em> if a client submitted it, or a later one of the same sender,
 * to this node.
 */
public final class TransactionTracker {
  /** The wait before a transaction is offered again. It doubles with each offer. */
  public static final long FIRST_PAUSE_MILLIS = 3_000;

  public static final long MAX_PAUSE_MILLIS = 12_000;

  /** The most transactions that one call of {@link #takeDueRebroadcasts} returns. */
  public static final int MAX_OFFERED = 300;

  static final int MAX_OFFERED_PER_SENDER = 100;

  /**
   * The time that a transaction may take for each earlier one of its sender, before it counts as
   * {@link #stuckSenders}. A long queue therefore stays in good standing while blocks take 50 a
   * second.
   */
  static final long MILLIS_PER_PREDECESSOR = 20;

  /**
   * The number of dropped transactions that are remembered. Those of peers have their own limit, so
   * that gossip cannot push out the records for which this node's clients ask.
   */
  static final int MAX_DROPPED_LOCAL = 10_000;

  static final int MAX_DROPPED_OF_PEERS = 5_000;

  /**
   * The first pending transactions of one sender, in order.
   *
   * @param from the peer that delivered them all, or a member if only members did; otherwise empty
   */
  public record Offer(List<SignedTransaction> transactions, Optional<Source> from) {}

  private static final class Entry {
    final Hash id;
    final SignedTransaction signed;
    final Source source;
    final long expiresAt;
    long offerAt;
    long pause = FIRST_PAUSE_MILLIS;
    boolean local;

    /** The time by which a block should hold it. */
    long stuckAt;

    Entry(SignedTransaction signed, Source source, long expiresAt, long offerAt) {
      this.id = signed.id();
      this.signed = signed;
      this.source = source;
      this.expiresAt = expiresAt;
      this.offerAt = offerAt;
    }

    PublicKey sender() {
      return signed.transaction().sender();
    }

    long sequence() {
      return signed.transaction().sequence();
    }

    TransactionFate fate(long now) {
      return new TransactionFate.Pending(id, signed, Math.max(0, expiresAt - now));
    }
  }

  /**
   * {@code lastValidHeight} is 0 if there is none, or if the tracker may have missed a block since
   * the drop.
   */
  private record Drop(Rejection reason, long at, long lastValidHeight) {
    /** A block that held the transaction would have removed this record. */
    Rejection reasonAfter(long height) {
      return lastValidHeight != 0
              && lastValidHeight <= height
              && !DropReasons.isFinal(reason.code())
          ? LedgerRejections.expired(lastValidHeight)
          : reason;
    }
  }

  private final long lifetimeMillis;
  private final Consumer<TransactionFate> localChanges;

  /** The pending transactions, in order of arrival. */
  private final Map<Hash, Entry> pending = new LinkedHashMap<>();

  private final Map<PublicKey, TreeMap<Long, Entry>> senders = new LinkedHashMap<>();
  private final SequencedMap<Hash, Drop> droppedLocal = new LinkedHashMap<>();
  private final SequencedMap<Hash, Drop> droppedOfPeers = new LinkedHashMap<>();
  private long height;

  /**
   * Creates a tracker without transactions.
   *
   * @param lifetimeMillis how long a transaction may wait
   * @param localChanges receives each change in the fate of a local transaction
   */
  public TransactionTracker(long lifetimeMillis, Consumer<TransactionFate> localChanges) {
    this.lifetimeMillis = lifetimeMillis;
    this.localChanges = localChanges;
  }

  /** Starts to follow a transaction that has just entered the mempool. */
  public void onAdded(SignedTransaction signed, Source source, long now) {
    track(new Entry(signed, source, now + lifetimeMillis, now + FIRST_PAUSE_MILLIS), now);
  }

  /** Follows a local transaction that waited before a restart. It is due to be offered. */
  public void restore(TransactionFate.Pending before, Source source, long now) {
    long remaining = Math.min(before.remainingMillis(), lifetimeMillis);
    Entry entry = new Entry(before.transaction(), source, now + remaining, now);
    entry.local = true;
    track(entry, now);
  }

  /**
   * Remembers a local transaction that was dropped before a restart, unless the tracker knows it
   * already.
   */
  public void restore(TransactionFate.Dropped before, long now) {
    if (fate(before.id(), now).isEmpty()) {
      recordDrop(droppedLocal, MAX_DROPPED_LOCAL, before.id(), new Drop(before.reason(), now, 0));
    }
  }

  private void track(Entry entry, long now) {
    forgetDrop(entry.id);
    pending.put(entry.id, entry);
    TreeMap<Long, Entry> queue = senders.computeIfAbsent(entry.sender(), key -> new TreeMap<>());
    entry.stuckAt = now + FIRST_PAUSE_MILLIS + queue.size() * MILLIS_PER_PREDECESSOR;
    queue.put(entry.sequence(), entry);
  }

  /**
   * Notes that a client has submitted a pending transaction. It becomes local, with the earlier
   * transactions on which it depends. Its expiry does not change.
   *
   * @param again whether it was pending before. Its sender is then due for an offer.
   */
  public void onSubmitted(SignedTransaction signed, boolean again, long now) {
    TreeMap<Long, Entry> queue = senders.get(signed.transaction().sender());
    if (queue == null) {
      return;
    }
    Deque<Entry> adopted = new ArrayDeque<>(1);
    for (var at = queue.floorEntry(signed.transaction().sequence());
        at != null && !at.getValue().local;
        at = queue.lowerEntry(at.getKey())) {
      adopted.push(at.getValue());
    }
    for (Entry entry : adopted) {
      entry.local = true;

      localChanges.accept(entry.fate(now));
    }
    if (again) {
      first(queue).offerAt = Math.min(first(queue).offerAt, now);
    }
  }

  /** Notes that a block holds a transaction, which need not have been pending. */
  public void onIncluded(SignedTransaction signed) {
    Hash id = signed.id();
    if (remove(id) || droppedLocal.containsKey(id)) {
      localChanges.accept(new TransactionFate.Included(id));
    }
    forgetDrop(id);
  }

  /** Notes that all transactions up to this height have been reported as {@link #onIncluded}. */
  public void setHeight(long height) {
    this.height = height;
  }

  /** Notes that the mempool has dropped a pending transaction. */
  public void onDropped(SignedTransaction signed, Rejection reason, long now) {
    Hash id = signed.id();
    Drop drop = new Drop(reason, now, signed.transaction().lastValidHeight());
    if (remove(id)) {
      recordDrop(droppedLocal, MAX_DROPPED_LOCAL, id, drop);
      localChanges.accept(new TransactionFate.Dropped(id, drop.reasonAfter(height)));
    } else {
      recordDrop(droppedOfPeers, MAX_DROPPED_OF_PEERS, id, drop);
    }
  }

  /** Stops following a transaction. Returns whether it was pending and local. */
  private boolean remove(Hash id) {
    Entry entry = pending.remove(id);
    if (entry == null) {
      return false;
    }
    TreeMap<Long, Entry> queue = senders.get(entry.sender());
    if (queue != null && queue.remove(entry.sequence(), entry) && queue.isEmpty()) {
      senders.remove(entry.sender());
    }
    return entry.local;
  }

  private static void recordDrop(SequencedMap<Hash, Drop> drops, int most, Hash id, Drop drop) {
    drops.putLast(id, drop);
    if (drops.size() > most) {
      drops.pollFirstEntry();
    }
  }

  private void forgetDrop(Hash id) {
    if (!droppedLocal.isEmpty() || !droppedOfPeers.isEmpty()) {
      droppedLocal.remove(id);
      droppedOfPeers.remove(id);
    }
  }

  /**
   * Returns whether a local transaction expired less than one lifetime ago. Peers may still offer
   * it during that time. If the node took it back, its sender could not replace it.
   */
  public boolean isRecentlyExpiredLocal(SignedTransaction signed, long now) {
    Drop drop = droppedLocal.isEmpty() ? null : droppedLocal.get(signed.id());
    return drop != null
        && drop.reason().equals(DropReasons.EXPIRED)
        && now - drop.at() < lifetimeMillis;
  }

  /** Returns the first pending transaction of each sender, if it has expired. */
  public List<SignedTransaction> findExpired(long now) {
    return senders.values().stream()
        .map(TransactionTracker::first)
        .filter(entry -> entry.expiresAt <= now)
        .map(entry -> entry.signed)
        .toList();
  }

  /**
   * Returns the senders whose first transaction should be in a block by now, the latest one last.
   * Sending a transaction again does not change that time.
   */
  public List<PublicKey> stuckSenders(long now) {
    return senders.values().stream()
        .map(TransactionTracker::first)
        .filter(entry -> entry.stuckAt <= now)
        .sorted(Comparator.comparingLong(entry -> entry.stuckAt))
        .map(Entry::sender)
        .toList();
  }

  /**
   * Returns the transactions to offer now, and schedules their next offer.
   *
   * <p>Half of the room goes to the senders that an offer is most likely to help, so that stuck
   * transactions do not delay a lost one: those with the fewest offers so far, then those with the
   * shortest queue. A member's transactions come last there, because an honest member offers them
   * itself. The rest goes to the senders that have been due for the longest, so each gets its turn.
   */
  public List<Offer> takeDueRebroadcasts(long now) {
    List<Offer> offers = new ArrayList<>();
    int taken =
        addDueRebroadcasts(
            offers,
            MAX_OFFERED / 2,
            Comparator.comparing(TransactionTracker::wasGossipedByValidator)
                .thenComparingLong(queue -> first(queue).pause)
                .thenComparingInt(TreeMap::size),
            now);
    addDueRebroadcasts(
        offers, MAX_OFFERED - taken, Comparator.comparingLong(queue -> first(queue).offerAt), now);
    return List.copyOf(offers);
  }

  /** Adds offers of the due senders in an order, and returns the number of their transactions. */
  private int addDueRebroadcasts(
      List<Offer> offers, int room, Comparator<TreeMap<Long, Entry>> order, long now) {
    List<TreeMap<Long, Entry>> due =
        senders.values().stream()
            .filter(queue -> first(queue).offerAt <= now)
            .sorted(order)
            .toList();
    int taken = 0;
    for (TreeMap<Long, Entry> queue : due) {
      List<Entry> entries = queue.values().stream().limit(MAX_OFFERED_PER_SENDER).toList();
      if (taken + entries.size() > room) {
        break;
      }
      taken += entries.size();
      offers.add(buildOfferAndBackOff(entries, now));
    }
    return taken;
  }

  /** Returns whether a sender is among the {@link #stuckSenders} ones. */
  public boolean isStuck(PublicKey sender, long now) {
    TreeMap<Long, Entry> queue = senders.get(sender);
    return queue != null && first(queue).stuckAt <= now;
  }

  /** Returns the share through which a transaction arrived, or empty if it is not pending. */
  public Optional<Share> shareOf(SignedTransaction signed) {
    return Optional.ofNullable(pending.get(signed.id())).map(entry -> entry.source.share());
  }

  /** Returns how many pending transactions of its sender come before a pending transaction. */
  public long countPredecessors(SignedTransaction signed) {
    TreeMap<Long, Entry> queue = senders.get(signed.transaction().sender());
    return queue == null ? 0 : signed.transaction().sequence() - queue.firstKey();
  }

  private static boolean wasGossipedByValidator(TreeMap<Long, Entry> queue) {
    return !first(queue).local && queue.lastEntry().getValue().source.member();
  }

  private static Offer buildOfferAndBackOff(List<Entry> entries, long now) {
    Entry first = entries.getFirst();
    first.pause = Math.min(2 * first.pause, MAX_PAUSE_MILLIS);
    entries.forEach(entry -> entry.offerAt = now + entry.pause);
    boolean ofPeers =
        entries.stream()
            .allMatch(
                e ->
                    !e.local
                        && (e.source.equals(first.source)
                            || (e.source.member() && first.source.member())));
    return new Offer(
        entries.stream().map(entry -> entry.signed).toList(),
        ofPeers ? Optional.of(first.source) : Optional.empty());
  }

  /** Returns a pending transaction as an offer to a new peer. Its schedule does not change. */
  public Offer asOffer(SignedTransaction signed) {
    return new Offer(
        List.of(signed),
        Optional.ofNullable(pending.get(signed.id()))
            .filter(entry -> !entry.local)
            .map(entry -> entry.source));
  }

  private static Entry first(TreeMap<Long, Entry> queue) {
    return queue.firstEntry().getValue();
  }

  /** Returns a view of the pending transactions, oldest first. */
  public Iterable<SignedTransaction> allPending() {
    return Iterables.transform(pending.values(), entry -> entry.signed);
  }

  public Optional<TransactionFate> fate(Hash id, long now) {
    return Optional.ofNullable(pending.get(id))
        .map(entry -> entry.fate(now))
        .or(
            () ->
                Optional.ofNullable(droppedLocal.getOrDefault(id, droppedOfPeers.get(id)))
                    .map(drop -> new TransactionFate.Dropped(id, drop.reasonAfter(height))));
  }

  /** Returns the dropped and then the pending local transactions, each oldest first. */
  public List<TransactionFate> localFates(long now) {
    return Stream.<TransactionFate>concat(
            droppedLocal.entrySet().stream()
                .map(
                    drop ->
                        new TransactionFate.Dropped(
                            drop.getKey(), drop.getValue().reasonAfter(height))),
            pending.values().stream().filter(entry -> entry.local).map(entry -> entry.fate(now)))
        .toList();
  }
}
