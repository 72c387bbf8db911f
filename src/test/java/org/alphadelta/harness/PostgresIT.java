package org.alphadelta.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.alphadelta.core.Digits;
import org.junit.jupiter.api.Test;

class PostgresIT {
  /** Starts a server, prints its directory, and waits. */
  public static void main(String[] arguments) throws IOException {
    System.out.println(Postgres.start().runPsql("postgres", "-c", "SHOW data_directory"));
    System.in.transferTo(System.out);
  }

  @Test
  void aServerEndsWhenItsOwnerIsKilledWithItsGroupAndDescendants() throws IOException {
    assumeTrue(Postgres.programs().isPresent(), "PostgreSQL is not installed");
    Process owner =
        new ProcessBuilder(
                "setsid",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                PostgresIT.class.getName())
            .start();
    try {
      Path data = Path.of(owner.inputReader().readLine());
      long pid = Digits.toLong(Files.readAllLines(data.resolve("postmaster.pid")).getFirst());
      assertThat(ProcessHandle.of(pid)).isPresent();

      owner.descendants().forEach(ProcessHandle::destroyForcibly);
      SystemCommand.run(Terminal.words("bash -c %s", "kill -KILL -- -" + owner.pid()));

      await().atMost(Duration.ofMinutes(1)).until(() -> Files.notExists(data.getParent()));
      assertThat(ProcessHandle.of(pid).flatMap(server -> server.info().command())).isEmpty();
    } finally {
      owner.destroyForcibly();
    }
  }
}
