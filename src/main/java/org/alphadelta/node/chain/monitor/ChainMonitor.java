package org.alphadelta.node.chain.monitor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.round.Timeouts;

/**
 * Detects a stalled chain and absent validators from periodic samples. Times are in monotonic
 * milliseconds.
 *
 * <p>An active validator sends at least one consensus message per period. The period is the round's
 * propose timeout or its resend timeout, whichever is longer. The propose timeout of round 0
 * includes the minimum block interval.
 *
 * <p>A validator counts as absent after two periods without a message. If it has never been seen,
 * it gets three periods, because it or the network may be starting. The chain counts as stalled
 * after three periods without a block.
 */
public final class ChainMonitor {
  /**
   * A sample of the chain's progress.
   *
   * @param committee the committee of the next height; empty if no block is expected
   * @param heard the validators that have sent a message since the previous sample
   * @param unvoted the validators whose votes the round is waiting for
   * @param votedHeight the newest height at which this node has voted, or 0
   */
  public record Sample(
      long millis,
      long height,
      Committee committee,
      int round,
      Set<PublicKey> heard,
      List<PublicKey> unvoted,
      long votedHeight) {}

  private static final int ABSENT_AFTER = 2;
  private static final int LATE_AFTER = 3;

  private final LivenessTracker livenessTracker = new LivenessTracker();

  /** The time since which each committee member has been in the committee, as far as watched. */
  private final Map<PublicKey, Long> joined = new LinkedHashMap<>();

  /** The time of the last message from each committee member. */
  private final Map<PublicKey, Long> heard = new LinkedHashMap<>();

  /** The time at which each member was first heard, or was heard again after an absence. */
  private final Map<PublicKey, Long> arrived = new LinkedHashMap<>();

  /** The last time at which the round was not waiting for each member's vote. */
  private final Map<PublicKey, Long> excused = new LinkedHashMap<>();

  private Timeouts timeouts;
  private boolean watching;
  private long began;
  private long height;
  private long advanced;
  private int round;
  private long roundBegan;

  /** The last sample, if it has shown a stall. */
  private Optional<Sample> stalledAt = Optional.empty();

  public ChainMonitor(Timeouts timeouts) {
    this.timeouts = timeouts;
  }

  public void setTimeouts(Timeouts next) {
    timeouts = next;
  }

  /** Notes that these members have voted or proposed. */
  public void recordSigners(Collection<PublicKey> members, long at, long millis) {
    livenessTracker.recordSigners(members, at, millis);
  }

  public Liveness recordSampleAndAssessLiveness(Sample sample) {
    Set<PublicKey> members = Set.copyOf(sample.committee().keys());
    Stream.of(joined, heard, arrived, excused).forEach(times -> times.keySet().retainAll(members));
    if (members.isEmpty()) {
      watching = false;
      stalledAt = Optional.empty();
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
    if (advanced == sample.millis() || sample.round() != round) {
      round = sample.round();
      roundBegan = sample.millis();
    }
    List<Liveness.Missing> missing = new ArrayList<>();
    for (PublicKey member : sample.committee().keys()) {
      if (sample.heard().contains(member)) {
        heard.put(member, sample.millis());
        arrived.putIfAbsent(member, sample.millis());
      }
      if (!sample.unvoted().contains(member)) {
        excused.put(member, sample.millis());
      }
      long since = joined.computeIfAbsent(member, first -> sample.millis());
      Optional<Long> last = Optional.ofNullable(heard.get(member));
      int patience = last.isPresent() ? ABSENT_AFTER : LATE_AFTER;
      if (sample.millis() - last.orElse(since) > patience * messagePeriodMillis(sample.round())) {
        missing.add(new Liveness.Missing(member, last.map(at -> sample.millis() - at)));
        arrived.remove(member);
      }
    }
    long idle = sample.millis() - advanced;
    boolean stalled = idle > stallThresholdMillis();
    stalledAt = stalled ? Optional.of(sample) : Optional.empty();
    return new Liveness(
        idle,
        stalled,
        sample.committee().size(),
        missing,
        stalled ? findNonVoters(sample) : List.of(),
        livenessTracker.detectNonSigners(sample, missing));
  }

  /**
   * Returns the new liveness if a block ends a stall. Until the next sample, the stall would
   * otherwise be taken for one at the following height, where nobody has voted yet.
   */
  public Optional<Liveness> endStall(long newHeight, long millis) {
    return stalledAt
        .map(
            last ->
                new Sample(
                    millis,
                    newHeight,
                    last.committee(),
                    last.round(), // the members have sent their messages at that round's pace
                    Set.of(),
                    List.of(),
                    last.votedHeight()))
        .map(this::recordSampleAndAssessLiveness);
  }

  /** Returns the members that have let the round wait for two periods while they were online. */
  private List<PublicKey> findNonVoters(Sample sample) {
    long due = sample.millis() - ABSENT_AFTER * messagePeriodMillis(round);
    return sample.unvoted().stream()
        .filter(member -> Math.max(roundBegan, arrived.getOrDefault(member, due)) < due)
        .filter(member -> excused.getOrDefault(member, roundBegan) < due)
        .toList();
  }

  /** Returns the time without a block after which the chain counts as stalled. */
  public long stallThresholdMillis() {
    return LATE_AFTER * messagePeriodMillis(0);
  }

  private long messagePeriodMillis(int round) {
    long pause = round == 0 ? timeouts.pauseMillis() : 0;
    return Math.max(
        pause + timeouts.millis(TimeoutKind.PROPOSE, round),
        timeouts.millis(TimeoutKind.REPAIR, round));
  }
}
