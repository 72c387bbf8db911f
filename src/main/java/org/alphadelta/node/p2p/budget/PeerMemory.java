package org.alphadelta.node.p2p.budget;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.wire.PeerClass;

/**
 * The one budget for the memory of connections and tunnels. Every byte is charged to a {@link
 * CostOwner}, however many connections that owner has. Untrusted peers have a part of their own.
 * Thread-safe; callbacks run outside its lock.
 *
 * <ul>
 *   <li>Buffers, small frames and relayed data count against their owner's <i>share</i>, and never
 *       wait. If the shares do not fit, the largest loses a tunnel or a connection.
 *   <li>A large frame needs a {@link Lease}. Leases wait for room, except those for the blocks that
 *       consensus sends or needs now.
 * </ul>
 *
 * <p>{@code docs/reference/memory.md} has the figures.
 */
public final class PeerMemory {
  /** The bytes of an idle connection: its TLS engine, and four buffers of one record each. */
  public static final int CONNECTION_BYTES = 80 * 1024;

  /** The share that nobody can take from a validator: three connections, its votes and requests. */
  public static final int RESERVED_BYTES = 4 * CONNECTION_BYTES;

  /** The bytes of a full proposal, as a frame and as a message. */
  static final int PROPOSAL_BYTES = 2 * ConsensusMessage.MAX_PROPOSAL_BYTES;

  /** The least room that is kept free for a proposal on each chain. */
  public static final int CONSENSUS_BYTES = 2 * PROPOSAL_BYTES;

  /** How long an owner is reported after it has exhausted its share. */
  static final long REPORT_MILLIS = 60_000;

  /** The half-life of the record of how long an owner has held leases. */
  private static final long HALF_LIFE_MILLIS = 30_000;

  /** The size of one part of the budget, in bytes. */
  public record Size(long shares, long leases) {}

  /** The kinds of {@link Holder}. */
  public enum Kind {
    CONNECTION,
    /** It has a separate quota of frames, or the connection that carries it could wait for it. */
    TUNNELED_CONNECTION,
    /** An owner loses these first, and is not reported for them, because it may only be a relay. */
    TUNNEL
  }

  /**
   * The purpose of a lease. A trusted owner may hold {@link #PROPOSAL_BYTES}, or one lease, for
   * each.
   */
  enum Use {
    FRAME,
    TUNNELED_FRAME,
    ANSWER,
    /** A frame from the validator whose block consensus is waiting for. */
    AWAITED_BLOCK,
    SENT_BLOCK;

    boolean isForConsensus() {
      return this == AWAITED_BLOCK || this == SENT_BLOCK;
    }

    /** Returns how long a slow peer may hold the lease while others wait for room. */
    long graceMillis() {
      return isForConsensus() ? 10_000 : 2_000;
    }
  }

  private final MonotonicClock clock;
  private final Part trusted;
  private final Part untrusted;
  private final Map<CostOwner, Long> exhaustedMillis = new LinkedHashMap<>();
  private final List<Runnable> callbacks = new ArrayList<>();
  private long halvedMillis;

  public PeerMemory(Size trusted, Size untrusted, MonotonicClock clock) {
    this.clock = clock;
    this.trusted =
        new Part(trusted, RESERVED_BYTES, Math.max(CONSENSUS_BYTES, trusted.leases() / 4));
    this.untrusted = new Part(untrusted, 0, 0);
    this.halvedMillis = clock.millis();
  }

  /**
   * Registers a connection or a tunnel. {@code evict} runs at most once, on any thread, and must
   * close it.
   */
  public synchronized Holder registerHolder(CostOwner owner, Kind kind, Runnable evict) {
    return new Holder(owner, kind, evict);
  }

  /** Evicts a slow peer if others wait for its memory. Call this several times a second. */
  public void tick() {
    updateAndRunCallbacks(
        () -> {
          boolean halves = clock.millis() - halvedMillis > HALF_LIFE_MILLIS;
          halvedMillis = halves ? clock.millis() : halvedMillis;
          exhaustedMillis.values().removeIf(at -> clock.millis() - at > REPORT_MILLIS);
          trusted.tick(halves);
          untrusted.tick(halves);
        });
  }

  public synchronized boolean hasWaitingLeases() {
    return !trusted.waiting.isEmpty() || !untrusted.waiting.isEmpty();
  }

  /** Notes that an owner has asked for more than its share. */
  public synchronized void recordExhaustedShare(CostOwner owner) {
    if (owner.peerClass() == PeerClass.MEMBER) {
      exhaustedMillis.put(owner, clock.millis());
    }
  }

  /** Returns the keys of the validators that have exhausted their share within the last minute. */
  public synchronized List<PublicKey> exhaustedValidators() {

    return exhaustedMillis.keySet().stream()
        .map(owner -> owner.account().holder())
        .filter(PublicKey.class::isInstance)
        .map(PublicKey.class::cast)
        .toList();
  }

  /** Returns the bytes that are charged to all peers together. */
  public synchronized long usedBytes() {
    return trusted.sharedBytes
        + trusted.leasedBytes(any -> true)
        + untrusted.sharedBytes
        + untrusted.leasedBytes(any -> true);
  }

  private void updateAndRunCallbacks(Runnable change) {
    List<Runnable> due;
    synchronized (this) {
      change.run();
      if (callbacks.isEmpty()) {
        return;
      }
      due = List.copyOf(callbacks);
      callbacks.clear();
    }
    due.forEach(Runnable::run);
  }

  /** The memory of one connection or tunnel. */
  public final class Holder {
    private final Kind kind;
    private final Runnable evict;
    private Share share;
    private long buffered;
    private long unhandled;
    private volatile boolean closed;

    private Holder(CostOwner owner, Kind kind, Runnable evict) {
      this.kind = kind;
      this.evict = evict;
      this.share = joinShare(owner);
    }

    private Share joinShare(CostOwner owner) {
      Part part = owner.peerClass() == PeerClass.UNTRUSTED ? untrusted : trusted;
      Share joined = part.shares.computeIfAbsent(owner, first -> new Share(part, first));
      joined.holders.add(this);
      return joined;
    }

    /** Moves this holder's bytes to another share. Its leases keep their owner. */
    public void setOwner(CostOwner owner) {
      updateAndRunCallbacks(
          () -> {
            if (!closed && !owner.equals(share.owner)) {
              share.holders.remove(this);
              share.addAndEnforceLimit(-buffered - unhandled);
              share = joinShare(owner);
              share.addAndEnforceLimit(buffered + unhandled);
            }
          });
    }

    /** Charges bytes that closing frees, or returns them if the number is negative. */
    public void addBuffered(long bytes) {
      updateAndRunCallbacks(
          () -> {
            if (!closed) {
              buffered += bytes;
              share.addAndEnforceLimit(bytes);
            }
          });
    }

    /** Sets the bytes of the messages that wait in mailboxes. They outlast {@link #close}. */
    public void setUnhandledMessageBytes(long bytes) {
      updateAndRunCallbacks(
          () -> {
            long more = bytes - unhandled;
            if (more < 0 || !closed) {
              unhandled = bytes;
              share.addAndEnforceLimit(more);
            }
          });
    }

    /** Returns whether memory is so short that the connection should not read ahead. */
    public boolean isMemoryLow() {
      synchronized (PeerMemory.this) {
        long limit = share.part.sharesLimit();
        return share.bytes > limit / 4 || share.part.sharedBytes > limit * 3 / 4;
      }
    }

    /** Returns the most bytes that one frame can get, of the room for consensus or of the rest. */
    public long maxFrameBytes(boolean ofConsensus) {
      synchronized (PeerMemory.this) {
        Part part = share.part;
        return ofConsensus ? part.consensusBytes : part.size.leases() - part.consensusBytes;
      }
    }

    /**
     * Requests {@code bytes} of memory for a large incoming frame of this length.
     *
     * @param awaited says whether consensus is waiting for this peer's block
     * @param granted runs if the lease had to wait, once it is held
     */
    public Lease requestFrameLease(
        long length, long bytes, BooleanSupplier awaited, Runnable granted) {
      Use use = kind == Kind.CONNECTION ? Use.FRAME : Use.TUNNELED_FRAME;
      Lease lease = new Lease(this, use, bytes, new Object());
      lease.blamedBytes = 2 * length;
      return request(lease, awaited, granted);
    }

    /** Requests memory for a large response that this node is about to build. */
    public Lease requestAnswerLease(long bytes, Runnable granted) {
      Lease lease = new Lease(this, Use.ANSWER, bytes, new Object());
      lease.awaitsPeer = false;
      return request(lease, () -> false, granted);
    }

    private Lease request(Lease lease, BooleanSupplier awaited, Runnable granted) {
      if (lease.bytes > lease.part.size.leases()) {
        throw new UnsafeState(
            lenientFormat(
                "A frame needs %s bytes, which is more than the whole budget", lease.bytes));
      }
      updateAndRunCallbacks(
          () -> {
            if (!closed) {
              lease.awaited = awaited;
              lease.part.waiting.add(lease);
              lease.part.grantWaitingLeases();
              lease.granted = granted;
            }
          });
      return lease;
    }

    /** Returns whether a response fits for which nothing was reserved. */
    public boolean hasRoomForAnswer(long bytes) {
      synchronized (PeerMemory.this) {
        Part part = share.part;
        return part.isWithinQuota(share.owner, Use.ANSWER, bytes)
            && part.leasedBytes(any -> true) + bytes
                <= part.size.leases() - part.consensusBytes / 2;
      }
    }

    /**
     * Charges a queued response, after {@link #requestAnswerLease} or {@link #hasRoomForAnswer}.
     */
    public Lease chargeQueuedAnswer(long bytes) {
      return grantImmediately(new Lease(this, Use.ANSWER, bytes, new Object()));
    }

    /** Charges a queued block. The same {@code frame} object counts once for all connections. */
    public Lease chargeQueuedBlock(Object frame, long bytes) {
      return grantImmediately(new Lease(this, Use.SENT_BLOCK, bytes, frame));
    }

    private Lease grantImmediately(Lease lease) {
      updateAndRunCallbacks(
          () -> {
            if (!closed) {
              lease.part.evictSlowReadersOverLimit(lease);
            }
            if (!closed) {
              lease.part.grantLease(lease);
            }
          });
      return lease;
    }

    /**
     * Evicts this holder if it has a lease for which another connection of its owner waits. Call it
     * while the peer is silent, so that a frozen machine does not hold up its siblings.
     */
    public void evictIfBlockingItsOwner() {
      updateAndRunCallbacks(
          () -> {
            if (trusted
                .leasesWaitingOnPeer()
                .anyMatch(lease -> lease.holder == this && trusted.blocksItsOwner(lease))) {
              evict();
              trusted.grantWaitingLeases();
            }
          });
    }

    /** Returns whether the owner is among the {@link PeerMemory#exhaustedValidators} validators. */
    public boolean hasExhaustedShare() {
      synchronized (PeerMemory.this) {
        return exhaustedMillis.containsKey(share.owner);
      }
    }

    /** Returns whether this holder was closed or evicted. It must then take no more memory. */
    public boolean isClosed() {
      return closed;
    }

    /** Frees all memory but that of messages which actors have yet to handle. */
    public void close() {
      updateAndRunCallbacks(
          () -> {
            free();
            trusted.grantWaitingLeases();
            untrusted.grantWaitingLeases();
          });
    }

    private void free() {
      if (!closed) {
        closed = true;
        share.holders.remove(this);
        share.addAndEnforceLimit(-buffered);
        for (Part part : List.of(trusted, untrusted)) {
          part.waiting.removeIf(lease -> lease.holder == this);
          part.leasesWaitingOnPeer()
              .filter(lease -> lease.holder == this)
              .toList()
              .forEach(Lease::removeFromBudget);
        }
      }
    }

    private void evictAndRecordExhaustedShare() {
      if (kind != Kind.TUNNEL) {
        recordExhaustedShare(share.owner);
      }
      evict();
    }

    private void evict() {
      free();
      callbacks.add(evict);
    }
  }

  /** Granted or requested memory for one large frame. Releasing it twice has no effect. */
  public final class Lease {
    private final Holder holder;
    private final Part part;
    private final CostOwner owner;
    private final long bytes;
    private final Object content;
    private Use use;
    private BooleanSupplier awaited = () -> false;
    private Runnable granted = () -> {};
    private boolean awaitsPeer = true;
    private long sinceMillis;

    /** Leaves out the room for a frame's worst shape, which is no fault of an honest sender. */
    private long blamedBytes;

    private Lease(Holder holder, Use use, long bytes, Object content) {
      this.holder = holder;
      this.part = holder.share.part;
      this.owner = holder.share.owner;
      this.use = use;
      this.bytes = bytes;
      this.blamedBytes = bytes;
      this.content = content;
    }

    public boolean isHeld() {
      synchronized (PeerMemory.this) {
        return part.held.contains(this);
      }
    }

    /** Records that the frame has arrived. From now on, the peer is not to blame for any delay. */
    public void markArrived() {
      synchronized (PeerMemory.this) {
        if (awaitsPeer && isHeld()) {
          part.addHeldMillis(owner, clock.millis() - sinceMillis);
        }
        awaitsPeer = false;
      }
    }

    public void release() {
      updateAndRunCallbacks(
          () -> {
            removeFromBudget();
            part.grantWaitingLeases();
          });
    }

    private boolean isAwaitedByConsensus() {
      return use == Use.AWAITED_BLOCK && awaited.getAsBoolean();
    }

    private boolean isOverdue() {
      return clock.millis() - sinceMillis > use.graceMillis();
    }

    private void removeFromBudget() {
      markArrived();
      part.held.remove(this);
      part.waiting.remove(this);
    }
  }

  /** The buffers and small frames of one owner. */
  private static final class Share {
    final Part part;
    final CostOwner owner;
    final Set<Holder> holders = new LinkedHashSet<>();
    long bytes;

    Share(Part part, CostOwner owner) {
      this.part = part;
      this.owner = owner;
    }

    void addAndEnforceLimit(long more) {
      bytes += more;
      part.sharedBytes += more;
      if (more > 0) {
        while (bytes > part.sharesLimit() / 2 && !holders.isEmpty()) {
          evictLargestHolder();
        }
        part.evictUntilSharesFit();
      } else if (bytes == 0 && holders.isEmpty()) {
        part.shares.remove(owner, this);
      }
    }

    void evictLargestHolder() {
      Collections.max(
              holders,
              Comparator.comparing((Holder one) -> one.kind == Kind.TUNNEL && one.buffered > 0)
                  .thenComparingLong(one -> one.buffered))
          .evictAndRecordExhaustedShare();
    }
  }

  /** The memory of the trusted peers, or that of the untrusted peers. */
  private final class Part {
    final Size size;
    final long reservedBytes;
    final long consensusBytes;
    final Map<CostOwner, Share> shares = new LinkedHashMap<>();
    final Set<Lease> waiting = new LinkedHashSet<>();

    /** The granted leases, oldest first. */
    final Set<Lease> held = new LinkedHashSet<>();

    /** How long each account, and each group of accounts, has recently made leases last. */
    final Map<Object, Long> heldMillis = new HashMap<>();

    long sharedBytes;

    Part(Size size, long reservedBytes, long consensusBytes) {
      this.size = size;
      this.reservedBytes = reservedBytes;
      this.consensusBytes = consensusBytes;
    }

    long sharesLimit() {
      return Math.max(size.shares(), shares.size() * reservedBytes);
    }

    void evictUntilSharesFit() {
      while (sharedBytes > sharesLimit()) {
        Optional<Share> largest =
            shares.values().stream()
                .filter(share -> share.bytes > reservedBytes && !share.holders.isEmpty())
                .max(Comparator.comparingLong(share -> share.bytes));
        if (largest.isEmpty()) {
          return;
        }
        largest.get().evictLargestHolder();
      }
    }

    long leasedBytes(Predicate<Lease> counted) {
      return sumHeldBytes(counted, lease -> lease.bytes);
    }

    long sumHeldBytes(Predicate<Lease> counted, ToLongFunction<Lease> bytes) {
      Set<Object> seen = Sets.newIdentityHashSet();
      long sum = 0;
      for (Lease lease : held) {
        sum += counted.test(lease) && seen.add(lease.content) ? bytes.applyAsLong(lease) : 0;
      }
      return sum;
    }

    /** An untrusted owner is an address, which many peers may share, so it has no quota. */
    boolean isWithinQuota(CostOwner owner, Use use, long bytes) {
      long has = leasedBytes(lease -> lease.use == use && lease.owner.equals(owner));
      return this == untrusted || has == 0 || has + bytes <= PROPOSAL_BYTES;
    }

    boolean blocksItsOwner(Lease lease) {
      return waiting.stream()
          .anyMatch(
              next ->
                  next.holder != lease.holder
                      && next.owner.equals(lease.owner)
                      && next.use == lease.use);
    }

    /** Returns the leases that wait for their peer to send or to read, oldest first. */
    Stream<Lease> leasesWaitingOnPeer() {
      return held.stream().filter(lease -> lease.awaitsPeer);
    }

    /** Evicts an owner's slowest connections, so that it leaves at most four full blocks unread. */
    void evictSlowReadersOverLimit(Lease next) {
      Predicate<Lease> unread =
          lease ->
              lease.awaitsPeer
                  && lease.use == next.use
                  && lease.content != next.content
                  && (this == untrusted
                      ? lease.holder == next.holder
                      : lease.owner.equals(next.owner));
      for (Lease lease : leasesWaitingOnPeer().filter(unread).toList()) {
        if (!lease.holder.closed && leasedBytes(unread) + next.bytes > CONSENSUS_BYTES) {
          lease.holder.evictAndRecordExhaustedShare();
        }
      }
    }

    /**
     * Returns the oldest slow lease of the owner that holds the most. Peers split a shared block.
     */
    Optional<Lease> findEvictionCandidate(Predicate<Lease> among) {
      Map<Object, Integer> sharers = new IdentityHashMap<>();
      held.forEach(lease -> sharers.merge(lease.content, 1, Integer::sum));
      Map<CostOwner, Long> bytes = new HashMap<>();
      leasesWaitingOnPeer()
          .forEach(
              lease ->
                  bytes.merge(
                      lease.owner,
                      lease.bytes / sharers.getOrDefault(lease.content, 1),
                      Long::sum));
      return leasesWaitingOnPeer()
          .filter(lease -> !lease.holder.closed)
          .filter(among)
          .max(Comparator.comparing(lease -> bytes.getOrDefault(lease.owner, 0L)));
    }

    /** An owner within its quota is merely slow, and is not reported. */
    void evict(Lease slow) {
      if (sumHeldBytes(lease -> lease.owner.equals(slow.owner), lease -> lease.blamedBytes)
          > PROPOSAL_BYTES) {
        recordExhaustedShare(slow.owner);
      }
      slow.holder.evict();
    }

    void grantLease(Lease lease) {
      waiting.remove(lease);
      held.add(lease);
      lease.sinceMillis = clock.millis();
      addHeldMillis(lease.owner, 1);
      callbacks.add(lease.granted);
      while (lease.use.isForConsensus() && leasedBytes(any -> true) > size.leases()) {
        Optional<Lease> victim =
            findEvictionCandidate(
                other -> other.content != lease.content && !other.isAwaitedByConsensus());
        if (victim.isEmpty()) {
          return;
        }
        evict(victim.get());
      }
    }

    void addHeldMillis(CostOwner owner, long millis) {
      heldMillis.merge(owner.account().group(), millis, Long::sum);
      heldMillis.merge(owner.account(), millis, Long::sum);
    }

    /** Grants the leases that may start now. Returns whether another one lacks nothing but room. */
    boolean grantWaitingLeases() {
      if (waiting.isEmpty()) {
        return false;
      }
      for (Lease lease : List.copyOf(waiting)) {
        if (lease.bytes <= consensusBytes
            && lease.awaited.getAsBoolean()
            && !lease.holder.closed
            && isWithinQuota(lease.owner, Use.AWAITED_BLOCK, lease.bytes)) {
          lease.use = Use.AWAITED_BLOCK;
          grantLease(lease);
        }
      }
      Optional<Lease> next = findNextWaitingLease();
      while (next.filter(this::fits).isPresent()) {
        grantLease(next.get());
        next = findNextWaitingLease();
      }
      return next.isPresent();
    }

    /** The owner that has held leases for the shortest time goes first. */
    Optional<Lease> findNextWaitingLease() {
      return waiting.stream()
          .sorted(
              Comparator.comparing(
                      (Lease one) -> heldMillis.getOrDefault(one.owner.account().group(), 0L))
                  .thenComparing(one -> heldMillis.getOrDefault(one.owner.account(), 0L)))
          .filter(one -> isWithinQuota(one.owner, one.use, one.bytes))
          .findFirst();
    }

    boolean fits(Lease lease) {
      long ordinary = leasedBytes(other -> !other.use.isForConsensus());
      return leasedBytes(any -> true) + lease.bytes <= size.leases()
          && (ordinary == 0 || ordinary + lease.bytes <= size.leases() - consensusBytes);
    }

    void tick(boolean halves) {
      if (halves) {
        heldMillis.replaceAll((account, millis) -> millis / 2);
        heldMillis.values().removeIf(millis -> millis == 0);
      }
      if (grantWaitingLeases()) {
        findEvictionCandidate(lease -> !lease.use.isForConsensus() || lease.isOverdue())
            .filter(Lease::isOverdue)
            .ifPresent(this::evict);
      }
    }
  }
}
