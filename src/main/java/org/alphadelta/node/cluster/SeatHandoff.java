package org.alphadelta.node.cluster;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;

/**
 * Decides when the signing machine gives up the seat (the right to sign) for planned maintenance,
 * and to which machine. It waits for a pause between two heights and for a machine that is ready,
 * so that the validator misses no vote. A holder that cannot sign also gives the seat to a ready
 * machine.
 *
 * <p>Safety does not depend on this class. The next machine takes the seat with a new epoch, as it
 * does after a failure.
 */
public final class SeatHandoff {
  /**
   * The longest wait for a pause and a ready machine. With 2 s blocks and four validators, a
   * suitable pause comes at least every six seconds.
   */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * How long a standby must be ready while the holder cannot sign. A signer that stops, starts or
   * loses its token does so for all machines within this time, and moves no seat.
   */
  static final Duration PATIENCE = Duration.ofSeconds(3);

  /** In place of a machine's name, lets the first machine that asks take the seat. */
  public static final String ANY = "";

  /**
   * Another running machine of the validator.
   *
   * @param requested whether an operator has asked to move the seat to it
   * @param ready whether it could vote at once
   */
  public record Standby(String name, boolean requested, boolean ready) {}

  private final MonotonicClock clock;
  private Optional<Long> sinceMillis = Optional.empty();
  private Optional<Long> outdoneMillis = Optional.empty();

  public SeatHandoff(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Returns the machine that should get the seat because it can sign, unlike this one. */
  public Optional<String> chooseStandbyIfCannotSign(boolean cannotSign, List<Standby> standbys) {
    Optional<String> ready =
        standbys.stream()
            .filter(standby -> cannotSign && standby.ready())
            .map(Standby::name)
            .findFirst();
    long since = outdoneMillis.orElseGet(clock::millis);
    outdoneMillis = ready.map(any -> since);
    return ready.filter(any -> clock.millis() - since >= PATIENCE.toMillis());
  }

  /**
   * Returns the machine that should get the seat now, or {@link #ANY}. Returns empty if this
   * machine should go on signing.
   *
   * @param stopping whether this process has been told to stop
   * @param lull whether a pause between two heights has just begun
   */
  public Optional<String> chooseSuccessor(boolean stopping, List<Standby> standbys, boolean lull) {
    Optional<Standby> best =
        standbys.stream()
            .filter(standby -> stopping || standby.requested())
            .max(Comparator.comparing(Standby::ready).thenComparing(Standby::requested));
    if (best.isEmpty()) {
      sinceMillis = Optional.empty();
      return stopping ? Optional.of(ANY) : Optional.empty();
    }
    long since = sinceMillis.orElseGet(clock::millis);
    sinceMillis = Optional.of(since);
    boolean overdue = clock.millis() - since >= TIMEOUT.toMillis();
    return best.filter(standby -> overdue || (lull && standby.ready()))
        .map(standby -> stopping && !standby.ready() ? ANY : standby.name());
  }
}
