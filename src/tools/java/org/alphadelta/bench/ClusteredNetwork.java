package org.alphadelta.bench;

import static org.alphadelta.harness.Terminal.words;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Postgres;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.HistoryApi.SignaturesJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.MachineJson;
import org.alphadelta.node.api.json.NodeApi.SeatJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;

/**
 * A real network whose first validator runs on three machines. The other validators are the
 * witnesses of its votes and transfers.
 */
final class ClusteredNetwork {
  static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final int VALIDATORS = 4;
  private static final int MACHINES = 3;
  private static final String HOST = "127.0.0.1:";
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration HEIGHT_POLL = Duration.ofMillis(25);

  /** Standbys leave a new holder alone for three seconds, even if its session has ended. */
  private static final Duration YOUNG_EPOCH = Duration.ofMillis(3_500);

  /** In this time, a node has offered a pending transfer to its peers three times. */
  private static final Duration LOST_AFTER = Duration.ofSeconds(12);

  private final LiveNetwork network;
  private final Postgres database;
  private final List<LiveMember> machines = new ArrayList<>();
  private final List<LiveMember> witnesses;
  private final Launch launch;

  /**
   * Turns the first validator into a cluster. All nodes will run {@code jar}, or else this build.
   */
  ClusteredNetwork(LiveNetwork network, Postgres database, Optional<Path> jar) {
    this.network = network;
    this.database = database;
    this.witnesses = network.members().subList(1, VALIDATORS);
    Launch own = Launch.ofBuiltJar();
    this.launch =
        new Launch(
            own.launcher(),
            own.java(),
            own.options(),
            jar.map(Path::toString).orElse(own.classPath()),
            Optional.of(network.directory().resolve("cds-node-cluster.jsa")));
    LiveMember first = network.members().getFirst();
    Iterator<Integer> ports = Ports.free(3 * MACHINES, database.port()).iterator();
    OperatorCommands.run(
        words(
            "cluster init --home %s --machine %s --no-tls --database %s --listen %s",
            first.home(), first.name(), HOST + database.port(), HOST + ports.next()));
    machines.add(first);
    while (machines.size() < MACHINES) {
      String name = first.name() + "-m" + (machines.size() + 1);
      Path home = network.directory().resolve(name);
      OperatorCommands.run(
          words(
              "cluster add %s --home %s --out %s --listen %s --set %s --set %s",
              name,
              first.home(),
              home,
              HOST + ports.next(),
              "adn.p2p.port=" + ports.next(),
              "adn.rest.port=" + ports.next()));
      machines.add(LiveMember.in(home));
    }
  }

  /** Creates a network whose Alpha transfers do not shorten the pause in which a seat moves. */
  static LiveNetwork createNetwork(Path directory, List<KeyPair> accounts) throws IOException {
    return LiveNetwork.found(
        directory,
        VALIDATORS,
        accounts.stream().map(KeyPair::publicKey).toList(),
        words(
            "--block-interval-ms %s --min-block-interval-ms %s %s",
            INTERVAL.toMillis(), INTERVAL.toMillis(), NetworkOptions.DEFAULT_TIMING));
  }

  List<LiveMember> machines() {
    return machines;
  }

  /**
   * Starts all nodes. One machine first writes a class-data archive for this run, because a
   * takeover loads classes, and the caches that two builds happen to have are not comparable.
   */
  void start() throws IOException {
    witnesses.forEach(this::start);
    start(machines.getFirst(), true);
    awaitLogLine(LogCode.SEAT_CAN_VOTE, Instant.EPOCH);
    LoadedNetwork.awaitBlocks(network, network.members(), PATIENCE);
    network.stop(machines);
    Instant restarted = Instant.now();
    machines.forEach(this::start);
    awaitLogLine(LogCode.SEAT_CAN_VOTE, restarted);
  }

  void start(LiveMember node) {
    start(node, false);
  }

  private void start(LiveMember node, boolean archiveWriter) {
    String peers =
        nodes()
            .filter(other -> !other.equals(node))
            .map(other -> HOST + other.p2pPort())
            .collect(Collectors.joining(","));
    network.setVariables(node.name(), Map.of("ADN_LOG_FORMAT", "json", "ADN_P2P_PEERS", peers));
    network.start(node.name(), launch.node(node.home(), archiveWriter));
  }

  private Stream<LiveMember> nodes() {
    return Stream.concat(machines.stream(), witnesses.stream());
  }

  /** Waits until all machines are ready and know each other, and returns the holder. */
  LiveMember awaitReady() throws IOException {
    await(
        "three ready machines",
        POLL,
        () ->
            machines.stream().allMatch(ClusteredNetwork::isReady) && database.joined() == MACHINES);
    return machines.stream()
        .filter(one -> fetchSeat(one).filter(SeatJson::held).isPresent())
        .findFirst()
        .orElseThrow(() -> new IOException("no machine holds the seat"));
  }

  private static boolean isReady(LiveMember machine) {
    return fetchSeat(machine)
            .filter(seat -> seat.members().stream().filter(MachineJson::ready).count() == MACHINES)
            .isPresent()
        && machine.newestHeight() > 0;
  }

  private static Optional<SeatJson> fetchSeat(LiveMember machine) {
    return machine.status().flatMap(StatusJson::seat);
  }

  /** Moves the seat to the next machine, and returns when the holder decided to leave. */
  Instant moveSeat(LiveMember holder) throws IOException {
    Instant asked = Instant.now();
    LiveMember next = machines.get((machines.indexOf(holder) + 1) % MACHINES);
    OperatorCommands.run(words("cluster seat move %s --home %s", next.name(), next.home()));
    return parseTime(awaitLogLine(LogCode.SEAT_LEAVING, asked));
  }

  /** Kills the holder at {@code phase} after an Alpha block, and returns that moment. */
  Instant kill(LiveMember holder, Duration phase) throws IOException {
    await(
        "a lasting holder",
        POLL,
        () -> findLogLine(LogCode.SEAT_TAKEN, Instant.now().minus(YOUNG_EPOCH)).isEmpty());
    awaitHeight(height() + 1);
    Uninterruptibles.sleepUninterruptibly(phase);
    Instant killed = Instant.now();
    network.kill(holder);
    return killed;
  }

  /** Waits for the first line with this code that any machine logs after a moment. */
  JsonNode awaitLogLine(LogCode code, Instant after) throws IOException {
    await("the log line " + code.code(), POLL, () -> findLogLine(code, after).isPresent());
    return findLogLine(code, after).orElseThrow();
  }

  private Optional<JsonNode> findLogLine(LogCode code, Instant after) {
    String field = "\"code\":\"" + code.code() + "\"";
    return machines.stream()
        .map(network::log)
        .filter(Files::exists)
        .flatMap(ClusteredNetwork::readLines)
        .filter(line -> line.contains(field) && line.endsWith("}"))
        .<JsonNode>map(Json::parse)
        .filter(line -> parseTime(line).isAfter(after))
        .min(Comparator.comparing(ClusteredNetwork::parseTime));
  }

  private static Stream<String> readLines(Path log) {
    try {
      return new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Instant parseTime(JsonNode line) {
    return Instant.parse(line.path("time").asText());
  }

  long height() {
    return witnesses.getFirst().node().get("/network/alpha/height/latest").path("height").asLong();
  }

  void awaitHeight(long height) throws IOException {
    await("Alpha block " + height, HEIGHT_POLL, () -> height() >= height);
  }

  /**
   * Counts the Alpha heights strictly between two at which no witness has a vote of the cluster.
   * Certificates would not do, because they leave out the slowest validator.
   */
  int countMissedHeights(long before, long after) {
    Set<Long> missed = new HashSet<>(LongStream.range(before + 1, after).boxed().toList());
    for (LiveMember witness : witnesses) {
      SignaturesJson seen =
          Json.read(
              witness.node().get("/network/alpha/signatures?limit=100"), SignaturesJson.class);
      String marks =
          seen.validators().stream()
              .filter(row -> row.firstKey().equals(machines.getFirst().key()))
              .findFirst()
              .orElseThrow()
              .marks();
      IntStream.range(0, marks.length())
          .filter(i -> marks.charAt(i) == 's' || marks.charAt(i) == 'v')
          .forEach(i -> missed.remove(seen.blocks().get(i).height()));
    }
    return missed.size();
  }

  /** Waits for these transfers, and counts those that reach no block. */
  int awaitAndCountLost(List<Hash> transfers) {
    List<Hash> missing = new ArrayList<>(transfers);
    Waiting.until(
        LOST_AFTER,
        POLL,
        () -> {
          missing.removeIf(this::isInBlock);
          return missing.isEmpty();
        });
    return missing.size();
  }

  private boolean isInBlock(Hash transfer) {
    return witnesses
        .getFirst()
        .ask("/network/alpha/transaction/" + transfer.hex())
        .filter(found -> found.hasNonNull("height"))
        .isPresent();
  }

  private void await(String what, Duration poll, BooleanSupplier condition) throws IOException {
    if (!Waiting.until(PATIENCE, poll, condition)) {
      throw new IOException(
          "waited in vain for " + what + "; see the logs in " + network.directory());
    }
  }
}
