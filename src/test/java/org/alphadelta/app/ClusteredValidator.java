package org.alphadelta.app;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.NetworkId;
import org.alphadelta.testnet.Ports;
import org.alphadelta.testnet.Postgres;

/**
 * A network of two governors, which needs both for every block: one on three machines with a
 * PostgreSQL, and one on a single machine, which sees what the other signs. Machines are processes
 * on loopback; everything was made by the commands an operator has.
 */
final class ClusteredValidator implements AutoCloseable {
  private static final NetworkId NETWORK = NetworkId.DEVNET;
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final int MACHINES = 3;
  private static final JsonMapper JSON = new JsonMapper();

  private final Path directory;
  private final Postgres database;
  private final List<Path> homes;
  private final List<Optional<Adn.RunningNode>> machines =
      Collections.synchronizedList(new ArrayList<>());
  private final Adn.RunningNode other;
  private final HttpClient http = HttpClient.newHttpClient();

  private ClusteredValidator(
      Path directory, Postgres database, List<Path> homes, Adn.RunningNode other) {
    this.directory = directory;
    this.database = database;
    this.homes = homes;
    this.other = other;
  }

  /** Starts all of it and returns when blocks are made. */
  static ClusteredValidator start(Path directory, Postgres database) throws IOException {
    String port = String.valueOf(Ports.free(1, (int) ProcessHandle.current().pid() * 7).get(0));
    Path other = directory.resolve("other");
    String second = initialize(other, port, List.of());
    List<Path> homes = new ArrayList<>();
    String validator = "";
    for (int i = 1; i <= MACHINES; i++) {
      Path home = directory.resolve("m" + i);
      List<String> settings = settings(port, database, "m" + i);
      if (i == 1) {
        validator = initialize(home, "0", settings);
      } else {
        Path keys = homes.get(0).resolve("keys");
        settings.addAll(List.of("--passphrase-file", keys.resolve("passphrase").toString()));
        initialize(home, "0", settings);
        Files.copy(
            keys.resolve("validator.key"),
            home.resolve("keys").resolve("validator.key"),
            StandardCopyOption.REPLACE_EXISTING);
      }
      homes.add(home);
    }
    Path genesis = directory.resolve("genesis");
    genesis(genesis, validator, second);
    for (Path home : List.of(other, homes.get(0), homes.get(1), homes.get(2))) {
      SoleValidator.pinAndImport(genesis, home);
    }
    SoleValidator.command("cluster", "migrate", "--home", homes.get(0).toString());
    ClusteredValidator started =
        new ClusteredValidator(
            directory,
            database,
            homes,
            Adn.RunningNode.start(other, directory.resolve("other.log")));
    started.machines.addAll(Collections.nCopies(MACHINES, Optional.empty()));
    IntStream.range(0, MACHINES).parallel().forEach(started::begin);
    started.awaitBlocks(2);
    return started;
  }

  private static List<String> settings(String peer, Postgres database, String machine) {
    return new ArrayList<>(
        List.of(
            "--peer",
            "127.0.0.1:" + peer,
            "--set",
            "adn.cluster.machine=" + machine,
            "--set",
            "adn.cluster.database.servers=127.0.0.1:" + database.port(),
            "--set",
            "adn.cluster.database.tls=false"));
  }

  private static String initialize(Path home, String p2pPort, List<String> more) {
    List<String> arguments =
        new ArrayList<>(List.of("init", "--home", home.toString(), "--network", NETWORK.label()));
    arguments.addAll(List.of("--p2p-host", "127.0.0.1", "--p2p-port", p2pPort, "--rest-port", "0"));
    arguments.addAll(more);
    return SoleValidator.command(arguments.toArray(String[]::new))
        .path("validator")
        .path("address")
        .asText();
  }

  private static void genesis(Path out, String first, String second) {
    SoleValidator.command(
        "genesis",
        "create",
        "--network",
        NETWORK.label(),
        "--out",
        out.toString(),
        "--generation",
        "0",
        "--governor",
        first,
        "--governor",
        second,
        "--account",
        first + "=1000000",
        "--block-interval-ms",
        "200",
        "--delta-min-alpha-blocks",
        "2");
  }

  /** Starts a machine, from 0. */
  void begin(int machine) {
    machines.set(
        machine,
        Optional.of(
            Adn.RunningNode.start(
                homes.get(machine), directory.resolve("m" + (machine + 1) + ".log"))));
  }

  Adn.RunningNode machine(int machine) {
    return machines.get(machine).orElseThrow();
  }

  /** Stops a machine in the middle of whatever it does. */
  void pause(int machine) {
    signal("STOP", machine);
  }

  /** Lets it go on as if nothing had happened. */
  void wake(int machine) {
    signal("CONT", machine);
  }

  private void signal(String signal, int machine) {
    try {
      int code =
          new ProcessBuilder("kill", "-" + signal, String.valueOf(machine(machine).pid()))
              .start()
              .waitFor();
      if (code != 0) {
        throw new IllegalStateException("kill -" + signal + " ended with " + code);
      }
    } catch (IOException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The machine that holds the seat, as the database says it. */
  int holder() {
    String name = database.sql("adn", "-c", "SELECT holder FROM adn.seat");
    return Integer.parseInt(name.substring(1)) - 1;
  }

  /** Waits until the other validator has so many more blocks; none is made without this one. */
  void awaitBlocks(int more) {
    long before = height();
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(50))
        .failFast("the other validator ended", () -> !other.isAlive())
        .until(() -> height() >= before + more);
  }

  long height() {
    return get("/network/alpha/height/latest").path("height").asLong();
  }

  /** What the other validator has against anybody. */
  JsonNode evidence() {
    return get("/v1/evidence").path("evidence");
  }

  private JsonNode get(String path) {
    try {
      return JSON.readTree(
          http.send(
                  HttpRequest.newBuilder(URI.create(other.rest() + path)).build(),
                  BodyHandlers.ofString())
              .body());
    } catch (IOException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    machines.forEach(machine -> machine.ifPresent(Adn.RunningNode::close));
    other.close();
    http.close();
  }
}
