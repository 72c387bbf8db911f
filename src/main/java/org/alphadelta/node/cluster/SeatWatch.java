package org.alphadelta.node.cluster;

import com.google.common.math.LongMath;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Decides when one machine of a clustered validator should take the seat (the right to sign), and
 * detects database rollbacks. It owns no thread or connection.
 *
 * <p>Each poll finds the database in one of two states:
 *
 * <pre>
 * trusted -> trusted  no rollback: returns Free if the seat has no live holder
 * trusted -> doubted  the database has less than this machine saw or signed
 * trusted -> doubted  the server is new, and no witness takes the seat
 * doubted -> doubted  reports this machine's signatures; if the seat is free, returns
 *                     Remind if this machine can advance the recovery, else Doubted
 * doubted -> trusted  a machine or the operator has finished the recovery
 * </pre>
 *
 * <p>A machine that was stopped cannot tell a restart of the database from a restore. Only a {@link
 * Witness} may therefore be the first to take the seat on a new server: a process that polled the
 * previous server until its data ends (ADR 98).
 */
public final class SeatWatch {
  /**
   * How often a machine saves to disk what it last saw in the database. The saved copy lets it
   * detect a database rollback after a restart.
   */
  private static final Duration REMEMBER_EVERY = Duration.ofSeconds(1);

  /**
   * How long the free seat of an unchecked server is left to a witness. Safety does not depend on
   * it.
   */
  private static final Duration WITNESS_FIRST = Duration.ofSeconds(2);

  /**
   * No rollback loses more epochs than this, which is one takeover a second for 136 years. The
   * epoch has no MAC, and a recovery that continued from a forged one could overflow the counter.
   */
  private static final long MAX_LOST_EPOCHS = 1L << 32;

  /**
   * A longer list of machines is forged, because a cluster has at most nine. Each of those writes
   * its list into a restored database, and together they must stay within the limit of a poll.
   */
  private static final int MAX_REMEMBERED_MACHINES = RollbackDetector.MAX / 10;

  /** Why signing is paused on an unchecked server for which no machine can vouch. */
  static final String UNWITNESSED =
      "restart, "
          + RollbackDetector.CAUSE
          + "the database server changed while no machine was watching";

  /**
   * The action that a machine of a clustered validator should take after it has polled the
   * database.
   */
  public sealed interface Call {
    /**
     * Returns the database poll that led to this action. The action is void if the signing machine
     * or the database server has changed since that poll.
     */
    SeatPoll look();
  }

  /**
   * This machine should take the seat (the right to sign for the validator).
   *
   * @param strikes the seat's count of strikes after this claim; see {@link TakeoverRule}
   */
  public record Free(SeatPoll look, String reason, int strikes) implements Call {}

  /** Signing is paused after a database rollback, and the seat is vacant. */
  public sealed interface Paused extends Call {
    /** Returns when this machine first found that, by its monotonic clock. */
    long sinceMillis();
  }

  /**
   * After a database rollback, this machine should briefly take the seat (the right to sign and
   * write). It can then restore lost signatures from its local files, or declare the recovery
   * finished.
   */
  public record Remind(SeatPoll look, String doubt, long sinceMillis) implements Paused {}

  /** Wait, because the database may have lost signatures that this machine cannot restore. */
  public record Doubted(SeatPoll look, long sinceMillis) implements Paused {}

  /**
   * The result of polling the database, and the action that this machine should take as a result,
   * if any.
   */
  record Seen(SeatPoll look, Optional<Call> call) {}

  private final String name;
  private final Witness witness;
  private final LocalCopies copies;
  private final AtomicFile memory;
  private final Supplier<RowMacs> macs;
  private final MonotonicClock clock;
  private final Consumer<String> log;
  private Optional<RollbackDetector> remembered;
  private long rememberedAt;

  /**
   * Identifies the database server that last passed the rollback check, meaning that it had every
   * signature in this machine's local files. The local files are compared again only when the
   * server changes.
   */
  private String compared = "";

  /**
   * Whether commits waited for no standby when this process last found the database in order. That
   * disproves a declaration of synchronous failovers. Earlier polls do not matter, because the last
   * one has seen every signature from before it.
   */
  private boolean sawAsynchronous;

  /** The unchecked server whose seat this machine leaves to a witness, and since when. */
  private String unwitnessed = "";

  private long unwitnessedAt;

  private String doubt = "";
  private long doubtedAt;
  private boolean reported;

  SeatWatch(
      Database database, Disk disk, HomeLayout home, MonotonicClock clock, Consumer<String> log) {
    this.name = database.machine();
    this.witness = new Witness(name);
    this.copies = new LocalCopies(disk, home);
    this.memory = RollbackDetector.file(disk, home);
    this.macs = database::macs;
    this.clock = clock;
    this.log = log;
    this.remembered = RollbackDetector.read(memory);
  }

  /**
   * Polls the seat (the right to sign) once and decides what this machine should do. If the
   * database lacks data that this machine has seen or signed, or if no running machine can vouch
   * for a new server, records that the database may have been rolled back.
   *
   * @param synchronousFailover whether the operator has declared that failovers lose no commit
   * @param vacancy says why the seat is vacant in a poll, if it is; called once
   */
  Seen pollAndDecide(
      MachineSession database,
      boolean synchronousFailover,
      Function<SeatPoll, Optional<String>> vacancy)
      throws SQLException {
    SeatPoll look = pollAndPauseOnRollback(database, synchronousFailover);
    Optional<String> free = vacancy.apply(look);
    boolean vouched = witness.observeAndVouchForServer(look, database.process());
    if (look.seat().doubt().exists()) {
      doubtedAt = free.isPresent() ? doubtedAt : clock.millis();
      Call call = reportAndPlanRecovery(database, look);
      return new Seen(look, free.map(any -> call));
    }
    if (!vouched) {
      return new Seen(
          pauseIfServerStaysUnchecked(database, look, free.isPresent()), Optional.empty());
    }
    if (remembered.filter(last -> !last.timeline().equals(look.now().timeline())).isPresent()) {
      log.accept("the database is now on timeline " + look.now().timeline());
    }
    sawAsynchronous = !look.synchronous();
    compared = look.server();
    saveObservation(
        look.now().withSignPositions(authenticatedSignPositions(look)), !look.offered().isEmpty());
    return new Seen(look, free.map(reason -> new Free(look, reason, look.strikes())));
  }

  /**
   * Compares the database with this machine's files for a command, and reports the machine's
   * signatures if signing is paused. It writes no local file, so a node may be running.
   */
  SeatPoll detectRollbackAndReport(MachineSession database, boolean synchronousFailover)
      throws SQLException {
    SeatPoll look = pollAndPauseOnRollback(database, synchronousFailover);
    if (look.seat().doubt().exists()) {
      reportSignPositionsOnce(database, look);
    }
    return look;
  }

  /**
   * Pauses signing until the machines have reported their last signatures, and returns the next
   * poll.
   *
   * @throws SQLException also if the seat has changed since {@code look}
   */
  SeatPoll pauseSigning(MachineSession database, SeatPoll look, String reason) throws SQLException {
    long epoch =
        remembered
            .filter(last -> !hasForgedEpoch(last, look))
            .map(RollbackDetector::epoch)
            .orElse(0L);
    database.markRolledBack(look.seat(), epoch, reason, knownMachines());
    SeatPoll paused = database.pollSeat();
    if (paused.seat().doubt().since() <= look.seat().epoch()) {
      throw new SQLException("another machine has taken the seat in the meantime");
    }
    return paused;
  }

  /** Polls the database, and pauses signing if it lacks data that this machine knows of. */
  private SeatPoll pollAndPauseOnRollback(MachineSession database, boolean synchronousFailover)
      throws SQLException {
    SeatPoll look = database.pollSeat();
    if (look.seat().doubt().exists()) {
      return look;
    }
    Optional<String> forgotten = detectRollback(database, look, synchronousFailover);
    if (forgotten.isPresent()) {
      return pauseSigning(database, look, forgotten.get());
    }
    return look;
  }

  /** Leaves the seat of an unchecked server to a witness, and pauses signing if none takes it. */
  private SeatPoll pauseIfServerStaysUnchecked(MachineSession database, SeatPoll look, boolean free)
      throws SQLException {
    if (!free || !unwitnessed.equals(look.server())) {
      unwitnessed = free ? look.server() : "";
      unwitnessedAt = clock.millis();
    }
    return clock.millis() - unwitnessedAt > WITNESS_FIRST.toMillis()
        ? pauseSigning(database, look, UNWITNESSED)
        : look;
  }

  private Optional<String> detectRollback(
      MachineSession database, SeatPoll look, boolean synchronousFailover) throws SQLException {
    Optional<String> since =
        observationSinceLastRecovery(look)
            .flatMap(
                last -> last.detectRollback(look.now(), synchronousFailover && !sawAsynchronous));
    if (since.isPresent() || compared.equals(look.server())) {
      return since;
    }
    // Read the local files first. They are written after the database, so they cannot be ahead of
    // a later poll.
    List<String> signed = copies.readSignedPositions();
    return database.pollSeat().now().describeLostSignatures(signed);
  }

  private Optional<RollbackDetector> observationSinceLastRecovery(SeatPoll look) {
    return remembered.filter(last -> last.epoch() >= look.seat().doubt().trusted());
  }

  /**
   * Returns the positions to remember. A recovery raises the watermark to them, so each needs a
   * valid MAC. For a row without one, the position that was remembered before stays.
   */
  private List<String> authenticatedSignPositions(SeatPoll look) {
    Map<String, String> before =
        RollbackDetector.latestPositions(
            observationSinceLastRecovery(look).map(RollbackDetector::signed).stream().toList());
    List<String> lines = new ArrayList<>();
    for (StoredPosition row : look.stored()) {
      String file = row.file().name();
      if (row.hasValidMac(macs.get())) {
        lines.add(row.formatLine());
      } else if (before.containsKey(file)) {
        lines.add(file + " " + before.get(file));
      }
    }
    return lines;
  }

  private void reportSignPositionsOnce(MachineSession database, SeatPoll look) throws SQLException {
    Seat seat = look.seat();
    // Include the server, because a second rollback can reach the same epoch again.
    String which = seat.doubt().since() + " of " + look.server();
    if (!doubt.equals(which)) {
      reported = false;
      doubt = which;
      doubtedAt = clock.millis();
    }
    // A newly created home must not report signatures under the name of the lost machine that it
    // replaces.
    if (!reported && (remembered.isPresent() || !copies.readSignedPositions().isEmpty())) {
      reported =
          database.tryReportSignPositions(
              seat.doubt().since(), copies.readAllSignPositions(), knownMachines());
    }
  }

  private Call reportAndPlanRecovery(MachineSession database, SeatPoll look) throws SQLException {
    // A forged epoch would outlast the recovery, and pause signing again. The positions stay.
    remembered
        .filter(last -> hasForgedEpoch(last, look))
        .ifPresent(last -> saveObservation(last.withEpoch(look.seat().doubt().since()), false));
    reportSignPositionsOnce(database, look);
    return database.readRecovery().hasWorkFor(name)
        ? new Remind(look, look.seat().doubt().reason(), doubtedAt)
        : new Doubted(look, doubtedAt);
  }

  private static boolean hasForgedEpoch(RollbackDetector last, SeatPoll look) {
    return LongMath.saturatedSubtract(last.epoch(), look.seat().epoch()) > MAX_LOST_EPOCHS;
  }

  private List<String> knownMachines() {
    return Stream.concat(
            Stream.of(name),
            remembered.stream()
                .map(RollbackDetector::machines)
                .filter(names -> names.size() <= MAX_REMEMBERED_MACHINES)
                .flatMap(List::stream))
        .distinct()
        .toList();
  }

  /**
   * Remembers what this machine saw in the database, so that a later rollback can be detected. The
   * record is saved to disk once a second, and immediately if the seat (the right to sign) has
   * changed hands.
   */
  private void saveObservation(RollbackDetector now, boolean isOffered) {
    boolean isNews = remembered.filter(last -> last.epoch() == now.epoch()).isEmpty();
    // Nobody signs in the epoch of an offer, and the claim that follows must not wait for the disk.
    if (isNews ? !isOffered : clock.millis() - rememberedAt > REMEMBER_EVERY.toMillis()) {
      memory.replace(now.canonical());
      rememberedAt = clock.millis();
    }
    remembered = Optional.of(now);
  }
}
