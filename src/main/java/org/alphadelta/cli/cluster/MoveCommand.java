package org.alphadelta.cli.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.cluster.Database;
import org.alphadelta.node.cluster.Heartbeats;
import org.alphadelta.node.cluster.MachineSession;
import org.alphadelta.node.cluster.Overview;
import org.alphadelta.node.cluster.Seat;
import org.alphadelta.node.cluster.SeatHandoff;
import org.alphadelta.node.cluster.SeatRequests;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.AdminAccess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn cluster seat move}: moves the seat (the exclusive right to sign) to another running
 * machine.
 */
@Command(
    name = "move",
    description =
        "Move the seat (the right to sign for the validator) to another machine of the "
            + "cluster. The machine that now signs hands the seat over between two heights and "
            + "becomes a standby. Exits with code 3 if the other machine is not ready to vote.",
    footer = "  adn cluster seat move m2 --home node1")
final class MoveCommand extends DatabaseCommand {
  /**
   * How long the signing machine gets to release the seat (the right to sign) voluntarily. After
   * that, the command takes the seat away from it.
   */
  private static final Duration HANDOFF_TIMEOUT = SeatHandoff.TIMEOUT.plusSeconds(5);

  /**
   * How long a machine gets to become ready. A machine that has just given up the seat needs a
   * moment to connect again.
   */
  private static final Duration READY_TIMEOUT = Duration.ofSeconds(8);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  @Parameters(
      paramLabel = "MACHINE",
      description = "Name of the machine that should sign (its adn.cluster.machine).")
  private String machine = "";

  @Option(
      names = "--force",
      description = "Move the seat even if the machine is not ready. The validator may miss votes.")
  private boolean force;

  private final Heartbeats heartbeats = new Heartbeats(MonotonicClock.system());

  @Override
  int run(Database database, NodeConfig config) throws SQLException {
    String caller = AdminAccess.authorizeCaller(config.home(), shell(), Scope.OPERATE);
    progress().showActivity("Moving the seat");
    try (Connection open = database.openSession()) {
      MachineSession session = new MachineSession(open, machine, "");
      session.subscribeToSeatChanges();
      Overview now = awaitReady(session);
      requireReady(now);
      if (!session.holdsSeat()) {
        SeatRequests.add(database, now.seat().epoch(), caller, machine);
        moveSeat(database, session, now.seat().epoch());
      }
    }
    print(machine + " holds the seat", Map.of("machine", machine));
    return ExitCode.DONE;
  }

  private Overview awaitReady(MachineSession session) throws SQLException {
    Overview now = Overview.read(session.open(), heartbeats);
    now.seat().requireMovable();
    long polls = READY_TIMEOUT.dividedBy(POLL_INTERVAL);
    for (long poll = 0; poll < polls && whyNotReady(now).isPresent(); poll++) {
      session.awaitSeatChange(POLL_INTERVAL);
      now = Overview.read(session.open(), heartbeats);
    }
    return now;
  }

  /** Returns why the machine should not get the seat yet. Fails if it is not running. */
  private Optional<String> whyNotReady(Overview now) {
    Overview.Machine target =
        now.machines().stream()
            .filter(m -> m.name().equals(machine) && m.runs())
            .findFirst()
            .orElseThrow(
                () ->
                    OperatorError.no(
                        "Machine "
                            + machine
                            + " is not running. Start it, or choose a running machine from 'adn cluster status'."));
    return Optional.of(target.trouble())
        .filter(why -> !why.isEmpty() && !force && !now.holdsSeat(target));
  }

  private void requireReady(Overview now) {
    now.seat().requireMovable();
    Optional<String> trouble = whyNotReady(now);
    if (trouble.isPresent()) {
      throw OperatorError.no(
          "The seat was not moved to "
              + machine
              + " ("
              + trouble.get()
              + "). Try again later, or pass --force and risk missed votes.");
    }
  }

  private void moveSeat(Database database, MachineSession session, long epoch) throws SQLException {
    session.askForSeat(epoch);
    if (awaitSeat(session, seat -> seat.epoch() != epoch).epoch() == epoch) {
      session.withdrawSeatRequest();
      requireReady(database.readOverview());
      database.offerSeat(epoch, machine);
    }
    long taken = awaitSeat(session, seat -> !seat.holder().isEmpty()).epoch();
    // A machine may find only now that it lacks something, and give the seat back.
    long polls = READY_TIMEOUT.dividedBy(POLL_INTERVAL);
    for (long poll = 0; poll < polls && session.isHolderStillStarting(taken); poll++) {
      session.awaitSeatChange(POLL_INTERVAL);
    }
    String holder = Database.readSeat(session.open()).holder();
    if (!holder.equals(machine)) {
      throw OperatorError.no(
          lenientFormat(
              "Machine %s did not take the seat (current holder: %s). See its log for the reason.",
              machine, holder.isEmpty() ? "none" : holder));
    }
  }

  /**
   * Waits until the seat (the right to sign) satisfies {@code wanted} or stops changing, and
   * returns its last state.
   */
  private static Seat awaitSeat(MachineSession session, Predicate<Seat> wanted)
      throws SQLException {
    Seat seat = Database.readSeat(session.open());
    while (!wanted.test(seat) && session.awaitSeatChange(HANDOFF_TIMEOUT)) {
      seat = Database.readSeat(session.open());
    }
    return seat;
  }
}
