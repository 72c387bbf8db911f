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
 * Where this node's chains are, and the heights that the other validators have told it since it
 * began. A validator whose database forgot what it signed learns from them where that may have
 * been. Safe for many threads.
 */
public final class MemberHeights {
  /** A peer tells its height every second at least. */
  private static final Duration SILENCE = Duration.ofSeconds(3);

  private record Told(long height, long atMillis) {}

  private static final class Heard {
    private Committee committee = Committee.EMPTY;
    private long stored;
    private long lastSigned = Long.MAX_VALUE;
    private final Map<PublicKey, Told> told = new HashMap<>();
  }

  private final MonotonicClock clock;
  private final Map<ChainId, Heard> chains = new LinkedHashMap<>();
  private long blockMillis;
  private long gapMillis;
  private CompletableFuture<Boolean> lull = new CompletableFuture<>();

  public MemberHeights(MonotonicClock clock) {
    this.clock = clock;
  }

  /** This node stores the block at a height; {@code next}: the committee after it. */
  public synchronized void stored(ChainId id, Committee next, long height) {
    Heard chain = chains.computeIfAbsent(id, unknown -> new Heard());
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

  /** A validator has told the height of its newest block. */
  public synchronized void heard(ChainId id, PublicKey member, long height) {
    Heard chain = chains.get(id);
    if (chain != null && chain.committee.contains(member)) {
      chain.told.put(member, new Told(height, clock.millis()));
      bound(chain);
    }
  }

  /**
   * Members of more than two thirds of the weight have told their newest block, and this node
   * stores it. One of them is honest and was there when the block before this validator's last
   * signature was certified, so that signature is not above the height after the one they work on.
   * A member that tells of blocks that nobody has does not count.
   */
  private static void bound(Heard chain) {
    if (chain.lastSigned != Long.MAX_VALUE || chain.committee.isEmpty()) {
      return;
    }
    List<Long> shown =
        chain.told.entrySet().stream()
            .filter(told -> chain.committee.contains(told.getKey()))
            .map(told -> told.getValue().height())
            .filter(height -> height <= chain.stored)
            .toList();
    if (Quorum.agreement(shown.size(), chain.committee.size())) {
      long working = Collections.max(shown) + 1;
      chain.lastSigned = working + 1;
    }
  }

  /**
   * For each chain, a height above which a validator has signed nothing before this node began.
   * Empty until the others have decided that height without it: it could sign nothing sooner, and
   * only these blocks show that it has not left for a successor.
   *
   * @param newest the chains that have no successor as far as this node knows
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

  /** The height of each open chain. */
  public synchronized Map<ChainId, Long> heights() {
    Map<ChainId, Long> heights = new LinkedHashMap<>();
    chains.forEach((id, chain) -> heights.put(id, chain.stored));
    return heights;
  }

  /** How many others this node hears on the chains of a validator; empty while none is open. */
  public synchronized Optional<Integer> hears(PublicKey validator) {
    long since = clock.millis() - SILENCE.toMillis();
    List<Heard> own =
        chains.values().stream().filter(chain -> chain.committee.contains(validator)).toList();
    long heard =
        own.stream()
            .flatMap(chain -> chain.told.entrySet().stream())
            .filter(told -> told.getValue().atMillis() >= since && !told.getKey().equals(validator))
            .map(Map.Entry::getKey)
            .distinct()
            .count();
    return own.isEmpty() ? Optional.empty() : Optional.of((int) heard);
  }

  /**
   * Completes when the longest time without votes is likely to begin. The blocks of two chains
   * alternate, so the longer gap follows the shorter one.
   */
  public synchronized CompletableFuture<Boolean> nextLull() {
    return lull.copy();
  }
}
