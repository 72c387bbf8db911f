package org.alphadelta.node.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileConsensusLog;
import org.alphadelta.storage.signing.FileSignState;

/** One machine of a clustered validator, with its own home but no running node. */
final class Machine {
  static final ValidatorId VALIDATOR = new ValidatorId(PublicKey.ofHex("ab".repeat(32)));
  static final ChainId CHAIN =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Hash.of(new byte[Hash.LENGTH]));

  static final KeyPair CLUSTER_KEY = KeyPair.ofSeed(Bytes.ofHex("cd".repeat(32)));

  volatile Optional<String> stuck = Optional.empty();
  volatile Optional<String> unreadable = Optional.empty();

  private final Database database;
  private final HomeLayout home;

  /**
   * The driver closes a connection that has become garbage, so a seat that a test does not keep
   * would be lost at the next collection.
   */
  private final List<HeldSeat> seats = new CopyOnWriteArrayList<>();

  Machine(Path directory, String name, int port) {
    this.home = new HomeLayout(directory.resolve(name));
    this.database =
        new Database(
            new ClusterSettings(
                name,
                List.of(new ListenAddress("127.0.0.1", port)),
                "adn",
                "adn",
                directory.resolve("password"),
                false,
                directory.resolve("authority"),
                false,
                false),
            () -> CLUSTER_KEY);
  }

  /** Migrates a validator that has signed nothing into the database. */
  void fill() throws SQLException {
    database.importValidator(VALIDATOR, seat -> {});
    try (Connection session = watch()) {
      session
          .createStatement()
          .execute("UPDATE seat SET epoch = epoch + 1, cluster_key = validator");
    }
  }

  /** Returns the exit code of a migration's check that the database is empty. */
  int mayFill() {
    try {
      database.requireEmpty();
      return ExitCode.DONE;
    } catch (SQLException e) {
      return database.toOperatorError(e).exitCode();
    } catch (OperatorError e) {
      return e.exitCode();
    }
  }

  /** Opens a session without the seat. */
  Connection watch() throws SQLException {
    return database.openSession();
  }

  HeldSeat take() throws SQLException {
    return take(look());
  }

  HeldSeat take(SeatPoll seen) throws SQLException {
    return keepOpen(database.takeSeat(VALIDATOR, seen));
  }

  HeldSeat take(SeatWatch.Free claim) throws SQLException {
    return keepOpen(database.takeSeat(VALIDATOR, claim));
  }

  private HeldSeat keepOpen(HeldSeat seat) {
    seats.add(seat);
    return seat;
  }

  SeatPoll look() throws SQLException {
    try (Connection session = watch()) {
      return SeatPoll.read(session);
    }
  }

  long epoch() throws SQLException {
    try (Connection session = database.openSession()) {
      return Database.readSeat(session).epoch();
    }
  }

  /** Returns the shared files after copying them from the database. */
  SharedHome shares(HeldSeat seat) {
    SharedHome shared = beside(seat);
    shared.syncFromDatabase();
    return shared;
  }

  /** Returns the validator's signing state after copying it from the database. */
  FileSignState signs(HeldSeat seat) {
    return new FileSignState(shares(seat).disk(), home, CHAIN, VALIDATOR);
  }

  /** Opens the consensus log for the chain of that signing state. */
  FileConsensusLog log(SharedHome shared) throws IOException {
    return FileConsensusLog.open(
        shared.disk(), home.chains().resolve("devnet-g0-00000000/alpha/consensus.log"));
  }

  /** Starts polling the seat as a process with this node key. */
  MachinePoller looks(String nodeKey) {
    return looks(nodeKey, line -> {});
  }

  MachinePoller looks(String nodeKey, Consumer<String> log) {
    return new MachinePoller(
        database,
        home,
        new MachinePoller.Identity(
            PublicKey.ofHex(nodeKey.repeat(32)),
            ValidatorKeys.of(new MissingKey(VALIDATOR.firstKey())),
            VALIDATOR.firstKey()),
        new MachinePoller.Fitness(() -> stuck, () -> unreadable, Optional::empty),
        (code, line) -> log.accept(line));
  }

  /** Writes a heartbeat of a machine that has stored, and voted at, these heights. */
  static void beat(MachineSession session, Map<ChainId, Long> heights) throws SQLException {
    session.tryWriteHeartbeat(
        new MachineSession.Heartbeat(
            VALIDATOR.firstKey(), Optional.empty(), heights, "", heights, MachineRow.Progress.NONE),
        1,
        Optional.empty());
  }

  HomeLayout home() {
    return home;
  }

  Database database() {
    return database;
  }

  /** Records a signature at a height. */
  static void sign(FileSignState signer, long height) throws IOException {
    signer.update(record -> record.withRaisedWatermark(position(height)));
  }

  static Position position(long height) {
    return new Position(height, 0, SigningStep.PREVOTE);
  }

  /** Returns the shared files without updating the local copies. */
  SharedHome beside(HeldSeat seat) {
    return new SharedHome(new FileDisk(), home, seat);
  }

  /** Creates the validator's signing state in the database. */
  FileSignState firstSigns(HeldSeat seat) throws IOException {
    FileSignState signer = signs(seat);
    signer.create();
    return signer;
  }

  /** Takes the seat and returns the watermark that the database holds. */
  Position watermark() throws IOException, SQLException {
    return signs(take()).load().orElseThrow().watermark();
  }
}
