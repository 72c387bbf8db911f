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
import org.alphadelta.core.chain.Committee;

/**
 * Tracks the local height of each chain and the heights that other validators have announced since
 * this node started. After a database rollback, a clustered validator uses them to bound the
 * heights at which it may already have signed. Thread-safe.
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

  /** Records the height that a validator has announced. */
  public synchronized void heard(ChainId id, PublicKey member, long height) {
    ChainHeights chain = chains.get(id);
    if (chain != null && chain.committee.contains(member)) {
      chain.announced.put(member, new Announced(height, clock.millis()));
      bound(chain);
    }
  }

  /**
   * Determines a height above which this validator cannot have signed before this node started.
   * This is possible once more than two thirds of the committee have announced heights that this
   * node has stored.
   *
   * <p>The announcers include an honest validator that helped to certify the block before this
   * validator's last signature. That signature is therefore at most one height above the highest
   * height that the announcers are working on. Announcements of blocks that this node does not have
   * are ignored.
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
   * Returns, for each chain, a height above which the validator signed nothing before this node
   * started.
   *
   * <p>The result is empty until the other validators have decided that height. The validator could
   * not sign earlier anyway, and only those blocks prove that it has not left for a successor
   * chain.
   *
   * @param newest the chains that have no known successor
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
   * Returns how many other validators have recently announced a height on this validator's chains,
   * or empty if none of those chains is open.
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
   * Returns a future that completes at the likely start of the longest pause between this
   * validator's votes. Alpha and Delta blocks alternate, so a short pause is followed by a long
   * one.
   */
  public synchronized CompletableFuture<Boolean> nextLull() {
    return lull.copy();
  }
}
