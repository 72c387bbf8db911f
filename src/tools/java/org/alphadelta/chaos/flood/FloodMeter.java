package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Memory;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;

/**
 * Measures the effect of a flood from outside the nodes: block rate, memory use and response times
 * for honest clients.
 */
final class FloodMeter implements ToLongFunction<ChainKind> {
  /**
   * How long to wait for a node's response, or for a new node to download the genesis. This timeout
   * only ends the wait. {@link FloodVerdict} applies stricter limits to the measured times.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Duration CATCH_UP = Duration.ofSeconds(20);
  private static final long FRESH_NANOS = Duration.ofMillis(100).toNanos();

  private final FloodNetwork network;
  private final LiveMember observer;
  private Optional<StatusJson> seen = Optional.empty();
  private long seenNanos;

  /** Creates a meter that reads the heights of {@code observer}. */
  FloodMeter(FloodNetwork network, LiveMember observer) {
    this.network = network;
    this.observer = observer;
  }

  /**
   * Returns the height that consensus is currently deciding on this chain: one above the monitored
   * node's latest block. The value is cached for up to 100 ms.
   */
  @Override
  public synchronized long applyAsLong(ChainKind kind) {
    long now = System.nanoTime();
    if (seen.isEmpty() || now - seenNanos > FRESH_NANOS) {
      seen = observer.status();
      seenNanos = now;
    }
    return 1 + seen.map(status -> height(status, kind)).orElse(0L);
  }

  private static long height(StatusJson status, ChainKind kind) {
    return status.chain(kind).map(ChainStatusJson::height).orElse(0L);
  }

  /**
   * Returns the sum of the Alpha and Delta heights at the monitored node, or NaN if that node does
   * not respond.
   */
  double readTotalHeight() {
    return observer
        .status()
        .map(s -> (double) height(s, ChainKind.ALPHA) + height(s, ChainKind.DELTA))
        .orElse(Double.NaN);
  }

  /**
   * Waits for the given time and returns the blocks decided per second on Alpha and Delta together.
   * Returns NaN if the monitored node does not respond, so that every check of the block rate
   * fails.
   */
  double measureBlockRate(Duration time) {
    double from = readTotalHeight();
    long begin = System.nanoTime();
    Waiting.until(time.plusSeconds(1), () -> System.nanoTime() - begin >= time.toNanos());
    double to = readTotalHeight();
    return (to - from) * 1e9 / (System.nanoTime() - begin);
  }

  /**
   * Reads the current Alpha and Delta heights from one node, and returns whether every attacked
   * node exceeds both heights within {@link #CATCH_UP}.
   */
  boolean awaitProgressOnBothChains() {
    long alpha = observer.height(ChainKind.ALPHA);
    long delta = observer.height(ChainKind.DELTA);
    Predicate<LiveMember> advanced =
        v -> v.height(ChainKind.ALPHA) > alpha && v.height(ChainKind.DELTA) > delta;
    return Math.min(alpha, delta) >= 0
        && Waiting.until(CATCH_UP, () -> network.victims().stream().allMatch(advanced));
  }

  /**
   * Returns the highest resident memory of any attacked node since {@link #resetPeakMemory}, in
   * MiB.
   */
  long readPeakResidentMib() throws IOException {
    long most = 0;
    for (LiveMember victim : network.victims()) {
      most = Math.max(most, Memory.of(network.nodes().pid(victim)).mostMib());
    }
    return most;
  }

  /**
   * Resets the kernel's record of each attacked node's peak resident memory (see clear_refs in
   * proc(5)).
   */
  void resetPeakMemory() throws IOException {
    for (LiveMember victim : network.victims()) {
      Path file = Path.of("/proc", String.valueOf(network.nodes().pid(victim)), "clear_refs");
      if (Files.isWritable(file)) {
        Files.writeString(file, "5");
      }
    }
  }

  /** Returns the largest number of evidence items that any attacked node holds. */
  long readMaxEvidenceCount() {
    return network.victims().stream()
        .mapToLong(v -> v.status().map(StatusJson::evidence).orElse(0))
        .max()
        .orElse(0);
  }

  /**
   * Calls {@code /readyz} and {@code adn status} on every attacked node and returns the slowest
   * call's duration in milliseconds. Adds failed calls to {@code problems}.
   */
  long measureSlowestStatusMillis(List<String> problems) {
    long slowest = 0;
    for (LiveMember victim : network.victims()) {
      long begin = System.nanoTime();
      if (!isReady(victim.restPort())) {
        problems.add("/readyz of " + victim.name() + " did not respond with status 200");
      }
      long half = System.nanoTime();
      if (Json.parse(OperatorCommands.status(victim.home(), "--output=json"))
          .path("chains")
          .isEmpty()) {
        problems.add("adn status of " + victim.name() + " failed");
      }
      slowest = Math.max(slowest, Math.max(half - begin, System.nanoTime() - half));
    }
    return Duration.ofNanos(slowest).toMillis();
  }

  private static boolean isReady(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      String request = "GET /readyz HTTP/1.1\r\nHost: node\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return response.startsWith("HTTP/1.1 200");
    } catch (IOException refused) {
      return false;
    }
  }

  /**
   * Starts a new node without a genesis and returns the seconds until it has downloaded and
   * verified the genesis.
   */
  double measureGenesisDownloadSeconds(String name) throws IOException {
    LiveMember joiner = network.nodes().createNewcomer(name);
    long begin = System.nanoTime();
    network.nodes().start(joiner);
    Waiting.until(
        TIMEOUT, () -> joiner.status().filter(status -> status.genesis().verified()).isPresent());
    double seconds = (System.nanoTime() - begin) / 1e9;
    network.nodes().kill(joiner);
    return seconds;
  }
}
