package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.StubServer;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --home} reaches only the node that runs in that home, which is a real process here. */
@NotInMainnetBuild
class OwnNodeIT {
  private static final String TOKEN = "ADN_TOKEN=adn_" + "ab".repeat(32);

  @TempDir Path directory;
  private SoleValidator sole;
  private HomeLayout home;
  private StubServer stranger;

  @BeforeEach
  void start() throws IOException {
    stranger = new StubServer();
    sole = SoleValidator.found(directory);
    home = new HomeLayout(sole.home());
    sole.start();
  }

  @AfterEach
  void end() {
    sole.close();
    stranger.close();
  }

  @Test
  void afterACrashNoCommandAsksWhoeverHasThePorts() throws IOException {
    crash();
    configurePublicPort(stranger.port());
    for (long pid : List.of(1L, ProcessHandle.current().pid(), sole.node().pid())) {
      leaveAdminFileOfStranger(pid);
      assertThatNoNodeIsFound();
    }
  }

  @Test
  void aCommandThatHoldsTheLockIsNoNode() throws IOException {
    crash();
    leaveAdminFileOfStranger(ProcessHandle.current().pid());
    try (HomeLock command = HomeLock.acquire(home)) {
      assertThatNoNodeIsFound();
      leaveAdminFileOfStranger(1); // a command of 0.5.0 leaves the file
      assertThatNoNodeIsFound();
    }
  }

  @Test
  void aNodeIsReachedFromAnotherProcessNamespace() {
    String apart = "unshare --pid --fork --mount-proc ";
    assumeTrue(
        Adn.run(List.of("sh", "-c", apart + "true")).exitCode() == 0, "needs a pid namespace");
    Adn.Outcome listed = Adn.inShell(apart + "\"$@\"", "token", "list", "--home=" + home);
    assertThat(listed.exitCode()).as(listed.err()).isZero();
  }

  @Test
  void aClientThatOutlivesItsNodeSendsNothing() throws Exception {
    NodeHttpClient admin = AdminFile.adminClient(home);
    PrintWriter unread = new PrintWriter(Writer.nullWriter());
    NodeHttpClient open = NodeOption.publicClient(home.root(), new Cli().context(unread, unread));
    int adminPort = AdminFile.readIfRunning(home).orElseThrow().port();
    int publicPort = URI.create(sole.node().rest()).getPort();
    admin.get("/v1/admin/status");
    open.get("/v1/node/status");
    crash();

    try (StubServer onAdminPort = new StubServer(adminPort);
        StubServer onPublicPort = new StubServer(publicPort)) {
      assertThatUnreachable(admin, open);
      sole.start();
      assertThatUnreachable(admin, open);
      assertThat(onAdminPort.asked()).isEmpty();
      assertThat(onPublicPort.asked()).isEmpty();
    }
  }

  @Test
  void aUserWhoCannotReadTheAdminFileReachesOnlyTheNodesOwnPorts() throws IOException {
    AdminFile admin = AdminFile.readIfRunning(home).orElseThrow();
    String own = "ADN_TOKEN=" + admin.token() + " ADN_ADMIN_PORT=" + admin.port();
    String foreign = TOKEN + " ADN_ADMIN_PORT=" + stranger.port();
    Files.setPosixFilePermissions(home.adminFile(), Set.of());

    configurePublicPort(URI.create(sole.node().rest()).getPort());
    assertThat(asReader("", "proposal", "list")).isZero();
    assertThat(asReader(own, "proposal", "list")).isZero();
    configurePublicPort(stranger.port());
    assertThat(asReader("", "proposal", "list")).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(asReader(foreign, "token", "list")).isEqualTo(ExitCode.UNREACHABLE);

    Files.setPosixFilePermissions(home.lockFile(), Set.of());
    assertThat(asReader(own, "token", "list")).isZero();
    assertThat(asReader("", "proposal", "list")).isEqualTo(ExitCode.USAGE);
    assertThat(home.lockFile().toFile().setReadable(true)).isTrue();

    crash();
    assertThat(asReader("", "proposal", "list")).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(asReader(foreign, "token", "list")).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(stranger.asked()).isEmpty();
  }

  @Test
  void aUserWithOnlyATokenLearnsWhichKeyToSave() throws IOException {
    sole.awaitBlocks(2);
    AdminFile admin = AdminFile.readIfRunning(home).orElseThrow();
    String own = "ADN_TOKEN=" + admin.token() + " ADN_ADMIN_PORT=" + admin.port();
    Files.setPosixFilePermissions(home.adminFile(), Set.of());
    Files.setPosixFilePermissions(home.config(), Set.of());

    assertThat(asReader(own, "validator", "rotate-key")).isEqualTo(ExitCode.NOT_CONFIRMED);
  }

  @Test
  void theServiceWaitsForItsNodeAlthoughACrashedOneHadTheSameId() throws Exception {
    assumeTrue(new File("/proc/locks").canRead(), "needs Linux");
    Process running = awaitAsService(sole.node().pid());
    try {
      assertThat(running.waitFor(30, TimeUnit.SECONDS)).isTrue();
    } finally {
      running.destroy();
    }
    crash();
    leaveAdminFileOfStranger(ProcessHandle.current().pid());
    Process starting = awaitAsService(ProcessHandle.current().pid());
    try {
      assertThat(starting.waitFor(2, TimeUnit.SECONDS)).isFalse();
    } finally {
      starting.destroyForcibly();
    }
  }

  private Process awaitAsService(long pid) throws IOException {
    String script = System.getProperty("adn.basedir") + "/deploy/adn-run";
    return new ProcessBuilder("env", "MAINPID=" + pid, script, "--await", home.toString()).start();
  }

  private void assertThatNoNodeIsFound() {
    for (String command :
        List.of(
            "status",
            "account show " + sole.address(),
            "proposal list",
            "tx transfer --chain alpha --amount 1 --to " + sole.address())) {
      Adn.Outcome outcome = Adn.run((command + " --home " + home).split(" "));
      assertThat(stranger.asked()).as(command).isEmpty();
      assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(ExitCode.UNREACHABLE);
    }
  }

  private static void assertThatUnreachable(NodeHttpClient... clients) {
    for (NodeHttpClient client : clients) {
      assertThatThrownBy(() -> client.post("/v1/admin/backups", List.of()))
          .isInstanceOfSatisfying(
              OperatorError.class,
              error -> assertThat(error.exitCode()).isEqualTo(ExitCode.UNREACHABLE));
    }
  }

  /** Runs a command as a process that has to obey the files' permissions. */
  private int asReader(String variables, String group, String command) {
    String plain = SystemCommand.isRoot() ? " setpriv --bounding-set=-all --inh-caps=-all" : "";
    return Adn.inShell(variables + plain + " \"$@\"", group, command, "--home=" + home).exitCode();
  }

  private void crash() {
    sole.node().kill();
    sole.node().awaitEnd();
  }

  private void configurePublicPort(int port) throws IOException {
    Files.writeString(home.config(), "adn.rest.port = " + port + "\n", StandardOpenOption.APPEND);
  }

  private void leaveAdminFileOfStranger(long pid) throws IOException {
    Files.writeString(
        home.adminFile(),
        "{\"port\":%s,\"token\":\"t\",\"pid\":%s,\"rest\":\"%s\"}"
            .formatted(stranger.port(), pid, stranger.url()));
  }
}
