package org.alphadelta.node.health;

import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.signing.VoteGaps;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Block N is made in second N, and the journal has the misses up to height 10. Validator 1 is no
 * member from 501 to 600.
 */
class DutyTrackerTest {
  private static final ChainId CHAIN = Pairs.testnet(4).id().chain(ChainKind.ALPHA);
  private static final Committee FOUR = Actors.committee(4, 0);
  private static final CommitteeHistory COMMITTEES =
      CommitteeHistory.of(FOUR)
          .withChange(400, Actors.committee(5, 0))
          .withChange(500, FOUR.without(Set.of(v(1))))
          .withChange(600, FOUR);
  private final DutyTracker tracker = new DutyTracker(v(1)::equals);
  private final DutyLog log = new DutyLog(Map.of(CHAIN, 10L), (chain, height) -> 1_000 * height);
  private final List<DutyEvent> events = new ArrayList<>();

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      two stretches | gap:200:201 gap:210:220 | missed:200:201 missed:210:220
      heights that the journal has | gap:2:3 gap:5:101 | missed:11:101
      no end | open:200:201 open:200:270 open:200:280 | missed:200:270 missed:271:280
      a withdrawn gap | open:200:210 gap:1:0 | ''
      changes of the committee | gap:390:610 | missed:390:500 missed:601:610
      no duty | open:501:590 | ''
      an absence | absent:200:215 present:216:216 absent:217:220 | absent:200:215
      heights that this node did not see | absent:200:215 cut:216:240 absent:241:245 | absent:200:215
      """)
  void recordsEachStretchOnce(String name, String script, String expected) {
    for (String step : Splitter.on(' ').split(script)) {
      List<String> words = Splitter.on(':').splitToList(step);
      step(words.getFirst(), Long.parseLong(words.get(1)), Long.parseLong(words.get(2)));
    }
    tracker.closeAndQueueOpenGaps(chain -> true);
    events.addAll(log.addAndTakeDueEvents(tracker.takeQueuedReports(), 700_000));
    assertThat(String.join(" ", events.stream().map(DutyTrackerTest::text).toList()))
        .as(name)
        .isEqualTo(expected);
  }

  @Test
  void anOutageIsNotSummedUpWithManyLateVotes() {
    for (long height = 100; height < 200; height += 2) {
      step("gap", height, height);
    }
    step("gap", 210, 240);
    assertThat(events).hasSize(DutyLog.MISS_BURST + 1);
    assertThat(text(events.getLast())).isEqualTo("missed:210:240");
  }

  @Test
  void aDayOfFlappingByAHundredValidatorsIsBoundedAndLosesNoCount() {
    List<ValidatorId> all =
        IntStream.range(0, 100)
            .mapToObj(i -> new ValidatorId(KeyPair.ofSeed(hash("v" + i).bytes()).publicKey()))
            .toList();
    for (int minute = 0; minute < 1_440; minute++) {
      long at = 1_000 + 60L * minute;
      step("gap", at, at);
      var absences =
          all.stream()
              .map(one -> new DutyTracker.Stretch(CHAIN, one, false, at, at + 9, 10))
              .toList();
      events.addAll(log.addAndTakeDueEvents(absences, 1_000 * at));
    }
    events.addAll(log.drain());
    assertThat(events.size()).isLessThan(1_200);
    assertThat(events.stream().mapToLong(DutyEvent::missed).sum()).isEqualTo(1_440 * 1_001L);
  }

  private void step(String what, long first, long last) {
    long now = 1_000 * last;
    switch (what) {
      case "gap", "open" ->
          tracker.onMissedHeights(
              CHAIN, new VoteGaps.Gap(first, last, !what.equals("open")), COMMITTEES, now);
      case "absent", "present", "cut" -> {
        var votes =
            Map.of(v(1), !what.equals("cut"), v(2), true, v(3), true, v(4), what.equals("present"));
        for (long height = first; height <= last; height++) {
          tracker.onVotes(CHAIN, height, FOUR, votes, 1_000 * height);
        }
      }
      default -> throw new IllegalArgumentException(what);
    }
    tracker.queueDueReports(now);
    events.addAll(log.addAndTakeDueEvents(tracker.takeQueuedReports(), now));
  }

  private static String text(DutyEvent event) {
    String kind = event instanceof DutyEvent.HeightsMissed ? "missed" : "absent";
    return kind + ":" + event.firstHeight() + ":" + event.lastHeight();
  }
}
