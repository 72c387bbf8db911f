package org.alphadelta.protocol.ledger.pool;

import static org.alphadelta.protocol.ledger.pool.Share.Kind.CONFIGURED;
import static org.alphadelta.protocol.ledger.pool.Share.Kind.LOCAL_CLIENTS;
import static org.alphadelta.protocol.ledger.pool.Share.Kind.OWN;
import static org.alphadelta.protocol.ledger.pool.Share.Kind.REMOTE_CLIENTS;
import static org.alphadelta.protocol.ledger.pool.Share.Kind.RESTORED;
import static org.alphadelta.protocol.ledger.pool.Share.Kind.UNTRUSTED;
import static org.alphadelta.protocol.ledger.pool.Share.Kind.VALIDATOR;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.ledger.LedgerRejections;

/**
 * Says whether a transaction has room in the mempool. Nothing is evicted, so room matters only on
 * entry.
 *
 * <p>A source may add a transfer while its {@link Share} holds less than its <em>reserve</em>, or
 * while its <em>common part</em> has room. The sizes follow from one setting. These are the
 * defaults, with which two full mempools fit the heap (docs/reference/memory.md):
 *
 * <pre>
 * source                    reserve                  common part
 * validator                 1,250 / committee size   5,000 for all peers
 * configured peer           78, for 8 at a time      the same
 * subnet of untrusted peers 20, for 64 at a time     the same
 * subnet of remote clients  20, for 128 at a time    2,500
 * local clients             none                     10,000
 * own validator             78                       the same
 * </pre>
 *
 * <p>A transfer above {@link #TRANSFER_BYTES} counts as more than one, so that long memos need no
 * more heap. Governance transactions have their own quota, so transfers cannot crowd them out.
 */
final class PoolCapacity {
  static final int MAX_PER_SENDER = 1_000;
  static final int MAX_GOVERNANCE_PER_SENDER = 20;
  static final int MAX_GOVERNANCE = 4 * Committee.MAX_MEMBERS;

  /** Half of the governance quota is reserved, so that each member has room for this many. */
  static final int RESERVED_GOVERNANCE = 2;

  /** The room that a transfer takes at least. */
  static final int TRANSFER_BYTES = 256;

  static final int SUBNET_RESERVE = 20;
  static final int RESERVED_CLIENT_SUBNETS = 128;
  static final int RESERVED_PEER_SUBNETS = 64;
  static final int RESERVED_CONFIGURED_PEERS = 8;

  /** What the shares of one kind hold, in bytes. */
  private static final class Reserves {
    private final Map<Share, Long> held = new LinkedHashMap<>();
    private long each;
    private long limit;
    private long total;
    private long withinReserves;

    void resize(int transfers, int holders) {
      each = (long) transfers * TRANSFER_BYTES;
      limit = each * holders;
      withinReserves = held.values().stream().mapToLong(bytes -> Math.min(bytes, each)).sum();
    }

    boolean hasRoom(Share share) {
      return withinReserves < limit && held.getOrDefault(share, 0L) < each;
    }

    /** Returns the bytes that count against the common part. */
    long excess() {
      return total - Math.min(withinReserves, limit);
    }

    void charge(Share share, long bytes) {
      long after = held.merge(share, bytes, Long::sum);
      held.remove(share, 0L);
      total += bytes;
      withinReserves += Math.min(after, each) - Math.min(after - bytes, each);
    }
  }

  private final int most;
  private final Map<Share.Kind, Reserves> reserves = new EnumMap<>(Share.Kind.class);
  private int size;
  private int governance;

  /** Creates the counters for an empty mempool, whose peers have {@code most} in common. */
  PoolCapacity(int most, int committeeSize) {
    this.most = most;
    for (Share.Kind kind : Share.Kind.values()) {
      reserves.put(kind, new Reserves());
    }
    setCommitteeSize(committeeSize);
    int small = Math.max(1, most / 64);
    of(CONFIGURED).resize(small, RESERVED_CONFIGURED_PEERS);
    of(OWN).resize(small, 1);
    of(UNTRUSTED).resize(SUBNET_RESERVE, RESERVED_PEER_SUBNETS);
    of(REMOTE_CLIENTS).resize(SUBNET_RESERVE, RESERVED_CLIENT_SUBNETS);
  }

  void setCommitteeSize(int members) {
    of(VALIDATOR).resize(Math.max(1, most / 4 / Math.max(1, members)), members);
  }

  /** Returns whether a share may add one more transfer. What was accepted before always may. */
  boolean hasRoom(Share share) {
    long common = (long) most * TRANSFER_BYTES;
    return of(share.kind()).hasRoom(share)
        || switch (share.kind()) {
          case VALIDATOR, CONFIGURED, UNTRUSTED ->
              of(VALIDATOR).excess() + of(CONFIGURED).excess() + of(UNTRUSTED).excess() < common;
          case REMOTE_CLIENTS -> of(REMOTE_CLIENTS).excess() + of(RESTORED).excess() < common / 2;
          case LOCAL_CLIENTS, OWN -> of(LOCAL_CLIENTS).excess() + of(OWN).excess() < 2 * common;
          case RESTORED -> true;
        };
  }

  /** Checks the limits for one sender, and for governance. They hold for every source. */
  Optional<Rejection> checkSender(boolean governs, SenderQueue queue) {
    Optional<Rejection> refused =
        checkBelowLimit("transactions of this sender", queue.size(), MAX_PER_SENDER);
    if (refused.isPresent() || !governs) {
      return refused;
    }
    int ofSender = queue.governanceCount();
    int room = ofSender < RESERVED_GOVERNANCE ? MAX_GOVERNANCE : MAX_GOVERNANCE / 2;
    return checkBelowLimit(
            "governance transactions of this sender", ofSender, MAX_GOVERNANCE_PER_SENDER)
        .or(() -> checkBelowLimit("governance transactions", governance, room));
  }

  private static Optional<Rejection> checkBelowLimit(String what, int found, int most) {
    return found < most
        ? Optional.empty()
        : Optional.of(LedgerRejections.poolFull(what, found, most));
  }

  int size() {
    return size;
  }

  void onAdded(PooledTransaction one) {
    adjustCounts(one, 1);
  }

  void onRemoved(PooledTransaction one) {
    adjustCounts(one, -1);
  }

  private void adjustCounts(PooledTransaction one, int by) {
    size += by;
    if (one.isGovernance()) {
      governance += by;
    } else {
      of(one.share().kind()).charge(one.share(), (long) by * Math.max(TRANSFER_BYTES, one.size()));
    }
  }

  private Reserves of(Share.Kind kind) {
    return Objects.requireNonNull(reserves.get(kind));
  }
}
