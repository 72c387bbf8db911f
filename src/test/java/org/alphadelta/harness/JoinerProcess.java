package org.alphadelta.harness;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.wire.ListenAddress;
import tools.jackson.databind.JsonNode;

/**
 * A real node, {@code adn start} in a process of its own with the usual heap, that has keys, pins
 * and peers and no genesis.
 */
public final class JoinerProcess implements AutoCloseable {
  public static final String MAIN = "org.alphadelta.app.Main";

  private final Path home;
  private final Path log;
  private final NodeHttpClient rest;
  private Optional<Process> process = Optional.empty();

  /** Creates the home by the operator's command. */
  public JoinerProcess(Path directory, Pins pins, List<ListenAddress> peers) throws IOException {
    this.home = directory.resolve("joiner");
    this.log = directory.resolve("joiner.log");
    Path pinFile = directory.resolve("pins.json");
    Files.writeString(pinFile, PinFile.format(pins));
    List<Integer> ports = Ports.free(2, (int) ProcessHandle.current().pid());
    this.rest = NodeHttpClient.at(URI.create("http://127.0.0.1:" + ports.get(1)));
    List<String> options = new ArrayList<>(List.of("--pins", pinFile.toString()));
    peers.forEach(peer -> options.addAll(List.of("--peer", peer.toString())));
    HomeSetup.QUIET.createHome(
        home, pins.network(), HomeSetup.loopback(ports.get(0)), ports.get(1), List.of(), options);
  }

  public Path home() {
    return home;
  }

  public void start() throws IOException {
    start(MAIN, List.of());
  }

  /** Starts another main class of the tests, with options of the JVM. */
  public void start(String main, List<String> options) throws IOException {
    Launch launch =
        main.equals(MAIN)
            ? Launch.ofBuiltJar()
            : Launch.ofBuiltJar().withClassPathSuffix(System.getProperty("java.class.path"));
    List<String> command = new ArrayList<>(launch.node(home, false));
    command.replaceAll(word -> word.equals(MAIN) ? main : word);
    command.addAll(command.indexOf("-cp"), options);
    process =
        Optional.of(
            Launch.start(command, OperatorCommands.withoutNodeVariables(System.getenv()), log));
  }

  /** SIGKILL; returns when the process is gone. */
  public void kill() {
    process.ifPresent(
        running -> {
          running.destroyForcibly();
          running.onExit().join();
        });
  }

  /** The exit code of a process that ends by itself. */
  public int awaitEnd(Duration patience) throws IOException, InterruptedException {
    Process running = process.orElseThrow();
    if (!running.waitFor(patience.toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError("still runs; it said: " + said());
    }
    return running.exitValue();
  }

  /** An answer of its public port; empty while it does not answer, and for 404. */
  public Optional<JsonNode> ask(String path) {
    try {
      return rest.getIfFound(path);
    } catch (OperatorError silent) {
      return Optional.empty();
    }
  }

  /** The phase of its status; empty while it does not answer. */
  public String phase() {
    return ask("/v1/node/status").map(s -> s.path("phase").asString()).orElse("");
  }

  public String said() throws IOException {
    return Files.readString(log);
  }

  @Override
  public void close() {
    kill();
  }
}
