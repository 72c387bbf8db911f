package org.alphadelta.protocol.ledger.sync;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;

/**
 * Decides which peer to ask for missing blocks, and buffers the responses until they are applied.
 * The caller passes in the time and reports whether each batch was valid. Not thread-safe.
 *
 * <p>Peers can lie about their height (consensus rule 18), so a higher claim gives no priority.
 * Peers that claim to be ahead are asked round-robin, one at a time, with newly connected peers
 * last. A peer that responds slowly, or with many small batches, sits out rounds. Each peer thus
 * gets the same share of the time, not of the requests.
 *
 * <p>A peer that times out or sends useless blocks is suspended, with exponential backoff. A
 * suspended peer is asked only if no other peer that claims to be ahead can be asked.
 *
 * <p>A pending request holds up those to other peers, with two exceptions. A peer that has failed
 * since its last good blocks holds up only peers that still owe a response themselves, so that a
 * slow link is not flooded. And a peer that has got ahead since the request was sent waits for at
 * most {@link #HEDGE_MILLIS}. Otherwise a false claim would get every new block requested in
 * advance, and its sender could deliver each just before the timeout.
 *
 * <p>Committee members and configured peers are preferred, because an attacker can create any
 * number of other peers. Another peer is asked only if no preferred peer is available, and waiting
 * for its response never delays a request to a preferred peer.
 *
 * <p>While the blocks of one response are applied, a preferred peer is asked for the blocks after
 * them. This hides the round trip. The buffer holds at most two responses.
 *
 * <p>All connections of a validator have one turn, one suspension and one claim. Any other peer
 * that reconnects counts as a new peer.
 *
 * @param <P> a connection
 */
public final class BlockSync<P> {

  /**
   * How long a node that is one block behind waits for consensus before it requests the block from
   * peers. It counts from the last time that no peer claimed to be ahead. If it had to fetch its
   * last block, it counts from that block, because consensus messages may not reach it at all.
   */
  static final long PATIENCE_MILLIS = 400;

  static final long HEDGE_MILLIS = 300;
  static final long ANSWER_MILLIS = 3_000;
  static final long REST_MILLIS = 3_000;
  private static final int MAX_DOUBLINGS = 4;

  /** A response costs its sender one round for each such time, and for each further batch. */
  static final long ROUND_MILLIS = 20;

  /**
   * A timestamp that is earlier than all others. Zero cannot serve, because a monotonic clock may
   * be negative.
   */
  private static final long NEVER = Long.MIN_VALUE;

  /**
   * A peer that failed to deliver blocks is suspended, but is still asked if no other peer is
   * available. This is the minimum delay between the latest failure and such a request.
   */
  static final long PAUSE_MILLIS = 150;

  /**
   * A request to send to {@code peer}, for up to {@code count} blocks starting at height {@code
   * from}.
   */
  public record Ask<P>(P peer, long from, int count) {}

  /** Of {@code peers} peers, {@code pruned} are ahead but do not have this node's next block. */
  public record Gap(int pruned, int peers) {
    public static final Gap NONE = new Gap(0, 0);

    /** Returns whether most peers say so. A minority must not disguise a stalled chain. */
    public boolean isReportedByMostPeers() {
      return 2 * pruned > peers;
    }
  }

  /**
   * What block sync knows about one peer: its claimed height and its pending request.
   *
   * @param askedFrom the first height of the pending request, or 0 if there is none
   */
  private record PeerState(long claim, long askedFrom, long askedMillis) {}

  /** When the owner of some connections is asked next. */
  private static final class Standing {
    long turn;
    int failures;
    long suspendedUntilMillis = NEVER;

    Standing(long turn) {
      this.turn = turn;
    }
  }

  /** A buffered batch. {@code lastHeight} is the end of the response that contained it. */
  private record Offer<P>(BlockBatch batch, Optional<P> from, long lastHeight) {}

  /** A request that has not timed out. {@code claimants} were ahead when it was sent. */
  private record Pending<P>(long sentMillis, List<P> claimants) {}

  private final Predicate<PublicKey> own;
  private final Predicate<P> untrusted;
  private final Function<P, Object> owner;
  private final Map<Object, Standing> standings = new LinkedHashMap<>();
  private final Map<P, PeerState> states = new LinkedHashMap<>();

  /** The height that each peer has last said it does not have. */
  private final Map<P, Long> lacks = new LinkedHashMap<>();

  private final Deque<Offer<P>> offers = new ArrayDeque<>();
  private final Map<P, Pending<P>> pending = new LinkedHashMap<>();
  private boolean endsAtSplit;
  private boolean wasLastBlockFetched;
  private long turns;
  private long patientSinceMillis;
  private long silentUntilMillis;

  /**
   * Creates the sync state of one chain.
   *
   * @param own accepts this node's validator keys; syncing stops if one leaves in an upgrade
   * @param untrusted tests whether a peer is neither a committee member nor a configured peer
   * @param owner returns a connection's validator, or else the connection itself
   */
  public BlockSync(
      Predicate<PublicKey> own, Predicate<P> untrusted, Function<P, Object> owner, long nowMillis) {
    this.owner = owner;
    this.own = own;
    this.untrusted = untrusted;
    this.patientSinceMillis = nowMillis;
    this.silentUntilMillis = nowMillis;
  }

  public void onPeerJoined(P peer) {
    states.put(peer, new PeerState(0, 0, 0));
    long last = standings.values().stream().mapToLong(other -> other.turn).max().orElse(0);
    schedulingStateOf(peer).turn = Math.max(turns++, last + 1);
  }

  private Standing schedulingStateOf(P peer) {
    Object key = owner.apply(peer);
    return key.equals(peer) && !states.containsKey(peer)
        ? new Standing(turns)
        : standings.computeIfAbsent(key, first -> new Standing(turns++));
  }

  public void onPeerLeft(P peer) {
    // Hanging up just before the timeout must not spare a validator its suspension.
    Optional.ofNullable(pending.remove(peer))
        .ifPresent(request -> suspend(peer, request.sentMillis() + ANSWER_MILLIS));
    states.remove(peer);
    standings.remove(peer);
    lacks.remove(peer);
  }

  /** Returns the peers to notify when this node has a new block. */
  public List<P> peers() {
    return List.copyOf(states.keySet());
  }

  /** Returns the peers that have not claimed exactly this height. */
  public List<P> peersNotAt(long height) {
    return states.entrySet().stream()
        .filter(peer -> peer.getValue().claim() != height)
        .map(Map.Entry::getKey)
        .toList();
  }

  public boolean hasPeerBelow(long height) {
    return states.values().stream().anyMatch(peer -> peer.claim() < height);
  }

  public void onHeightClaimed(P peer, long height) {
    if (height < lacks.getOrDefault(peer, 0L)) {
      lacks.remove(peer); // it is not ahead after all
    }
    states.computeIfPresent(
        peer, (p, s) -> new PeerState(Math.max(s.claim(), height), s.askedFrom(), s.askedMillis()));
  }

  /**
   * Returns by how many blocks the trusted peers claim to be ahead. It takes the lower median of
   * their claims, so a minority that lies cannot inflate the result.
   */
  public long lagBlocks(ChainHead head) {
    long[] claims =
        states.entrySet().stream()
            .filter(peer -> !untrusted.test(peer.getKey()))
            .collect(
                Collectors.toMap(
                    peer -> owner.apply(peer.getKey()), peer -> peer.getValue().claim(), Math::max))
            .values()
            .stream()
            .mapToLong(Long::longValue)
            .sorted()
            .toArray();
    return claims.length == 0 || hasEndedByUpgrade(head)
        ? 0
        : Math.max(0, claims[(claims.length - 1) / 2] - head.height());
  }

  /**
   * Counts the peers that lack the next block. Untrusted peers count only if there is no other, and
   * never for a member: any untrusted peer could hide the outage of its committee.
   */
  public Gap countPeersLackingNextBlock(ChainHead head) {
    if (!lacks.containsValue(head.nextHeight()) || !offers.isEmpty()) {
      return Gap.NONE;
    }
    List<P> trusted = peers().stream().filter(untrusted.negate()).toList();
    boolean isMember = head.committee().keys().stream().anyMatch(own);
    List<P> counted = trusted.isEmpty() && !isMember ? peers() : trusted;
    long pruned =
        counted.stream()
            .filter(peer -> lacks.getOrDefault(peer, 0L) == head.nextHeight())
            .map(owner)
            .distinct()
            .count();
    return new Gap((int) pruned, (int) counted.stream().map(owner).distinct().count());
  }

  /**
   * Returns whether this node should stop syncing the chain. It stops if this validator, or the
   * whole committee, has left the chain in an upgrade.
   */
  public boolean hasEndedByUpgrade(ChainHead head) {
    return head.hasEnded() || head.leftInUpgrade(own) || (endsAtSplit && head.split().isPresent());
  }

  /** Sets whether syncing ends at the chain's split, whoever has left there. */
  public void setEndsAtSplit(boolean ends) {
    endsAtSplit = ends;
  }

  /**
   * Returns the block request to send to a peer now, if any. Call it periodically and after each
   * response, until it returns none.
   */
  public Optional<Ask<P>> takeDueRequest(ChainHead head, long nowMillis) {
    failTimedOutRequests(nowMillis);
    if (hasEndedByUpgrade(head) || !canBufferAnotherResponse(head)) {
      return Optional.empty();
    }
    long have = lastBufferedHeight(head);
    if (!wasLastBlockFetched && states.values().stream().allMatch(peer -> peer.claim() <= have)) {
      patientSinceMillis = nowMillis;
    }
    boolean patient = nowMillis - patientSinceMillis < PATIENCE_MILLIS;
    long above = have + (patient ? 1 : 0);
    List<P> claimants =
        states.entrySet().stream()
            .filter(e -> e.getValue().claim() > above)
            .map(Map.Entry::getKey)
            .toList();
    Optional<P> chosen =
        choosePeer(claimants, nowMillis).filter(peer -> offers.isEmpty() || !untrusted.test(peer));
    chosen.ifPresent(
        peer -> {
          states.computeIfPresent(peer, (p, s) -> new PeerState(s.claim(), have + 1, nowMillis));
          turns = Math.max(turns, schedulingStateOf(peer).turn + 1);
          schedulingStateOf(peer).turn = turns++;
          pending.put(peer, new Pending<>(nowMillis, claimants));
        });
    return chosen.map(peer -> new Ask<>(peer, have + 1, BlockBatch.MAX_BLOCKS));
  }

  /** Returns whether the buffer is empty, or holds only blocks of a single response. */
  private boolean canBufferAnotherResponse(ChainHead head) {
    return nextBatch(head).isEmpty()
        || (offers.getFirst().from().isPresent()
            && offers.getFirst().lastHeight() == lastBufferedHeight(head));
  }

  /** Returns the height that the chain will have when the buffered blocks are applied. */
  private long lastBufferedHeight(ChainHead head) {
    return offers.isEmpty() ? head.height() : offers.getLast().lastHeight();
  }

  private boolean isSuspended(P peer, long nowMillis) {
    return schedulingStateOf(peer).suspendedUntilMillis > nowMillis;
  }

  private boolean isHeldUp(P peer, long nowMillis) {
    return pending.entrySet().stream()
        .anyMatch(request -> holdsUp(request.getKey(), request.getValue(), peer, nowMillis));
  }

  private boolean holdsUp(P asked, Pending<P> request, P other, long nowMillis) {
    if (untrusted.test(asked) && !untrusted.test(other) && !isSuspended(other, nowMillis)) {
      return false;
    }
    if (schedulingStateOf(asked).failures > 0 && !awaits(other)) {
      return false;
    }
    return nowMillis - request.sentMillis() < HEDGE_MILLIS || request.claimants().contains(other);
  }

  private void failTimedOutRequests(long nowMillis) {
    for (Map.Entry<P, Pending<P>> request : List.copyOf(pending.entrySet())) {
      if (nowMillis - request.getValue().sentMillis() >= ANSWER_MILLIS) {
        pending.remove(request.getKey());
        onPeerFailed(request.getKey(), nowMillis);
      }
    }
  }

  private Optional<P> choosePeer(List<P> claimants, long nowMillis) {
    List<P> free =
        claimants.stream()
            .filter(peer -> !pending.containsKey(peer) && !isHeldUp(peer, nowMillis))
            .toList();
    Optional<P> awake =
        free.stream()
            .filter(peer -> !isSuspended(peer, nowMillis))
            .min(
                Comparator.<P, Boolean>comparing(untrusted::test)
                    .thenComparingLong(peer -> schedulingStateOf(peer).turn));
    if (awake.isPresent() || nowMillis < silentUntilMillis) {
      return awake;
    }
    return free.stream()
        .min(Comparator.comparingLong(peer -> schedulingStateOf(peer).suspendedUntilMillis));
  }

  /**
   * Returns whether this node has asked the peer for blocks and still awaits the response. If not,
   * blocks from that peer can be dropped without decoding them.
   */
  public boolean awaits(P peer) {
    return Optional.ofNullable(states.get(peer)).filter(s -> s.askedFrom() > 0).isPresent();
  }

  /**
   * Buffers the blocks that a peer sent in response to a request, even after the request timed out.
   * Blocks that were not requested, are not consecutive or lead to no certificate are dropped.
   *
   * @return the batches that were buffered
   */
  public List<BlockBatch> onResponse(
      P peer, List<CommittedBlock> blocks, ChainHead head, long nowMillis) {
    PeerState request = states.get(peer);
    if (request == null || request.askedFrom() == 0) {
      return List.of();
    }
    long from = request.askedFrom();
    states.put(peer, new PeerState(request.claim(), 0, 0));
    pending.remove(peer);
    if (from >= head.nextHeight() && consecutiveBatches(blocks, from).isEmpty()) {
      lacks.put(peer, from);
      states.put(peer, new PeerState(0, 0, 0));
      onPeerFailed(peer, nowMillis);
      return List.of();
    }
    List<BlockBatch> following =
        canBufferAnotherResponse(head)
            ? consecutiveBatches(blocks, lastBufferedHeight(head) + 1)
            : List.of();
    long waited = Math.min(nowMillis - request.askedMillis(), ANSWER_MILLIS);
    long rounds = waited / ROUND_MILLIS + Math.max(0, following.size() - 1);
    schedulingStateOf(peer).turn += rounds * states.size();
    following.forEach(
        batch -> offers.add(new Offer<>(batch, Optional.of(peer), following.getLast().height())));
    return following;
  }

  private static List<BlockBatch> consecutiveBatches(List<CommittedBlock> blocks, long next) {
    List<CommittedBlock> following = new ArrayList<>();
    for (CommittedBlock block : blocks) {
      if (block.block().height() == next + following.size()
          && following.size() < BlockBatch.MAX_BLOCKS) {
        following.add(block);
      }
    }
    return BlockBatch.splitAtCertificates(following);
  }

  /**
   * Buffers a block that this node's own consensus decided but that cannot be applied yet, such as
   * a Delta block whose Alpha block has not been executed. It replaces any buffered blocks from
   * peers.
   */
  public void bufferDecidedBlock(CertifiedBlock decided) {
    offers.clear();
    offers.add(new Offer<>(BlockBatch.of(decided), Optional.empty(), decided.block().height()));
  }

  /**
   * Returns the batch to apply next, which begins right after the head. It stays buffered until
   * {@link #onHeadAdvanced} or {@link #onBatchRejected} is called.
   */
  public Optional<BlockBatch> nextBatch(ChainHead head) {
    if (hasEndedByUpgrade(head)) {
      offers.clear();
    }
    while (!offers.isEmpty() && offers.peekFirst().batch().height() < head.nextHeight()) {
      offers.removeFirst();
    }
    return Optional.ofNullable(offers.peekFirst())
        .map(offer -> offer.batch().withoutBlocksUpTo(head.height()));
  }

  /**
   * Records that the chain has grown, whether by block sync or by consensus. {@code head} is the
   * new chain head.
   */
  public void onHeadAdvanced(ChainHead head, long nowMillis) {
    Optional<P> supplier =
        Optional.ofNullable(offers.peekFirst())
            .filter(offer -> offer.batch().height() == head.height())
            .flatMap(Offer::from);
    patientSinceMillis = nowMillis;
    wasLastBlockFetched = supplier.isPresent();
    supplier
        .map(this::schedulingStateOf)
        .ifPresent(
            helpful -> {
              helpful.failures = 0;
              helpful.suspendedUntilMillis = NEVER;
            });
    nextBatch(head);
  }

  /**
   * Records that the batch from {@link #nextBatch} was rejected. Returns the peer that sent it, if
   * any.
   */
  public Optional<P> onBatchRejected(long nowMillis) {
    Optional<P> from = Optional.ofNullable(offers.peekFirst()).flatMap(Offer::from);
    offers.clear();
    from.ifPresent(peer -> onPeerFailed(peer, nowMillis));
    return from;
  }

  private void onPeerFailed(P peer, long nowMillis) {
    suspend(peer, nowMillis);
    if (!owner.apply(peer).equals(peer)) { // the validator's other connections come first next time
      Optional.ofNullable(states.remove(peer)).ifPresent(state -> states.put(peer, state));
    }
    silentUntilMillis = nowMillis + PAUSE_MILLIS;
  }

  private void suspend(P peer, long fromMillis) {
    Standing standing = schedulingStateOf(peer);
    standing.suspendedUntilMillis =
        fromMillis + (REST_MILLIS << Math.min(standing.failures++, MAX_DOUBLINGS));
  }
}
