package org.alphadelta.actor.chain;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;

/**
 * Tracks this node's height on each chain, and the heights that other validators have announced
 * since this node started. Thread-safe.
 *
 * <p>A validator that runs on several machines records its signatures in a database. If that
 * database loses recent writes, the validator uses these heights to work out the highest height at
 * which it may already have signed.
 */
public final class MemberHeights {
  /**
   * The time without an announcement after which a validator counts as out of contact. Peers
   * announce their height at least once a second.
   */
  private static final Duration SILENCE = Duration.ofSeconds(3);

  private record Announced(long height, long atMillis) {}

  private static final class ChainHeights {
    private Committee committee = Committee.EMPTY;
    private long stored;
    private long lastSigned = Long.MAX_VALUE;
    private final Map<PublicKey, Announced> announced = new HashMap<>();
  }

  private final MonotonicClock clock;
  private final Map<ChainId, ChainHeights> chains = new LinkedHashMap<>();
  private long alphaIntervalMillis;
  private long blockMillis;
  private long gapMillis;
  private CompletableFuture<Boolean> lull = new CompletableFuture<>();

  public MemberHeights(MonotonicClock clock) {
    this.clock = clock;
  }

  /**
   * Records that this node has stored the block at a height. {@code next} is the committee of the
   * following height.
   */
  public synchronized void stored(ChainId id, Committee next, long height) {
    ChainHeights chain = chains.computeIfAbsent(id, unknown -> new ChainHeights());
    chain.committee = next;
    chain.stored = height;
    bound(chain);
    long gap = clock.millis() - blockMillis;
    if (gap <= gapMillis) {
      lull.complete(true);
      lull = new CompletableFuture<>();
    }
    blockMillis += gap;
    gapMillis = gap;
  }

  /** Records the block interval of a chain that this node has opened. */
  public synchronized void opened(ChainId id, long blockIntervalMillis) {
    if (id.kind() == ChainKind.ALPHA) {
      alphaIntervalMillis = blockIntervalMillis;
    }
  }

  /** Returns the block interval of the Alpha chain that was opened last, or 0 if none is open. */
  public synchronized long alphaIntervalMillis() {
    return alphaIntervalMillis;
  }

  /** Records the height that a validator has announced. */
  public synchronized void heard(ChainId id, PublicKey member, long height) {
    ChainHeights chain = chains.get(id);
    if (chain != null && chain.committee.contains(member)) {
      chain.announced.put(member, new Announced(height, clock.millis()));
      bound(chain);
    }
  }

  /**
   * Computes an upper bound on the heights at which this validator signed before this node started.
   * It needs height announcements from more than two thirds of the committee. An announcement above
   * this node's own height is unproven and is ignored.
   *
   * <p>Suppose that this validator last signed at height h. Then more than two thirds of the
   * committee had precommitted block h - 1. At least one of them is honest and among the
   * announcers, and its announced height is at least h - 2. The bound is therefore the highest
   * announced height plus two.
   */
  private static void bound(ChainHeights chain) {
    if (chain.lastSigned != Long.MAX_VALUE || chain.committee.isEmpty()) {
      return;
    }
    List<Long> shown =
        chain.announced.entrySet().stream()
            .filter(announced -> chain.committee.contains(announced.getKey()))
            .map(announced -> announced.getValue().height())
            .filter(height -> height <= chain.stored)
            .toList();
    if (Quorum.agreement(shown.size(), chain.committee.size())) {
      long working = Collections.max(shown) + 1;
      chain.lastSigned = working + 1;
    }
  }

  /**
   * Returns, for each chain, an upper bound on the heights at which the validator signed before
   * this node started. The validator can safely sign above these bounds even if it has lost the
   * record of its signatures.
   *
   * <p>The result is empty until this node has stored the blocks up to each bound. Only those
   * blocks prove that the validator has not left the chain through an upgrade.
   *
   * @param newest the chains that no known upgrade has replaced
   */
  public synchronized Optional<Map<ChainId, Long>> lastSigned(
      PublicKey validator, List<ChainId> newest) {
    Map<ChainId, Long> last = new LinkedHashMap<>();
    chains.forEach(
        (id, chain) -> {
          if (chain.committee.contains(validator)
              ? chain.lastSigned <= chain.stored
              : !newest.contains(id)) {
            last.put(id, Math.min(chain.lastSigned, chain.stored));
          }
        });
    return last.size() == chains.size() && last.keySet().containsAll(newest)
        ? Optional.of(last)
        : Optional.empty();
  }

  /** Returns the height of each open chain. */
  public synchronized Map<ChainId, Long> heights() {
    Map<ChainId, Long> heights = new LinkedHashMap<>();
    chains.forEach((id, chain) -> heights.put(id, chain.stored));
    return heights;
  }

  /**
   * Returns how many other validators have recently announced their height on the chains whose
   * committee includes {@code validator}. Returns empty if no such chain is open.
   */
  public synchronized Optional<Integer> hears(PublicKey validator) {
    long since = clock.millis() - SILENCE.toMillis();
    List<ChainHeights> own =
        chains.values().stream().filter(chain -> chain.committee.contains(validator)).toList();
    long heard =
        own.stream()
            .flatMap(chain -> chain.announced.entrySet().stream())
            .filter(
                announced ->
                    announced.getValue().atMillis() >= since
                        && !announced.getKey().equals(validator))
            .map(Map.Entry::getKey)
            .distinct()
            .count();
    return own.isEmpty() ? Optional.empty() : Optional.of((int) heard);
  }

  /**
   * Returns a future that completes when a relatively long pause in this validator's voting is
   * likely to begin. A machine of a clustered validator waits for this before it hands signing to
   * another machine, so that few votes are missed.
   *
   * <p>Alpha and Delta blocks alternate, so the gaps between blocks tend to be short and long in
   * turn. The future completes at the end of a short gap.
   */
  public synchronized CompletableFuture<Boolean> nextLull() {
    return lull.copy();
  }
}
