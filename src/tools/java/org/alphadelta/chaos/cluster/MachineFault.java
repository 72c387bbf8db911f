package org.alphadelta.chaos.cluster;

import java.nio.file.Files;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.harness.PgBouncer;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.SystemCommand;

/**
 * The faults that can be injected into a validator that runs on several machines. The machines
 * share a PostgreSQL database, and only one machine signs at a time.
 */
enum MachineFault {
  /** The validator's currently signing machine is killed. */
  KILL,
  /**
   * The validator's currently signing machine is suspended. It later resumes, unaware that time has
   * passed.
   */
  PAUSE,
  /**
   * The validator's currently signing machine cannot reach the shared database, but still reaches
   * the other validators.
   */
  DATABASE_CUT,
  /**
   * The validator's currently signing machine cannot reach any other validator, but still reaches
   * the shared database.
   */
  PEERS_CUT,
  /** The validator's currently signing machine is cut off from the validator's other machines. */
  MACHINES_CUT,
  /** The database that the validator's machines share is killed and started again. */
  DATABASE_RESTART,
  /**
   * The database that the validator's machines share is restored from a base backup. The backup
   * lacks the validator's latest signatures.
   */
  DATABASE_RESTORE,
  /**
   * The database that the validator's machines share fails over to a standby server. The standby
   * lacks the validator's latest signatures.
   */
  FAILOVER,
  /**
   * The validator's currently signing machine dies, and at the same time the shared database fails
   * over to a standby that lags behind. Neither the standby nor any running machine knows the
   * validator's latest signatures, so the operator runs {@code adn signer recover}.
   */
  HOLDER_AND_PRIMARY,
  /**
   * The disk of the validator's database is rolled back to an earlier snapshot. PostgreSQL's system
   * identifier and timeline stay the same, so they do not reveal the rollback.
   */
  DISK_SNAPSHOT,
  /**
   * The synchronous standby of the validator's database is unavailable, so no database write can
   * commit.
   */
  STANDBY_LOST,
  /**
   * A standby of the validator's database is promoted while the primary still runs. One of the
   * validator's machines is then redirected to this second primary.
   */
  TWO_PRIMARIES,
  /**
   * A connection pooler (PgBouncer) is placed between the validator's currently signing machine and
   * the shared database.
   */
  POOLER,
  /** The wall clock of the validator's currently signing machine is off by an hour. */
  CLOCK,
  /** The disk of the validator's currently signing machine is full. */
  FULL_DISK,
  /**
   * A second node is started from a copy of the home directory of the validator's currently signing
   * machine.
   */
  SECOND_START,
  /** An operator moves the right to sign from one of the validator's machines to another. */
  MOVE,
  /** An operator stops the validator's currently signing machine and starts it again. */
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
