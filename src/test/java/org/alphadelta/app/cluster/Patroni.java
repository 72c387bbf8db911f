package org.alphadelta.app.cluster;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Postgres;
import org.alphadelta.harness.SystemCommand;

/** Three PostgreSQL servers on loopback under Patroni and etcd, with the settings of the guide. */
final class Patroni implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(120);

  private static final Path PATRONI = Path.of("/usr/bin/patroni");
  private static final Path ETCD = Path.of("/usr/bin/etcd");
  private static final List<String> NAMES = List.of("db-1", "db-2", "db-3");
  private static final String HOST = "127.0.0.1:";

  private static final String MEMBER =
      """
      scope: adn
      name: %1$s
      etcd3: {hosts: '%2$s'}
      restapi: {listen: '%3$s', connect_address: '%3$s'}
      watchdog: {mode: 'off'}
      bootstrap: {initdb: [no-sync, {wal-segsize: '1'}]}
      postgresql:
        listen: '%4$s'
        connect_address: '%4$s'
        data_dir: %5$s/data
        pgpass: %5$s/pgpass
        bin_dir: %6$s
        authentication: {superuser: {username: postgres}, replication: {username: replicator}}
        basebackup: [no-sync, {checkpoint: fast}]
        parameters: {unix_socket_directories: '', shared_buffers: 16MB}
        pg_hba: [host all all 127.0.0.1/32 trust, host replication all 127.0.0.1/32 trust]
      """;

  private final Path folder = Files.createTempDirectory("adn-patroni");
  private final Path programs = Postgres.programs().orElseThrow();

  /** The ports of PostgreSQL, then those of Patroni, then the two of etcd. */
  private final List<Integer> ports = Ports.free(8, 13 * (int) ProcessHandle.current().pid());

  private final Map<String, Process> processes = new ConcurrentHashMap<>();

  Patroni() throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "stop-patroni"));
  }

  static boolean isInstalled() {
    return Files.exists(PATRONI) && Files.exists(ETCD) && Postgres.programs().isPresent();
  }

  /** Starts all servers, and creates the roles and the database. */
  void start() throws IOException {
    for (String name : NAMES) {
      Path own = Files.createDirectory(folder.resolve(name));
      Files.copy(Path.of("deploy/postgresql/patroni.yml"), own.resolve("adn.yml"));
      String api = HOST + ports.get(NAMES.size() + NAMES.indexOf(name));
      Files.writeString(
          own.resolve("member.yml"),
          MEMBER.formatted(name, HOST + ports.get(6), api, address(name), own, programs));
    }
    if (SystemCommand.isRoot()) {
      SystemCommand.run(List.of("chown", "-R", "postgres", folder.toString()));
    }
    String clients = "http://" + HOST + ports.get(6);
    String peers = "http://" + HOST + ports.get(7);
    launch(
        "etcd",
        ETCD,
        "--data-dir=" + folder.resolve("etcd"),
        "--listen-client-urls=" + clients,
        "--advertise-client-urls=" + clients,
        "--listen-peer-urls=" + peers,
        "--initial-advertise-peer-urls=" + peers,
        "--initial-cluster=default=" + peers);
    NAMES.forEach(name -> launch(name, PATRONI, folder.resolve(name).toString()));
    synchronousStandby();
    SystemCommand.run(
        List.of(
            programs.resolve("psql").toString(),
            "postgresql://postgres@" + addresses() + "/postgres?target_session_attrs=primary",
            "--set=passwords=off",
            "--file=" + Path.of("deploy/postgresql/roles.sql").toAbsolutePath()));
  }

  private void launch(String name, Path program, String... arguments) {
    List<String> command = new ArrayList<>(List.of("env", "-C", folder.toString()));
    command.addAll(Postgres.commandAsPostgresUser(program, List.of(arguments)));
    processes.put(
        name,
        Launch.start(
            command,
            Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin"),
            folder.resolve(name + ".log")));
  }

  private String address(String name) {
    return HOST + ports.get(NAMES.indexOf(name));
  }

  /** Returns the value for {@code --database}. */
  String addresses() {
    return NAMES.stream().map(this::address).collect(Collectors.joining(","));
  }

  String leader() {
    return awaitRole("Leader");
  }

  String synchronousStandby() {
    return awaitRole("Sync Standby");
  }

  private String awaitRole(String role) {
    Pattern row = Pattern.compile("(db-\\d)\t\\S+\t" + role + "\t(?:running|streaming)");
    return await(role)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreException(IllegalStateException.class)
        .until(() -> row.matcher(control("list", "--format=tsv")), Matcher::find)
        .group(1);
  }

  /** Runs {@code patronictl}, and returns its output. */
  String control(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env", "-i", PATRONI + "ctl", "-c", folder.resolve("db-1/member.yml").toString()));
    command.addAll(List.of(arguments));
    return SystemCommand.run(command);
  }

  /** Ends a member's Patroni and PostgreSQL without notice, like a power cut. */
  void kill(String name) {
    Process process = Objects.requireNonNull(processes.remove(name));
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
    Path data = folder.resolve(name).resolve("data");
    if (Files.exists(data.resolve("postmaster.pid"))) {
      SystemCommand.run(
          Postgres.commandAsPostgresUser(
              programs.resolve("pg_ctl"),
              List.of("-D", data.toString(), "-m", "immediate", "stop")));
    }
  }

  @Override
  public void close() {
    processes.keySet().forEach(this::kill);
    SystemCommand.run(List.of("rm", "-rf", folder.toString()));
  }
}
