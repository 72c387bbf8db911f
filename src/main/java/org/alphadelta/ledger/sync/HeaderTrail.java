package org.alphadelta.ledger.sync;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Header;

/**
 * Proves the hashes of the blocks below a checkpoint, by following {@link Header#previous}
 * backwards from it. No signature is involved, so keys that have left have no say. Not thread-safe.
 *
 * <p>The trail keeps one hash for each page of {@link HeaderRange#MAX_COUNT} headers, and all
 * hashes of the latest page. A caller that moves forward therefore fetches each page a second time.
 *
 * <p>The peer that supplied the last page first is asked for the next one. After each {@link
 * #HEDGE_MILLIS} without that page, twice as many further peers are asked, round-robin with new
 * peers last. A peer can thus stay in the lead only by being fast.
 *
 * @param <P> a connection; a peer that reconnects counts as a new peer
 */
public final class HeaderTrail<P> {
  /** The rejection code for a block that has another hash than the trail proves. */
  public static final String NOT_ANCESTOR = "not-ancestor";

  static final long HEDGE_MILLIS = 250;

  /** The time after which a peer that has not responded may be asked again. */
  static final long ANSWER_MILLIS = 10_000;

  /** The time after which a peer that lacked a range may be asked again. */
  static final long REST_MILLIS = 1_000;

  private static final int MAX_FAN_OUT = 32;

  /** A request to send to {@code peer}. */
  public record Ask<P>(P peer, HeaderRange range) {}

  /** A peer's latest request. {@code lacked} is true once it has responded without headers. */
  private record Request(HeaderRange range, long sentMillis, boolean lacked) {
    boolean isOver(long nowMillis) {
      return nowMillis - sentMillis >= (lacked ? REST_MILLIS : ANSWER_MILLIS);
    }
  }

  private final ChainId chain;

  /** The checkpoint, and the lowest hash that each page has proven, by height. */
  private final NavigableMap<Long, Hash> marks = new TreeMap<>();

  private final Map<Long, Hash> page = new TreeMap<>();

  /** The peers in the order in which they are asked. */
  private final SequencedSet<P> queue = new LinkedHashSet<>();

  private final Map<P, Request> requests = new LinkedHashMap<>();
  private Optional<Long> goal = Optional.empty();
  private int fanOut = 1;

  public HeaderTrail(ChainId chain) {
    this.chain = chain;
  }

  /**
   * Returns the hash of the checkpoint's ancestor at a height, if it is proven. Otherwise that
   * height replaces the goal of {@link #due}. Another checkpoint than in the last call starts a new
   * trail.
   *
   * @param height from 0, for the genesis, to the checkpoint's height
   */
  public Optional<Hash> hashAt(long height, Anchor checkpoint) {
    checkArgument(height >= 0 && height <= checkpoint.height(), "no ancestor at height %s", height);
    if (!Map.entry(checkpoint.height(), checkpoint.hash()).equals(marks.lastEntry())) {
      clear();
      marks.put(checkpoint.height(), checkpoint.hash());
    }
    Optional<Hash> hash = proven(height);
    if (hash.isEmpty()) {
      goal = Optional.of(height);
    }
    return hash;
  }

  /** Returns the rejection of a header whose hash is not that of {@link #hashAt}. */
  public static Rejection notAncestor(Header header, Anchor checkpoint) {
    return Rejection.of(
        NOT_ANCESTOR,
        "Block "
            + header.height()
            + " of "
            + header.chain()
            + " does not lead to the known block "
            + checkpoint.height()
            + ".");
  }

  private Optional<Hash> proven(long height) {
    return Optional.ofNullable(marks.get(height)).or(() -> Optional.ofNullable(page.get(height)));
  }

  /** Forgets the checkpoint and the goal. */
  public void clear() {
    marks.clear();
    page.clear();
    goal = Optional.empty();
  }

  /** Returns the headers that the goal needs next. The result changes whenever the trail grows. */
  public Optional<HeaderRange> missing() {
    return goal.map(
        height -> {
          Map.Entry<Long, Hash> top = Objects.requireNonNull(marks.higherEntry(height));
          int count = (int) Math.min(HeaderRange.MAX_COUNT, top.getKey() - height);
          return new HeaderRange(chain, new Anchor(top.getKey(), top.getValue()), count);
        });
  }

  /** Returns the requests to send now. Call it periodically and after each response. */
  public List<Ask<P>> due(Collection<P> peers, long nowMillis) {
    Optional<HeaderRange> range = missing();
    if (range.isEmpty() || isAwaited(range.get(), nowMillis)) {
      return List.of();
    }
    queue.addAll(peers);
    List<P> chosen =
        queue.stream()
            .filter(peer -> peers.contains(peer) && isIdle(peer, nowMillis))
            .limit(fanOut)
            .toList();
    for (P peer : chosen) {
      queue.addLast(peer);
      requests.put(peer, new Request(range.get(), nowMillis, false));
    }
    fanOut = Math.min(MAX_FAN_OUT, fanOut + chosen.size());
    return chosen.stream().map(peer -> new Ask<>(peer, range.get())).toList();
  }

  private boolean isAwaited(HeaderRange range, long nowMillis) {
    return requests.values().stream()
        .anyMatch(
            one ->
                !one.lacked()
                    && one.range().equals(range)
                    && nowMillis - one.sentMillis() < HEDGE_MILLIS);
  }

  private boolean isIdle(P peer, long nowMillis) {
    Request request = requests.get(peer);
    return request == null || request.isOver(nowMillis);
  }

  /**
   * Handles a response, and returns the reason to drop its sender. A peer may lack the range: it
   * may have started from a snapshot, or the checkpoint may be forged. A response that this trail
   * has not requested is ignored.
   */
  public Optional<Rejection> take(P from, HeaderRange range, List<Header> headers) {
    Request request = requests.get(from);
    if (request == null || !request.range().equals(range)) {
      return Optional.empty();
    }
    Optional<Rejection> wrong = headers.isEmpty() ? Optional.empty() : range.check(headers);
    if (headers.isEmpty() || wrong.isPresent()) {
      requests.put(from, new Request(range, request.sentMillis(), true));
      return wrong;
    }
    requests.remove(from);
    if (missing().map(HeaderRange::top).equals(Optional.of(range.top()))) {
      extend(range.top().height(), headers);
      queue.addFirst(from);
      fanOut = 1;
    }
    return Optional.empty();
  }

  private void extend(long top, List<Header> headers) {
    page.clear();
    for (int i = 0; i < headers.size(); i++) {
      page.put(top - i - 1, headers.get(i).previous());
    }
    marks.put(top - headers.size(), headers.getLast().previous());
    goal = goal.filter(height -> proven(height).isEmpty());
  }

  public void left(P peer) {
    queue.remove(peer);
    requests.remove(peer);
  }
}
