package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.util.List;
import org.alphadelta.protocol.consensus.message.Position;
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
    assertThat(LAST.detectRollback(now, false)).isPresent();
  }

  @Test
  void acceptsADatabaseThatHasAdvanced() {
    assertThat(LAST.detectRollback(LAST, false)).isEmpty();
    assertThat(
            LAST.detectRollback(
                now("71", "00000001", 6, 200, "a.state 10", "b.state 07", "c.state 01"), false))
        .isEmpty();
  }

  @Test
  void aSynchronousFailoverExcusesOnlyALaterTimelineAndItsWalPosition() {
    assertThat(LAST.detectRollback(now("71", "00000002", 5, 99, "a.state 09", "b.state 07"), true))
        .isEmpty();
    assertThat(
            List.of(
                now("72", "00000002", 5, 100, "a.state 09", "b.state 07"),
                now("71", "00000000", 5, 100, "a.state 09", "b.state 07"),
                now("71", "00000001", 5, 99, "a.state 09", "b.state 07"),
                now("71", "00000002", 4, 100, "a.state 09", "b.state 07"),
                now("71", "00000002", 5, 100, "a.state 08", "b.state 07")))
        .allMatch(now -> LAST.detectRollback(now, true).isPresent());
  }

  @Test
  void keepsOnlyTheLinesThatGiveThePositionOfASigningState() {
    String state = "signing/" + "a".repeat(64) + "-" + "b".repeat(64) + ".state ";
    String position = PositionText.of(Position.NONE);
    List<String> valid = List.of(state + position, state + position + ".signed");
    List<String> invalid =
        List.of(
            "",
            "nonsense",
            state,
            state + "late",
            state + position + ".x",
            state + "9".repeat(19) + ".0000000000.1",
            state + "0".repeat(19) + ".0000000000.9",
            "signing/retired " + position,
            "../a.state " + position);

    assertThat(
            RollbackDetector.parsePositionLines(
                String.join("\n", Iterables.concat(invalid, valid))))
        .isEqualTo(valid);
  }

  @Test
  void survivesEncodingAndDecoding() {
    assertThat(RollbackDetector.CODEC.decode(LAST.canonical()).orThrow()).isEqualTo(LAST);
  }
}
