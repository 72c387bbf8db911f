package org.alphadelta.actor.chain;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;

/**
 * Estimates how far this machine's clock is from the clocks that the connected committee members
 * announce. Block times cannot serve for this: they never go back, so they stay ahead of every
 * clock after a quorum's clocks were ahead. This class is not thread-safe.
 */
final class MemberClocks {
  /** The local time minus the announced time, by member, for the member's newest announcement. */
  private final Map<PublicKey, Long> aheadMillis = new HashMap<>();

  void announced(PublicKey member, long ahead) {
    aheadMillis.put(member, ahead);
  }

  void left(PublicKey member) {
    aheadMillis.remove(member);
  }

  /**
   * Returns the largest difference that most of the connected members confirm, if they are more
   * than a third of the committee. Byzantine members can therefore neither feign a difference nor,
   * while the others are connected, hide one. The result is negative for a clock that is behind,
   * and empty if no member has announced its clock.
   */
  Optional<Long> aheadMillis(Committee committee) {
    aheadMillis.keySet().removeIf(member -> !committee.contains(member));
    List<Long> sorted = aheadMillis.values().stream().sorted().toList();
    int witnesses = Math.max(committee.size() / 3, sorted.size() / 2) + 1;
    if (sorted.size() < witnesses) {
      return sorted.isEmpty() ? Optional.empty() : Optional.of(0L);
    }
    long atLeast = sorted.get(sorted.size() - witnesses);
    long atMost = sorted.get(witnesses - 1);
    return Optional.of(atLeast > 0 ? atLeast : Math.min(atMost, 0));
  }
}
