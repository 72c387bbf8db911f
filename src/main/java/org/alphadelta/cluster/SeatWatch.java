package org.alphadelta.cluster;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Decides when one machine of a clustered validator should take the seat (the right to sign), and
 * detects database rollbacks. It owns no thread or connection, so the node and the simulator run
 * the same code.
 *
 * <p>Each poll finds the database in one of two states:
 *
 * <pre>
 * trusted -> trusted  no rollback: returns Free if the seat has no live holder
 * trusted -> doubted  the database has less than this machine saw or signed
 * doubted -> doubted  reports this machine's signatures; if the seat is free, returns
 *                     Remind if this machine can advance the recovery, else Doubted
 * doubted -> trusted  a machine or the operator has finished the recovery
 * </pre>
 */
public final class SeatWatch {
  /**
   * How often a machine saves to disk what it last saw in the database. The saved copy lets it
   * detect a database rollback after a restart.
   */
  private static final Duration REMEMBER_EVERY = Duration.ofSeconds(1);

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
   * This machine should take the seat (the right to sign for the validator), because no running
   * machine holds it.
   */
  public record Free(SeatPoll look, String reason) implements Call {}

  /**
   * After a database rollback, this machine should briefly take the seat (the right to sign and
   * write). It can then restore lost signatures from its local files, or declare the recovery
   * finished.
   */
  public record Remind(SeatPoll look, String doubt) implements Call {}

  /**
   * Wait, because the database may have lost signatures that this machine cannot restore.
   *
   * @param sinceMillis when this machine learned of the rollback, by its monotonic clock
   */
  public record Doubted(SeatPoll look, long sinceMillis) implements Call {}

  /**
   * The result of polling the database, and the action that this machine should take as a result,
   * if any.
   */
  public record Seen(SeatPoll look, Optional<Call> call) {}

  private final String name;
  private final LocalCopies copies;
  private final AtomicFile memory;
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

  private String doubt = "";
  private long doubtedAt;
  private boolean reported;

  public SeatWatch(
      String name, Disk disk, HomeLayout home, MonotonicClock clock, Consumer<String> log) {
    this.name = name;
    this.copies = new LocalCopies(disk, home);
    this.memory = RollbackDetector.file(disk, home);
    this.clock = clock;
    this.log = log;
    this.remembered = RollbackDetector.read(memory);
  }

  /**
   * Polls the seat (the right to sign) once and decides what this machine should do. If the
   * database lacks data that this machine has seen or signed, records that the database was rolled
   * back.
   */
  public Seen look(SeatView database) throws SQLException {
    SeatPoll look = database.look();
    Seat seat = look.seat();
    if (seat.doubt().exists()) {
      return new Seen(look, doubted(database, look));
    }
    Optional<String> forgotten = forgotten(database, look);
    if (forgotten.isPresent()) {
      log.accept("the database was restored or rolled back: " + forgotten.get());
      database.doubt(
          seat, remembered.map(RollbackDetector::epoch).orElse(0L), forgotten.get(), machines());
      return new Seen(database.look(), Optional.empty());
    }
    compared = look.server();
    remember(look.now());
    return new Seen(look, look.free().map(reason -> new Free(look, reason)));
  }

  private Optional<String> forgotten(SeatView database, SeatPoll look) throws SQLException {
    Optional<String> since =
        remembered
            .filter(last -> last.epoch() >= look.seat().doubt().trusted())
            .flatMap(last -> last.forgotten(look.now()));
    if (since.isPresent() || compared.equals(look.server())) {
      return since;
    }
    // Read the local files first. They are written after the database, so they cannot be ahead of
    // a later poll.
    List<String> signed = copies.signed();
    return database.look().now().lacks(signed);
  }

  private Optional<Call> doubted(SeatView database, SeatPoll look) throws SQLException {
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
    if (!reported && (remembered.isPresent() || !copies.signed().isEmpty())) {
      reported = database.tell(seat.doubt().since(), copies.signed(), machines());
    }
    boolean needed = database.recollection().needs(name);
    return look.free()
        .map(
            reason ->
                needed ? new Remind(look, seat.doubt().reason()) : new Doubted(look, doubtedAt));
  }

  private List<String> machines() {
    return Stream.concat(
            Stream.of(name), remembered.stream().flatMap(last -> last.machines().stream()))
        .distinct()
        .toList();
  }

  /**
   * Remembers what this machine saw in the database, so that a later rollback can be detected. The
   * record is saved to disk once a second, and immediately if the seat (the right to sign) has
   * changed hands.
   */
  private void remember(RollbackDetector now) {
    boolean isNews = remembered.filter(last -> last.epoch() == now.epoch()).isEmpty();
    if (isNews || clock.millis() - rememberedAt > REMEMBER_EVERY.toMillis()) {
      memory.replace(now.canonical());
      rememberedAt = clock.millis();
    }
    remembered = Optional.of(now);
  }
}
