package org.alphadelta.node.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether this process has watched the previous database server until its data ends, so
 * that it may vouch for a new server (ADR 98). It keeps nothing on disk, because a stopped process
 * has watched nothing.
 */
final class Witness {
  /** For how long any other process may have gone on after this process's last poll. */
  static final long MAX_UNSEEN_MILLIS = 3_000;

  private final String name;

  /** The last poll of a checked server without a doubt. Any other poll would vouch for itself. */
  private Optional<SeatPoll> baseline = Optional.empty();

  Witness(String name) {
    this.name = name;
  }

  /**
   * Takes the next poll. After one refusal, it refuses until the server has been checked.
   *
   * @param process the id of this process
   */
  boolean observeAndVouchForServer(SeatPoll poll, String process) {
    if (poll.seat().doubt().exists()) {
      baseline = Optional.empty();
    } else if (poll.isServerCheckedForRollback()) {
      baseline = Optional.of(poll);
    } else {
      baseline = baseline.filter(last -> watchedOldServerUntilEnd(last, poll, process));
    }
    return baseline.isPresent();
  }

  private boolean watchedOldServerUntilEnd(SeatPoll last, SeatPoll poll, String process) {
    // The server may have failed between this machine's own claim and its next poll.
    boolean ownClaim =
        poll.seat().holder().equals(name) && poll.seat().epoch() == last.seat().epoch() + 1;
    Map<String, Long> before = last.checked().millis();
    Map<String, Long> after = poll.checked().millis();
    return poll.checked().server().equals(last.server())
        && (ownClaim || poll.seat().token().equals(last.seat().token()))
        && Stream.concat(before.keySet().stream(), after.keySet().stream())
            .allMatch(
                machine -> {
                  long risen = after.getOrDefault(machine, 0L) - before.getOrDefault(machine, 0L);
                  boolean own =
                      poll.findMachine(machine)
                          .filter(row -> row.process().equals(process))
                          .isPresent();
                  return risen >= 0 && (own || risen <= MAX_UNSEEN_MILLIS);
                });
  }
}
