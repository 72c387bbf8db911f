package org.alphadelta.harness.simulator;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/**
 * A database on a real PostgreSQL server, which lasts as long as the simulated process that creates
 * it. Virtual time stands still during each call, and the server does nothing between calls. A
 * failure of the server ends the simulation.
 */
public final class RealDatabase implements AutoCloseable {
  private static final Map<String, String> SUPERUSER = Map.of("user", "postgres");

  private final SimulatedProcess process = SimulatedProcess.current();
  private final String name = UUID.randomUUID().toString();
  private final List<Backend> backends = new ArrayList<>();
  private final int port;
  private final Backend own;

  /**
   * Copies the database {@code adn}.
   *
   * @param server is created outside the sandbox, and returns the server's port
   */
  public RealDatabase(Class<? extends IntSupplier> server) {
    ClassLoader outside = server.getClassLoader().getParent();
    this.port =
        callOutsideSimulation(
            () ->
                outside
                    .loadClass(server.getName())
                    .asSubclass(IntSupplier.class)
                    .getConstructor()
                    .newInstance()
                    .getAsInt());
    runAsSuperuser("CREATE DATABASE \"" + name + "\" TEMPLATE adn");
    process.open.put(this, Path.of(""));
    this.own = connect(SUPERUSER);
  }

  private void runAsSuperuser(String sql) {
    try (Backend backend = new Backend(SUPERUSER)) {
      backend.query(sql);
    }
  }

  /** Opens a session with these startup parameters, whichever database they name. */
  public Backend connect(Map<String, String> parameters) {
    Map<String, String> here = new LinkedHashMap<>(parameters);
    here.put("database", name);
    return new Backend(here);
  }

  /** Does {@link Backend#query} as the superuser. */
  public String query(String sql) {
    return own.query(sql);
  }

  /** At the end of a run, the carrier itself closes what is open. */
  private <T> T callOutsideSimulation(Callable<T> work) {
    try {
      return Thread.currentThread().isVirtual() ? Simulation.callOutsideSandbox(work) : work.call();
    } catch (Exception e) {
      IllegalStateException failure =
          new IllegalStateException("The simulator's PostgreSQL has failed: " + e.getMessage(), e);
      process.simulation.fail(failure);
      throw failure;
    }
  }

  @Override
  public void close() {
    if (process.open.remove(this) != null) {
      List.copyOf(backends).forEach(Backend::close);
      runAsSuperuser("DROP DATABASE \"" + name + "\"");
    }
  }

  /** One session, and the server's process behind it. */
  public final class Backend implements AutoCloseable {
    private final Socket socket =
        callOutsideSimulation(() -> new Socket(InetAddress.getLoopbackAddress(), port));
    private final DataInputStream in;
    private final List<PostgresMessage> greeting;

    private Backend(Map<String, String> parameters) {
      this.in =
          callOutsideSimulation(
              () -> {
                socket.setTcpNoDelay(true);
                return new DataInputStream(new BufferedInputStream(socket.getInputStream()));
              });
      backends.add(this);
      this.greeting = exchange(List.of(PostgresMessage.startup(parameters)));
    }

    /** Returns the server's answer to the login. */
    public List<PostgresMessage> greeting() {
      return greeting;
    }

    /** Returns the real process id, which must never reach a history, or 0 after a refusal. */
    public int pid() {
      return greeting.stream()
          .filter(one -> one.type() == PostgresMessage.BACKEND_KEY)
          .mapToInt(one -> ByteBuffer.wrap(one.body()).getInt())
          .sum();
    }

    /** Sends messages, and returns all answers until the server is ready or ends the session. */
    public List<PostgresMessage> exchange(List<PostgresMessage> request) {
      return callOutsideSimulation(
          () -> {
            PostgresMessage.write(request, socket.getOutputStream());
            return PostgresMessage.readThrough(
                in, one -> one.type() == PostgresMessage.READY || one.isFatal());
          });
    }

    /**
     * Returns a line for each row, with {@code |} between columns.
     *
     * @throws IllegalStateException if the server refuses
     */
    public String query(String sql) {
      List<PostgresMessage> answer =
          exchange(List.of(PostgresMessage.of(PostgresMessage.QUERY, sql)));
      for (PostgresMessage one : answer) {
        if (one.type() == PostgresMessage.ERROR) {
          throw new IllegalStateException("PostgreSQL refuses: " + one.texts(0));
        }
      }
      return answer.stream()
          .filter(one -> one.type() == PostgresMessage.ROW)
          .map(row -> String.join("|", row.columns()))
          .collect(Collectors.joining("\n"));
    }

    /**
     * Returns when the session has lost its locks and its row in {@code pg_stat_activity}.
     * PostgreSQL keeps the socket open until then.
     */
    @Override
    public void close() {
      if (backends.remove(this)) {
        callOutsideSimulation(this::awaitExit);
      }
    }

    private byte[] awaitExit() throws IOException {
      try (socket) {
        socket.shutdownOutput();
        return in.readAllBytes();
      }
    }
  }
}
