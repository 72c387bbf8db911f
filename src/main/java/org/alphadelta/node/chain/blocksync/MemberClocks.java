package org.alphadelta.node.chain.blocksync;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import com.google.common.math.LongMath;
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
  /** A member's clock may lose one millisecond in this many. NTP slews twenty times slower. */
  private static final int DRIFT = 100;

  /**
   * A machine's newest announcement.
   *
   * @param lagMillis the monotonic clock minus the member's clock, without the messages' delay
   * @param aheadMillis this machine's wall clock minus the member's clock
   */
  private record Sample(long announcedMillis, long ticksMillis, long lagMillis, long aheadMillis) {}

  /** The samples by validator key and node key. */
  private final Table<PublicKey, PublicKey, Sample> samples = HashBasedTable.create();

  /**
   * Records the time that a member has announced. A delayed message makes the member's clock look
   * slow, so the fastest recent message counts, as in NTP's clock filter (RFC 5905, section 10). A
   * jump of either clock counts at once.
   *
   * @param wallMillis this machine's wall clock now
   * @param ticksMillis this machine's monotonic clock now
   */
  void recordClock(
      PublicKey member, PublicKey node, long announcedMillis, long wallMillis, long ticksMillis) {
    long lag = LongMath.saturatedSubtract(ticksMillis, announcedMillis);
    Sample last = samples.get(member, node);
    if (last != null && announcedMillis >= last.announcedMillis()) {
      lag = Math.min(lag, last.lagMillis() + (ticksMillis - last.ticksMillis()) / DRIFT);
    }
    samples.put(
        member,
        node,
        new Sample(
            announcedMillis,
            ticksMillis,
            lag,
            LongMath.saturatedAdd(wallMillis - ticksMillis, lag)));
  }

  void removeMachine(PublicKey node) {
    samples.column(node).clear();
  }

  /**
   * Returns the largest difference that most of the connected members confirm, if they are more
   * than a third of the committee. Byzantine members can therefore neither feign a difference nor,
   * while the others are connected, hide one. The result is negative for a clock that is behind,
   * and empty if no member has announced its clock.
   */
  Optional<Long> localClockAheadMillis(Committee committee) {
    samples.rowKeySet().removeIf(member -> !committee.contains(member));
    List<Long> sorted =
        samples.rowMap().values().stream().map(MemberClocks::smallestDifference).sorted().toList();
    int witnesses = Math.max(committee.size() / 3, sorted.size() / 2) + 1;
    if (sorted.size() < witnesses) {
      return sorted.isEmpty() ? Optional.empty() : Optional.of(0L);
    }
    long atLeast = sorted.get(sorted.size() - witnesses);
    long atMost = sorted.get(witnesses - 1);
    return Optional.of(atLeast > 0 ? atLeast : Math.min(atMost, 0));
  }

  /**
   * A member confirms a difference only if all its machines do, since one may have a wrong clock.
   */
  private static long smallestDifference(Map<PublicKey, Sample> machines) {
    var ahead = machines.values().stream().mapToLong(Sample::aheadMillis).summaryStatistics();
    return Math.clamp(0, ahead.getMin(), ahead.getMax());
  }
}
