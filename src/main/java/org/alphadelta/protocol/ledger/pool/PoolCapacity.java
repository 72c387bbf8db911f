package org.alphadelta.protocol.ledger.pool;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Source;

/**
 * Counts the transactions in the mempool and enforces its limits.
 *
 * <p>Each transfer is charged to the {@link Share} of its source. In a full mempool, a newcomer
 * evicts from the largest share of a peer, unless its own would then be the larger one. This node's
 * clients always evict, and no other share evicts from them. Remote clients may therefore fill only
 * half. On a validator, a peer's transfer moves to the clients' share when a client submits it or a
 * later one.
 *
 * <p>Many senders have one share, such as all remote clients, or all clients of a peer. So that
 * they cannot shut each other out, a newcomer evicts a <em>stuck</em> transfer of its own share if
 * its quota is full, or if no other share gives way. A validator has none, because it proposes what
 * it holds.
 *
 * <p>Governance transactions have their own quota, so transfers cannot crowd them out. Every
 * sending account also has its own limit.
 *
 * <p>Local clients have a separate quota of twice as many transfers, which by default fills a
 * block. It also limits their bytes, so that long memos cannot double the heap that the mempool
 * needs.
 */
final class PoolCapacity {
  static final int MAX_PER_SENDER = 1_000;
  static final int MAX_GOVERNANCE_PER_SENDER = 20;
  static final int MAX_GOVERNANCE = 4 * Committee.MAX_MEMBERS;

  /** Half of the governance quota is reserved, so that each member has room for this many. */
  static final int RESERVED_GOVERNANCE = 2;

  /** The average size in bytes up to which local clients can use their whole quota. */
  static final int LOCAL_TRANSFER_BYTES = 256;

  private final int most;

  /** The transfers of each share of peers that has any, oldest first. */
  private final Map<Share, SequencedSet<PooledTransaction>> shares = new LinkedHashMap<>();

  /** The stuck transfers of each share, in the order in which they give way. */
  private final Map<Share, SequencedSet<PooledTransaction>> stuck = new LinkedHashMap<>();

  private final Multiset<Share.Kind> holders = EnumMultiset.create(Share.Kind.class);

  /** The largest share, until the shares change. A full mempool needs it for every newcomer. */
  private Optional<Share> largest = Optional.empty();

  private int ofPeers;
  private int remote;
  private int own;
  private int local;
  private long localBytes;
  private int governance;

  /** Creates the counters for an empty mempool with room for {@code most} transfers. */
  PoolCapacity(int most) {
    this.most = most;
  }

  /** Returns a rejection if one more transaction has no room, not even by an eviction. */
  Optional<Rejection> check(boolean governs, SenderQueue queue, Source source) {
    if (!governs && queue.size() < MAX_PER_SENDER && hasRoomFor(source, 1, 0)) {
      return Optional.empty();
    }
    return checkBelowLimit("transactions of this sender", queue.size(), MAX_PER_SENDER)
        .or(
            () ->
                governs
                    ? checkRoomForGovernance(queue.governanceCount())
                    : checkRoomForTransfer(source));
  }

  /** Returns whether this many more transfers fit the source's quota, and evict nothing. */
  boolean hasRoomFor(Source source, int count, long bytes) {
    return source.equals(Source.LOCAL)
        ? local + count <= localLimit(localBytes + bytes)
        : countNonLocalTransfers() + count <= most
            && (!isRemote(source) || remote + count <= remoteLimit());
  }

  private Optional<Rejection> checkRoomForGovernance(int ofSender) {
    int room = ofSender < RESERVED_GOVERNANCE ? MAX_GOVERNANCE : MAX_GOVERNANCE / 2;
    return checkBelowLimit(
            "governance transactions of this sender", ofSender, MAX_GOVERNANCE_PER_SENDER)
        .or(() -> checkBelowLimit("governance transactions", governance, room));
  }

  private Optional<Rejection> checkRoomForTransfer(Source source) {
    if (!stuckTransfers(source.share()).isEmpty()) {
      return Optional.empty();
    }
    return checkClientQuota(source, List.of())
        .or(
            () ->
                mustEvict(source) && evictableTransfers(source.share()).isEmpty()
                    ? Optional.of(poolFullRejection())
                    : Optional.empty());
  }

  /**
   * Returns a rejection if the source is a client whose quota has no room for one more transfer,
   * after it has taken over the {@code earlier} ones from peers.
   */
  Optional<Rejection> checkClientQuota(Source source, List<PooledTransaction> earlier) {
    if (source.equals(Source.LOCAL)) {
      long bytes = localBytes;
      for (PooledTransaction one : earlier) {
        bytes += one.size();
      }
      return checkBelowLimit(
          "transfers from local clients", local + earlier.size(), localLimit(bytes));
    }
    return isRemote(source)
        ? checkBelowLimit("transfers from remote clients", remote + earlier.size(), remoteLimit())
        : Optional.empty();
  }

  private int localLimit(long bytes) {
    return bytes < 2L * most * LOCAL_TRANSFER_BYTES ? 2 * most : local;
  }

  private int remoteLimit() {
    return most - most / 2;
  }

  private static boolean isRemote(Source source) {
    return source.isClient() && !source.member();
  }

  private static Optional<Rejection> checkBelowLimit(String what, int found, int most) {
    return found < most
        ? Optional.empty()
        : Optional.of(LedgerRejections.poolFull(what, found, most));
  }

  Rejection poolFullRejection() {
    return LedgerRejections.poolFull("transfers", most, most);
  }

  /** Returns whether a transfer of this source can enter only in place of another. */
  boolean mustEvict(Source source) {
    return countNonLocalTransfers() >= most && !source.equals(Source.LOCAL);
  }

  /** Returns a view of the transfers that a newcomer of this share may evict, newest first. */
  Collection<PooledTransaction> evictableTransfers(Share newcomer) {
    int held = transfersOf(newcomer).size();
    long wanted = evictionWeight(newcomer.kind(), held + 1, held == 0 ? 1 : 0);
    return largestShare()
        .filter(share -> evictionWeight(share.kind(), transfersOf(share).size(), 0) > wanted)
        .<Collection<PooledTransaction>>map(share -> transfersOf(share).reversed())
        .orElse(List.of());
  }

  void clearStuckMarks() {
    stuck.clear();
  }

  /** Lets a transfer give way, after those that are stuck already. */
  void markEvictableAsStuck(PooledTransaction one) {
    stuck.computeIfAbsent(one.source().share(), first -> new LinkedHashSet<>()).add(one);
  }

  /** Returns a view of a share's stuck transfers, in the order in which they give way. */
  Collection<PooledTransaction> stuckTransfers(Share share) {
    return stuck.getOrDefault(share, Collections.emptyNavigableSet());
  }

  private Optional<Share> largestShare() {
    if (largest.isEmpty()) {
      largest =
          shares.entrySet().stream()
              .max(
                  Comparator.comparingLong(
                      one -> evictionWeight(one.getKey().kind(), one.getValue().size(), 0)))
              .map(Map.Entry::getKey);
    }
    return largest;
  }

  private long evictionWeight(Share.Kind kind, long transfers, int newHolders) {
    return switch (kind) {
      case VALIDATOR -> transfers;
      case CONFIGURED, UNTRUSTED -> transfers * (holders.count(kind) + newHolders);
      case CLIENTS -> 0;
    };
  }

  private SequencedSet<PooledTransaction> transfersOf(Share share) {
    return shares.getOrDefault(share, Collections.emptyNavigableSet());
  }

  private int countNonLocalTransfers() {
    return ofPeers + remote + own;
  }

  int countAll() {
    return countNonLocalTransfers() + local + governance;
  }

  int countClientTransfers() {
    return remote + own + local;
  }

  /** Returns the number of transfers in the largest shares of this many validators. */
  int countTransfersOfTopValidators(int validators) {
    return shares.entrySet().stream()
        .filter(one -> one.getKey().kind() == Share.Kind.VALIDATOR)
        .map(one -> one.getValue().size())
        .sorted(Comparator.reverseOrder())
        .limit(validators)
        .reduce(0, Integer::sum);
  }

  Optional<FullPool> usageIfNearlyFull() {
    int remoteRoom = Math.min(remoteLimit(), most - own) - remote;
    int localRoom = localLimit(localBytes) - local;
    if (Math.min(remoteRoom, localRoom) > 0 && countNonLocalTransfers() < most - most / 4) {
      return Optional.empty();
    }
    int clientRoom =
        Math.min(
            remoteRoom + stuckTransfers(Source.PORT.share()).size(),
            localRoom + stuckTransfers(Source.LOCAL.share()).size());
    return Optional.of(
        shares.keySet().stream()
            .map(share -> new FullPool(countAll(), share, transfersOf(share).size(), clientRoom))
            .reduce(
                new FullPool(countAll(), Source.LOCAL.share(), countClientTransfers(), clientRoom),
                (one, other) -> one.ofLargest() > other.ofLargest() ? one : other));
  }

  void onAdded(PooledTransaction one) {
    adjustCounts(one, 1);
  }

  void onRemoved(PooledTransaction one) {
    adjustCounts(one, -1);
    SequencedSet<PooledTransaction> ofShare = stuck.get(one.source().share());
    if (ofShare != null) {
      ofShare.remove(one);
    }
  }

  private void adjustCounts(PooledTransaction one, int by) {
    Source source = one.source();
    if (one.isGovernance()) {
      governance += by;
    } else if (!source.isClient()) {
      ofPeers += by;
      updateShareIndex(source.share(), one, by > 0);
    } else if (source.equals(Source.LOCAL)) {
      local += by;
      localBytes += (long) by * one.size();
    } else if (isRemote(source)) {
      remote += by;
    } else {
      own += by;
    }
  }

  private void updateShareIndex(Share share, PooledTransaction one, boolean added) {
    largest = Optional.empty();
    SequencedSet<PooledTransaction> held =
        shares.computeIfAbsent(share, first -> new LinkedHashSet<>());
    if (added) {
      holders.add(share.kind(), held.isEmpty() ? 1 : 0);
      held.add(one);
    } else if (held.remove(one) && held.isEmpty()) {
      holders.remove(share.kind());
      shares.remove(share);
    }
  }
}
