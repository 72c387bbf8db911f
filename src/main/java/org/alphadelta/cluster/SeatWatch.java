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
 * Decides what one machine is to do about the seat, and notices a database that has forgotten
 * something. It owns no thread and no connection: a process and the simulator drive the same one.
 */
public final class SeatWatch {
  /** What was seen is made durable at least so often. */
  private static final Duration REMEMBER_EVERY = Duration.ofSeconds(1);

  /** What this machine is to do about the seat. */
  public sealed interface Call {
    /** What it follows from; it does not hold for another epoch or server. */
    SeatPoll look();
  }

  /** Take it: nobody holds it any more. */
  public record Free(SeatPoll look, String reason) implements Call {}

  /** Bring back what the database has forgotten and this machine remembers. */
  public record Remind(SeatPoll look, String doubt) implements Call {}

  /**
   * The database may have forgotten signatures that no running machine remembers.
   *
   * @param sinceMillis when this machine heard of it, by its clock
   */
  public record Doubted(SeatPoll look, long sinceMillis) implements Call {}

  /** What the database says, and what follows from it. */
  public record Seen(SeatPoll look, Optional<Call> call) {}

  private final String name;
  private final LocalCopies copies;
  private final AtomicFile memory;
  private final MonotonicClock clock;
  private final Consumer<String> say;
  private Optional<RollbackDetector> remembered;
  private long rememberedAt;

  /** The server that was found to have all that this machine's files have. */
  private String compared = "";

  private String doubt = "";
  private long doubtedAt;
  private boolean told;

  public SeatWatch(
      String name, Disk disk, HomeLayout home, MonotonicClock clock, Consumer<String> say) {
    this.name = name;
    this.copies = new LocalCopies(disk, home);
    this.memory = RollbackDetector.file(disk, home);
    this.clock = clock;
    this.say = say;
    this.remembered = RollbackDetector.read(memory);
  }

  /** Looks once; has the database doubted when it has less than this machine has seen or signed. */
  public Seen look(SeatView database) throws SQLException {
    SeatPoll look = database.look();
    Seat seat = look.seat();
    if (seat.doubt().exists()) {
      return new Seen(look, doubted(database, look));
    }
    Optional<String> forgotten = forgotten(database, look);
    if (forgotten.isPresent()) {
      say.accept("the database was restored: " + forgotten.get());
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
    // The files first, because they are written after the database.
    List<String> signed = copies.signed();
    return database.look().now().lacks(signed);
  }

  private Optional<Call> doubted(SeatView database, SeatPoll look) throws SQLException {
    Seat seat = look.seat();
    // A database that forgets again may come to the same epoch again.
    String which = seat.doubt().since() + " of " + look.server();
    if (!doubt.equals(which)) {
      told = false;
      doubt = which;
      doubtedAt = clock.millis();
    }
    // A home that was made anew cannot speak for the machine whose name it has.
    if (!told && (remembered.isPresent() || !copies.signed().isEmpty())) {
      told = database.tell(seat.doubt().since(), copies.signed(), machines());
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

  /** Durable at once when the epoch is new, else from time to time. */
  private void remember(RollbackDetector now) {
    boolean isNews = remembered.filter(last -> last.epoch() == now.epoch()).isEmpty();
    if (isNews || clock.millis() - rememberedAt > REMEMBER_EVERY.toMillis()) {
      memory.replace(now.canonical());
      rememberedAt = clock.millis();
    }
    remembered = Optional.of(now);
  }
}
