package org.alphadelta.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.harness.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Tests that share a real PostgreSQL; they are skipped where none is installed. */
public abstract class OnPostgres {
  private static Optional<Postgres> server = Optional.empty();

  @BeforeAll
  protected static void startServer() throws IOException {
    assumeTrue(Postgres.programs().isPresent(), "no PostgreSQL is installed");
    server = Optional.of(Postgres.start());
  }

  @AfterAll
  protected static void stopServer() {
    server.ifPresent(Postgres::close);
  }

  protected static Postgres server() {
    return server.orElseThrow();
  }
}
