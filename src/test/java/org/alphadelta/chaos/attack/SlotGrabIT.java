package org.alphadelta.chaos.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.ResultText;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A validator tries to take the connection slots of real processes, while an observer has clients.
 */
@NotInMainnetBuild
@Tag("full")
class SlotGrabIT {
  private static final String SCENARIO =
      """
      joiners = [{ name = j1, at.height = 1 }]
      byzantine.v4 = [{ does = flood, kind = slot-grab, heights = "25-150" }]
      end { height = 155, at-most = 10m }
      """;

  /** A transfer usually takes a few blocks. Heights measure that also on a slow machine. */
  private static final int MAX_HEIGHTS = 10;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @Test
  void anObserverStaysConnectedAndItsTransfersBecomeFinalWhileTheAttackLasts() throws IOException {
    Outcome outcome = ChaosRun.text(SCENARIO).on(Mode.REAL).run(directory);
    assertThat(outcome.verdict())
        .as("%s", String.join("\n", ResultText.lines(outcome.toJson())))
        .isEqualTo(Verdict.VALID);
    List<Event> events = AttackRecord.read(new RunDirectory(directory));
    List<Event> during =
        events.stream()
            .dropWhile(event -> !(event instanceof Event.RuleStarted))
            .takeWhile(event -> !(event instanceof Event.RuleEnded))
            .toList();

    for (String victim : List.of("v1", "v2", "v3")) {
      assertThat(Files.readString(directory.resolve("logs").resolve(victim + ".log")))
          .contains("slots-full", "share-exhausted");
      assertThat(during)
          .as("a newcomer has got into %s", victim)
          .anyMatch(
              event ->
                  event instanceof Event.DefenceTested seen
                      && seen.node().equals(victim)
                      && seen.held());
    }
    assertThat(during)
        .anyMatch(event -> event instanceof Event.BlockStored stored && stored.node().equals("j1"));
    assertThat(during)
        .noneMatch(
            event ->
                event instanceof Event.PeerDisconnected gone
                    && List.of(gone.node(), gone.peer()).contains("j1"));
    assertThat(heightsUntilFinal(during)).isNotEmpty().allMatch(heights -> heights <= MAX_HEIGHTS);
  }

  /** Returns the blocks that each final transfer of the observer's clients has waited for. */
  private static List<Long> heightsUntilFinal(List<Event> events) {
    Map<ChainName, Long> newest = new HashMap<>();
    Map<Long, Long> sentAt = new HashMap<>();
    List<Long> waited = new ArrayList<>();
    for (Event event : events) {
      if (event instanceof Event.BlockStored stored) {
        newest.merge(stored.chain(), stored.block().block().height(), Math::max);
      } else if (event instanceof Event.ClientRequested sent
          && sent.node().equals("j1")
          && newest.containsKey(sent.chain())) {
        sentAt.put(sent.id(), newest.get(sent.chain()));
      } else if (event instanceof Event.ClientAnswered answer && sentAt.containsKey(answer.id())) {
        answer.finalAt().ifPresent(height -> waited.add(height - sentAt.get(answer.id())));
      }
    }
    return waited;
  }
}
