package org.alphadelta.health;

import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.consensus.signing.VoteGaps;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.governance.Actors;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.MissCause;
import org.alphadelta.runtime.Pairs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Block N is made in second N, and the term begins in second 100. The journal has the misses up to
 * height 10, and the store has 20 blocks. Validator 1 is no member from 501 to 600.
 */
class DutyTrackerTest {
  private static final ChainId CHAIN = Pairs.testnet(4).id().chain(ChainKind.ALPHA);
  private static final Committee FOUR = Actors.committee(4, 0);
  private static final CommitteeHistory COMMITTEES =
      CommitteeHistory.of(FOUR)
          .after(400, Actors.committee(5, 0))
          .after(500, FOUR.without(Set.of(v(1))))
          .after(600, FOUR);
  private static final DutyLog.Start START =
      new DutyLog.Start(100_000, 100_000, Map.of(CHAIN, 20L));

  private final DutyTracker tracker = new DutyTracker(v(1)::equals);
  private DutyLog log =
      new DutyLog(
          new DutyLog.Before(MissCause.DOWN, "", false, List.of(), Map.of(CHAIN, 10L)),
          DutyLog.Run.NONE,
          (chain, height) -> 1_000 * height);
  private final List<DutyEvent> events = new ArrayList<>();

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      nothing seen | gap:200:201 gap:210:220 | late:200:201 unknown:210:220
      a restart | behind:100:190 first:90:190 | down:90:190
      a crash before the write | first:5:101 | unknown:11:20 down:21:101
      a first duty long after the start | first:300:300 | late:300:300
      a takeover after the database | database:80:95 first:80:101 | database:80:101
      catching up | peers:200:203 behind:203:240 gap:200:240 gap:242:242 | peers:200:240 peers:242:242
      peers that are back | peers:200:203 connected:204:204 gap:200:204 connected:206:206 gap:206:206 | peers:200:204 late:206:206
      a signer that is back | signer:200:201 gap:200:201 gap:204:204 | signer:200:201 late:204:204
      an obstacle that is overcome | paused:200:203 behind:203:230 present:204:229 gap:230:231 | behind:230:231
      a vote before the obstacle | paused:200:203 present:204:205 gap:206:207 | paused:206:207
      an old obstacle | disk:200:250 gap:260:260 | late:260:260
      the longest obstacle | disk:200:202 signer:202:220 gap:200:220 | signer:200:220
      a new obstacle | disk:200:250 gap:200:250 signer:252:253 gap:252:253 | disk:200:250 signer:252:253
      no end | signer:200:201 open:200:201 open:200:270 open:200:280 | signer:200:270 signer:271:280
      a withdrawn gap | open:200:210 gap:1:0 | ''
      changes of the committee | gap:390:610 | unknown:390:500 unknown:601:610
      no duty | open:501:590 | ''
      an absence | absent:200:215 present:216:216 absent:217:220 | absent:200:215
      heights that this node did not see | absent:200:215 cut:216:240 absent:241:245 | absent:200:215
      """)
  void recordsEachStretchOnce(String name, String script, String expected) {
    for (String step : Splitter.on(' ').split(script)) {
      List<String> words = Splitter.on(':').splitToList(step);
      step(words.getFirst(), Long.parseLong(words.get(1)), Long.parseLong(words.get(2)));
    }
    tracker.close(chain -> true);
    events.addAll(log.add(tracker.take(), START, 700_000));
    assertThat(String.join(" ", events.stream().map(DutyTrackerTest::text).toList()))
        .as(name)
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"false, unknown:19:20 no-seat:21:22", "true, no-seat:19:22"})
  void aNewHolderDoesNotKnowWhyAWorkingOneMissedHeights(boolean wasDeposed, String expected) {
    log =
        new DutyLog(
            new DutyLog.Before(MissCause.NO_SEAT, "", wasDeposed, List.of(), Map.of()),
            DutyLog.Run.NONE,
            (chain, height) -> 1_000 * height);
    recordsEachStretchOnce("a takeover", "first:19:22", expected);
  }

  @ParameterizedTest
  @CsvSource({
    "cut off, 1, 70, unknown:50:70 down:71:101",
    "stopping, 1, 51, down:50:101",
    "a failed start, 80, 81, down:50:101",
    "a wrong clock, 1, 3650, down:50:101"
  })
  void aNodeWasNotDownWhileItWroteItsJournal(String name, long from, long until, String expected) {
    log =
        new DutyLog(
            new DutyLog.Before(MissCause.DOWN, "", false, List.of(), Map.of()),
            new DutyLog.Run(1_000 * from, 1_000 * until),
            (chain, height) -> 1_000 * height);
    recordsEachStretchOnce(name, "first:50:101", expected);
  }

  @Test
  void aTermThatHasVotedOnOtherChainsWasNotDown() {
    ChainId source = Pairs.testnet(5).id().chain(ChainKind.ALPHA);
    for (long height = 101; height <= 103; height++) {
      tracker.votes(
          source, height, FOUR, Map.of(v(1), true, v(2), true, v(3), true), 1_000 * height);
    }
    recordsEachStretchOnce("a late follower", "behind:180:190 first:90:190", "behind:90:190");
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
              .<DutyTracker.Stretch>map(one -> new DutyTracker.Absent(CHAIN, one, at, at + 9, 10))
              .toList();
      events.addAll(log.add(absences, START, 1_000 * at));
    }
    events.addAll(log.close());
    assertThat(events.size()).isLessThan(1_200);
    assertThat(events.stream().mapToLong(DutyEvent::missed).sum()).isEqualTo(1_440 * 1_001L);
  }

  private void step(String what, long first, long last) {
    long now = 1_000 * last;
    if (what.equals("signer")) {
      tracker.signerUnavailable(CHAIN, last);
    }
    switch (what) {
      case "gap", "first", "open" ->
          tracker.unvoted(
              CHAIN,
              new VoteGaps.Gap(first, last, !what.equals("open"), what.equals("first")),
              COMMITTEES,
              0,
              now);
      case "connected" -> tracker.connected(ChainKind.ALPHA);
      case "absent", "present", "cut" -> {
        var votes =
            Map.of(v(1), !what.equals("cut"), v(2), true, v(3), true, v(4), what.equals("present"));
        for (long height = first; height <= last; height++) {
          tracker.votes(CHAIN, height, FOUR, votes, 1_000 * height);
        }
      }
      default ->
          tracker.observe(
              ChainKind.ALPHA,
              new Episode.Seen(
                  Labeled.of(MissCause.class, what).orElseThrow(), "", now - 1_000 * first),
              now);
    }
    tracker.tick(now);
    events.addAll(log.add(tracker.take(), START, now));
  }

  private static String text(DutyEvent event) {
    String kind = event instanceof DutyEvent.HeightsMissed own ? own.cause() : "absent";
    return kind + ":" + event.firstHeight() + ":" + event.lastHeight();
  }
}
