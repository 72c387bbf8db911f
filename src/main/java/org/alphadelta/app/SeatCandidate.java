package org.alphadelta.app;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.actor.chain.MemberHeights;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.HeldSeat;
import org.alphadelta.cluster.MachinePoller;
import org.alphadelta.cluster.PostgresStore;
import org.alphadelta.cluster.SeatLost;
import org.alphadelta.cluster.SeatPoll;
import org.alphadelta.cluster.SeatWatch;
import org.alphadelta.cluster.SharedHome;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;
import org.jspecify.annotations.Nullable;

/**
 * A machine that follows and asks for the seat: takes it when nobody holds it, and helps a database
 * that has forgotten something before anybody does.
 */
final class SeatCandidate {
  private static final Duration CATCH_UP = Duration.ofMillis(100);

  /** After so many looks no peer has the missing block. */
  private static final int LOOKS_FOR_PEERS = 30;

  /** For a machine that remembers what the database forgot. */
  private static final Duration OTHER_MACHINES = Duration.ofSeconds(5);

  /** For another machine, which may have it, to take the seat. */
  private static final Duration OTHERS_FIRST = Duration.ofSeconds(1);

  private final HomeLayout home;
  private final Disk disk;
  private final Database database;
  private final MachinePoller machines;
  private final PublicKey validator;
  private final Consumer<String> say;

  private final MonotonicClock clock = MonotonicClock.system();

  /**
   * The seat, and what this machine shares while it holds it.
   *
   * @param reason how the machine before it ended
   */
  record Taken(HeldSeat seat, SharedHome shared, String reason) {}

  SeatCandidate(
      NodeStorage local,
      Database database,
      MachinePoller machines,
      PublicKey validator,
      Consumer<String> say) {
    this.home = local.home();
    this.disk = local.disk();
    this.database = database;
    this.machines = machines;
    this.validator = validator;
    this.say = say;
  }

  /**
   * Waits for a free seat, takes it, and catches up with its last holder. Returns nothing when the
   * peers have to be asked anew, because what they said before a doubt does not count.
   *
   * @param beganMillis before the node that follows had any connection
   */
  @Nullable Taken take(MemberHeights heights, long beganMillis) throws InterruptedException {
    String said = "";
    while (true) {
      try {
        switch (machines.await()) {
          case SeatWatch.Free free -> {
            // Without a genesis it would wait for the attestation that only a holder can make.
            if (disk.exists(home.current())) {
              return caughtUp(database.take(validator, free.look()), free.reason());
            }
          }
          case SeatWatch.Remind remind -> {
            try (HeldSeat seat = database.take(validator, remind.look())) {
              share(seat).remind();
              say.accept("has told the database what it forgot (" + remind.doubt() + ")");
            }
          }
          case SeatWatch.Doubted doubted -> {
            if (doubted.sinceMillis() < beganMillis) {
              forbid(doubted.look(), heights);
            } else if (clock.millis() - doubted.sinceMillis() > OTHER_MACHINES.toMillis()) {
              return null;
            }
          }
        }
      } catch (SQLException | SeatLost | DiskFailure | IOException e) {
        String line = "could not take the seat: " + e.getMessage();
        if (!line.equals(said)) {
          say.accept(line);
        }
        said = line;
      }
    }
  }

  /** Nothing is signed where the last signature may have been, as the other validators show it. */
  private void forbid(SeatPoll look, MemberHeights heights) throws SQLException, IOException {
    Optional<Map<ChainId, Long>> last =
        new ChainPointer(disk, home)
            .read()
            .flatMap(
                pair ->
                    heights.lastSigned(
                        validator, Stream.of(ChainKind.values()).map(pair::chain).toList()));
    if (last.isPresent()) {
      try (HeldSeat seat = database.take(validator, look)) {
        share(seat).forbid(validator, last.get());
        say.accept(
            "signs again above " + last.get().values() + ", where it may have signed before");
      }
    }
  }

  private SharedHome share(HeldSeat seat) {
    return new SharedHome(disk, home, new PostgresStore(seat));
  }

  private Taken caughtUp(HeldSeat seat, String reason) throws InterruptedException {
    SharedHome shared = share(seat);
    try {
      if (!shared.copyUnlessTooLate()) {
        seat.giveUp();
        Thread.sleep(OTHERS_FIRST);
        throw seat.lose("a machine with the old chains has to finish the upgrade");
      }
      for (int look = 1;
          !shared.hasGenesis(validator) || !shared.hasBlocks(SharedHome::storedHeight, true);
          look++) {
        seat.check();
        Thread.sleep(CATCH_UP);
        if (look % LOOKS_FOR_PEERS == 0) {
          seat.giveUp();
          say.accept(
              "has given up the seat: it lacks a genesis or blocks that the validator has had");
          Thread.sleep(OTHERS_FIRST);
          seat.check();
        }
      }
      return new Taken(seat, shared, reason);
    } catch (InterruptedException | OperatorError e) {
      seat.close();
      throw e;
    } catch (RuntimeException e) {
      try (seat) {
        seat.check(); // the end of this epoch looks like a failed disk
      }
      throw e;
    }
  }
}
