package org.alphadelta.actor.chain;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.alphadelta.core.ChainId;
import org.alphadelta.core.Committee;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;

/**
 * The heights that the other validators have told this node since it began. A validator whose
 * database forgot what it signed learns from them where that may have been. Safe for many threads.
 */
public final class MemberHeights {
  private final Map<ChainId, Heard> chains = new HashMap<>();

  private static final class Heard {
    private Committee committee = Committee.EMPTY;
    private long stored;
    private final Map<PublicKey, Long> told = new HashMap<>();
  }

  /** This node stores the block at a height; {@code next}: the committee after it. */
  synchronized void stored(ChainId id, Committee next, long height) {
    Heard chain = chains.computeIfAbsent(id, unknown -> new Heard());
    chain.committee = next;
    chain.stored = height;
  }

  synchronized void heard(ChainId id, PublicKey member, long height) {
    chains.computeIfAbsent(id, unknown -> new Heard()).told.put(member, height);
  }

  /**
   * The highest height that any validator may have signed at: members of more than two thirds of
   * the weight have told their newest block, and this node stores it. One of them is honest and was
   * there when the block before this validator's last signature was certified, so that signature is
   * not above the next height. A member that tells of blocks that nobody has does not count.
   */
  public synchronized OptionalLong lastSigned(ChainId id) {
    Heard chain = chains.getOrDefault(id, new Heard());
    List<Long> shown =
        chain.told.entrySet().stream()
            .filter(told -> chain.committee.contains(told.getKey()))
            .map(Map.Entry::getValue)
            .filter(height -> height <= chain.stored)
            .toList();
    return !chain.committee.isEmpty() && Quorum.agreement(shown.size(), chain.committee.size())
        ? OptionalLong.of(shown.stream().mapToLong(Long::longValue).max().orElseThrow() + 2)
        : OptionalLong.empty();
  }
}
