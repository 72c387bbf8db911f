package org.alphadelta.node.chain.monitor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.ValidatorKeys;

/**
 * Tracks this node's height on each chain, and when each other validator has last announced its
 * own. Thread-safe.
 */
public final class MemberHeights {

  /** Announcements on Alpha are at most 1.5 s apart. */
  private static final Duration NOTABLE_SILENCE = Duration.ofSeconds(2);

  /**
   * The other validators from which nothing arrives, if the rest are no quorum.
   *
   * @param millis the time since the last of them was heard
   */
  public record Silence(List<PublicKey> validators, int others, long millis) {}

  private static final class ChainHeights {
    private Committee committee = Committee.EMPTY;
    private long stored;

    private final Map<PublicKey, Long> announcedMillis = new HashMap<>();
    private long storedMillis;
    private boolean hasPeersBehind;

    private boolean hasMember(ValidatorKeys validator) {
      return validator.keyIn(committee).isPresent();
    }

    private boolean isKeyOf(ValidatorKeys validator, PublicKey key) {
      return validator.keyIn(committee).equals(Optional.of(key));
    }

    private Optional<Silence> findSilenceThatBreaksQuorum(ValidatorKeys validator, long nowMillis) {
      List<PublicKey> silent = new ArrayList<>();
      long shortest = Long.MAX_VALUE;
      for (PublicKey key : committee.keys()) {
        Long last = announcedMillis.get(key);
        long millis = last == null ? Long.MAX_VALUE : nowMillis - last;
        if (millis >= NOTABLE_SILENCE.toMillis() && !isKeyOf(validator, key)) {
          silent.add(key);
          shortest = Math.min(shortest, millis);
        }
      }
      return shortest == Long.MAX_VALUE
              || Quorum.isConsensusQuorum(committee.size() - silent.size(), committee.size())
          ? Optional.empty()
          : Optional.of(new Silence(silent, committee.size() - 1, shortest));
    }
  }

  private final MonotonicClock clock;
  private final Map<ChainId, ChainHeights> chains = new LinkedHashMap<>();

  public MemberHeights(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Returns for how long this node has had a block, or 0 if that is not its newest block. */
  public synchronized long headAgeMillis(ChainId id, long height) {
    ChainHeights chain = chains.get(id);
    return chain != null && chain.stored == height ? clock.millis() - chain.storedMillis : 0;
  }

  /**
   * Records that this node has stored the block at a height. {@code next} is the committee of the
   * following height.
   */
  public synchronized void recordStoredBlock(ChainId id, Committee next, long height) {
    ChainHeights chain = chains.computeIfAbsent(id, unknown -> new ChainHeights());
    if (!next.equals(chain.committee)) {

      chain.announcedMillis.keySet().removeIf(member -> !next.contains(member));
    }
    chain.committee = next;
    chain.stored = height;

    chain.storedMillis = clock.millis();
  }

  /** Records whether a connected peer has not announced a chain's newest block yet. */
  public synchronized void recordPeersBehind(ChainId id, boolean hasPeersBehind) {
    ChainHeights chain = chains.get(id);
    if (chain != null) {
      chain.hasPeersBehind = hasPeersBehind;
    }
  }

  /** Returns whether a connected peer may still need a block of the newest chains. */
  public synchronized boolean hasPeersBehind() {
    return newestChains().values().stream().anyMatch(chain -> chain.hasPeersBehind);
  }

  /** Returns the monotonic time by which the blocks are tracked. */
  public long nowMillis() {
    return clock.millis();
  }

  /** Records that a validator has announced its height. */
  public synchronized void recordAnnouncement(ChainId id, PublicKey member) {
    ChainHeights chain = chains.get(id);
    if (chain != null && chain.committee.contains(member)) {
      chain.announcedMillis.put(member, clock.millis());
    }
  }

  /**
   * Returns the silence on the newest Alpha that leaves this validator without a quorum. Returns
   * empty if none of the silent validators was ever heard there, as just after a start.
   */
  public synchronized Optional<Silence> findSilenceThatBreaksQuorum(ValidatorKeys validator) {
    return newestChains().entrySet().stream()
        .filter(
            one -> one.getKey().kind() == ChainKind.ALPHA && one.getValue().hasMember(validator))
        .findFirst()
        .flatMap(alpha -> alpha.getValue().findSilenceThatBreaksQuorum(validator, clock.millis()));
  }

  /** Returns the open chains that no other open chain has replaced in an upgrade. */
  private Map<ChainId, ChainHeights> newestChains() {
    Map<ChainId, ChainHeights> newest = new LinkedHashMap<>(chains);
    newest.keySet().removeIf(id -> chains.keySet().stream().anyMatch(o -> o.isLaterThan(id)));
    return newest;
  }
}
