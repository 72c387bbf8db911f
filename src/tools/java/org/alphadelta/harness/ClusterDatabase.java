package org.alphadelta.harness;

import java.io.IOException;
import java.time.Duration;
import org.alphadelta.core.Digits;
import org.alphadelta.harness.simulator.Simulation;

/**
 * The database server of one clustered validator, on a port of loopback. Nodes log in to the
 * database {@code adn} as the role {@code adn}, without a password or TLS. A {@link Relay} can cut
 * a machine off. All methods block.
 */
public interface ClusterDatabase extends AutoCloseable {
  /** Starts a server with an empty schema, which is simulated if the caller is. */
  static ClusterDatabase start() throws IOException {
    return Simulation.isActive()
        ? SimulatedDatabase.start()
        : Postgres.start().removeShutdownHook();
  }

  int port();

  /**
   * Returns the port for one machine. A simulated server tells its clients apart by their ports.
   */
  default int port(String machine) {
    return port();
  }

  /** Stops the server immediately, as a crash would. */
  void kill();

  /** Starts the stopped server on its data, and waits until it accepts connections. */
  void startServer();

  /** Kills and starts the server. */
  void restart();

  /** Takes a base backup of the running server, for {@link #restore}. */
  void saveBaseBackup();

  /** Crashes the server, takes a snapshot of its disk for {@link #restore}, and starts it again. */
  void crashAndSnapshotDisk();

  /** Restarts the server from the saved backup. The timeline stays, and the WAL moves back. */
  void restore();

  /** Takes a logical backup, for {@link #restoreDump}. */
  void saveDump();

  /** Replaces the tables with those of the saved dump. Sessions stay open, and the WAL moves on. */
  void restoreDump();

  /**
   * Starts an asynchronous standby. A simulated one receives no later writes.
   *
   * @param way the port through which the standby connects to this server
   */
  ClusterDatabase startStandby(int way) throws IOException;

  /** Makes this standby a primary on a new timeline. The old primary keeps running. */
  void promote();

  /** Makes every commit wait for the standby of this name. An empty name turns that off. */
  void setSynchronousStandby(String standby);

  /** Restarts the server so that {@link #setClock} works. */
  void restartWithSettableClock();

  /** Sets the server's clock ahead of the true time, and waits until the server shows it. */
  void setClock(Duration ahead);

  /** Runs SQL as the superuser. Returns a line for each row, with {@code |} between columns. */
  String query(String sql);

  /**
   * Returns how many machines run and have joined their Akka cluster, according to the database.
   */
  default int joined() {
    return Digits.toInt(
        query(
            "SELECT count(*) FROM adn.machine WHERE joined AND seen_at > adn.wall_clock() - interval '3 s'"));
  }

  /** Stops the server and deletes its data. */
  @Override
  void close();
}
