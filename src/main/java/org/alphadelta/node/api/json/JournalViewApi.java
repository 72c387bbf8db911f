package org.alphadelta.node.api.json;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.inspect.explain.Incident;
import org.alphadelta.journal.inspect.explain.IncidentStory;
import org.alphadelta.journal.inspect.explain.Observation;
import org.alphadelta.journal.inspect.explain.ObservedJournal;
import org.alphadelta.journal.inspect.explain.Story;
import org.alphadelta.journal.inspect.explain.TimeSpan;
import org.alphadelta.node.api.json.Json.Numeric;

/** The JSON records that show a journal to people. An event's id reads {@code governor 7}. */
public interface JournalViewApi {
  record JournalSummaryJson(
      @JsonPropertyDescription("`node`, or `home` under `adn journal serve`.") String source,
      long events,
      List<StreamEndJson> streams,
      @JsonPropertyDescription("The event types that this build knows.") List<String> types,
      @JsonPropertyDescription(
              "What the journal lacks, and what was found wrong when a home was opened.")
          List<String> problems) {}

  record StreamEndJson(String stream, long last) {}

  record JournalEntryJson(
      String id,
      String stream,
      long sequence,
      @JsonPropertyDescription("The record's stored time, or 0 if it is unreadable.") @Numeric
          long timeMillis,
      @JsonPropertyDescription("When the event happened. Filters use this time.") @Numeric
          long occurredMillis,
      String type,
      Severity severity,
      @JsonPropertyDescription("`known`, `unknown`, `malformed` or `unreadable`.") String reading,
      @JsonPropertyDescription("The event in words, which may change.") String sentence,
      Optional<String> correlation,
      Optional<String> cause,
      @JsonPropertyDescription("The decoded event, whose keys depend on its type.")
          Optional<Object> fields) {}

  record JournalEntriesJson(
      List<JournalEntryJson> events,
      @JsonPropertyDescription("The cursor at which this page began.") String start,
      @JsonPropertyDescription("The cursor at which it ended.") String next,
      @JsonPropertyDescription("Whether events remain to be searched after `next`.") boolean more,
      @JsonPropertyDescription("The number of events between the two cursors.") long searched,
      @JsonPropertyDescription(
              "Whether the cursor was of another history, as after a restore. The streams that differ then begin again.")
          boolean gap) {}

  record JournalDetailJson(
      JournalEntryJson event,
      Optional<String> manifest,
      Optional<Hash> link,
      Optional<Hash> previous,
      Optional<Integer> payloadBytes,
      @JsonPropertyDescription("Whether its hash is right and it links to the event before it.")
          boolean intact,
      Optional<String> before,
      Optional<String> after,
      @JsonPropertyDescription("Its cause, the cause of that, and so on.")
          List<JournalEntryJson> causes,
      @JsonPropertyDescription("Events soon after it that name it as their cause.")
          List<JournalEntryJson> effects) {}

  record ExplanationJson(
      @JsonPropertyDescription("`done`, or `running` if the client should ask again.") String state,
      @JsonPropertyDescription("Whether the sentences cover the whole journal.") boolean current,
      List<CitedSentenceJson> sentences,
      @JsonPropertyDescription("The number of older sentences that are left out.") int omitted) {}

  /** A sentence and the ids of the events that it is based on. */
  record CitedSentenceJson(
      String text,
      List<String> events,
      @JsonPropertyDescription("The name of their journal among several, or else empty.")
          String origin) {
    public static CitedSentenceJson of(Story.Sentence one) {
      return new CitedSentenceJson(one.text(), Json.mapList(one.events(), EventId::toString), "");
    }
  }

  record MissedJson(
      @JsonPropertyDescription("`done`, or `running` if the client should ask again.") String state,
      Optional<MissedReportJson> report) {}

  record MissedReportJson(
      String summary,
      @JsonPropertyDescription("The journal's own validator, by its first key.")
          Optional<Address> validator,
      @JsonPropertyDescription("The time of the oldest event that was read, or 0.") @Numeric
          long beginsMillis,
      @JsonPropertyDescription("The time of the newest event that was read, or 0.") @Numeric
          long endsMillis,
      @JsonPropertyDescription("Oldest first.") List<IncidentJson> incidents,
      @JsonPropertyDescription("The number of older incidents that only the summary counts.")
          int omitted,
      @JsonPropertyDescription("The journals that were read.") List<ReadJournalJson> journals) {
    /** The limit is for each kind, so that other validators' absences cannot hide own misses. */
    public static MissedReportJson of(IncidentStory story, int limit) {
      List<IncidentJson> kept =
          Stream.of(Incident.Kind.values())
              .map(story::incidentsOf)
              .flatMap(all -> all.stream().skip(Math.max(0, all.size() - limit)))
              .sorted(Comparator.comparingLong(one -> one.span().fromMillis()))
              .map(IncidentJson::of)
              .toList();
      return new MissedReportJson(
          story.summary(),
          story.journals().stream().findFirst().flatMap(ObservedJournal::validator),
          story.beginsMillis(),
          story.endsMillis(),
          kept,
          story.incidents().size() - kept.size(),
          Json.mapList(
              story.journals(),
              one ->
                  new ReadJournalJson(
                      one.origin(), one.validator(), one.hasMissedHeightsStream())));
    }
  }

  record ReadJournalJson(
      @JsonPropertyDescription("The journal's name among several, or else empty.") String origin,
      Optional<Address> validator,
      @JsonPropertyDescription(
              "False if its missed heights are unknown, because their stream could not be read.")
          boolean knowsMisses) {}

  record TimeSpanJson(
      @Numeric long fromMillis,
      @JsonPropertyDescription("Null if the journal records no end.") @Numeric
          Optional<Long> untilMillis) {
    static TimeSpanJson of(TimeSpan span) {
      return new TimeSpanJson(
          span.fromMillis(), span.isOpen() ? Optional.empty() : Optional.of(span.untilMillis()));
    }
  }

  record ObservationJson(
      @JsonPropertyDescription(
              "A condition's code, or a word such as `missed`, `absent`, `stopped` or `unclean-restart`.")
          String label,
      @JsonPropertyDescription("The journal's name among several, or else empty.") String origin,
      @JsonPropertyDescription("An unclean stop is dated from the last event before it.")
          TimeSpanJson span,
      @JsonPropertyDescription("Whether it can keep the journal's validator from voting.")
          boolean obstacle,
      String sentence,
      List<String> events,
      @JsonPropertyDescription("The validators that it names, by their first keys.")
          List<Address> validators) {
    static ObservationJson of(Incident.Line line) {
      Observation one = line.best();
      return new ObservationJson(
          one.label(),
          one.origin(),
          TimeSpanJson.of(line.span()),
          one.role().canPreventVoting(),
          line.sentence().text(),
          Json.mapList(line.sentence().events(), EventId::toString),
          one.validators());
    }
  }

  record IncidentJson(
      @JsonPropertyDescription(
              "The first that applies of `missed`, `stalled`, `absent` (another validator), `unrecorded` (the journal cannot know) and `interrupted` (any other trouble).")
          String kind,
      @JsonPropertyDescription("The validator of the first `heights`.") Optional<Address> validator,
      @Numeric long fromMillis,
      @JsonPropertyDescription("Null if the journal records no end.") @Numeric
          Optional<Long> untilMillis,
      @JsonPropertyDescription(
              "A guess that only old journals have stored. Null for other events; see `observations`.")
          Optional<String> cause,
      @JsonPropertyDescription("The heights that give it the kind `missed` or `absent`.")
          List<MissedHeightsJson> heights,
      String sentence,
      @JsonPropertyDescription("The events of the first observation that gives it its kind.")
          List<String> events,
      @JsonPropertyDescription("The sentences of `observations`.") List<CitedSentenceJson> related,
      @JsonPropertyDescription("The journal that `events` belong to; empty if only one is read.")
          String origin,
      @JsonPropertyDescription("What the nodes observed, each once. None need be another's cause.")
          List<ObservationJson> observations,
      @JsonPropertyDescription("The parts of a gap at which no obstacle is recorded.")
          List<TimeSpanJson> unexplained,
      @JsonPropertyDescription("Sentences about what is left out, still lasts or is unexplained.")
          List<String> remarks) {
    static IncidentJson of(Incident one) {
      Observation lead = one.lead();
      List<Incident.Line> lines = one.lines();
      List<MissedHeightsJson> heights =
          one.observations().stream()
              .filter(seen -> seen.label().equals(lead.label()))
              .flatMap(seen -> seen.heights().stream())
              .map(MissedHeightsJson::of)
              .toList();
      return new IncidentJson(
          one.kind().label(),
          heights.stream().map(MissedHeightsJson::validator).findFirst(),
          one.span().fromMillis(),
          TimeSpanJson.of(one.span()).untilMillis(),
          heights.stream().flatMap(part -> part.cause().stream()).findFirst(),
          heights,
          one.headline(),
          Json.mapList(lead.events(), EventId::toString),
          Json.mapList(lines, line -> CitedSentenceJson.of(line.sentence())),
          lead.origin(),
          Json.mapList(lines, ObservationJson::of),
          Json.mapList(one.unexplained(), TimeSpanJson::of),
          one.remarks());
    }
  }

  record MissedHeightsJson(
      ChainKind chain,
      int generation,
      long firstHeight,
      long lastHeight,
      @Numeric long missed,
      Optional<String> cause,
      Address validator) {
    static MissedHeightsJson of(Observation.Heights part) {
      return new MissedHeightsJson(
          part.chain().kind(),
          part.chain().generation(),
          part.first(),
          part.last(),
          part.missed(),
          part.guess(),
          part.validator());
    }
  }

  record JournalVerificationJson(
      @JsonPropertyDescription("`done`, or `running` if the client should ask again.") String state,
      @JsonPropertyDescription("The events that the newest check has read so far.") long read,
      Optional<JournalVerdictJson> result) {}

  record JournalVerdictJson(
      @JsonPropertyDescription("`ok`, `unknown` or `wrong`.") String verdict,
      long events,
      @Numeric long streams,
      @JsonPropertyDescription("When the check ended.") @Numeric long timeMillis,
      @JsonPropertyDescription("`records`, or `home` if the other files were checked too.")
          String scope,
      List<JournalFindingJson> findings) {}

  record JournalFindingJson(
      String kind,
      Optional<String> event,
      String sentence,
      @JsonPropertyDescription("The name of its journal among several, or else empty.")
          String origin) {}
}
