package org.alphadelta.chaos.cluster;

import java.nio.file.Files;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.harness.PgBouncer;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.SystemCommand;

/** What may happen to a validator on several machines. The holder is the machine that signs. */
enum MachineFault {
  /** The holder is killed. */
  KILL,
  /** The holder stands still, and goes on as if nothing had happened. */
  PAUSE,
  /** The holder does not reach the database; the validators do. */
  DATABASE_CUT,
  /** The holder does not reach any other validator; the database does. */
  PEERS_CUT,
  /** The holder and the other machines do not reach each other. */
  MACHINES_CUT,
  /** The database is killed and started again. */
  DATABASE_RESTART,
  /** The database is replaced by a base backup, which lacks the last signatures. */
  DATABASE_RESTORE,
  /** The database is replaced by a standby, which lacks the last signatures. */
  FAILOVER,
  /** The same, and the holder is lost with it: no running machine knows what was signed. */
  HOLDER_AND_PRIMARY,
  /** The disk of the database goes back to a snapshot, with the same identifier and timeline. */
  DISK_SNAPSHOT,
  /** The standby that has to confirm every write is away. */
  STANDBY_LOST,
  /** A standby is promoted beside the primary, and one machine is led to it. */
  TWO_PRIMARIES,
  /** A connection pooler comes between the holder and the database. */
  POOLER,
  /** The wall clock of the holder is an hour off. */
  CLOCK,
  /** The disk of the holder is full. */
  FULL_DISK,
  /** A copy of the holder's home is started beside it. */
  SECOND_START,
  /** An operator moves the seat. */
  MOVE,
  /** An operator stops the holder and starts it again. */
  RESTART;

  /** What this computer lacks for it. */
  Optional<String> lacks() {
    return switch (this) {
      case POOLER -> Optional.of("PgBouncer").filter(x -> !Files.exists(PgBouncer.PROGRAM));
      case CLOCK -> Optional.of("faketime").filter(x -> SettableClock.installed().isEmpty());
      case FULL_DISK ->
          Optional.of("the right to mount a small disk").filter(x -> !SystemCommand.isRoot());
      default -> Optional.empty();
    };
  }

  /** As an option's value: {@code database-cut}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
