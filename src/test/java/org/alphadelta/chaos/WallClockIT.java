package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.Waiting;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Uses libfaketime to set the wall clock of one of four running validators an hour ahead and an
 * hour back. Both chains must continue, no connection may close, and no block may get a wrong
 * timestamp.
 */
@NotInMainnetBuild
@Tag("full")
class WallClockIT {
  private static final Duration PATIENCE = Duration.ofSeconds(240);
  private static final Duration HOUR = Duration.ofHours(1);

  /**
   * The tolerance for comparing times. It covers the delay until a node reads a changed clock
   * setting.
   */
  private static final Duration ABOUT = Duration.ofMinutes(1);

  private static final ChainTiming TIMING = ChainTiming.running(200);

  /** The number of heights to wait, so that every validator proposes at least once. */
  private static final int HEIGHTS = 5;

  @TempDir private Path directory;

  @Test
  void whoseClockIsAnHourWrongKeepsItsConnectionsAndTheChainsGoOn() throws IOException {
    Optional<SettableClock> settable = SettableClock.at(directory.resolve("clock"));
    assumeTrue(settable.isPresent(), "faketime is not installed");
    SettableClock clock = settable.orElseThrow();
    try (LiveNetwork network = LiveNetwork.found(directory.resolve("homes"), 4, TIMING)) {
      List<LiveMember> all = network.members();
      LiveMember odd = all.getLast();
      all.subList(0, 3).forEach(network::start);
      network.start(odd, clock.environment());
      await("both chains", () -> all.stream().allMatch(m -> m.height(ChainKind.DELTA) >= 1));
      ProposedUpgrade.submit(network, TIMING).approve(List.of(odd));
      // Both ends dial, and at first one connection may still replace the other.
      SortedSet<String> before =
          Awaitility.await()
              .atMost(PATIENCE)
              .until(
                  () -> connections(all),
                  ends ->
                      ends.size() == all.size() * 3
                          && ends.stream().noneMatch(end -> end.contains("tunnel")));

      for (Duration ahead : List.of(HOUR, Duration.ZERO, HOUR.negated())) {
        clock.set(ahead);
        await("a clock that is off by " + ahead, () -> isAbout(ahead, offset(odd)));
        goesOn(all);
        preflight(odd, ahead.isZero() ? "preflighted" : "blocked");
        assertThat(connections(all)).as("connections with a clock at " + ahead).isEqualTo(before);
      }

      network.kill(odd);
      network.start(odd, clock.environment());
      await("connected again, an hour behind", () -> connections(all).size() == before.size());
      assertThat(offset(odd)).isLessThan(ABOUT.negated());
      goesOn(all);
    }
  }

  @Test
  void afterAllClocksWereADayAheadOnlyAClockThatIsStillWrongIsReported() throws IOException {
    Optional<SettableClock> settable = SettableClock.at(directory.resolve("clock"));
    assumeTrue(settable.isPresent(), "faketime is not installed");
    SettableClock clock = settable.orElseThrow();
    SettableClock shared = SettableClock.at(directory.resolve("shared")).orElseThrow();
    try (LiveNetwork network = LiveNetwork.found(directory.resolve("homes"), 4, TIMING)) {
      List<LiveMember> all = network.members();
      LiveMember odd = all.getLast();
      all.subList(0, 3).forEach(member -> network.start(member, shared.environment()));
      network.start(odd, clock.environment());
      await("both chains", () -> all.stream().allMatch(m -> m.height(ChainKind.DELTA) >= 1));
      ProposedUpgrade.submit(network, TIMING).approve(List.of(odd));

      for (Duration ahead : List.of(Duration.ofDays(1), Duration.ZERO)) {
        List.of(shared, clock).forEach(one -> one.set(ahead));
        await("all clocks", () -> all.stream().allMatch(m -> isAbout(ahead, offset(m))));
        advances(odd);
      }
      preflight(odd, "preflighted");

      clock.set(HOUR.negated());
      await("a clock that is behind", () -> isAbout(HOUR.negated(), offset(odd)));
      advances(odd);
      preflight(odd, "blocked");
    }
  }

  private static void advances(LiveMember member) {
    long from = member.height(ChainKind.ALPHA);
    await("new blocks", () -> member.height(ChainKind.ALPHA) >= from + 2 * HEIGHTS);
  }

  /** The preflight checks the clock long before the activation height. */
  private static void preflight(LiveMember odd, String step) {
    await("a prepared upgrade", () -> !odd.upgradeStep().isEmpty());
    OperatorCommands.run(List.of("upgrade", "retry", "--home", odd.home().toString()));
    await("an upgrade that is " + step, () -> odd.upgradeStep().equals(step));
    assertThat(
            odd.status().orElseThrow().conditions().stream()
                .filter(one -> one.code().equals("swap-blocked"))
                .anyMatch(one -> one.sentence().contains("clock-wrong")))
        .isEqualTo(step.equals("blocked"));
  }

  /**
   * Asserts that both chains advance on every member and that the new blocks have correct
   * timestamps.
   */
  private static void goesOn(List<LiveMember> all) {
    for (ChainKind kind : ChainKind.values()) {
      long from = all.getFirst().height(kind);
      for (LiveMember member : all) {
        await(kind + " goes on at " + member.name(), () -> member.height(kind) >= from + HEIGHTS);
      }
      for (long height = from + 1; height <= from + HEIGHTS; height++) {
        JsonNode block = all.getFirst().ask("/network/" + kind.label() + "/block/" + height).get();
        Instant time = Instant.ofEpochMilli(block.path("header").path("time_millis").asLong());
        assertThat(Duration.between(time, Instant.now())).isBetween(ABOUT.negated(), PATIENCE);
      }
    }
  }

  /**
   * Returns the endpoints of all peer connections. A reconnect changes the result, because it uses
   * a new port.
   */
  private static SortedSet<String> connections(List<LiveMember> all) {
    SortedSet<String> ends = new TreeSet<>();
    for (LiveMember member : all) {
      if (member.status().isPresent()) {
        member.peerAddresses().forEach(address -> ends.add(member.name() + " " + address));
      }
    }
    return ends;
  }

  private static boolean isAbout(Duration wanted, Duration found) {
    return found.minus(wanted).abs().compareTo(ABOUT) < 0;
  }

  /** Returns how far a node's clock is ahead, according to its responses. */
  private static Duration offset(LiveMember member) {
    try {
      URI any = URI.create("http://127.0.0.1:" + member.restPort() + "/livez");
      HttpURLConnection connection = (HttpURLConnection) any.toURL().openConnection();
      return Duration.between(Instant.now(), Instant.ofEpochMilli(connection.getDate()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, condition)).as(what).isTrue();
  }
}
