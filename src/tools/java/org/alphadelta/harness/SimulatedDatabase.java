package org.alphadelta.harness;

import com.google.common.base.Suppliers;
import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.alphadelta.harness.simulator.RealDatabase;

/**
 * A PostgreSQL server on the simulated machine. Its {@link SimulatedSession}s pass each request to
 * a real database. This class keeps what would differ from run to run there: the clock, the
 * server's identity, its timeline and its WAL position. {@code simulated.sql} shows them to the
 * schema.
 *
 * <p>Simulated threads run one at a time and no method here waits, so it needs no locks.
 */
public final class SimulatedDatabase implements ClusterDatabase {
  private static final long WAL_BYTES_PER_WRITE = 256;
  private static final long WRITES_PER_VACUUM = 10_000;

  /**
   * What a client sends before it waits for an answer.
   *
   * @param machine the name that was given to {@link #port(String)}, or empty
   * @param hasSeat whether the session has won the seat, which it may have lost since
   * @param sql the statements, without the values of their parameters
   * @param commits whether it is a write outside a transaction, or a transaction's commit
   */
  public record Request(String machine, boolean hasSeat, String sql, boolean commits) {}

  /** What happens to a request. A loss breaks the connection, after the delay. */
  public record Fate(Mishap mishap, Duration delay) {}

  public enum Mishap {
    /** It is executed even if its client has died, unless the server has ended the session. */
    LATE_REQUEST,
    LATE_ANSWER,
    LOST_REQUEST,
    LOST_ANSWER
  }

  /** The real server of this JVM. It starts at its first use, and ends with the JVM. */
  public static final class RealServer implements IntSupplier {
    private static final Supplier<Postgres> SERVER = Suppliers.memoize(RealServer::start);

    private static Postgres start() {
      try {
        Postgres server = Postgres.startForSimulator();
        server.query(
            Resources.toString(
                Resources.getResource(RealServer.class, "simulated.sql"), StandardCharsets.UTF_8));
        return server;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public int getAsInt() {
      return SERVER.get().port();
    }
  }

  private record Backup(String rows, long writes) {}

  final RealDatabase real = new RealDatabase(RealServer.class);
  final List<SimulatedSession> sessions = new ArrayList<>();
  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private final List<ServerSocket> listeners = new ArrayList<>();
  private final List<Function<Request, Optional<Fate>>> faults = new ArrayList<>();
  private Optional<Backup> saved = Optional.empty();
  private Optional<Backup> dump = Optional.empty();
  private Duration clockAhead = Duration.ZERO;
  private String awaitedStandby = "";
  private boolean isRunning;
  private int identity;
  private int timeline = 1;
  private long writes;

  private SimulatedDatabase() {}

  /** Starts a server with an empty schema. The caller must be simulated. */
  public static SimulatedDatabase start() {
    SimulatedDatabase server = new SimulatedDatabase();
    server.startServer();
    return server;
  }

  /**
   * Asks {@code fault} about each request, until the returned action is run. The oldest fault with
   * an answer decides. A fault runs on the session's thread, and may kill the client or this
   * server.
   */
  public Runnable addFault(Function<Request, Optional<Fate>> fault) {
    faults.add(fault);
    return () -> faults.remove(fault);
  }

  /**
   * Hides the end of a machine's open connections, as a loss of power does. Its sessions then last
   * until their keepalives fail. Call this with the kill, without waiting in between.
   */
  public void hideDisconnectsOf(String machine) {
    sessions.forEach(session -> session.hideDisconnectIfFrom(machine));
  }

  Optional<Fate> askFaultsForFate(Request request) {
    return List.copyOf(faults).stream().flatMap(one -> one.apply(request).stream()).findFirst();
  }

  boolean isWaitingForStandby() {
    return !awaitedStandby.isEmpty();
  }

  void recordWriteAndVacuumIfDue() {
    if (++writes % WRITES_PER_VACUUM == 0) {
      real.query("VACUUM (TRUNCATE false)");
    }
  }

  /** Returns the command that tells a real session this server's state. */
  String formatSetStateSql() {
    return "SET simulated.state = '"
        + String.join(
            ",",
            Long.toString(Instant.now().plus(clockAhead).toEpochMilli()),
            port() + "/" + identity,
            HexFormat.of().withUpperCase().toHexDigits(timeline),
            Long.toString(writes * WAL_BYTES_PER_WRITE),
            awaitedStandby)
        + "'";
  }

  @Override
  public int port() {
    return port("");
  }

  @Override
  public int port(String machine) {
    return ports.computeIfAbsent(
        machine,
        first -> {
          int port = Ports.free(1, 0).getFirst();
          if (isRunning) {
            listen(machine, port);
          }
          return port;
        });
  }

  private void listen(String machine, int port) {
    try {
      ServerSocket listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
      listeners.add(listener);
      Thread.ofPlatform().name("postmaster").start(() -> accept(listener, machine));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void accept(ServerSocket listener, String machine) {
    try {
      while (true) {
        SimulatedSession session = new SimulatedSession(this, listener.accept(), machine);
        sessions.add(session);
        Thread.ofPlatform().name("postgres").start(session::serve);
      }
    } catch (IOException closed) {
      // The server was killed.
    }
  }

  @Override
  public void startServer() {
    if (!isRunning) {
      isRunning = true;
      identity++;
      ports.forEach(this::listen);
    }
  }

  @Override
  public void kill() {
    isRunning = false;
    listeners.forEach(Relay::close);
    listeners.clear();
    List.copyOf(sessions).forEach(SimulatedSession::end);
  }

  @Override
  public void restart() {
    kill();
    startServer();
  }

  private Backup backUp() {
    return new Backup(query("SELECT simulated.dump()"), writes);
  }

  private void load(Backup backup) {
    query("CALL simulated.load($rows$" + backup.rows() + "$rows$)");
  }

  @Override
  public void saveBaseBackup() {
    saved = Optional.of(backUp());
  }

  @Override
  public void crashAndSnapshotDisk() {
    restart();
    saveBaseBackup();
  }

  @Override
  public void restore() {
    restart();
    load(saved.orElseThrow());
    writes = saved.orElseThrow().writes();
  }

  @Override
  public void saveDump() {
    dump = Optional.of(backUp());
  }

  /** Ends the sessions that are in a transaction, whose locks would keep the restore waiting. */
  @Override
  public void restoreDump() {
    List.copyOf(sessions).stream()
        .filter(SimulatedSession::isInTransaction)
        .forEach(SimulatedSession::end);
    load(dump.orElseThrow());
    identity++;
    recordWriteAndVacuumIfDue();
  }

  /** The standby refuses connections until it is promoted. */
  @Override
  public SimulatedDatabase startStandby(int way) {
    SimulatedDatabase standby = new SimulatedDatabase();
    standby.load(backUp());
    standby.writes = writes;
    standby.timeline = timeline;
    return standby;
  }

  @Override
  public void promote() {
    timeline++;
    startServer();
  }

  @Override
  public void setSynchronousStandby(String standby) {
    awaitedStandby = standby;
  }

  @Override
  public void restartWithSettableClock() {
    restart();
  }

  @Override
  public void setClock(Duration ahead) {
    clockAhead = ahead;
  }

  /** Also works while the server is down. It notifies no session, and waits for no lock. */
  @Override
  public String query(String sql) {
    return real.query(formatSetStateSql() + ";" + sql);
  }

  @Override
  public void close() {
    kill();
    real.close();
  }
}
