package org.alphadelta.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogThrottleTest {
  private long nanos = -5;
  private final LogThrottle throttle = new LogThrottle(() -> nanos);

  @Test
  void repeatsAreCountedAndReportedWhenTheMinuteEnds() {
    assertThat(admitted(500, i -> entry(LogCode.CHAIN_BLOCK_REJECTED, "same"))).isEqualTo(1);
    nanos += Duration.ofSeconds(59).toNanos();
    assertThat(throttle.closeExpiredWindows(Instant.EPOCH)).isEmpty();
    nanos += Duration.ofSeconds(1).toNanos();

    LogContent count = throttle.closeExpiredWindows(Instant.EPOCH).getFirst();

    assertThat(count.code()).isEqualTo(LogCode.CHAIN_BLOCK_REJECTED);
    assertThat(count.fields()).containsEntry("suppressed", 499L);
    assertThat(throttle.tryAdmit(entry(LogCode.CHAIN_BLOCK_REJECTED, "same"))).isTrue();
    assertThat(throttle.closeAllWindows(Instant.EPOCH)).isEmpty();
  }

  @Test
  void everNewKeysGainNoLinesAndHideNoValidator() {
    assertThat(admitted(10_000, i -> about(LogCode.PEER_UNTRUSTED_CONNECTED, "key " + i)))
        .isEqualTo(LogLimit.FEW.linesPerMinute());

    assertThat(throttle.tryAdmit(about(LogCode.PEER_CONNECTED, "validator"))).isTrue();
    assertThat(throttle.closeAllWindows(Instant.EPOCH))
        .singleElement()
        .satisfies(count -> assertThat(count.fields()).containsEntry("suppressed", 9_990L));
  }

  @Test
  void oneValidatorCannotUseUpTheLinesOfTheOthers() {
    assertThat(admitted(1_000, i -> about(LogCode.PEER_CONNECTED, "flapping")))
        .isEqualTo(LogThrottle.LINES_PER_PEER);

    assertThat(throttle.tryAdmit(about(LogCode.PEER_CONNECTED, "another"))).isTrue();
  }

  @Test
  void aWarningThatAnybodyCanTriggerIsWrittenOnceAMinute() {
    assertThat(admitted(100, i -> entry(LogCode.HTTP_REQUEST_FAILED, "path " + i))).isEqualTo(1);
  }

  private long admitted(int count, IntFunction<LogContent> entries) {
    return IntStream.range(0, count).mapToObj(entries).filter(throttle::tryAdmit).count();
  }

  private static LogContent entry(LogCode code, String message) {
    return new LogContent(Instant.EPOCH, "WARN", code, message, Map.of(), List.of());
  }

  private static LogContent about(LogCode code, String peer) {
    return new LogContent(Instant.EPOCH, "INFO", code, peer, Map.of("peer", peer), List.of());
  }
}
