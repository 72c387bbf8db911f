package org.alphadelta.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.Postgres;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.node.config.EditedConfig;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types the commands of the guide for clustered validators, as they are printed there. */
@NotInMainnetBuild
class ClusterGuideIT {
  private static final Path GUIDE = Path.of("docs/tasks/run-a-clustered-validator.md");
  private static final Pattern PROMPT = Pattern.compile("(?m)^    (m\\d)\\$ (.*)$");

  /** Everything that the script mounts or starts ends with these namespaces. */
  private static final List<String> UNSHARE =
      List.of(
          "unshare",
          "--net",
          "--mount",
          "--ipc",
          "--pid",
          "--fork",
          "--kill-child",
          "--mount-proc");

  /**
   * Three hosts, each with a network namespace and a working directory. The first has PostgreSQL as
   * Debian's package leaves it. Only {@code sudo} and {@code scp} are stand-ins.
   */
  private static final String HOSTS =
      """
      set -eu
      for own in /run /dev/shm /etc/postgresql /var/lib/postgresql /var/log/postgresql; do
        mount -t tmpfs -o mode=755 none $own
      done
      ip link add hub type bridge
      ip link set hub up
      for n in 1 2 3; do
        mkdir -p m$n
        ip netns add m$n
        ip link add port$n type veth peer name eth0 netns m$n
        ip link set port$n master hub up
        ip -n m$n address add 10.0.0.$n/24 dev eth0
        ip -n m$n link set eth0 up
        ip -n m$n link set lo up
      done
      on() { (cd "$1" && echo "$1\\$ $2" >&2 && exec nsenter --net="/run/netns/$1" bash -ec "$2"); }
      sudo() { "$@"; }
      scp() { cp "$1" "$2" "../$(echo "$3" | sed 's|^10.0.0.|m|; s|:|/|')"; }
      await() { until "$@"; do for node in $nodes; do kill -0 $node; done; sleep 1; done; }
      sql() { (cd /; runuser -u postgres -- psql -At adn -c "$1"); }
      joined() { [ "$(sql 'SELECT count(*) FROM adn.machine WHERE joined')" = 3 ]; }
      logins() {
        sql "SELECT bool_and(ssl), (SELECT bool_and(auth_method <> 'trust') FROM pg_hba_file_rules)
          FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE usename = 'adn'"
      }
      export -f adn sudo scp
      on m1 "cd /; pg_createcluster $version main --start -- --no-sync >/dev/null"
      """;

  @TempDir private Path directory;

  @Test
  @Tag("full")
  void threeHostsSignOverTlsWithPasswords() throws Exception {
    assumeTrue(
        Postgres.programs().isPresent()
            && Files.isDirectory(Path.of("/etc/postgresql"))
            && mayUnshare(),
        "needs Debian's PostgreSQL, iproute2, and the right to create namespaces");
    Path first = Files.createDirectories(directory.resolve("m1"));
    Files.createSymbolicLink(first.resolve("deploy"), Path.of("deploy").toAbsolutePath());
    Path home =
        SoleValidator.create(
                first,
                SoleValidator.NETWORK,
                ChainTiming.running(1000).options(SoleValidator.NETWORK))
            .home();
    home = Files.move(home, first.resolve("node1"));
    EditedConfig.write(
        new HomeLayout(home),
        text ->
            EditedConfig.withValues(
                text, Map.of("adn.p2p.host", "0.0.0.0", "adn.p2p.port", "4130")));

    type(script());

    JsonNode status = new JsonMapper().readTree(directory.resolve("status.json").toFile());
    assertThat(status.path("machines").findValuesAsText("joined"))
        .containsExactly("true", "true", "true");
    assertThat(status.path("signed_seconds_ago").isNumber()).isTrue();
    assertThat(directory.resolve("logins"))
        .as("TLS, and no rule without a password")
        .hasContent("t|t");
  }

  private static String script() throws IOException {
    List<String> adn = new ArrayList<>(Launch.ofBuiltJar().adn(List.of(), false));
    adn.add(1, "-XX:-UsePerfData"); // its files are named after process ids, which repeat here
    List<String> lines = new ArrayList<>();
    lines.add("adn() { " + SystemCommand.quoted(adn) + " \"$@\"; }");
    lines.add("version=" + Postgres.programs().orElseThrow().getName(3));
    lines.add(HOSTS);
    for (MatchResult typed : PROMPT.matcher(Files.readString(GUIDE)).results().toList()) {
      String command = "on " + typed.group(1) + " " + SystemCommand.quoted(typed.group(2));
      if (typed.group(2).startsWith("adn start")) {
        lines.add(command + " & nodes=\"${nodes:-} $!\"");
      } else if (typed.group(2).startsWith("adn cluster status")) {
        // Ask the database first. Repeating the command would take CPU time from the nodes.
        lines.add(
            "await joined; await "
                + command
                + "; "
                + command.replaceFirst("'$", " -o json || true' >status.json"));
      } else {
        lines.add(command);
      }
    }
    lines.add("logins >logins");
    return String.join("\n", lines);
  }

  private void type(String script) throws IOException, InterruptedException {
    Path log = directory.resolve("typed.log");
    List<String> command = new ArrayList<>(UNSHARE);
    command.addAll(
        List.of("bash", "-c", "cd " + SystemCommand.quoted(directory.toString()) + "\n" + script));
    Process shell =
        Launch.start(
            command,
            Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL", "C.UTF-8", "ADN_LOG", "WARN"),
            log);
    try {
      boolean ended = shell.waitFor(4, TimeUnit.MINUTES);
      assertThat(ended && shell.exitValue() == 0).as(Files.readString(log)).isTrue();
    } finally {
      shell.destroyForcibly().waitFor();
    }
  }

  private static boolean mayUnshare() {
    List<String> command = new ArrayList<>(UNSHARE);
    command.addAll(List.of("ip", "link", "add", "hub", "type", "bridge"));
    try {
      SystemCommand.run(command);
      return true;
    } catch (IllegalStateException refused) {
      return false;
    }
  }

  @Test
  void theAdminOfAManagedServiceCreatesTheDatabase() throws IOException {
    assumeTrue(Postgres.programs().isPresent(), "no PostgreSQL is installed");
    Files.createSymbolicLink(directory.resolve("deploy"), Path.of("deploy").toAbsolutePath());
    String printed =
        Files.readAllLines(GUIDE).stream()
            .filter(line -> line.startsWith("    psql \"host="))
            .findFirst()
            .orElseThrow();
    try (Postgres server = Postgres.start()) {
      server.runPsql(
          "postgres",
          "-c",
          "DROP DATABASE adn",
          "-c",
          "DROP ROLE adn, adn_owner",
          "-c",
          "CREATE ROLE admin LOGIN CREATEROLE CREATEDB NOINHERIT");
      String typed =
          printed
              .replace("db.example", "127.0.0.1 port=" + server.port())
              .replace("verify-full", "disable");
      List<String> command =
          List.of("sh", "-ec", "cd " + SystemCommand.quoted(directory.toString()) + ";" + typed);

      SystemCommand.run(command);
      String password = Files.readString(directory.resolve("database-password"));
      SystemCommand.run(command);

      assertThat(directory.resolve("database-password"))
          .as("after a second run")
          .hasContent(password);
      server.recreateSchema();
      assertThat(
              server.runPsql(
                  "adn",
                  "-c",
                  "SELECT rolname FROM pg_authid WHERE rolpassword IS NOT NULL AND has_database_privilege(oid, 'adn', 'CONNECT') ORDER BY 1"))
          .isEqualTo("adn\nadn_owner");
    }
  }
}
