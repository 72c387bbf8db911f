package org.alphadelta.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.harness.Postgres;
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

  protected static Postgres server() {
    return SERVER.get();
  }
}
