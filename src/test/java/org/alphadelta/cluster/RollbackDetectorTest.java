package org.alphadelta.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RollbackDetectorTest {
  private static final RollbackDetector LAST =
      new RollbackDetector(
          "71", "00000001", 5, 100, List.of("a.state 09", "b.state 07"), List.of("m1"));

  private static RollbackDetector now(
      String system, String timeline, long epoch, long log, String... signed) {
    return new RollbackDetector(system, timeline, epoch, log, List.of(signed), List.of("m1"));
  }

  static List<RollbackDetector> forgetful() {
    return List.of(
        now("72", "00000001", 5, 100, "a.state 09", "b.state 07"),
        now("71", "00000002", 5, 100, "a.state 09", "b.state 07"),
        now("71", "00000001", 4, 100, "a.state 09", "b.state 07"),
        now("71", "00000001", 5, 99, "a.state 09", "b.state 07"),
        now("71", "00000001", 6, 101, "a.state 08", "b.state 07"),
        now("71", "00000001", 6, 101, "a.state 09"));
  }

  @ParameterizedTest
  @MethodSource("forgetful")
  void detectsLessDataOrADifferentHistory(RollbackDetector now) {
    assertThat(LAST.forgotten(now, false)).isPresent();
  }

  @Test
  void acceptsADatabaseThatHasAdvanced() {
    assertThat(LAST.forgotten(LAST, false)).isEmpty();
    assertThat(
            LAST.forgotten(
                now("71", "00000001", 6, 200, "a.state 10", "b.state 07", "c.state 01"), false))
        .isEmpty();
  }

  @Test
  void aSynchronousFailoverExcusesOnlyALaterTimelineAndItsWalPosition() {
    assertThat(LAST.forgotten(now("71", "00000002", 5, 99, "a.state 09", "b.state 07"), true))
        .isEmpty();
    assertThat(
            List.of(
                now("72", "00000002", 5, 100, "a.state 09", "b.state 07"),
                now("71", "00000000", 5, 100, "a.state 09", "b.state 07"),
                now("71", "00000001", 5, 99, "a.state 09", "b.state 07"),
                now("71", "00000002", 4, 100, "a.state 09", "b.state 07"),
                now("71", "00000002", 5, 100, "a.state 08", "b.state 07")))
        .allMatch(now -> LAST.forgotten(now, true).isPresent());
  }

  @Test
  void survivesEncodingAndDecoding() {
    assertThat(RollbackDetector.CODEC.decode(LAST.canonical()).orThrow()).isEqualTo(LAST);
  }
}
