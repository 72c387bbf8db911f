package org.alphadelta.harness;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A connection pooler in transaction mode in front of PostgreSQL. Consecutive transactions of one
 * client may run in different sessions.
 */
public record PgBouncer(Process process, int port) implements AutoCloseable {
  public static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

  /**
   * Starts PgBouncer in front of the PostgreSQL server on port {@code server}. PgBouncer is told to
   * ignore the session parameters that a node sends when it connects, because it would otherwise
   * reject the connection.
   */
  public static PgBouncer startInFrontOf(int server) throws IOException {
    return startInFrontOf(server, "options,extra_float_digits,search_path");
  }

  /**
   * Starts PgBouncer in front of the PostgreSQL server on port {@code server}.
   *
   * @param ignored the comma-separated session parameters that PgBouncer ignores when a client
   *     connects. It rejects a client that sends any other parameter that it does not know.
   */
  public static PgBouncer startInFrontOf(int server, String ignored) throws IOException {
    int port = Ports.free(1, server).getFirst();
    Path users = Files.writeString(createReadableTempFile("users"), "\"adn\" \"\"\n");
    Path settings =
        Files.writeString(
            createReadableTempFile("ini"),
            """
            [databases]
            * = host=127.0.0.1 port=%d
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = trust
            auth_file = %s
            pool_mode = transaction
            ignore_startup_parameters = %s
            """
                .formatted(server, port, users, ignored));
    List<String> command =
        Postgres.commandAsPostgresUser(PROGRAM, List.of("-q", settings.toString()));
    return new PgBouncer(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start(),
        port);
  }

  /** Creates a temporary file that the database user can read. */
  private static Path createReadableTempFile(String name) throws IOException {
    Path file = Files.createTempFile("pgbouncer", "." + name);
    file.toFile().deleteOnExit();
    if (!file.toFile().setReadable(true, false)) {
      throw new IOException("cannot make " + file + " readable");
    }
    return file;
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
  }
}
