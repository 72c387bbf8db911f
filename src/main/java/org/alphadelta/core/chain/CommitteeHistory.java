package org.alphadelta.core.chain;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;

/**
 * The committee of every height of one chain, as far as it is known. Values are immutable.
 *
 * @param founders the committee in the genesis
 * @param successors each later committee, by the last height of the committee before it
 * @param departed the last height of every key that has left. Such a key never returns.
 */
public record CommitteeHistory(
    Committee founders,
    NavigableMap<Long, Committee> successors,
    NavigableMap<PublicKey, Long> departed) {
  /** Returns the history of a chain whose committee has not changed. */
  public static CommitteeHistory of(Committee founders) {
    return new CommitteeHistory(
        founders, Collections.emptyNavigableMap(), Collections.emptyNavigableMap());
  }

  /**
   * Returns the history in which block {@code lastHeight} passes the chain to {@code next}.
   *
   * @throws IllegalArgumentException if that block is not above all earlier changes
   */
  public CommitteeHistory withChange(long lastHeight, Committee next) {
    if (lastHeight <= lastChangeHeight()) {
      throw new IllegalArgumentException(
          "a committee change at height "
              + lastHeight
              + " cannot follow one at height "
              + lastChangeHeight());
    }
    NavigableMap<Long, Committee> later = new TreeMap<>(successors);
    later.put(lastHeight, next);
    NavigableMap<PublicKey, Long> gone = new TreeMap<>(departed);
    current().keys().stream()
        .filter(key -> !next.contains(key))
        .forEach(key -> gone.put(key, lastHeight));
    return new CommitteeHistory(
        founders,
        Collections.unmodifiableNavigableMap(later),
        Collections.unmodifiableNavigableMap(gone));
  }

  /** Returns the history without the changes in blocks at or above a height. */
  public CommitteeHistory withoutChangesFrom(long height) {
    NavigableMap<PublicKey, Long> gone = new TreeMap<>(departed);
    gone.values().removeIf(last -> last >= height);
    return new CommitteeHistory(
        founders, successors.headMap(height, false), Collections.unmodifiableNavigableMap(gone));
  }

  /** Returns the committee that signs a height, assuming that no unknown change comes before. */
  public Committee at(long height) {
    Map.Entry<Long, Committee> change = successors.lowerEntry(height);
    return change == null ? founders : change.getValue();
  }

  /** Returns the committee that signs a height and all later committees, oldest first. */
  public List<Committee> committeesFrom(long height) {
    return Stream.concat(Stream.of(at(height)), successors.tailMap(height).values().stream())
        .toList();
  }

  public Committee current() {
    return at(Long.MAX_VALUE);
  }

  /** Returns the height of the newest block that changed the committee, or 0 if none did. */
  public long lastChangeHeight() {
    return successors.isEmpty() ? 0 : successors.lastKey();
  }

  /** Returns the height of the first block above {@code height} that changes the committee. */
  public OptionalLong nextChangeAfter(long height) {
    Long next = successors.higherKey(height);
    return next == null ? OptionalLong.empty() : OptionalLong.of(next);
  }

  /** Returns the last height before a current member joined with this key, or 0 for a founder. */
  public long heightBeforeJoining(PublicKey key) {
    long last = lastChangeHeight();
    while (last > 0 && at(last).contains(key)) {
      Long earlier = successors.lowerKey(last);
      last = earlier == null ? 0 : earlier;
    }
    return last;
  }

  /** Returns the last height that a key may sign, or empty if the key has not left. */
  public OptionalLong lastHeightOf(PublicKey key) {
    Long last = departed.get(key);
    return last == null ? OptionalLong.empty() : OptionalLong.of(last);
  }
}
