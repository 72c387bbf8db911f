package org.alphadelta.chaos.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("campaign")
class SimulatorTest {
  private static final String ALPHA_ONLY =
      "network.delta-starts-at = never, load.transfers-per-second = 0\n";

  private static final String STORMY =
      """
      end.height = 5
      byzantine.v4 = [{ does = equivocate-votes }]
      faults = [
        { does = drop, chance = 0.1 }
        { does = reorder }
        { does = power-loss, node = v2, at.height = 2, for = 300ms }
      ]
      """;

  @TempDir private Path directory;

  private static Run withFault(String fault) {
    return withFault("", fault);
  }

  private static Run withFault(String settings, String fault) {
    return Run.of(
        ALPHA_ONLY + settings + "end.height = 6, calm.height = 5, faults = [{ " + fault + " }]");
  }

  private String written(Run run) throws IOException {
    Path file = Files.createTempDirectory(directory, "run").resolve("history.jsonl");
    try (HistoryFile.Writer writer = HistoryFile.openWriter(file)) {
      run.entries().forEach(writer);
    }
    List<Entry> read = new ArrayList<>();
    HistoryFile.read(file, read::add);
    assertThat(read).isEqualTo(run.entries());
    return Files.readString(file);
  }

  @Test
  void oneSeedGivesOneHistoryWithAndWithoutTheCache() throws IOException {
    Scenario scenario = Run.scenario(STORMY);
    String history = written(Run.of(scenario, true, Engines.REAL).valid());
    assertThat(written(Run.of(scenario, false, Engines.REAL))).isEqualTo(history);
    assertThat(written(Run.of(scenario.withSeed(2), true, Engines.REAL))).isNotEqualTo(history);
  }

  @Test
  void aHeightThatForgetsRoundsSurvivesCrashesAndHiddenLocks() {
    Run.of(
"""
network { governors = 4, remote-signers = v1, delta-starts-at = never }
load.transfers-per-second = 0
byzantine.v4 = [{ does = hidden-lock, heights = "3-4" }]
faults = [
  { does = drop, kind = proposal, heights = "3", rounds = "1-17" }
  { does = drop, kind = prevote, to = [v1, v2], from = v3, heights = "3-4", rounds = "0-17" }
  { does = power-loss, node = v3, at { height = 3, round = 8 }, for = 1s }
  { does = lost-disk, node = v1, at { height = 3, round = 12 }, for = 1s }
]
calm.at-latest = 20m
end { height = 12, at-most = 60m }
""")
        .valid();
  }

  @Test
  void aLaterRuleChangesNothingBeforeItStarts() {
    List<Entry> without = withFault("does = drop, chance = 0.1").entries();
    List<Entry> with =
        withFault("does = drop, chance = 0.1 }, { does = kill, node = v1, at.height = 4, for = 1s")
            .entries();
    List<Entry> before =
        with.stream()
            .takeWhile(entry -> !entry.event().equals(new Event.RuleStarted("kill")))
            .toList();
    assertThat(before)
        .hasSizeBetween(100, with.size() - 1)
        .isEqualTo(without.subList(0, before.size()));
  }

  @Test
  void anIdleChainKeepsItsPaceWhileAProposerIsDeadAndLetsItBackIn() {
    Run run =
        Run.of(
                ALPHA_ONLY
                    + """
          network { block-interval = 1s, min-block-interval = 100ms }
          end.height = 16, calm.height = 12
          faults = [{ does = kill, node = v2, at.height = 2, for = 10s }]
          """)
            .valid();
    List<Long> times = new ArrayList<>();
    List<Integer> rounds = new ArrayList<>();
    for (Entry entry : run.entries()) {
      if (entry.event() instanceof Event.BlockStored stored && stored.node().equals("v1")) {
        times.add(entry.millis());
        rounds.add(stored.block().certificate().orElseThrow().round());
      }
    }
    for (int i = 4; i < 8; i++) {
      assertThat(times.get(i) - times.get(i - 1)).isBetween(900L, 1_500L);
    }
    assertThat(rounds.subList(4, 8)).containsExactlyInAnyOrder(0, 0, 0, 1);
    assertThat(rounds.subList(12, 16)).containsOnly(0);
  }

  @Test
  void refusesACluster() {
    assertThat(
            Simulator.listUnsupportedFeatures(
                Run.scenario("network.clustered = [v1], operations = [{ does = wait }]")))
        .hasSize(1);
  }

  static Stream<HostFault> hostFaults() {
    return Stream.of(HostFault.values())
        .filter(fault -> fault.entry().runsOn().contains(Mode.ENGINE));
  }

  @ParameterizedTest
  @MethodSource("hostFaults")
  void eachHostFaultFiresAndIsSurvived(HostFault fault) {
    Run run =
        withFault(
                fault.has(Trait.NEEDS_SIGNER) ? "network.remote-signers = v2, " : "",
                "node = v2, at.height = 2, for = 500ms, does = " + fault.label())
            .valid();
    assertThat(run.events(Event.RuleFired.class)).isNotEmpty();
  }

  @ParameterizedTest
  @EnumSource(NetworkFault.class)
  void eachNetworkFaultFiresAndIsSurvived(NetworkFault fault) {
    String sides = fault == NetworkFault.PARTITION ? ", sides = [[v1, v2]]" : "";
    Run run = withFault("at.height = 2, for = 1s, does = " + fault.label() + sides).valid();
    assertThat(run.events(Event.RuleFired.class)).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "kill, KILLED",
    "power-loss, POWER_LOSS",
    "torn-write, KILLED",
    "failed-fsync, DISK_FAULT"
  })
  void aStoppedNodeNamesItsCauseAndStaysDownUntilTheFaultEnds(String fault, Event.StopCause cause) {
    Run run = withFault("node = v2, at.height = 2, for = 1s, does = " + fault);
    assertThat(run.events(Event.NodeStopped.class))
        .extracting(Event.NodeStopped::cause)
        .containsExactly(cause);
    assertThat(run.events(Event.class))
        .containsSubsequence(
            new Event.NodeStarted("v2"), new Event.RuleEnded(fault), new Event.NodeStarted("v2"));
  }

  @Test
  void aKillAtAPrecommitLeavesTheNodeLockedAndUndecided() {
    Run run = withFault("does = kill, node = v2, at { height = 3, signs = precommit }, for = 1s");
    Event.ChainOpened reopened = run.events(Event.ChainOpened.class).getLast();
    assertThat(reopened.height()).isEqualTo(2);
    assertThat(reopened.lastSigned().map(OwnMessage::position))
        .contains(new Position(3, 0, SigningStep.PRECOMMIT));
  }

  @Test
  void aPausedNodeIsSilentAndThenReadsWhatHasArrived() {
    List<Event> events =
        withFault("does = pause, node = v2, at.height = 2, for = 1s").events(Event.class);
    int end = events.indexOf(new Event.RuleEnded("pause"));
    Predicate<Event> toPaused =
        event ->
            event instanceof Event.MessageDelivered(Event.MessageSent sent)
                && sent.transmission().to().equals("v2");
    assertThat(events.subList(events.indexOf(new Event.RuleStarted("pause")), end))
        .noneMatch(toPaused);
    assertThat(events.subList(end, end + 3)).anyMatch(toPaused);
  }

  @Test
  void aNodeDisconnectsAPeerThatMisbehavesAndDialsItAgain() {
    Run run =
        Run.of(
                ALPHA_ONLY
                    + "end.height = 8, byzantine.v4 = [{ does = impersonator, heights = \"2\" }]")
            .valid();
    Event.PeerDisconnected last = run.events(Event.PeerDisconnected.class).getLast();
    assertThat(last.peer()).isEqualTo("v4");
    List<Entry> later =
        run.entries().stream().dropWhile(entry -> !entry.event().equals(last)).toList();
    Entry reconnected =
        later.stream()
            .filter(
                entry ->
                    entry.event() instanceof Event.MessageDelivered(Event.MessageSent sent)
                        && sent.transmission().from().equals("v4")
                        && sent.transmission().to().equals(last.node()))
            .findFirst()
            .orElseThrow();
    assertThat(reconnected.millis() - later.getFirst().millis()).isGreaterThanOrEqualTo(250);
  }

  @Test
  void aCorruptedMessageClosesItsConnection() {
    Run run =
        withFault("does = corrupt, from = v1, to = v2, kind = prevote, heights = \"2\"").valid();
    assertThat(run.events(Event.PeerDisconnected.class))
        .extracting(closed -> closed.node() + closed.peer())
        .containsExactly("v2v1");
  }

  @Test
  void aNodeThatIsDownForGoodIsNotWaitedFor() {
    Run.of(
            ALPHA_ONLY
                + "end.height = 4, faults = [{ does = kill, node = v1, through-calm = true }]")
        .valid();
  }
}
