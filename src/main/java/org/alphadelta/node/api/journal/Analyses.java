package org.alphadelta.node.api.journal;

import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.explain.IncidentStory;
import org.alphadelta.journal.inspect.explain.Question;
import org.alphadelta.journal.inspect.explain.Question.Topic;
import org.alphadelta.journal.inspect.explain.Story;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.JournalViewApi.CitedSentenceJson;
import org.alphadelta.node.api.json.JournalViewApi.ExplanationJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalFindingJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalVerdictJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalVerificationJson;
import org.alphadelta.node.api.json.JournalViewApi.MissedJson;
import org.alphadelta.node.api.json.JournalViewApi.MissedReportJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.TimelineApi;

/** The results of {@code adn journal explain} and {@code verify}, shared by all clients. */
final class Analyses {
  /** Changes and validators are left out, because their stories keep a whole stream in memory. */
  private static final Set<Topic> TOPICS =
      EnumSet.complementOf(EnumSet.of(Topic.CHANGE, Topic.VALIDATOR));

  private static final int MAX_SENTENCES = 500;
  static final int MAX_INCIDENTS_OF_A_KIND = 200;
  private static final int MAX_EXPLANATIONS = 32;

  /** A verdict expires by age, because damage can appear without a new event. */
  private static final Duration VERDICT_LIFETIME = Duration.ofMinutes(1);

  private final ServedJournal journal;
  private final MonotonicClock clock;
  private final WholeReads reads;
  private final UpgradeTimelines timelines;
  private final WholeReads.Task<JournalVerdictJson> verification;
  private final WholeReads.Task<IncidentStory> missed;
  private final Map<Question, WholeReads.Task<Explanation>> explanations =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(MAX_EXPLANATIONS)
          .<Question, WholeReads.Task<Explanation>>build()
          .asMap();

  private record Explanation(List<CitedSentenceJson> sentences, int omitted) {}

  Analyses(ServedJournal journal, MonotonicClock clock) {
    this.journal = journal;
    this.clock = clock;
    this.reads = new WholeReads(journal, clock);
    this.timelines = new UpgradeTimelines(journal, reads);
    this.verification = reads.new Task<>(this::verify);
    this.missed =
        reads
        .new Task<>(
            records -> IncidentStory.of(records, journal.codecs(), IncidentStory.RECENT_EVENTS));
  }

  /** All periods are cut from one result, so only a new event causes another read. */
  MissedJson pollMissedHeights(long sinceMillis, long untilMillis) {
    Map<String, Long> ends = journal.lastSequences();
    WholeReads.Progress<IncidentStory> progress =
        missed.pollAndRerunIfOutdated(found -> isCurrent(found, ends));
    return new MissedJson(
        progress.state(),
        progress
            .result()
            .map(found -> found.value().limitToPeriod(sinceMillis, untilMillis))
            .map(story -> MissedReportJson.of(story, MAX_INCIDENTS_OF_A_KIND)));
  }

  /** Admin requests alone outdate no result, or a busy node would never have a current one. */
  private static boolean isCurrent(WholeReads.Result<?> result, Map<String, Long> ends) {
    return withoutAudit(result.ends()).equals(withoutAudit(ends));
  }

  private static Map<String, Long> withoutAudit(Map<String, Long> ends) {
    return Maps.filterKeys(ends, stream -> !Streams.isAudit(stream));
  }

  TimelineApi.TimelineJson pollTimeline(Optional<String> id) {
    return timelines.poll(
        mapUsageErrorToBadRequest(Topic.UPGRADE, id, () -> new Question(Topic.UPGRADE, id)).id());
  }

  JournalVerificationJson pollVerification() {
    WholeReads.Progress<JournalVerdictJson> progress =
        verification.pollAndRerunIfOutdated(
            found -> clock.nanos() - found.endedNanos() < VERDICT_LIFETIME.toNanos());
    return new JournalVerificationJson(
        progress.state(), progress.read(), progress.result().map(WholeReads.Result::value));
  }

  private JournalVerdictJson verify(RecordSource records) {
    VerificationReport report = journal.verify(records);
    return new JournalVerdictJson(
        report.verdict().label(),
        report.events(),
        report.streams(),
        System.currentTimeMillis(),
        journal.verifiesHome() ? "home" : "records",
        Json.mapList(
            report.findings(),
            found ->
                new JournalFindingJson(
                    found.kind().label(),
                    found.event().map(EventId::toString),
                    found.sentence(),
                    "")));
  }

  /** Fails with status 404 for an unknown topic, and with 400 if the id does not fit the topic. */
  ExplanationJson pollExplanation(String name, Optional<String> id) {
    Topic topic =
        Labeled.of(Topic.class, name)
            .filter(TOPICS::contains)
            .orElseThrow(
                () ->
                    Problem.of(
                            Status.NOT_FOUND,
                            "unknown-topic",
                            Call.truncate(name),
                            "one of " + Json.mapList(TOPICS, Topic::label))
                        .toException());
    Question question = mapUsageErrorToBadRequest(topic, id, () -> new Question(topic, id));
    Map<String, Long> ends = journal.lastSequences();
    WholeReads.Progress<Explanation> progress =
        explanations
            .computeIfAbsent(
                question, any -> reads.new Task<>(records -> explain(question, records)))
            .pollAndRerunIfOutdated(found -> isCurrent(found, ends));
    Explanation newest =
        progress.result().map(WholeReads.Result::value).orElse(new Explanation(List.of(), 0));
    return new ExplanationJson(
        progress.state(),
        progress.result().filter(found -> isCurrent(found, ends)).isPresent(),
        newest.sentences(),
        newest.omitted());
  }

  /** Keeps the verdict and the newest sentences. */
  private Explanation explain(Question question, RecordSource records) {
    Story story =
        mapUsageErrorToBadRequest(
            question.topic(), question.id(), () -> question.answer(records, journal.codecs()));
    List<Story.Sentence> all = new ArrayList<>(story.sentences());
    if (JournalHistory.lacksEarlier(records)) {
      Finding missing = JournalHistory.MISSING;
      all.add(
          new Story.Sentence(
              "This may be incomplete, because " + missing.what() + ".",
              missing.event().stream().toList()));
    } else if (JournalHistory.replacesRetired(records)) {
      all.add(
          new Story.Sentence(
              "This may be incomplete, because " + JournalHistory.RETIRED + ".",
              List.of(new EventId(Streams.NODE, 1))));
    }
    int omitted = Math.max(0, all.size() - MAX_SENTENCES);
    return new Explanation(
        Json.mapList(
            Stream.concat(all.stream().limit(1), all.stream().skip(1L + omitted)).toList(),
            CitedSentenceJson::of),
        omitted);
  }

  /** Turns a mistake in an id into status 400. */
  private static <T> T mapUsageErrorToBadRequest(
      Topic topic, Optional<String> id, Supplier<T> work) {
    try {
      return work.get();
    } catch (OperatorError mistake) {
      if (mistake.exitCode() != ExitCode.USAGE) {
        throw mistake;
      }
      throw Problem.malformed("id", Call.truncate(id.orElse("")), topic.form())
          .withDetail(String.join(" ", mistake.lines()))
          .toException();
    }
  }
}
