package org.alphadelta.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.ClientInformed.Reply;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.core.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Feeds the checker single observations of a runner. v1 is behind the sentry j, and v4 lies. */
class ObservationPropertiesTest {
  private final HandMadeRun run = new HandMadeRun(Mode.SIM, "v4");

  static Stream<Arguments> observations() {
    return Stream.of(
        arguments(
            "files-intact", verified("v1", ExitCode.DONE), verified("v1", ExitCode.CANNOT_TELL)),
        arguments("files-intact", sought(true), sought(false)),
        arguments(
            "malformed-refused",
            new Event.MalformedAnswered("v1", "zero-amount", Reply.REFUSED),
            new Event.MalformedAnswered("v1", "zero-amount", Reply.ACCEPTED)),
        arguments(
            "links-private",
            new Event.LinksListed("v1", List.of("j")),
            new Event.LinksListed("v1", List.of("j", "v2"))),
        arguments(
            "no-hidden-failure",
            new Event.StartTimedOut("v4", "node.starting"),
            new Event.StartTimedOut("v1", "node.starting")),
        arguments(
            "no-hidden-failure",
            new Event.NodeStarted("v1"),
            new Event.SetUpFailed("'adn init' exited with code 1")),
        arguments(
            "no-hidden-failure",
            new Event.ThreadFailed("v4", "node.thread-failed"),
            new Event.ThreadFailed("v1", "node.thread-failed")),
        arguments(
            "no-hidden-failure",
            new Event.ArchiveExited("v1", 137),
            new Event.ArchiveExited("v1", ExitCode.SAFETY_STOP)));
  }

  private static Event verified(String node, int exitCode) {
    return new Event.FilesVerified(node, Event.FilesVerified.JOURNAL, exitCode, "");
  }

  private static Event sought(boolean exists) {
    return new Event.OutputSought("v1", "'adn backup create'", "v1.backup", exists);
  }

  @ParameterizedTest
  @MethodSource("observations")
  void onlyTheWrongObservationViolatesItsProperty(String property, Event harmless, Event wrong) {
    run.deployment =
        Records.with(run.deployment, "sentries", new TreeMap<>(Map.of("v1", List.of("j"))));
    run.add(harmless);
    assertThat(run.verdict(property)).isEqualTo(Verdict.VALID);

    run.add(wrong);
    assertThat(run.violated()).containsExactly(property);
  }

  @Test
  void aDamagedDiskNeedNotPassItsVerification() {
    run.add(new Event.DiskDamaged("v1"));
    run.add(verified("v1", ExitCode.CANNOT_TELL));
    assertThat(run.verdict("files-intact")).isEqualTo(Verdict.NOT_CHECKED);
  }
}
