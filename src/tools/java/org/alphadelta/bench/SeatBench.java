package org.alphadelta.bench;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.alphadelta.cluster.ClusterSettings;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.HeldSeat;
import org.alphadelta.cluster.PostgresStore;
import org.alphadelta.cluster.SharedHome;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.Postgres;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.wire.ListenAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code adn bench seat} command. A validator that runs on several machines records each
 * signature in a shared PostgreSQL database. This command times that write and compares it with a
 * plain {@code UPDATE}. With {@code --moves} or {@code --restarts}, it runs {@link SeatMaintenance}
 * instead.
 */
@Command(
    name = "seat",
    description =
        "Measure the database write with which a validator that runs on several machines "
            + "records each signature. Compares it with a plain UPDATE, on a temporary "
            + "PostgreSQL server. With --moves or --restarts, counts instead the heights that such a validator misses during maintenance, among four validators with 2 s blocks.",
    footer = {"  adn bench seat --writes 1000", "  adn bench seat --moves 20 --restarts 5"})
final class SeatBench extends Benchmark {
  private static final ValidatorId VALIDATOR = new ValidatorId(PublicKey.ofHex("ab".repeat(32)));
  private static final ChainId CHAIN =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Hash.of(new byte[Hash.LENGTH]));

  @Option(
      names = "--writes",
      description =
          "Number of writes to measure for each kind of write, after the same number of "
              + "warm-up writes (default: ${DEFAULT-VALUE}).")
  private int writes = 5_000;

  @Option(names = "--moves", description = "Number of planned moves of the seat (default: 0).")
  private int moves;

  @Option(
      names = "--restarts",
      description = "Number of rolling restarts, each of all three machines (default: 0).")
  private int restarts;

  @Mixin private final HomesOption homes = new HomesOption();

  @Override
  void checkOptions() {
    if (Postgres.programs().isEmpty()) {
      throw OperatorError.usage(
          "PostgreSQL is not installed. On Debian, install the package postgresql.");
    }
    requireWithin("--writes", writes, 1, 1_000_000);
    requireWithin("--moves", moves, 0, 1_000);
    requireWithin("--restarts", restarts, 0, 1_000);
  }

  /**
   * The median write times of {@code adn bench seat}, in microseconds.
   *
   * @param bareUpdateUs the time for a plain SQL {@code UPDATE}
   * @param signerWriteUs the time to record a signature in both the database and the local file
   * @param ofThatOwnFileUs the time to record a signature in the local file only
   * @param ofBare {@code signerWriteUs} divided by {@code bareUpdateUs}
   */
  record Report(int bareUpdateUs, int signerWriteUs, int ofThatOwnFileUs, BigDecimal ofBare) {}

  @Override
  Object measure() throws IOException {
    if (moves + restarts == 0) {
      return measureWrites();
    }
    Path directory = homes.directory("adn-seat");
    say("homes and logs: " + directory);
    return SeatMaintenance.measure(directory, moves, restarts, this::say);
  }

  private Report measureWrites() throws IOException {
    try (Postgres server = Postgres.start();
        TemporaryFolder folder = TemporaryFolder.create()) {
      server.sql(
          "adn",
          "-c",
          "UPDATE adn.seat SET epoch = 1, validator = '"
              + VALIDATOR.hex()
              + "'; CREATE TABLE bare AS SELECT 0 AS version; GRANT ALL ON bare TO adn");
      ListenAddress address = new ListenAddress("127.0.0.1", server.port());
      Path none = folder.path().resolve("none");
      Database database =
          new Database(
              new ClusterSettings(
                  "m1", List.of(address), "adn", "adn", none, false, none, false, false));
      try (HeldSeat seat = database.take(VALIDATOR, database.look(new HomeLayout(folder.path())));
          Connection bare =
              DriverManager.getConnection("jdbc:postgresql://" + address + "/adn?user=adn");
          PreparedStatement update =
              bare.prepareStatement("UPDATE bare SET version = version + 1")) {
        HomeLayout home = new HomeLayout(folder.path());
        return interleaved(
            update,
            new FileSignState(
                new SharedHome(new FileDisk(), home, new PostgresStore(seat)).disk(),
                home,
                CHAIN,
                VALIDATOR),
            new FileSignState(new FileDisk(), home.follower(), CHAIN, VALIDATOR));
      }
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private Report interleaved(PreparedStatement bare, FileSignState shared, FileSignState alone)
      throws IOException, SQLException {
    shared.create();
    alone.create();
    long[][] nanos = new long[3][writes];
    for (int i = 0; i < 2 * writes; i++) {
      SignRecord next =
          SignRecord.fresh(CHAIN, VALIDATOR).raisedTo(new Position(i + 1L, 0, SigningStep.PREVOTE));
      long begin = System.nanoTime();
      bare.executeUpdate();
      long updated = System.nanoTime();
      shared.store(next);
      long signed = System.nanoTime();
      alone.store(next);
      nanos[2][i % writes] = System.nanoTime() - signed;
      nanos[1][i % writes] = signed - updated;
      nanos[0][i % writes] = updated - begin;
    }
    shared.close();
    alone.close();
    int update = median(nanos[0]);
    int signer = median(nanos[1]);
    return new Report(update, signer, median(nanos[2]), Rounded.to(2, (double) signer / update));
  }

  private static int median(long[] nanos) {
    Arrays.sort(nanos);
    return (int) TimeUnit.NANOSECONDS.toMicros(nanos[nanos.length / 2]);
  }
}
