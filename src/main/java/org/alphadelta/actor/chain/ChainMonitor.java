package org.alphadelta.actor.chain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.consensus.round.TimeoutKind;
import org.alphadelta.consensus.round.Timeouts;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;

/**
 * Watches one chain from look to look: when its newest block came, and when each member of its
 * committee was last heard. Times are monotonic milliseconds of the caller.
 *
 * <p>A member that takes part is heard at least once in the longer of two timers of its round: the
 * propose timer, which includes the block interval, and the repair timer, which repeats messages. A
 * silence of two of them is an absence, three without a block are a standstill, so that the
 * standstill is reported with the validators that cause it. Those that were never heard have the
 * longer of both, because a network may be starting.
 */
final class ChainMonitor {
  /**
   * One look at the chain. {@code committee}: of the next height, empty when no block is due;
   * {@code heard}: validators heard since the look before.
   */
  record Look(long millis, long height, Committee committee, int round, Set<PublicKey> heard) {}

  private static final int ABSENT_AFTER = 2;
  private static final int LATE_AFTER = 3;

  private final Timeouts timeouts;

  /** By member; a chain's committee gains none. */
  private final Map<PublicKey, Long> heard = new LinkedHashMap<>();

  private boolean watching;
  private long began;
  private long height;
  private long advanced;

  ChainMonitor(Timeouts timeouts) {
    this.timeouts = timeouts;
  }

  Liveness take(Look look) {
    if (look.committee().isEmpty()) {
      watching = false;
      heard.clear();
      return Liveness.IDLE;
    }
    if (!watching) {
      watching = true;
      began = look.millis();
    }
    if (began == look.millis() || look.height() != height) {
      height = look.height();
      advanced = look.millis();
    }
    List<Liveness.Missing> missing = new ArrayList<>();
    for (PublicKey member : look.committee().keys()) {
      if (look.heard().contains(member)) {
        heard.put(member, look.millis());
      }
      Optional<Long> last = Optional.ofNullable(heard.get(member));
      int patience = last.isPresent() ? ABSENT_AFTER : LATE_AFTER;
      if (look.millis() - last.orElse(began) > patience * longest(look.round())) {
        missing.add(new Liveness.Missing(member, last.map(at -> look.millis() - at)));
      }
    }
    long idle = look.millis() - advanced;
    return new Liveness(idle, idle > LATE_AFTER * longest(0), look.committee().size(), missing);
  }

  private long longest(int round) {
    return Math.max(
        timeouts.millis(TimeoutKind.PROPOSE, round), timeouts.millis(TimeoutKind.REPAIR, round));
  }
}
