package org.alphadelta.node.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.chain.monitor.MemberHeights.Duty;

/**
 * Decides whether a standby claims the seat in order to sign. Safety does not depend on it, because
 * the database fences the former holder. The seat is claimed if:
 *
 * <ol>
 *   <li>it is vacant ({@link Heartbeats}), or the holder reports that it is stuck. Ready machines
 *       go first.
 *   <li>the holder is connected to no quorum;
 *   <li>the holder's clock is wrong, unlike this machine's;
 *   <li>a chain has advanced by three heights without the holder's vote; or
 *   <li>a block is overdue, and no vote has come either.
 * </ol>
 *
 * <p>Other validators can cause all but the first. These therefore need a ready standby (for the
 * second, a much better connected one will do), and each is a <i>strike</i>, which doubles the
 * delay of the next. The last three give each machine one try at a height. Votes are taken from the
 * holder's own report, because a proposer can leave them out of a certificate.
 */
final class TakeoverRule {
  private static final long DELAY_MILLIS = 5_000;
  private static final long BUSY_DELAY_MILLIS = 60_000;

  /** The longest delay, and the time without a complaint after which strikes are forgiven. */
  private static final long MAX_DELAY_MILLIS = 600_000;

  private static final int MAX_STRIKES = 7;
  private static final int MISSED_HEIGHTS = 3;

  /** How well this machine could sign. */
  enum Readiness {
    /** It is stuck or stopping, or cannot read the journal. */
    UNFIT,
    /**
     * It lacks a key or its signer. It takes a seat that no other wants, to sign as soon as it can.
     */
    KEYLESS,
    /** It lacks blocks or peers. */
    UNREADY,
    READY
  }

  /**
   * This machine's state.
   *
   * @param othersReady whether another standby is ready
   * @param heights its heights on the newest chains whose committees include the validator
   */
  record Standby(Readiness readiness, boolean othersReady, Map<ChainId, Long> heights) {}

  private record Timer(Object state, long sinceMillis) {}

  private record Complaint(String reason, long forMillis, boolean busy) {}

  private final String name;

  /** The timers of this poll and the one before. A timer that a poll does not read is dropped. */
  private Map<String, Timer> timers = new HashMap<>();

  private Map<String, Timer> earlier = new HashMap<>();

  /**
   * For each chain, the height from which the holder must vote, and which it must reach once it is
   * behind.
   */
  private final Map<ChainId, Long> floors = new HashMap<>();

  private final Map<ChainId, Long> targets = new HashMap<>();
  private String claim = "";
  private long nowMillis;
  private long calmSinceMillis;
  private boolean forgiven;

  /** Whether the holder of this epoch has ever voted while it was connected to a quorum. */
  private boolean wasConnected;

  TakeoverRule(String name) {
    this.name = name;
  }

  /**
   * Takes the next poll, and returns this machine's claim, if any.
   *
   * @param watchedMillis see {@link Heartbeats#watchedMillis}
   */
  Optional<SeatWatch.Free> decideClaim(SeatWatch.Seen seen, Standby own, long watchedMillis) {
    SeatPoll poll = seen.look();
    rollTimersForNewPoll(poll, own, watchedMillis);
    int strikes = forgiven ? 0 : poll.strikes();
    if (own.readiness() == Readiness.UNFIT) {
      return Optional.empty();
    }
    if (seen.call().isPresent() && seen.call().get() instanceof SeatWatch.Free free) {
      // On an unchecked server, this machine may be the only witness.
      boolean first =
          !poll.isServerCheckedForRollback()
              || poll.offered().equals(name)
              || decideWhetherToClaimFirst(own);
      return first
          ? Optional.of(new SeatWatch.Free(poll, free.reason(), strikes))
          : Optional.empty();
    }
    return poll.holder()
        .filter(
            holder ->
                poll.isServerCheckedForRollback()
                    && !poll.seat().doubt().exists()
                    && !holder.name().equals(name))
        .flatMap(
            holder ->
                detectStuckHolder(holder, own)
                    .map(why -> new SeatWatch.Free(poll, why, strikes))
                    .or(() -> decideClaimFromComplaints(poll, holder, own, strikes)));
  }

  private void rollTimersForNewPoll(SeatPoll poll, Standby own, long watchedMillis) {
    nowMillis = watchedMillis;
    earlier = timers;
    timers = new HashMap<>();
    boolean newEpoch = !claim.equals(poll.seat().fencingToken());
    claim = poll.seat().fencingToken();
    if (newEpoch) {
      earlier.clear();
      wasConnected = false;
      calmSinceMillis = nowMillis;
      forgiven &= poll.seat().holder().isEmpty();
    }
    if (newEpoch || own.readiness() != Readiness.READY) {
      floors.clear();
      targets.clear();
    }
    forgiven |= nowMillis - calmSinceMillis >= MAX_DELAY_MILLIS;
  }

  /** Returns for how long every poll has read this timer with an equal state. */
  private long measureUnchangedMillis(String timer, Object state) {
    Timer last = earlier.get(timer);
    long since = last != null && last.state().equals(state) ? last.sinceMillis() : nowMillis;
    timers.put(timer, new Timer(state, since));
    return nowMillis - since;
  }

  private boolean decideWhetherToClaimFirst(Standby own) {
    return own.readiness() == Readiness.READY
        || !own.othersReady()
        || (own.readiness() == Readiness.UNREADY
            && measureUnchangedMillis("turn", "") >= Heartbeats.SILENCE_MILLIS);
  }

  /** A standby need not be ready: it may lack only the blocks that the holder cannot send. */
  private Optional<String> detectStuckHolder(MachineRow holder, Standby own) {
    String stuck = holder.progress().stuck();
    return !stuck.isEmpty()
            && own.readiness() != Readiness.KEYLESS
            && measureUnchangedMillis("stuck", "") >= Heartbeats.SILENCE_MILLIS
            && decideWhetherToClaimFirst(own)
        ? Optional.of(holder.name() + " was stuck: " + stuck)
        : Optional.empty();
  }

  private Optional<SeatWatch.Free> decideClaimFromComplaints(
      SeatPoll poll, MachineRow holder, Standby own, int strikes) {
    List<Complaint> complaints =
        poll.findMachine(name)
            .filter(
                row -> own.readiness() == Readiness.READY || isBetterConnected(own, row, holder))
            // A standby that has yet to follow an upgrade cannot judge the holder.
            .filter(row -> row.heights().keySet().containsAll(holder.progress().duties().keySet()))
            .map(row -> collectComplaints(holder.progress(), own, row))
            .orElse(List.of());
    if (complaints.stream().anyMatch(one -> hasLastedLongEnough(one, 0))) {
      calmSinceMillis = nowMillis;
    }
    wasConnected |=
        !holder.progress().isolated()
            && holder.progress().duties().values().stream().anyMatch(duty -> duty.votes() > 0);
    int counted = hasHolderLostNetwork(poll, holder.progress(), own) ? 0 : strikes;
    return complaints.stream()
        .filter(one -> hasLastedLongEnough(one, counted))
        .findFirst()
        .map(
            one ->
                new SeatWatch.Free(
                    poll, holder.name() + " " + one.reason(), Math.min(strikes + 1, MAX_STRIKES)));
  }

  /**
   * If the holders of several validators are cut off together, no standby hears a quorum until
   * others have taken over. With a smaller margin, a few silent validators could move the seat.
   */
  private static boolean isBetterConnected(Standby own, MachineRow row, MachineRow holder) {
    return own.readiness() == Readiness.UNREADY
        && row.blocksBehind(holder.heights()) <= 1
        && row.progress().hears() > 2 * holder.progress().hears();
  }

  /**
   * Strikes must not delay this takeover, or a validator could collect them before a real fault.
   * Neither one validator nor a third of them can cause it. A fault that moves with the seat cannot
   * repeat it, because the next holder is never connected.
   */
  private boolean hasHolderLostNetwork(SeatPoll poll, MachineRow.Progress holder, Standby own) {
    int hears = poll.findMachine(name).map(row -> row.progress().hears()).orElse(0);
    return wasConnected
        && holder.isolated()
        && own.readiness() == Readiness.READY
        && hears > Math.max(1, 2 * holder.hears());
  }

  private static boolean hasLastedLongEnough(Complaint complaint, int strikes) {
    long delay = complaint.busy() ? BUSY_DELAY_MILLIS : DELAY_MILLIS;
    return complaint.forMillis() >= Math.min(delay << strikes, MAX_DELAY_MILLIS);
  }

  private List<Complaint> collectComplaints(
      MachineRow.Progress holder, Standby own, MachineRow row) {
    Map<String, Long> tried = row.tried();
    List<Complaint> all = new ArrayList<>();
    if (holder.isolated() && holder.duties().values().stream().anyMatch(Duty::owesVote)) {
      all.add(
          new Complaint(
              "was connected to too few validators",
              measureUnchangedMillis("isolated", holder.busy()),
              holder.busy()));
    }
    if (own.readiness() != Readiness.READY) {
      return all;
    }
    own.heights()
        .forEach(
            (chain, height) -> {
              String key = chain.genesis().hex();
              Duty duty = holder.duties().get(key);
              if (height <= tried.getOrDefault(key, -1L)) {
                return;
              }
              if (duty != null) {
                detectMissedVotes(chain, height, duty, holder.busy()).ifPresent(all::add);
                detectStalledHolder(chain, height, duty, holder.busy()).ifPresent(all::add);
                if (duty.owesVote() && holder.clockWrong() && !row.progress().clockWrong()) {
                  all.add(
                      new Complaint(
                          "had a wrong clock", measureUnchangedMillis("clock", ""), holder.busy()));
                }
              } else if (holder.duties().isEmpty() || !tried.containsKey(key)) {
                // A holder that runs other chains may have a reason, so there is one try for the
                // whole chain.
                all.add(
                    new Complaint(
                        "had not opened " + chain.kind(),
                        measureUnchangedMillis("closed " + key, ""),
                        true));
              }
            });
    return all;
  }

  /** A holder that reaches the height at which the timer began is slow, but keeps up. */
  private Optional<Complaint> detectMissedVotes(
      ChainId chain, long height, Duty duty, boolean busy) {
    long floor = Math.max(floors.getOrDefault(chain, height), Math.min(height, duty.reached()));
    floors.put(chain, floor);
    if (height < floor + MISSED_HEIGHTS) {
      targets.remove(chain);
      return Optional.empty();
    }
    long target = targets.merge(chain, height, (old, now) -> floor >= old ? now : old);
    return Optional.of(
        new Complaint(
            "did not vote while " + chain.kind() + " advanced",
            measureUnchangedMillis("behind " + chain.genesis().hex(), List.of(target, busy)),
            busy));
  }

  private Optional<Complaint> detectStalledHolder(
      ChainId chain, long height, Duty duty, boolean busy) {
    if (!duty.owesVote()) {
      return Optional.empty();
    }
    long millis =
        measureUnchangedMillis(
            "stalled " + chain.genesis().hex(), List.of(height, duty.votes(), busy));
    return Optional.of(
        new Complaint(
            "sent no new vote while " + chain.kind() + " was stalled at height " + height,
            millis - duty.dueMillis(),
            busy));
  }
}
