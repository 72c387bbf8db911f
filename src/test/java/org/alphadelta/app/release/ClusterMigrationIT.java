package org.alphadelta.app.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ShellWord;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.testnet.Fixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Forms a cluster on PostgreSQL with release 0.4.0, and migrates it as docs/reference/formats.md
 * says. The validator is the only one, so each new block shows that it signs.
 */
@Tag("full")
class ClusterMigrationIT {
  private static final Path CHECKOUT = Path.of(System.getProperty("adn.basedir", "."));
  private static final String RELEASE = "e6f6913cbbcf5a1fa6f3d06c8d57f35ea3e668ec";
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** PostgreSQL refuses to run as root. */
  private static final String AS_SERVER = SystemCommand.isRoot() ? "runuser -u postgres --" : "";

  private final Path old = CHECKOUT.resolve("target/releases").resolve(RELEASE).toAbsolutePath();
  private final List<Integer> ports = Ports.free(9, (int) ProcessHandle.current().pid());
  private final Cli cli = new Cli();
  @TempDir private Path directory;

  @AfterEach
  void stopServers() throws Exception {
    shell("adn testnet stop; " + AS_SERVER + " pg_ctl -D db/data -m immediate stop; true");
  }

  @Test
  @Timeout(900)
  void theCommandsOfTheRefusalKeepTheChainsAndTheJournal() throws Exception {
    assumeTrue(shell("command -v initdb && command -v etcd") == 0, "PostgreSQL or etcd is missing");
    buildOldRelease();
    Path local = directory.resolve("adn-testnet/local");
    Path first = local.resolve("v1");
    require("adn testnet up --port " + ports.get(1) + " && adn testnet stop");

    try (LiveNetwork network = LiveNetwork.open(local)) {
      LiveMember m1 = network.members().getFirst();
      formOldCluster(first, directory.resolve("standby"));
      network.start("v1", oldCommand("start --home %s", first));
      long oldHeight = awaitBlocksAbove(m1, 2);
      network.stop(List.of(m1));

      for (Path home : List.of(first, directory.resolve("standby"))) {
        Map<Path, String> before = Fixture.contents(home);
        LiveMember refused = LiveMember.of("refused", home, 0, 0, "");
        network.start(refused);
        await("the refusal", () -> network.exitCode(refused).isPresent());
        assertThat(network.exitCode(refused)).contains(ExitCode.WRONG_BUILD);
        assertThat(network.logTail(refused)).contains("adn cluster leave");
        assertThat(Fixture.contents(home)).isEqualTo(before);
      }

      require("adn cluster leave --yes --home " + first);
      require(AS_SERVER + " pg_ctl -D db/data stop");
      LiveMember m2 = formNewCluster(network, first);
      network.start(m1);
      network.start(m2);
      await("the cluster", () -> cli.type("cluster status --home %s", m2.home()).exitCode() == 0);
      awaitBlocksAbove(m2, oldHeight + 2);

      assertThat(m1.has("node", "seat-taken")).isTrue();
      assertThat(m2.status().orElseThrow().evidence()).isZero();
      network.stop(List.of(m1, m2));
      cli.type("journal verify --home %s", first).exitsWith(0);
    }
  }

  /** Scenarios keep their releases in the same folder. */
  private void buildOldRelease() throws Exception {
    if (Files.notExists(old)) {
      require(
          "mkdir -p %1$s.$$; git -C %2$s archive %3$s | tar -xC %1$s.$$; mv -T %1$s.$$ %1$s"
              .formatted(old, CHECKOUT.toAbsolutePath(), RELEASE));
    }
    require("adn version");
  }

  /** Types the tutorial of 0.4.0. */
  private void formOldCluster(Path first, Path second) throws Exception {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    require(
        """
        set -e
        as='%1$s' server='--database 127.0.0.1:%2$s --no-tls'
        install -d -m 777 db
        (cd db
          $as initdb --no-sync -D data --auth-local=trust --auth-host=scram-sha-256
          $as pg_ctl -D data -l log -o "-p %2$s -k $PWD" start
          $as psql -q -h "$PWD" -p %2$s -d postgres <%3$s/deploy/postgresql/roles.sql)
        install -m 600 db/*-password .
        adn cluster schema $server --password-file owner-password
        mv database-password %4$s/keys/
        adn cluster init --home %4$s --machine m1 --machines 2 --listen 127.0.0.1:%5$s $server
        adn cluster add m2 --home %4$s --out %6$s --listen 127.0.0.1:%7$s
        """
            .formatted(AS_SERVER, ports.get(0), old, first, ports.get(2), second, ports.get(3)));
  }

  /** Forms the smallest cluster, of two machines and one etcd member. Returns the new machine. */
  private LiveMember formNewCluster(LiveNetwork network, Path first) {
    Path etcd = directory.resolve("etcd");
    Path second = first.resolveSibling("m2");
    // The member also takes the port after this one, which is the last that was reserved.
    cli.type("cluster etcd --out %s %s", etcd, "m1=" + loopback(7)).exitsWith(0);
    network.start("etcd", List.of("env", "-C", etcd + "/m1", "etcd", "--config-file", "etcd.yml"));
    await("etcd", () -> !Ports.isFree(ports.get(7)));
    cli.type("cluster init --home %s --machine m1 --listen %s --etcd %s", first, loopback(2), etcd)
        .exitsWith(0);
    cli.type(
            "cluster add m2 --home %s --out %s --listen %s --set %s --set %s",
            first,
            second,
            loopback(3),
            "adn.p2p.port=" + ports.get(4),
            "adn.rest.port=" + ports.get(5))
        .exitsWith(0);
    return LiveMember.in(second);
  }

  private String loopback(int index) {
    return "127.0.0.1:" + ports.get(index);
  }

  private List<String> oldCommand(String line, Object... values) {
    return Terminal.words(
        "env %s ADN_BUILD=network-upgrades %s %s",
        "JAVA_HOME=" + System.getProperty("java.home"),
        old.resolve("adn"),
        Terminal.words(line, values));
  }

  private static long awaitBlocksAbove(LiveMember node, long height) {
    await("blocks of " + node.name(), () -> node.newestHeight() > height);
    return node.newestHeight();
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, Duration.ofMillis(300), condition)).as(what).isTrue();
  }

  private void require(String script) throws Exception {
    int exitCode = shell(script);
    assertThat(exitCode).as(Files.readString(directory.resolve("output"))).isZero();
  }

  /** Runs a script in which {@code adn} is release 0.4.0, and returns its exit code. */
  private int shell(String script) throws IOException, InterruptedException {
    String prelude =
        "PATH=$PATH:$(ls -d /usr/lib/postgresql/*/bin | tail -n 1); adn() { %s \"$@\"; }\n"
            .formatted(ShellWord.quote(oldCommand("%s", List.of())));
    return new ProcessBuilder("bash", "-c", prelude + script)
        .directory(directory.toFile())
        .redirectInput(new File("/dev/null"))
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("output").toFile())
        .start()
        .waitFor();
  }
}
