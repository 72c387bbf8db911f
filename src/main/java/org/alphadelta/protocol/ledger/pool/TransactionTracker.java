package org.alphadelta.protocol.ledger.pool;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Follows the transactions of a {@link TransactionPool} over time: when they are repeated to peers,
 * when they expire, and why they were dropped. Times are milliseconds on the caller's monotonic
 * clock. Not thread-safe.
 *
 * <p>No peer promises to keep a transaction, so it counts as lost while no block includes it. A
 * repeat has all transactions of a sender, because a peer refuses those after a gap.
 *
 * <p>A transaction is <em>local</em> if a client submitted it, or a later one of the same sender,
 * to this node.
 */
public final class TransactionTracker {
  /** How long a sender's first transaction waits before a repeat, and between two repeats. */
  public static final long REPEAT_MILLIS = 3_000;

  /**
   * The number of dropped transactions that are remembered. Those of peers have their own limit, so
   * that gossip cannot push out the records for which this node's clients ask.
   */
  static final int MAX_DROPPED_LOCAL = 10_000;

  static final int MAX_DROPPED_OF_PEERS = 5_000;

  /**
   * All pending transactions of one sender, in order.
   *
   * @param from the peer that delivered them all, or a member if only members did; otherwise {@link
   *     Source#LOCAL}, because no peer is known to have them
   * @param earlier the number of repeats before this one, since the sender last had nothing pending
   */
  public record Repeat(Sender sender, List<Entry> entries, Source from, int earlier) {
    public List<SignedTransaction> transactions() {
      return Lists.transform(entries, Entry::signed);
    }
  }

  /** A transaction from its arrival until it leaves the mempool. */
  public static final class Entry implements LinkQueue.Item {
    private final SignedTransaction signed;
    private final Source source;
    private final Sender sender;
    private final long expiresAt;
    private final long overdueAt;
    private boolean local;
    private boolean gone;

    private Entry(
        SignedTransaction signed, Source source, Sender sender, long expiresAt, long overdueAt) {
      this.signed = signed;
      this.source = source;
      this.sender = sender;
      this.expiresAt = expiresAt;
      this.overdueAt = overdueAt;
    }

    public SignedTransaction signed() {
      return signed;
    }

    public Source source() {
      return source;
    }

    Sender sender() {
      return sender;
    }

    @Override
    public boolean isGone() {
      return gone;
    }

    private TransactionFate fate(long now) {
      return new TransactionFate.Pending(signed.id(), signed, Math.max(0, expiresAt - now));
    }
  }

  /** An account, for as long as it has pending transactions without a break. */
  public static final class Sender implements LinkQueue.Item {
    private final TreeMap<Long, Entry> bySequence = new TreeMap<>();
    private long nextRepeatAt = Long.MIN_VALUE;
    private int repeats;

    private Sender() {}

    private Entry first() {
      return bySequence.firstEntry().getValue();
    }

    Share share() {
      return first().source.share();
    }

    @Override
    public boolean isGone() {
      return bySequence.isEmpty();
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

  private final Map<PublicKey, Sender> senders = new LinkedHashMap<>();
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
  public Entry onAdded(SignedTransaction signed, Source source, long now) {
    return track(signed, source, now + lifetimeMillis, now + REPEAT_MILLIS);
  }

  /** Follows a local transaction that waited before a restart. It is due to be repeated. */
  public void restore(TransactionFate.Pending before, long now) {
    long remaining = Math.min(before.remainingMillis(), lifetimeMillis);
    track(before.transaction(), Source.RESTORED, now + remaining, now).local = true;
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

  private Entry track(SignedTransaction signed, Source source, long expiresAt, long overdueAt) {
    Sender sender = senders.computeIfAbsent(signed.transaction().sender(), key -> new Sender());
    Entry entry = new Entry(signed, source, sender, expiresAt, overdueAt);
    forgetDrop(signed.id());
    pending.put(signed.id(), entry);
    sender.bySequence.put(signed.transaction().sequence(), entry);
    return entry;
  }

  /**
   * Notes that a client has submitted a pending transaction. It becomes local, with the earlier
   * transactions on which it depends. Its expiry does not change.
   */
  public void onSubmitted(SignedTransaction signed, long now) {
    Sender sender = senders.get(signed.transaction().sender());
    if (sender == null) {
      return;
    }
    Deque<Entry> adopted = new ArrayDeque<>(1);
    for (var at = sender.bySequence.floorEntry(signed.transaction().sequence());
        at != null && !at.getValue().local;
        at = sender.bySequence.lowerEntry(at.getKey())) {
      adopted.push(at.getValue());
    }
    for (Entry entry : adopted) {
      entry.local = true;
      localChanges.accept(entry.fate(now));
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
    entry.gone = true;
    entry.sender.bySequence.remove(entry.signed.transaction().sequence(), entry);
    if (entry.sender.isGone()) {
      senders.remove(entry.signed.transaction().sender());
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
        .map(Sender::first)
        .filter(entry -> entry.expiresAt <= now)
        .map(entry -> entry.signed)
        .toList();
  }

  /** Returns the repeats that are due, and schedules the next ones. */
  public List<Repeat> takeDueRepeats(long now) {
    List<Repeat> due = new ArrayList<>();
    for (Sender sender : senders.values()) {
      if (Math.max(sender.first().overdueAt, sender.nextRepeatAt) <= now) {
        sender.nextRepeatAt = now + REPEAT_MILLIS;
        List<Entry> entries = List.copyOf(sender.bySequence.values());
        due.add(new Repeat(sender, entries, findCommonPeer(entries), sender.repeats++));
      }
    }
    return due;
  }

  private static Source findCommonPeer(List<Entry> entries) {
    Source first = entries.getFirst().source;
    for (Entry entry : entries) {
      if (entry.local
          || !(entry.source.equals(first) || (entry.source.member() && first.member()))) {
        return Source.LOCAL;
      }
    }
    return first;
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
