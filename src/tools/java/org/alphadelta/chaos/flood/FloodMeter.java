package org.alphadelta.chaos.flood;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Memory;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Waiting;

/** What a flood costs, seen from outside: blocks, memory, and how long honest people wait. */
final class FloodMeter implements ToLongFunction<ChainKind> {
  /** Nobody waits longer for a joiner or an answer; the limits are {@link FloodVerdict}'s. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final Duration CATCH_UP = Duration.ofSeconds(20);
  private static final long FRESH_NANOS = Duration.ofMillis(100).toNanos();

  private final FloodResources arena;
  private final LiveMember observer;
  private Optional<JsonNode> seen = Optional.empty();
  private long seenNanos;

  /** {@code observer}: a node that is not attacked, or the first. */
  FloodMeter(FloodResources arena, LiveMember observer) {
    this.arena = arena;
    this.observer = observer;
  }

  /** The height being agreed on, at most a tenth of a second old. */
  @Override
  public synchronized long applyAsLong(ChainKind kind) {
    long now = System.nanoTime();
    if (seen.isEmpty() || now - seenNanos > FRESH_NANOS) {
      seen = observer.status();
      seenNanos = now;
    }
    return 1 + seen.map(status -> height(status, kind)).orElse(0L);
  }

  private static long height(JsonNode status, ChainKind kind) {
    return LiveMember.chain(status, kind).map(c -> c.path("height").asLong()).orElse(0L);
  }

  /** Blocks of both chains together. */
  long blocks() {
    return observer.status().map(FloodMeter::blocks).orElse(0L);
  }

  private static long blocks(JsonNode status) {
    long sum = 0;
    for (ChainKind kind : ChainKind.values()) {
      sum += height(status, kind);
    }
    return sum;
  }

  /** Blocks per second while that time passes. */
  double pace(Duration time) {
    long from = blocks();
    long begin = System.nanoTime();
    Waiting.until(time.plusSeconds(1), () -> System.nanoTime() - begin >= time.toNanos());
    long to = blocks();
    return (to - from) * 1e9 / (System.nanoTime() - begin);
  }

  /** Whether all victims soon reach the observer's height of now. */
  boolean caughtUp() {
    long goal = blocks();
    return Waiting.until(
        CATCH_UP,
        () ->
            arena.victims().stream()
                .allMatch(v -> v.status().map(FloodMeter::blocks).orElse(0L) >= goal));
  }

  /** The largest peak of a victim's resident memory since {@link #forgetPeaks}, in MiB. */
  long resident() throws IOException {
    long most = 0;
    for (LiveMember victim : arena.victims()) {
      most = Math.max(most, Memory.of(arena.network().pid(victim)).mostMib());
    }
    return most;
  }

  /** Lets the kernel begin anew with the peaks of resident memory (proc(5), clear_refs). */
  void forgetPeaks() throws IOException {
    for (LiveMember victim : arena.victims()) {
      Path file = Path.of("/proc", String.valueOf(arena.network().pid(victim)), "clear_refs");
      if (Files.isWritable(file)) {
        Files.writeString(file, "5");
      }
    }
  }

  /** The most pieces of evidence that a victim keeps. */
  long evidence() {
    return arena.victims().stream()
        .mapToLong(v -> v.status().map(s -> s.path("evidence").asLong()).orElse(0L))
        .max()
        .orElse(0);
  }

  /** Names of nodes that have ended. */
  List<String> ended() {
    return arena.network().members().stream()
        .filter(member -> arena.network().exitCode(member).isPresent())
        .map(member -> member.name() + " with " + arena.network().exitCode(member).orElseThrow())
        .toList();
  }

  /**
   * The longest time that a victim takes for {@code /readyz} or {@code adn status}, in ms; refusals
   * are named in {@code problems}.
   */
  long status(List<String> problems) {
    long slowest = 0;
    for (LiveMember victim : arena.victims()) {
      long begin = System.nanoTime();
      if (!isAnswered(victim.restPort())) {
        problems.add("/readyz of " + victim.name() + " did not answer");
      }
      long half = System.nanoTime();
      if (!isShown(victim)) {
        problems.add("adn status of " + victim.name() + " failed");
      }
      slowest = Math.max(slowest, Math.max(half - begin, System.nanoTime() - half));
    }
    return Duration.ofNanos(slowest).toMillis();
  }

  private static boolean isAnswered(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      socket
          .getOutputStream()
          .write("GET /readyz HTTP/1.1\r\nHost: node\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      InputStream in = socket.getInputStream();
      return new String(in.readNBytes(5), StandardCharsets.US_ASCII).equals("HTTP/");
    } catch (IOException refused) {
      return false;
    }
  }

  private static boolean isShown(LiveMember victim) {
    try {
      OperatorCommands.run(List.of("status", "--home", victim.home().toString(), "-o", "json"));
      return true;
    } catch (IllegalStateException refused) {
      return false;
    }
  }

  /** Seconds from the start of a new node until it has verified the genesis. */
  double joiner(String name) throws IOException {
    LiveMember joiner = arena.network().newcomer(name);
    long begin = System.nanoTime();
    arena.network().start(joiner);
    Waiting.until(
        PATIENCE,
        () ->
            joiner
                .status()
                .filter(status -> status.path("genesis").path("verified").asBoolean())
                .isPresent());
    double seconds = (System.nanoTime() - begin) / 1e9;
    arena.network().kill(joiner);
    return seconds;
  }
}
