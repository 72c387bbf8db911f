package org.alphadelta.chaos.cluster;

import java.nio.file.Files;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.harness.PgBouncer;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.SystemCommand;

/**
 * The faults that can be injected into a clustered validator. The holder is the machine that holds
 * the seat (the exclusive right to sign).
 */
enum MachineFault {
  /** The machine that signs is killed. */
  KILL,
  /** The machine that signs is suspended and later resumes, unaware that time has passed. */
  PAUSE,
  /** The machine that signs cannot reach the database, but still reaches the other validators. */
  DATABASE_CUT,
  /** The machine that signs cannot reach any other validator, but still reaches the database. */
  PEERS_CUT,
  /** The machine that signs is cut off from the validator's other machines. */
  MACHINES_CUT,
  /** The database is killed and started again. */
  DATABASE_RESTART,
  /** The database is replaced by a base backup, which lacks the last signatures. */
  DATABASE_RESTORE,
  /** The database is replaced by a standby, which lacks the last signatures. */
  FAILOVER,
  /**
   * The database fails over and the machine that signs dies too, so no running machine knows the
   * last signatures.
   */
  HOLDER_AND_PRIMARY,
  /** The database's disk is rolled back to a snapshot with the same identifier and timeline. */
  DISK_SNAPSHOT,
  /** The synchronous standby is unavailable, so no write can commit. */
  STANDBY_LOST,
  /** A standby is promoted while the primary still runs, and one machine is redirected to it. */
  TWO_PRIMARIES,
  /** A connection pooler is placed between the machine that signs and the database. */
  POOLER,
  /** The wall clock of the machine that signs is an hour off. */
  CLOCK,
  /** The disk of the machine that signs is full. */
  FULL_DISK,
  /** A second node is started from a copy of the signing machine's home. */
  SECOND_START,
  /** An operator moves the seat (the right to sign) to another machine. */
  MOVE,
  /** An operator stops the machine that signs and starts it again. */
  RESTART;

  /**
   * Returns what this computer lacks in order to inject this fault, or empty if it lacks nothing.
   */
  Optional<String> lacks() {
    return switch (this) {
      case POOLER -> Optional.of("PgBouncer").filter(x -> !Files.exists(PgBouncer.PROGRAM));
      case CLOCK -> Optional.of("faketime").filter(x -> SettableClock.installed().isEmpty());
      case FULL_DISK ->
          Optional.of("root, to mount a small disk").filter(x -> !SystemCommand.isRoot());
      default -> Optional.empty();
    };
  }

  /** Returns the name used on the command line, such as {@code database-cut}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
