package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PauseDetectorTest {
  private long monotonic;
  private long uptime = 3_060_000;
  private int uptimeReads;
  private long wall = 9_000_000;
  private boolean hasUptime = true;
  private long pauseInNextReading;
  private final PauseDetector detector =
      new PauseDetector(
          this::readMonotonicNanos, this::readUptime, () -> Instant.ofEpochMilli(wall));

  private OptionalLong readUptime() {
    uptimeReads++;
    return hasUptime ? OptionalLong.of(uptime) : OptionalLong.empty();
  }

  private long readMonotonicNanos() {
    advanceClocks(pauseInNextReading, pauseInNextReading, pauseInNextReading);
    pauseInNextReading = 0;
    return 1_000_000 * monotonic;
  }

  private void advanceClocks(long monotonicBy, long uptimeBy, long wallBy) {
    monotonic += monotonicBy;
    uptime += uptimeBy;
    wall += wallBy;
  }

  private String check() {
    return detector.detectPauses().stream()
        .map(past -> past.condition().code() + " " + past.lastedMillis())
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "1999, 1990, 1999, true, ''",
    "57000, 57000, 57000, true, node-paused 57000",
    "1000, 26000, 26000, true, node-suspended 26000",
    "1000, 3600000, 26000, true, clock-jumped 0",
    "1000, 1000, 26000, true, clock-jumped 0",
    "1000, 1000, -3600000, true, clock-jumped 0",
    "1000, 26000, 26000, false, clock-jumped 0",
    "57000, 57000, 0, true, node-paused 57000 clock-jumped 0"
  })
  void tellsAPauseFromASuspensionAndAJump(
      long monotonicBy, long uptimeBy, long wallBy, boolean isLinux, String expected) {
    hasUptime = isLinux;
    advanceClocks(monotonicBy, uptimeBy, wallBy);
    assertThat(check()).isEqualTo(expected);
    assertThat(check()).isEmpty();
  }

  @Test
  void aPauseBetweenTwoClocksIsOnlyAPause() {
    pauseInNextReading = 9_000;
    assertThat(check()).isEqualTo("node-paused 9000");
    assertThat(detector.hasResumedWithin(Duration.ofSeconds(3))).isTrue();
    advanceClocks(3_000, 3_000, 3_000);
    assertThat(detector.hasResumedWithin(Duration.ofSeconds(3))).isFalse();
  }

  @Test
  void anUptimeThatIsZeroForAMomentIsNeitherReadNorReported() {
    advanceClocks(1_000, -3_060_000, 1_000);
    assertThat(check()).isEmpty();
    advanceClocks(1_000, 3_062_000, 1_000);
    assertThat(check()).isEmpty();
    assertThat(uptimeReads).isOne();
  }

  @Test
  void anUptimeThatHangsIsUnknownUntilItResponds() {
    CompletableFuture<OptionalLong> file = new CompletableFuture<>();
    Uptime hanging = new Uptime(file::join);
    try {
      assertThat(hanging.readOrGiveUp()).isEmpty();
      assertThat(hanging.readOrGiveUp()).isEmpty();
    } finally {
      file.complete(OptionalLong.of(7));
    }
    await().until(() -> hanging.readOrGiveUp().equals(OptionalLong.of(7)));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void linuxHasAnUptime() {
    assertThat(Uptime.readUptimeMillis().orElseThrow()).isPositive();
  }
}
