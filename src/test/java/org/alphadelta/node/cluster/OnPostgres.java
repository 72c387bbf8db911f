package org.alphadelta.node.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.alphadelta.harness.Postgres;
import org.alphadelta.protocol.wire.ListenAddress;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Tests that share a real PostgreSQL; they are skipped where none is installed. */
public abstract class OnPostgres {
  /** Test classes run side by side, each on one thread, and each needs its own server. */
  private static final ThreadLocal<Postgres> SERVER = new InheritableThreadLocal<>();

  @BeforeAll
  protected static void startServer() throws IOException {
    SERVER.remove();
    assumeTrue(Postgres.programs().isPresent(), "no PostgreSQL is installed");
    SERVER.set(Postgres.start());
  }

  @AfterAll
  protected static void stopServer() {
    Optional.ofNullable(SERVER.get()).ifPresent(Postgres::close);
  }

  static void migrate(String location) {
    Path none = Path.of("/dev/null");
    List<ListenAddress> servers = List.of(new ListenAddress("127.0.0.1", server().port()));
    Schema.migrate(
        new ClusterSettings("", servers, "adn", "adn_owner", none, false, none, false, false),
        "adn",
        location);
  }

  /**
   * Makes the rows of the table {@code machine} that meet a condition beat, until the result is
   * closed.
   */
  protected static ExecutorService beating(String condition) {
    Postgres database = server();
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    String beat = "UPDATE adn.machine SET beat = beat + 1 WHERE " + condition;
    var unused =
        timer.scheduleWithFixedDelay(
            () -> database.runPsql("adn", "-c", beat), 0, 200, TimeUnit.MILLISECONDS);
    return timer;
  }

  protected static Postgres server() {
    return SERVER.get();
  }
}
