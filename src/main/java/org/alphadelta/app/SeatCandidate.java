package org.alphadelta.app;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.cluster.Database;
import org.alphadelta.node.cluster.HeldSeat;
import org.alphadelta.node.cluster.MachinePoller;
import org.alphadelta.node.cluster.SeatLost;
import org.alphadelta.node.cluster.SeatWatch;
import org.alphadelta.node.cluster.SharedHome;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Runs on a standby machine of a clustered validator, and takes the seat (the exclusive right to
 * sign) as soon as it is free, or its holder makes no progress. After a database rollback, it first
 * repairs the signing state in the database.
 */
final class SeatCandidate {
  private static final Duration CATCH_UP = Duration.ofMillis(100);

  /**
   * A machine that takes over signing may first have to fetch missing blocks. If it still lacks
   * them after this many polls (100 ms each), it lets another machine of the validator take over.
   */
  private static final int MAX_CATCH_UP_POLLS = 30;

  /**
   * A machine gives up the seat (the right to sign) if it lacks a genesis or blocks that it needs.
   * It then waits this long, so that another of the validator's machines can take the seat.
   */
  private static final Duration OTHERS_FIRST = Duration.ofSeconds(1);

  /** Within this time, each running machine has had its turn to end a pause. */
  private static final Duration ALL_TURNS = OTHERS_FIRST.multipliedBy(3);

  private final HomeLayout home;
  private final Disk disk;
  private final Database database;
  private final MachinePoller machines;
  private final MonotonicClock clock = MonotonicClock.system();
  private final ValidatorKeys validator;
  private long retryAtMillis = Long.MIN_VALUE;

  /**
   * A seat (the right to sign) that this machine has taken, and the files that it shares through
   * the database.
   *
   * @param reason why the previous holder no longer has the seat
   */
  record Taken(HeldSeat seat, SharedHome shared, String reason) {}

  SeatCandidate(
      Disk disk,
      HomeLayout home,
      Database database,
      MachinePoller machines,
      ValidatorKeys validator) {
    this.home = home;
    this.disk = disk;
    this.database = database;
    this.machines = machines;
    this.validator = validator;
  }

  /**
   * Waits until the seat (the right to sign) is free and takes it. Then waits until this machine
   * has all blocks that the previous signing machine had.
   */
  Taken awaitAndTakeSeat() throws InterruptedException {
    String said = "";
    while (true) {
      SeatWatch.Call call = machines.awaitNextAction(); // its failures are final
      try {
        switch (call) {
          case SeatWatch.Free free -> {
            // Without a genesis, the holder would wait for an attestation that only it could sign.
            if (disk.exists(home.currentPairFile())) {
              return catchUpOrGiveUpSeat(
                  database.takeSeat(validator.identity(), free), free.reason());
            }
          }
          case SeatWatch.Paused paused when database.hasRemoteSigner() ->
              resumeRemoteSigningIfDue(paused);
          case SeatWatch.Remind remind -> {
            try (HeldSeat seat = database.takeSeat(validator.identity(), remind.look())) {
              sharedHome(seat).restoreLostSignatures();
              LogCode.SEAT_SIGNATURES_CHECKED.log(
                  "compared the database with the signatures of this machine ("
                      + remind.doubt()
                      + ")");
            }
          }
          case SeatWatch.Doubted doubted -> {
            // Only a missing machine, or 'adn signer recover', can end the pause.

          }
        }
      } catch (SQLException | SeatLost | DiskFailure | IOException e) {
        String line = "could not take the seat: " + e.getMessage();
        if (!line.equals(said)) {
          LogCode.SEAT_NOT_TAKEN.log(line);
        }
        said = line;
      }
    }
  }

  /**
   * A machine with newer signing states than the database goes first, or it would pause signing
   * again. So does the last holder, whose log may have the only copy of a locked block.
   */
  private void resumeRemoteSigningIfDue(SeatWatch.Paused paused)
      throws SQLException, IOException, InterruptedException {
    int turn =
        (paused instanceof SeatWatch.Remind ? 0 : 1)
            + (SharedHome.hasUndecidedHeight(disk, home) ? 0 : 1);
    if (clock.millis() - paused.sinceMillis() < turn * OTHERS_FIRST.toMillis()
        || clock.millis() < retryAtMillis) {
      return;
    }
    Map<ChainId, PolkaCertificate> needed = fetchSoleValidatorLocks();
    Optional<ChainId> lacking;
    try (HeldSeat seat = database.takeSeat(validator.identity(), paused.look())) {
      lacking = sharedHome(seat).resumeUnlessLockedBlockMissing(needed);
    }
    if (lacking.isPresent()) {
      retryAtMillis = clock.millis() + ALL_TURNS.toMillis();
      throw new IOException(
          "this machine lacks the last block that the remote signer has signed on "
              + lacking.get().kind().label()
              + ". Start the machine that held the seat last. If it is lost, see docs/tasks/remote-signer.md");
    }
    LogCode.SEAT_SIGNATURES_CHECKED.log(
        "signing resumes, because the remote signer has every signature");
  }

  /**
   * Returns a sole validator's locks on blocks that this machine has not stored. In a larger
   * committee, the others have such a block or decide another (consensus rule 23). Only the lock
   * shows the committee's size, because this machine may be behind.
   */
  private Map<ChainId, PolkaCertificate> fetchSoleValidatorLocks()
      throws IOException, InterruptedException {
    Map<ChainId, PolkaCertificate> locks = new LinkedHashMap<>();
    SignerChannels signer = SignerChannels.of(Optional.of(validator)).orElseThrow();
    Optional<GenesisPairId> current = new ChainPointer(disk, home.machineLayout()).read();
    try {
      for (GenesisPair pair : ChainDirectory.readAllPairs(disk, home.machineLayout())) {
        if (current.filter(id -> id.isLaterThan(pair.id())).isPresent()) {
          continue;
        }
        for (ChainKind kind : ChainKind.values()) {
          signer
              .fetchLock(pair.of(kind).header(), pair.committee())
              .get()
              .filter(
                  lock ->
                      lock.signatures().size() == 1
                          && lock.height() > storedHeight(pair.id(), kind))
              .ifPresent(lock -> locks.put(pair.id().chain(kind), lock));
        }
      }
    } catch (SignerUnavailable | ExecutionException away) {
      throw new IOException("the remote signer does not say which blocks it has signed", away);
    }
    return locks;
  }

  private long storedHeight(GenesisPairId pair, ChainKind kind) {
    return Optional.ofNullable(machines.heights().storedHeights().get(pair.chain(kind)))
        .orElseGet(() -> StoredBlocks.readHeight(home.blocks(pair, kind)));
  }

  private SharedHome sharedHome(HeldSeat seat) {
    return new SharedHome(disk, home, seat);
  }

  private Taken catchUpOrGiveUpSeat(HeldSeat seat, String reason) throws InterruptedException {
    SharedHome shared = sharedHome(seat);
    try {
      if (!shared.trySyncFromDatabase()) {
        machines.markNotReady("it lacks the source chains of an unfinished upgrade");
        seat.release();
        Thread.sleep(OTHERS_FIRST);
        throw seat.closeAsLost(
            PublicText.of("a machine that has the source chains must finish the upgrade"));
      }
      for (int poll = 1;
          !shared.hasGenesisToTakeOver(validator.identity())
              || !shared.hasBlocksToTakeOver(machines.heights().storedHeights());
          poll++) {
        seat.pollMoveRequest();
        Thread.sleep(CATCH_UP);
        if (poll % MAX_CATCH_UP_POLLS == 0) {
          machines.markNotReady("it lacks a genesis or blocks that the previous holder had");
          seat.release();
          LogCode.SEAT_GIVEN_UP.log(
              "this machine has given up the seat: it lacks a genesis or blocks that the "
                  + "previous holder had");
          Thread.sleep(OTHERS_FIRST);
          seat.pollMoveRequest();
        }
      }
      return new Taken(seat, shared, reason);
    } catch (InterruptedException | OperatorError e) {
      seat.close();
      throw e;
    } catch (RuntimeException e) {
      try (seat) {
        seat.pollMoveRequest(); // losing the seat can surface as a disk failure
      }
      if (e instanceof DiskFailure) {
        machines.recordDiskFailure();
      }
      throw e;
    }
  }
}
