package org.alphadelta.node.cluster;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoppedJournal;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.EditedConfig;
import org.alphadelta.node.home.JournalCopy;
import org.alphadelta.node.home.StartCheck;
import org.alphadelta.node.runtime.PendingEvents;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.Quarantine;
import org.alphadelta.storage.signing.JournalAnchorFile;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * Converts a validator from one machine to several, or back. It moves the signing files and the
 * journal from the home directory into the shared database, or in the other direction. The node
 * must be stopped.
 */
public final class Migration {
  private static final int RECEIPT_BYTES = 256;

  private final Disk disk = new FileDisk();

  private final HomeLayout home;
  private final Database database;
  private final ValidatorId validator;

  public Migration(HomeLayout home, Database database, ValidatorId validator) {
    this.home = home;
    this.database = database;
    this.validator = validator;
  }

  /**
   * Fails if the home directory has no signing states (the files that prevent double signing). That
   * happens if they were already moved away, or if the node has no genesis yet.
   */
  private void requireSignStates() {
    if (new LocalCopies(disk, home).listSignStates().isEmpty()) {
      throw OperatorError.usage(
          home.signing()
              + " holds no signing states. Run 'adn genesis import' or start the node once first.");
    }
    if (!home.validatorKeyFiles().listExistingFiles().isEmpty()) {
      new SigningOrigin(disk, home, validator).requireAllSignaturesKnown();
    }
  }

  /**
   * Fails with exit code 10 if this home may lack signatures that other machines have made, so that
   * it must not fill an empty database. Only this machine's own unfinished migration may be
   * repeated.
   */
  public void requireNotYetClustered() {
    try {
      database.requireEmpty();
      if (disk.exists(RollbackDetector.file(disk, home).path())
          || disk.exists(home.clusterKey()) && !hasRegisteredInDatabase()) {
        throw OperatorError.safetyStop(
            "The database is empty, but "
                + home.root()
                + " already belongs to a cluster and may lack the latest signatures. Check the"
                + " database's address and name, or restore it from a backup; see docs/tasks/run-a-clustered-validator.md.");
      }
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    }
  }

  private boolean hasRegisteredInDatabase() throws SQLException {
    SeatPoll look = database.pollSeat();
    return look.now().machines().contains(database.machine())
        && KeyFile.readPublicKey(home.clusterKey())
            .filter(key -> key.hex().equals(look.seat().clusterKey()))
            .isPresent();
  }

  /**
   * Lists this home as a further machine. If the name is already listed, the home replaces a lost
   * one and cannot report that machine's signatures in a recovery.
   */
  public void registerMachine(String machine) {
    try {
      if (database.registerMachine(machine)) {
        saveRollbackBaseline();
      }
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    }
  }

  /** Stores the home's first observation of the database, which lets it report in a recovery. */
  private void saveRollbackBaseline() throws SQLException {

    AtomicFile memory = RollbackDetector.file(disk, home);
    if (!disk.exists(memory.path())) {
      memory.replace(database.pollSeat().now().canonical());
    }
  }

  /**
   * Checks the home directory before its data is moved into the database. Fails if the directory is
   * damaged or has no signing states (the files that prevent double signing). The caller must hold
   * the directory's lock.
   */
  public void requireIntactHome() {
    requireSignStates();
    StartCheck.run(disk, home);
  }

  /**
   * Marks the home directory as one machine of a clustered validator, by creating the directory
   * that the machine uses while on standby. The node then refuses to start as a single-machine
   * validator.
   */
  public void markHomeClustered() {
    disk.mkdirs(home.machineLayout().records());
  }

  /**
   * Moves the validator's signing files and journal from the home directory into the database. This
   * is one transaction, so after a failure the database has either all of the data or none.
   */
  public void moveIntoDatabase() {
    requireSignStates();
    RecordSource journal = openLocalJournal();
    try (HomeLock lock = HomeLock.acquire(home)) {
      StartCheck.run(disk, home);
      JournalAnchorFile.open(disk, home)
          .orElseGet(() -> JournalAnchorFile.create(disk, home, JournalAnchor.EMPTY.canonical()))
          .close();
      database.requireEmpty();
      markHomeClustered();
      database.importValidator(
          validator,
          seat -> {
            SharedHome shared = new SharedHome(disk, home, seat);
            shared.uploadAll();
            shared.recordMoveIntoCluster(database.machine());
            SharedJournal.copyIntoDatabase(journal, seat);
          });
      saveRollbackBaseline();
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    } catch (SeatLost e) {
      throw new OperatorError(
          ExitCode.UNREACHABLE,
          "the database did not confirm the migration: "
              + e.getMessage()
              + "; run the command again");
    }
  }

  /**
   * Moves the validator's signing files and journal from the database back into this machine's home
   * directory. The validator's other machines can never sign again. After a failure it is safe to
   * run this again.
   */
  public void moveIntoHome() throws IOException {
    String moved = "the validator runs on " + database.machine() + " alone";
    try (HomeLock lock = HomeLock.acquire(home)) {
      Seat seen = database.pollSeat().seat();
      if (!seen.halted().equals(moved) || !isHaltedByThisHome(seen)) {
        database.requireActiveValidator(seen, validator.hex());
        copyIntoHomeAndHaltSeat(moved);
      }
      // Without the cluster key and the follower directory, this home starts on its own again.
      if (disk.exists(home.clusterKey())) {
        disk.rename(home.clusterKey(), home.retiredClusterKey());
        disk.syncDirectory(home.root().resolve("keys"));
      }
      if (disk.exists(home.machineLayout().records())) {
        String kind = HomeEvent.Moved.OUT_OF_CLUSTER;
        new PendingEvents(disk, home)
            .add(
                new HomeEvent.Moved(Instant.now().toEpochMilli(), kind, database.machine()),
                last -> last instanceof HomeEvent.Moved same && same.kind().equals(kind));
        new Quarantine(disk, home).moveIn(home.machineLayout().records());
      }
      EditedConfig.write(home, text -> EditedConfig.commentOutKey(text, ClusterKeys.MACHINE.key()));
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    } catch (SeatLost e) {
      throw e.toOperatorError();
    }
  }

  /** Takes the seat, copies the validator's data into the home, and halts the seat. */
  private void copyIntoHomeAndHaltSeat(String moved) throws IOException, SQLException {
    SeatPoll look = database.pollAndPauseIfUnchecked(home);
    if (look.seat().doubt().exists()
        && (database.hasRemoteSigner() || database.readRecovery().hasWorkFor(database.machine()))) {
      try (HeldSeat seat = database.takeSeat(validator, look)) {
        SharedHome shared = new SharedHome(disk, home, seat);
        if (database.hasRemoteSigner()) {
          shared.resumeUnlessLockedBlockMissing(Map.of()); // a command has no link to the signer
        } else {
          shared.restoreLostSignatures();
        }
      }
      look = database.pollAndPauseIfUnchecked(home);
    }
    if (look.seat().doubt().exists()) {
      throw OperatorError.safetyStop(
          "the database may have lost signatures ("
              + look.seat().doubt().reason()
              + "); run 'adn cluster recover' on every machine first");
    }
    try (HeldSeat seat = database.takeSeat(validator, look)) {
      copyIntoHome(seat);
      haltedSeatTokenFile().replace(Bytes.utf8(seat.seat().token()));
      seat.haltPermanently(moved);
    }
  }

  /**
   * Returns the file with the token under which this home fetched the validator's data. A machine
   * name is not enough, because a backup or a replacement of the home has the same name.
   */
  private AtomicFile haltedSeatTokenFile() {
    return new AtomicFile(disk, home.machineLayout().records().resolve("left"));
  }

  /** Returns whether it was this home that halted the seat. */
  private boolean isHaltedByThisHome(Seat halted) {
    return haltedSeatTokenFile().read(RECEIPT_BYTES).equals(Optional.of(Bytes.utf8(halted.token())))
        || !disk.exists(home.machineLayout().records()) && !disk.exists(home.clusterKey());
  }

  private void copyIntoHome(HeldSeat seat) throws IOException {
    SharedJournal.requireValidMacs(seat);
    SharedHome shared = new SharedHome(disk, home, seat);
    shared.syncFromDatabase();
    if (!shared.hasBlocksToTakeOver(Map.of(), false)) {
      seat.release();
      throw OperatorError.no(
          home.root()
              + " lacks blocks that the validator has decided. Run this machine until it has caught up.");
    }
    shared.quarantinePairsWithoutSignState(validator);
    JournalCopy.replaceJournal(disk, home, new SharedJournal(seat));
    StartCheck.run(disk, home);
  }

  private RecordSource openLocalJournal() {
    return switch (StoppedJournal.read(home)) {
      case StoppedJournal.Read(StoppedJournal journal) -> journal.source();
      case StoppedJournal.Missing none -> RecordSource.of(List.of());
      case StoppedJournal.InUse use -> throw OperatorError.of(ExitCode.SAFETY_STOP, use.holder());
    };
  }
}
