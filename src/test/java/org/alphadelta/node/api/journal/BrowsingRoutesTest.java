package org.alphadelta.node.api.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Splitter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.explain.BadNight;
import org.alphadelta.journal.inspect.explain.ProposalStory;
import org.alphadelta.journal.inspect.explain.Story;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.protocol.ledger.pool.Source;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class BrowsingRoutesTest {
  private final Memory journal = new Memory();
  private final List<HttpOperation> routes = new BrowsingRoutes(journal).endpoints();

  @Test
  void pagesInBothDirectionsInTheOrderOfTheCommandLine() {
    journal.records.addAll(Histories.withARejection());
    List<String> expected = new ArrayList<>();
    Timeline.recordsWithoutAudit(journal.records())
        .forEach(record -> expected.add(record.id().toString()));

    assertThat(all("order=oldest&limit=3")).isEqualTo(expected);
    assertThat(all("limit=3")).isEqualTo(expected.reversed());
  }

  @Test
  void theStartOfTheNewestPageYieldsOnlyLaterEvents() {
    journal.records.addAll(Histories.records());
    String start = get("events?limit=1").path("start").asString();
    journal.records.add(record("node", 1, 5, Optional.empty()));

    assertThat(ids(get("events?order=oldest&cursor=" + start), "events")).containsExactly("node 1");
  }

  @Test
  void aPageHasAdminRequestsOnlyIfItAsksForThem() {
    journal.records.addAll(Histories.decisions(1));
    journal.records.addAll(Histories.audit(60));

    assertThat(ids(get("events"), "events")).containsExactly("ratifier 1");
    assertThat(all("stream=audit")).hasSize(60).isEqualTo(all("type=admin-request"));
  }

  @Test
  void aCursorOfALostHistoryIsAGap() {
    journal.records.add(record("node", 1, 1, Optional.empty()));
    journal.records.add(record("governor", 1, 2, Optional.empty()));
    String resumed = "events?order=oldest&cursor=" + get("events").path("start").asString();
    assertThat(get(resumed).path("gap").asBoolean()).isFalse();

    journal.records.removeLast();
    assertThat(get(resumed).path("gap").asBoolean()).isTrue();

    journal.records.add(record("governor", 1, 3, Optional.empty()));
    assertThat(get(resumed).path("gap").asBoolean()).isTrue();
    assertThat(ids(get(resumed), "events")).containsExactly("governor 1");
  }

  @ParameterizedTest
  @CsvSource({
    "stream=governor, 14",
    "'type=vote-recorded,proposal-approved', 7",
    "subject=PREFIX&stream=governor, 13",
    "since_millis=1012&until_millis=1013, 2",
    "text=VOTE NO BY, 2",
    "severity=warning, 3",
    "severity=critical, 2",
    "stream=nothing, 0"
  })
  void filters(String query, int count) {
    journal.records.addAll(Histories.records());

    assertThat(all(query.replace("PREFIX", Histories.PROPOSAL.hex().substring(0, 5))))
        .hasSize(count);
  }

  @Test
  void missedHeightsAreReadOnceForAllPeriodsAndAbsencesCannotHideThem() {
    BadNight night = new BadNight().missed(ChainKind.ALPHA, 1, 5, Optional.of("disk"));
    for (long first = 100; first <= 25_000; first += 100) {
      night = night.absent(first, first + 50);
    }
    journal.records.addAll(night.records());

    JsonNode report =
        Awaitility.await().until(() -> get("missed").path("report"), JsonNode::isObject);
    assertThat(report.path("omitted").asInt()).isEqualTo(50);
    assertThat(report.at("/incidents/0/cause").asString()).isEqualTo("disk");
    assertThat(report.at("/incidents/0/until_millis").isNumber()).isTrue();

    journal.read.set(0);
    assertThat(
            get("missed?since_millis=" + (BadNight.MIDNIGHT + 25_000_000)).at("/report/incidents"))
        .hasSize(1);
    assertThat(journal.read.get()).isZero();
  }

  @Test
  void aSearchReadsABoundedAmount() {
    journal.records.addAll(
        Histories.stream("node", List.of(new NodeEvent.JournalBegan(List.of()))));
    IntStream.rangeClosed(2, 10_240)
        .forEach(i -> journal.records.add(record("node", i, 2_000 + i, Optional.empty())));

    JsonNode first = get("events?type=journal-began");
    assertThat(first.path("events")).isEmpty();
    assertThat(first.path("more").asBoolean()).isTrue();
    int cursors = 2;
    assertThat(journal.read.get())
        .isLessThanOrEqualTo(BrowsingRoutes.MAX_SEARCHED + Timeline.PAGE + cursors);
    assertThat(all("type=journal-began")).containsExactly("node 1");

    assertThat(all("order=oldest&since_millis=2500&until_millis=2501"))
        .containsExactly("node 500", "node 501");
  }

  @Test
  void anEventHasItsCausesAndEffectsAlsoIfTheClockWasSetBack() {
    journal.records.add(record("ratifier", 1, 9, Optional.empty()));
    journal.records.add(record("governor", 1, 8, Optional.of(new EventId("ratifier", 1))));
    journal.records.add(record("genesis", 1, 7, Optional.of(new EventId("governor", 1))));

    assertThat(all("order=oldest")).containsExactly("ratifier 1", "governor 1", "genesis 1");
    assertThat(all("order=newest")).containsExactly("genesis 1", "governor 1", "ratifier 1");
    assertThat(ids(get("streams/genesis/events/1"), "causes"))
        .containsExactly("governor 1", "ratifier 1");
    assertThat(ids(get("streams/ratifier/events/1"), "effects")).containsExactly("governor 1");
  }

  @Test
  void forgedCausesThatFormACycleEnd() {
    journal.records.add(record("node", 1, 1, Optional.of(new EventId("governor", 1))));
    journal.records.add(record("governor", 1, 1, Optional.of(new EventId("node", 1))));

    assertThat(all("order=oldest")).hasSize(2);
    assertThat(all("order=newest")).hasSize(2);
    assertThat(get("streams/node/events/1").path("causes")).hasSize(10);
  }

  @Test
  void aMissingEventIsShown() {
    journal.records.add(record("governor", 1, 1, Optional.empty()));
    journal.records.add(record("governor", 3, 2, Optional.empty()));
    assertThat(all("order=oldest")).containsExactly("governor 1", "governor 2", "governor 3");
    assertThat(all("order=newest")).containsExactly("governor 3", "governor 2", "governor 1");
    assertThat(get("streams/governor/events/2").at("/event/reading").asString())
        .isEqualTo("unreadable");
    assertThat(get("streams/governor/events/1").path("intact").asBoolean()).isTrue();
    assertThat(get("streams/governor/events/3").path("intact").asBoolean()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "events?cursor=governor, malformed-cursor",
    "events?order=up, malformed-order",
    "events?limit=201, malformed-limit",
    "events?subject=12, malformed-subject",
    "streams/nothing/events/1, unknown-stream",
    "streams/governor/events/99, unknown-event",
    "explain/weather, unknown-topic",
    "explain/height, malformed-id",
    "explain/stop, unknown-topic"
  })
  void isRefused(String target, String code) {
    if (journal.records.isEmpty()) {
      journal.records.addAll(Histories.records());
    }
    assertThatThrownBy(() -> get(target))
        .isInstanceOfSatisfying(
            ProblemException.class, e -> assertThat(e.problem().code()).isEqualTo(code));
  }

  @Test
  void explainsLikeTheCommandLineAndReadsAgainOnlyAfterANewEvent() {
    journal.records.addAll(Histories.withARejection());
    Story story = ProposalStory.of(Histories.REJECTED, journal.records(), Histories.CODECS);
    String target = "explain/proposal?id=" + Histories.REJECTED.hex().substring(0, 6);
    journal.wholeReads.set(0);

    assertThat(done(target).findValuesAsString("text"))
        .isNotEmpty()
        .isEqualTo(Json.mapList(story.sentences(), Story.Sentence::text));
    assertThat(done(target).path("current").asBoolean()).isTrue();
    assertThat(journal.wholeReads).hasValue(1);
    journal.records.add(record("node", 1, 5_000, Optional.empty()));
    done(target);
    assertThat(journal.wholeReads).hasValue(2);
  }

  @Test
  void verifiesOnceForAllClients() {
    journal.records.addAll(Histories.records());
    journal.records.removeIf(record -> record.id().equals(new EventId("governor", 3)));

    assertThat(done("verification").at("/result/verdict").asString()).isEqualTo("wrong");
    assertThat(done("verification").findValuesAsString("event")).contains("governor 4");
    assertThat(journal.wholeReads).hasValue(1);
  }

  @Test
  void aTaskThatFindsTheQueueFullIsNotKept() {
    WholeReads reads = new WholeReads(journal, MonotonicClock.system());
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    AtomicLong runs = new AtomicLong();
    var slow = reads.new Task<>(records -> release.join());
    assertThat(slow.pollAndRerunIfOutdated(any -> true).isDone()).isFalse();
    await().atMost(Duration.ofMinutes(1)).until(() -> journal.wholeReads.get() == 1);
    List<CompletableFuture<?>> polls = new ArrayList<>();
    for (int i = 0; i < 2 * WholeReads.MAX_QUEUED; i++) {
      var task = reads.new Task<>(records -> runs.incrementAndGet());
      polls.add(
          CompletableFuture.supplyAsync(
              () -> task.pollAndRerunIfOutdated(any -> true), Thread::startVirtualThread));
    }
    polls.forEach(CompletableFuture::join);
    release.complete(true);

    var last = reads.new Task<>(records -> runs.get());
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> last.pollAndRerunIfOutdated(any -> true).isDone());
    assertThat(runs).hasValue(WholeReads.MAX_QUEUED);
  }

  private JsonNode done(String target) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .pollDelay(Duration.ZERO)
        .until(() -> get(target), json -> json.path("state").asString().equals("done"));
  }

  /** Returns the ids of all pages. */
  private List<String> all(String query) {
    JsonNode page = get("events?" + query);
    List<String> ids = new ArrayList<>(ids(page, "events"));
    while (page.path("more").asBoolean()) {
      page = get("events?" + query + "&cursor=" + page.path("next").asString());
      ids.addAll(ids(page, "events"));
    }
    return ids;
  }

  private static List<String> ids(JsonNode json, String list) {
    return json.path(list).valueStream().map(entry -> entry.path("id").asString()).toList();
  }

  private JsonNode get(String target) {
    List<String> parts = Splitter.on('?').splitToList("v1/journal/" + target);
    List<String> path = Splitter.on('/').splitToList(parts.getFirst());
    Map<String, String> query =
        parts.size() == 1
            ? Map.of()
            : Splitter.on('&').withKeyValueSeparator('=').split(parts.getLast());
    for (HttpOperation route : routes) {
      Optional<Map<String, String>> places = HttpOperation.match(route.templateSegments(), path);
      if (places.isPresent()) {
        Call call =
            new Call(
                "GET", path, places.get(), query, "", Bytes.EMPTY, Optional.empty(), Source.LOCAL);
        return Json.parse(route.handler().handle(call).body().utf8());
      }
    }
    throw new IllegalArgumentException(target);
  }

  private static JournalRecord record(
      String stream, long sequence, long timeMillis, Optional<EventId> cause) {
    return record(stream, sequence, "node.filler.1", timeMillis, cause);
  }

  private static JournalRecord record(
      String stream, long sequence, String manifest, long timeMillis, Optional<EventId> cause) {
    return new JournalRecord(
            stream,
            sequence,
            JournalRecord.NOTHING_BEFORE,
            manifest,
            Bytes.EMPTY,
            timeMillis,
            JournalRecord.NOTHING_BEFORE,
            Correlation.proposal(Histories.CHAIN),
            cause)
        .withComputedLink();
  }

  /** A journal in memory that counts how much is read. */
  private static final class Memory implements ServedJournal {
    private final List<JournalRecord> records = Collections.synchronizedList(new ArrayList<>());
    private final AtomicLong read = new AtomicLong();
    private final AtomicLong wholeReads = new AtomicLong();

    private Stream<JournalRecord> all() {
      return List.copyOf(records).stream();
    }

    @Override
    public boolean isLive() {
      return true;
    }

    @Override
    public SortedMap<String, Long> lastSequences() {
      SortedMap<String, Long> ends = new TreeMap<>();
      all().forEach(record -> ends.put(record.stream(), record.sequence()));
      return ends;
    }

    @Override
    public RecordSource records() {
      wholeReads.incrementAndGet();
      return RecordSource.of(all().toList()).withEntryCallback(read::incrementAndGet);
    }

    @Override
    public EventCodecs codecs() {
      return Histories.CODECS;
    }

    @Override
    public VerificationReport verify(RecordSource source) {
      return new JournalVerifier(codecs(), Ed25519.verifier(), List.of()).verify(source);
    }
  }
}
