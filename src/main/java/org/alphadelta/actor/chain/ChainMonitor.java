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
 * Detects a stalled chain and absent validators from periodic samples. Times are monotonic
 * milliseconds.
 *
 * <p>An active validator sends a message at least once per period, which is the longer of the
 * round's propose timeout and repair (resend) timeout. A validator is absent after two silent
 * periods. The chain is stalled after three periods without a block, so the absent validators are
 * known by then. A validator that has never been seen gets three periods, because the network may
 * be starting.
 */
final class ChainMonitor {
  /**
   * A sample of the chain's progress.
   *
   * @param committee the committee of the next height; empty if no block is expected
   * @param heard the validators that have sent a message since the previous sample
   */
  record Sample(long millis, long height, Committee committee, int round, Set<PublicKey> heard) {}

  private static final int ABSENT_AFTER = 2;
  private static final int LATE_AFTER = 3;

  private final Timeouts timeouts;

  /**
   * The time of each committee member's last message. The map is bounded because a committee never
   * grows.
   */
  private final Map<PublicKey, Long> heard = new LinkedHashMap<>();

  private boolean watching;
  private long began;
  private long height;
  private long advanced;

  ChainMonitor(Timeouts timeouts) {
    this.timeouts = timeouts;
  }

  Liveness take(Sample sample) {
    if (sample.committee().isEmpty()) {
      watching = false;
      heard.clear();
      return Liveness.IDLE;
    }
    if (!watching) {
      watching = true;
      began = sample.millis();
    }
    if (began == sample.millis() || sample.height() != height) {
      height = sample.height();
      advanced = sample.millis();
    }
    List<Liveness.Missing> missing = new ArrayList<>();
    for (PublicKey member : sample.committee().keys()) {
      if (sample.heard().contains(member)) {
        heard.put(member, sample.millis());
      }
      Optional<Long> last = Optional.ofNullable(heard.get(member));
      int patience = last.isPresent() ? ABSENT_AFTER : LATE_AFTER;
      if (sample.millis() - last.orElse(began) > patience * longest(sample.round())) {
        missing.add(new Liveness.Missing(member, last.map(at -> sample.millis() - at)));
      }
    }
    long idle = sample.millis() - advanced;
    return new Liveness(idle, idle > LATE_AFTER * longest(0), sample.committee().size(), missing);
  }

  private long longest(int round) {
    return Math.max(
        timeouts.millis(TimeoutKind.PROPOSE, round), timeouts.millis(TimeoutKind.REPAIR, round));
  }
}
