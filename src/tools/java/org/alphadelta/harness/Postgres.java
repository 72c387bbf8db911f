package org.alphadelta.harness;

import static org.alphadelta.harness.Terminal.words;

import com.google.common.primitives.Doubles;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A temporary PostgreSQL server, run from the locally installed programs. It has the database roles
 * that {@code deploy/postgresql} defines. If this process is root, the server runs as the user
 * {@code postgres}, because PostgreSQL refuses to run as root.
 */
public final class Postgres implements ClusterDatabase {
  private static final Path INSTALLED = Path.of("/usr/lib/postgresql");
  private static final String LOOPBACK = "127.0.0.1";
  private static final String USER = "postgres";

  private final Path programs;
  private final Path folder;
  private final int port;
  private final Thread atExit = new Thread(this::close, "stop-postgres");
  private final ExitGuard guard;
  private Optional<SettableClock> clock = Optional.empty();

  private Postgres(Path programs, Path folder, int port) {
    this.programs = programs;
    this.folder = folder;
    this.port = port;
    this.guard = new ExitGuard(removalScript("immediate"));
  }

  /**
   * Returns the directory with the programs of the newest installed PostgreSQL version, or empty if
   * none is installed. These programs are not on the PATH.
   */
  public static Optional<Path> programs() {
    return findNewestPrograms(INSTALLED);
  }

  static Optional<Path> findNewestPrograms(Path installed) {
    if (!Files.isDirectory(installed)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(installed)) {
      return versions
          .filter(version -> Files.isExecutable(version.resolve("bin/initdb")))
          .max(Comparator.comparingDouble(Postgres::parseVersion))
          .map(version -> version.resolve("bin"));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the number of a folder such as "9.6" or "17", or 0 if its name is no number. */
  private static double parseVersion(Path folder) {
    return Objects.requireNonNullElse(Doubles.tryParse(String.valueOf(folder.getFileName())), 0.0);
  }

  /**
   * Starts a PostgreSQL server with an empty database named {@code adn}. Nodes log in as the role
   * {@code adn} without a password. A second role, {@code locked}, needs a password.
   */
  public static Postgres start() throws IOException {
    return start("");
  }

  private static Postgres start(String settings) throws IOException {
    Postgres server = inNewFolder();
    server.runAsOwner(
        "initdb",
        "-D %s -A trust -U %s --no-sync --wal-segsize=1 --no-locale -E UTF8",
        server.dataDirectory(),
        USER);
    server.configure(settings);
    Path access = server.folder.resolve("data").resolve("pg_hba.conf");
    Files.writeString(
        access,
        "host all locked 127.0.0.1/32 scram-sha-256\nhost adn adn 127.0.0.0/8 trust\n"
            + Files.readString(access));
    server.startServer();
    String locked = "CREATE ROLE locked LOGIN PASSWORD 'known'";
    server.runPsql("postgres", "-v", "passwords=off", "-f", rolesFile().toString(), "-c", locked);
    server.recreateSchema();
    return server;
  }

  /**
   * Starts a server that is not durable and changes nothing by itself. It stops only after this
   * process has ended, so that an interrupted run can end in good order.
   */
  static Postgres startForSimulator() throws IOException {
    Postgres server =
        start(
            """
            fsync = off
            autovacuum = off
            track_counts = off
            track_activity_query_size = 100
            update_process_title = off
            max_connections = 300
            max_wal_size = 64MB
            lock_timeout = 1s
            log_min_messages = fatal
            """);
    return server.removeShutdownHook();
  }

  /** Leaves the server to its {@link ExitGuard}, so that an interrupted run can still read it. */
  Postgres removeShutdownHook() {
    Runtime.getRuntime().removeShutdownHook(atExit);
    return this;
  }

  private static Postgres inNewFolder() throws IOException {
    Path folder = Files.createTempDirectory("adn-postgres");
    int port = Ports.free(1, (int) ProcessHandle.current().pid()).get(0);
    if (SystemCommand.isRoot()) {
      SystemCommand.run(List.of("chown", USER, folder.toString()));
    }
    Postgres server = new Postgres(programs().orElseThrow(), folder, port);
    Runtime.getRuntime().addShutdownHook(server.atExit);
    return server;
  }

  private void configure(String settings) throws IOException {
    Files.writeString(
        folder.resolve("data").resolve("postgresql.auto.conf"),
        """
        listen_addresses = '%s'
        port = %d
        unix_socket_directories = ''
        shared_buffers = 16MB
        max_connections = 60
        wal_keep_size = 16MB
        %s
        """
            .formatted(LOOPBACK, port, settings),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** Recreates an empty schema with {@code adn cluster schema}. */
  public void recreateSchema() {
    dropSchema();
    OperatorCommands.run(words("cluster schema --database %s --no-tls", LOOPBACK + ":" + port));
  }

  /** Terminates the nodes' sessions and drops every table. */
  public void dropSchema() {
    runPsql(
        "adn",
        "-c",
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'adn'",
        "-c",
        "SET client_min_messages = error",
        "-c",
        "DROP SCHEMA IF EXISTS adn CASCADE");
  }

  /**
   * Lets the database server keep running after this process exits. Returns the command line of a
   * small process that waits for SIGTERM and then stops the server.
   */
  public List<String> detachToKeeperCommand() {
    Runtime.getRuntime().removeShutdownHook(atExit);
    guard.cancel();
    String end = SystemCommand.quoted("kill $!; " + removalScript("fast"));
    return List.of("sh", "-c", "cd /; trap " + end + " TERM; sleep infinity & wait");
  }

  /** Returns a script that stops the server in this shutdown mode, and deletes its files. */
  private String removalScript(String mode) {
    List<String> stop = List.of("-D", dataDirectory(), "-m", mode, "stop");
    return SystemCommand.quoted(commandAsPostgresUser(programs.resolve("pg_ctl"), stop))
        + "; "
        + SystemCommand.quoted(List.of("rm", "-rf", folder.toString()));
  }

  /**
   * Returns the path of {@code deploy/postgresql/roles.sql}. It is found relative to the {@code
   * adn} launcher script, which by default is in the working directory.
   */
  private static Path rolesFile() {
    return Path.of(System.getProperty("adn.launcher", "adn"))
        .resolveSibling(Path.of("deploy", "postgresql", "roles.sql"))
        .toAbsolutePath();
  }

  @Override
  public synchronized void saveBaseBackup() {
    SystemCommand.run(List.of("rm", "-rf", folder.resolve("saved").toString()));
    backUp(port, folder.resolve("saved"));
  }

  @Override
  public synchronized void crashAndSnapshotDisk() {
    kill();
    SystemCommand.run(List.of("cp", "-aT", dataDirectory(), folder.resolve("saved").toString()));
    startServer();
  }

  @Override
  public void saveDump() {
    runAsOwner("pg_dump", "%s --clean -f %s adn", loginOptions(port), dumpFile());
  }

  @Override
  public void restoreDump() {
    runPsql("adn", "-1", "-f", dumpFile());
  }

  private String dumpFile() {
    return folder.resolve("dump.sql").toString();
  }

  @Override
  public void setSynchronousStandby(String standby) {
    String setting = "ALTER SYSTEM SET synchronous_standby_names = '" + standby + "'";
    runPsql(USER, "-c", setting, "-c", "SELECT pg_reload_conf()");
  }

  @Override
  public synchronized void restore() {
    kill();
    SystemCommand.run(List.of("rm", "-rf", dataDirectory()));
    SystemCommand.run(List.of("mv", folder.resolve("saved").toString(), dataDirectory()));
    startServer();
  }

  @Override
  public synchronized Postgres startStandby(int way) throws IOException {
    Postgres standby = inNewFolder();
    standby.backUp(way, standby.folder.resolve("data"), "-R");
    standby.configure("");
    standby.startServer();
    return standby.removeShutdownHook();
  }

  @Override
  public void promote() {
    runAsOwner("pg_ctl", "-D %s -w promote", dataDirectory());
  }

  private void backUp(int from, Path to, String... more) {
    runAsOwner(
        "pg_basebackup", "-D %s -c fast --no-sync %s %s", to, loginOptions(from), List.of(more));
  }

  @Override
  public String query(String sql) {
    return runPsql("adn", "-c", sql);
  }

  @Override
  public int port() {
    return port;
  }

  @Override
  public void startServer() {
    runAsOwner("pg_ctl", "-D %s -w -l %s start", dataDirectory(), folder.resolve("log"));
  }

  @Override
  public void kill() {
    runAsOwner("pg_ctl", "-D %s -w -m immediate stop", dataDirectory());
  }

  /** Kills and starts the server. Queries and backups of other threads wait meanwhile. */
  @Override
  public synchronized void restart() {
    kill();
    startServer();
  }

  /** Restarts the server under libfaketime, for {@link #setClock}. */
  @Override
  public synchronized void restartWithSettableClock() {
    kill();
    clock = SettableClock.at(folder.resolve("clock"));
    List<String> variables =
        clock.orElseThrow().environment().entrySet().stream()
            .map(one -> one.getKey() + "=" + one.getValue())
            .toList();
    SystemCommand.run(
        commandAsPostgresUser(
            Path.of("env"),
            words(
                "%s %s -D %s -w -l %s start",
                variables, programs.resolve("pg_ctl"), dataDirectory(), folder.resolve("log"))));
  }

  @Override
  public synchronized void setClock(Duration ahead) {
    clock.orElseThrow().set(ahead);
    Uninterruptibles.sleepUninterruptibly(SettableClock.LAG);
  }

  /** Runs psql as the superuser and returns its output. */
  public synchronized String runPsql(String database, String... arguments) {
    List<String> psql =
        words("%s %s -qAt -v ON_ERROR_STOP=1", programs.resolve("psql"), loginOptions(port));
    return SystemCommand.run(words("%s %s %s", psql, database, List.of(arguments)));
  }

  private String dataDirectory() {
    return folder.resolve("data").toString();
  }

  /** Runs a PostgreSQL program. For its arguments, see {@link Terminal#words}. */
  private void runAsOwner(String program, String line, Object... values) {
    SystemCommand.run(commandAsPostgresUser(programs.resolve(program), words(line, values)));
  }

  /** Returns the options with which a program connects to this port as the superuser. */
  private static List<String> loginOptions(int port) {
    return words("-h %s -p %s -U %s", LOOPBACK, port, USER);
  }

  /** Returns a command line that runs as the database user if this process is root. */
  public static List<String> commandAsPostgresUser(Path program, List<String> arguments) {
    List<String> command = words("%s %s", program, arguments);
    return SystemCommand.isRoot() ? words("runuser -u %s -- %s", USER, command) : command;
  }

  /** Stops the server and deletes its files. A shutdown hook also calls this. */
  @Override
  public synchronized void close() {
    if (Files.exists(folder.resolve("data").resolve("postmaster.pid"))) {
      kill();
    }
    SystemCommand.run(List.of("rm", "-rf", folder.toString()));
    guard.cancel();
  }
}
