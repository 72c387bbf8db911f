package org.alphadelta.node.ipfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A real Kubo daemon that is offline and listens on loopback only. Its API needs a secret. */
public final class Kubo implements AutoCloseable {
  public static final String SECRET = "basic:adn:pass:word";

  private static final String PROGRAM = System.getenv().getOrDefault("TEST_KUBO", "");

  private final Path directory;
  private final Process daemon;

  /** Starts the daemon without waiting for it, or skips the test if Kubo is not installed. */
  public Kubo(Path directory) throws IOException, InterruptedException {
    assumeTrue(
        !PROGRAM.isEmpty(),
        "No Kubo: set TEST_KUBO to the program ipfs. .ci/run installs it if it finds micromamba.");
    this.directory = Files.createDirectories(directory);
    // The profile "test" has free ports on loopback, no bootstrap peers and no mDNS.
    run("init", "--empty-repo", "--profile=test,autoconf-off");
    JsonMapper json = new JsonMapper();
    Path file = directory.resolve("repo/config");
    ObjectNode config = (ObjectNode) json.readTree(file.toFile());
    config.withObject("/Import").put("HashFunction", "blake3");
    config
        .withObject("/API/Authorizations/adn")
        .put("AuthSecret", SECRET)
        .putArray("AllowedPaths")
        .add("/api/v0");
    json.writeValue(file.toFile(), config);
    daemon = start("daemon.log", List.of("daemon", "--offline"));
  }

  public String api() throws IOException {
    return "http://127.0.0.1:" + port("api");
  }

  /** Returns the URL that most operators would write, under which Kubo answers with redirects. */
  public String gateway() throws IOException {
    return "http://localhost:" + port("gateway");
  }

  /** Deletes every block that is not pinned. */
  public void collectGarbage() throws IOException, InterruptedException {
    run("--api-auth", SECRET, "repo", "gc");
  }

  private String port(String service) throws IOException {
    await()
        .atMost(Duration.ofMinutes(1))
        .failFast("the daemon ended", () -> !daemon.isAlive())
        .until(() -> Files.readString(directory.resolve("daemon.log")).contains("Daemon is ready"));
    return Files.readString(directory.resolve("repo").resolve(service))
        .strip()
        .replaceFirst(".*[/:]", "");
  }

  private void run(String... arguments) throws IOException, InterruptedException {
    int exitCode = start("command.log", List.of(arguments)).waitFor();
    assertThat(exitCode).as(Files.readString(directory.resolve("command.log"))).isZero();
  }

  private Process start(String log, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(PROGRAM));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(log).toFile());
    builder.environment().put("IPFS_PATH", directory.resolve("repo").toString());
    builder.environment().put("IPFS_TELEMETRY", "off");
    return builder.start();
  }

  @Override
  public void close() {
    daemon.destroyForcibly().onExit().join();
  }
}
