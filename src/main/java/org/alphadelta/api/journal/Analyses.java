package org.alphadelta.api.journal;

import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.JournalViewApi.CitedSentenceJson;
import org.alphadelta.api.json.JournalViewApi.ExplanationJson;
import org.alphadelta.api.json.JournalViewApi.JournalFindingJson;
import org.alphadelta.api.json.JournalViewApi.JournalVerdictJson;
import org.alphadelta.api.json.JournalViewApi.JournalVerificationJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.inspect.explain.ConditionStory;
import org.alphadelta.inspect.explain.NodeStories;
import org.alphadelta.inspect.explain.ProposalStory;
import org.alphadelta.inspect.explain.Story;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.inspect.read.VerificationReport;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.Streams;

/** The results of {@code adn journal explain} and {@code verify}, shared by all clients. */
final class Analyses {
  static final String TOPICS =
      "upgrade, proposal, join, height, stop, stall, evidence or conditions";
  private static final int MAX_SENTENCES = 500;
  private static final int MAX_EXPLANATIONS = 32;

  /** A verdict expires by age, because damage can appear without a new event. */
  private static final Duration VERDICT_LIFETIME = Duration.ofMinutes(1);

  private static final Story NOTHING = new Story(List.of());

  private final ServedJournal journal;
  private final MonotonicClock clock;
  private final WholeReads reads;
  private final WholeReads.Task<JournalVerdictJson> verification;
  private final Map<Question, WholeReads.Task<Explanation>> explanations =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(MAX_EXPLANATIONS)
          .<Question, WholeReads.Task<Explanation>>build()
          .asMap();

  private record Question(String topic, Optional<String> id) {}

  private record Explanation(List<CitedSentenceJson> sentences, int omitted) {}

  Analyses(ServedJournal journal, MonotonicClock clock) {
    this.journal = journal;
    this.clock = clock;
    this.reads = new WholeReads(journal, clock);
    this.verification = reads.new Task<>(this::verify);
  }

  JournalVerificationJson verification() {
    WholeReads.Progress<JournalVerdictJson> progress =
        verification.poll(found -> clock.nanos() - found.endedNanos() < VERDICT_LIFETIME.toNanos());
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
        Json.list(
            report.findings(),
            found ->
                new JournalFindingJson(
                    found.kind().label(), found.event().map(EventId::toString), found.sentence())));
  }

  /** Fails with status 404 for an unknown topic, and with 400 if the id does not fit the topic. */
  ExplanationJson explanation(String topic, Optional<String> id) {
    Function<RecordSource, Story> story = story(topic, id, journal.codecs());
    Map<String, Long> ends = journal.ends();
    WholeReads.Progress<Explanation> progress =
        explanations
            .computeIfAbsent(
                new Question(topic, id),
                any -> reads.new Task<>(records -> explain(story.apply(records))))
            .poll(found -> found.ends().equals(ends));
    Explanation newest =
        progress.result().map(WholeReads.Result::value).orElse(new Explanation(List.of(), 0));
    return new ExplanationJson(
        progress.state(),
        progress.result().filter(found -> found.ends().equals(ends)).isPresent(),
        newest.sentences(),
        newest.omitted());
  }

  /** Keeps the verdict and the newest sentences. */
  private static Explanation explain(Story story) {
    List<Story.Sentence> all = story.sentences();
    int omitted = Math.max(0, all.size() - MAX_SENTENCES);
    return new Explanation(
        Json.list(
            Stream.concat(all.stream().limit(1), all.stream().skip(1L + omitted)).toList(),
            one -> new CitedSentenceJson(one.text(), Json.list(one.events(), EventId::toString))),
        omitted);
  }

  private Function<RecordSource, Story> story(
      String topic, Optional<String> id, EventCodecs codecs) {
    return switch (topic) {
      case "upgrade", "proposal", "join" -> {
        Optional<String> digits = id.map(text -> EventCriteria.digits("id", text));
        yield source -> {
          Optional<Hash> named = digits.flatMap(prefix -> expand(prefix, source, codecs));
          return digits.isPresent() && named.isEmpty()
              ? NOTHING
              : about(topic, named, source, codecs);
        };
      }
      case "height" -> {
        long height = Call.number("id", Call.brief(id.orElse("")), 0, Long.MAX_VALUE);
        yield source -> NodeStories.height(height, source, codecs);
      }
      case "stop" -> {
        Optional<EventId> stop = id.map(Analyses::stop);
        yield source -> NodeStories.stop(stop, source, codecs);
      }
      case "stall" ->
          source -> ConditionStory.of(ConditionCode.CHAIN_STALLED.label()::equals, source, codecs);
      case "evidence" -> source -> NodeStories.evidence(source, codecs);
      case "conditions" -> {
        Optional<String> code = id.map(Analyses::condition);
        yield source -> ConditionStory.of(one -> code.orElse(one).equals(one), source, codecs);
      }
      default ->
          throw Problem.of(Status.NOT_FOUND, "unknown-topic", Call.brief(topic), TOPICS)
              .exception();
    };
  }

  private Story about(String topic, Optional<Hash> id, RecordSource source, EventCodecs codecs) {
    if (topic.equals("join")) {
      return NodeStories.join(id, source, codecs);
    }
    return id.or(
            () ->
                topic.equals("upgrade")
                    ? ProposalStory.newestUpgrade(source, codecs)
                    : Optional.empty())
        .or(() -> ProposalStory.newest(source, codecs))
        .map(proposal -> ProposalStory.of(proposal, source, codecs, journal.blockTimes()))
        .orElse(NOTHING);
  }

  /** Returns the only subject that begins with these digits. Fails if there are several. */
  private static Optional<Hash> expand(String digits, RecordSource source, EventCodecs codecs) {
    if (digits.length() == 2 * Hash.LENGTH) {
      return Optional.of(Hash.ofHex(digits));
    }
    SortedSet<Hash> found = new TreeSet<>();
    Timeline.records(
        source,
        record ->
            codecs
                .subject(record)
                .map(Correlation::id)
                .filter(id -> id.hex().startsWith(digits))
                .ifPresent(found::add));
    if (found.size() > 1) {
      throw Problem.malformed("id", digits, "more digits, because several ids begin with these")
          .exception();
    }
    return found.stream().findFirst();
  }

  private static EventId stop(String text) {
    String number = text.replaceFirst("^" + Streams.NODE + "[ :/]", "");
    return new EventId(Streams.NODE, Call.number("id", Call.brief(number), 1, Long.MAX_VALUE));
  }

  private static String condition(String text) {
    if (Labeled.of(ConditionCode.class, text).isEmpty()) {
      throw Problem.malformed("id", Call.brief(text), "a condition, such as disk-low").exception();
    }
    return text;
  }
}
