package org.alphadelta.cluster;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.alphadelta.config.ClusterKeys;
import org.alphadelta.config.Home;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.home.JournalCopy;
import org.alphadelta.home.StartCheck;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoppedJournal;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.disk.Quarantine;
import org.alphadelta.store.signing.AnchorFile;

/**
 * Brings a validator from the home of its only machine into the database and back, as a whole, with
 * the node stopped.
 */
public final class Migration {
  private final Disk disk = new FileDisk();
  private final Home stopped;
  private final HomeLayout home;
  private final Database database;
  private final PublicKey validator;

  public Migration(Home stopped, Database database, PublicKey validator) {
    this.stopped = stopped;
    this.home = new HomeLayout(stopped.root());
    this.database = database;
    this.validator = validator;
  }

  /** Refuses a home without signatures: the validator's are elsewhere, or it has no genesis yet. */
  public void requireSignStates() {
    if (disk.list(home.signing()).isEmpty()) {
      throw OperatorError.usage(
          home.signing().toString(),
          "nothing",
          "the sign-states that 'adn genesis import' or a first start makes");
    }
  }

  /** Refuses that, and a damaged home. The caller holds its lock. */
  public void requireWhole() {
    requireSignStates();
    StartCheck.run(disk, home);
  }

  /** From now on this home starts as one machine of several only. */
  public void mark() {
    disk.mkdirs(home.follower().records());
  }

  /** Durable on return; after a failure the database is empty, or has all of it. */
  public void there() {
    requireSignStates();
    RecordSource journal = journal();
    try (HomeLock lock = HomeLock.require(home)) {
      StartCheck.run(disk, home);
      AnchorFile.open(disk, home)
          .orElseGet(() -> AnchorFile.create(disk, home, JournalAnchor.EMPTY.canonical()))
          .close();
      database.requireEmpty();
      mark();
      database.fill(
          validator,
          seat -> {
            new SharedHome(disk, home, new PostgresStore(seat)).copyThere();
            new SharedJournal(seat).copyFrom(journal);
          });
    } catch (SQLException e) {
      throw database.failure(e);
    } catch (SeatLost e) {
      throw new OperatorError(
          ExitCode.UNREACHABLE,
          "the database has not confirmed it: " + e.getMessage() + "; run it again");
    }
  }

  /**
   * Brings the validator back into this home, and keeps every other machine from signing for good.
   * After a failure it is repeated, or the machines go on.
   */
  public void back() throws IOException {
    String moved = "the validator runs on " + database.machine() + " alone";
    try (HomeLock lock = HomeLock.require(home)) {
      Seat seen = database.overview().seat();
      if (!seen.halted().equals(moved)) {
        SeatPoll look = database.look(home);
        Seat.Doubt doubt = look.seat().doubt();
        if (doubt.exists()) {
          throw new OperatorError(
              ExitCode.SAFETY_STOP,
              "the database may have forgotten signatures ("
                  + doubt.reason()
                  + "): see 'adn cluster recover'");
        }
        try (HeldSeat seat = database.take(validator, look)) {
          fetch(seat);
          seat.halt(moved);
        }
      }
      // Until here this home starts as one machine of several only.
      if (disk.exists(home.follower().records())) {
        new Quarantine(disk, home).take(home.follower().records());
      }
      EditedConfig.write(stopped, text -> EditedConfig.without(text, ClusterKeys.MACHINE.key()));
    } catch (SQLException e) {
      throw database.failure(e);
    } catch (SeatLost e) {
      throw new OperatorError(ExitCode.UNREACHABLE, e.getMessage() + "; run it again");
    }
  }

  private void fetch(HeldSeat seat) throws IOException {
    SharedHome shared = new SharedHome(disk, home, new PostgresStore(seat));
    shared.copyHere();
    if (!shared.hasBlocks(SharedHome::storedHeight, false)) {
      seat.giveUp();
      throw OperatorError.no(
          "blocks of " + home.home(),
          "fewer than the validator has agreed on",
          "all: start this machine until it has followed");
    }
    shared.putFollowedAside(validator);
    JournalCopy.replace(disk, home, new SharedJournal(seat));
    StartCheck.run(disk, home);
  }

  private RecordSource journal() {
    return switch (StoppedJournal.read(home)) {
      case StoppedJournal.Read(StoppedJournal journal) -> journal.source();
      case StoppedJournal.Missing none -> RecordSource.of(List.of());
      case StoppedJournal.InUse use -> throw OperatorError.of(ExitCode.SAFETY_STOP, use.holder());
    };
  }
}
