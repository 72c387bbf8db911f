package org.alphadelta.core.chain;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Map;
import java.util.OptionalLong;
import org.alphadelta.core.PublicKey;
import org.pcollections.TreePMap;

/**
 * The committee of every height of one chain, as far as it is known. Values are immutable, and
 * share their structure with the history that they extend.
 *
 * @param founders the committee in the genesis
 * @param successors each later committee, by the last height of the committee before it
 * @param departed the last height of every key that has left. Such a key never returns.
 */
public record CommitteeHistory(
    Committee founders, TreePMap<Long, Committee> successors, TreePMap<PublicKey, Long> departed) {
  /** Returns the history of a chain whose committee has not changed. */
  public static CommitteeHistory of(Committee founders) {
    return new CommitteeHistory(founders, TreePMap.empty(), TreePMap.empty());
  }

  /**
   * Returns the history in which block {@code lastHeight} passes the chain to {@code next}.
   *
   * @throws IllegalArgumentException if that block is not above all earlier changes
   */
  public CommitteeHistory after(long lastHeight, Committee next) {
    checkArgument(
        lastHeight > lastChange(),
        "a committee change at height %s cannot follow one at height %s",
        lastHeight,
        lastChange());
    TreePMap<PublicKey, Long> gone = departed;
    for (PublicKey key : current().keys()) {
      gone = next.contains(key) ? gone : gone.plus(key, lastHeight);
    }
    return new CommitteeHistory(founders, successors.plus(lastHeight, next), gone);
  }

  /** Returns the committee that signs a height, assuming that no unknown change comes before. */
  public Committee at(long height) {
    Map.Entry<Long, Committee> change = successors.lowerEntry(height);
    return change == null ? founders : change.getValue();
  }

  /** Returns the newest committee. */
  public Committee current() {
    return at(Long.MAX_VALUE);
  }

  /** Returns the height of the newest block that changed the committee, or 0 if none did. */
  public long lastChange() {
    return successors.isEmpty() ? 0 : successors.lastKey();
  }

  /** Returns the height of the first block above {@code height} that changes the committee. */
  public OptionalLong nextChangeAfter(long height) {
    Long next = successors.higherKey(height);
    return next == null ? OptionalLong.empty() : OptionalLong.of(next);
  }

  /** Returns the last height before a current member joined with this key, or 0 for a founder. */
  public long joinedAfter(PublicKey key) {
    long last = lastChange();
    while (last > 0 && at(last).contains(key)) {
      Long earlier = successors.lowerKey(last);
      last = earlier == null ? 0 : earlier;
    }
    return last;
  }

  /** Returns the last height that a key may sign, or empty if the key has not left. */
  public OptionalLong leftAfter(PublicKey key) {
    Long last = departed.get(key);
    return last == null ? OptionalLong.empty() : OptionalLong.of(last);
  }
}
