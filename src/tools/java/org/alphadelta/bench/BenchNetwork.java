package org.alphadelta.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Shell;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.Ports;

/** Real validators of devnet on this machine, made by an operator's commands. */
final class BenchNetwork implements AutoCloseable {
  /** What the new Alpha must have before Delta's first block. */
  static final long GATE = 3;

  private static final String NETWORK = "devnet";
  private static final int SECONDS_TO_END = 30;

  private final Path directory;
  private final List<BenchNode> nodes;
  private final Map<BenchNode, Process> running = new HashMap<>();

  private BenchNetwork(Path directory, List<BenchNode> nodes) {
    this.directory = directory;
    this.nodes = nodes;
  }

  /** Homes of so many governors and their genesis, in a new directory; nothing runs yet. */
  static BenchNetwork create(Path directory, int validators, long blockIntervalMillis)
      throws IOException {
    Files.createDirectories(directory);
    List<Integer> ports = Ports.free(2 * validators, (int) ProcessHandle.current().pid());
    List<Integer> peers = ports.subList(0, validators);
    List<BenchNode> nodes = new ArrayList<>();
    for (int i = 0; i < validators; i++) {
      nodes.add(home(directory.resolve("v" + (i + 1)), i, peers, ports.get(validators + i)));
    }
    BenchNetwork network = new BenchNetwork(directory, List.copyOf(nodes));
    network.genesis(0, nodes, blockIntervalMillis, Optional.empty());
    for (BenchNode node : nodes) {
      Files.copy(
          network.genesis(0).resolve("pins.json"),
          node.home().resolve("config").resolve("pins.json"));
      String pair = network.genesis(0).resolve("genesis.pair").toString();
      command("genesis", "import", pair, "--home", node.home().toString());
    }
    return network;
  }

  private static BenchNode home(Path home, int index, List<Integer> peers, int rest) {
    List<String> init = new ArrayList<>(List.of("init", "--network", NETWORK));
    init.addAll(List.of("--home", home.toString(), "--p2p-host", "127.0.0.1"));
    init.addAll(List.of("--p2p-port", peers.get(index).toString(), "--admin-port", "0"));
    init.addAll(List.of("--rest-port", String.valueOf(rest)));
    for (Integer peer : peers) {
      if (!peer.equals(peers.get(index))) {
        init.addAll(List.of("--peer", "127.0.0.1:" + peer));
      }
    }
    JsonNode made = command(init.toArray(String[]::new));
    return BenchNode.of(home, made.path("validator").path("address").asText(), rest);
  }

  /** Makes the parameters and the genesis of a generation with these governors. */
  void genesis(
      int generation,
      List<BenchNode> governors,
      long blockIntervalMillis,
      Optional<String> predecessor) {
    List<String> create = new ArrayList<>(List.of("genesis", "create", "--network", NETWORK));
    create.addAll(List.of("--generation", String.valueOf(generation)));
    create.addAll(List.of("--out", genesis(generation).toString()));
    predecessor.ifPresent(hash -> create.addAll(List.of("--predecessor", hash)));
    governors.forEach(node -> create.addAll(List.of("--governor", node.address())));
    create.addAll(List.of("--block-interval-ms", String.valueOf(blockIntervalMillis)));
    create.addAll(List.of("--voting-period", "25", "--notice", "12", "--freeze", "5"));
    create.addAll(List.of("--horizon", "1000", "--delta-min-alpha-blocks", String.valueOf(GATE)));
    command(create.toArray(String[]::new));
  }

  Path genesis(int generation) {
    return directory.resolve("genesis" + generation);
  }

  List<BenchNode> nodes() {
    return nodes;
  }

  void start(BenchNode node) throws IOException {
    Launch launch = Launch.of(System.getProperties(), Runtime.version().feature());
    Path log = directory.resolve(node.home().getFileName() + ".log");
    running.put(
        node,
        new ProcessBuilder(launch.node(node.home(), false))
            .redirectInput(Redirect.from(new File("/dev/null")))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start());
  }

  void kill(BenchNode node) {
    Optional.ofNullable(running.remove(node)).ifPresent(Process::destroyForcibly);
  }

  /** Ends all nodes; those that do not end are killed. */
  @Override
  public void close() {
    running.values().forEach(Process::destroy);
    for (Process process : running.values()) {
      try {
        if (!process.waitFor(SECONDS_TO_END, TimeUnit.SECONDS)) {
          process.destroyForcibly();
        }
      } catch (InterruptedException e) {
        process.destroyForcibly();
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Runs an operator's command in this process; what it prints. */
  static JsonNode command(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("-o", "json"));
    Shell shell =
        new Shell(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            Map.of(),
            Optional.empty(),
            new SecureRandom());
    int exitCode = Main.run(shell, all.toArray(String[]::new));
    try {
      if (exitCode == 0) {
        return new JsonMapper().readTree(out.toString());
      }
    } catch (IOException noJson) {
      err.write(out.toString());
    }
    throw new IllegalStateException("adn " + all + " ended with " + exitCode + ": " + err);
  }
}
