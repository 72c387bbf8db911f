package org.alphadelta.api.json;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.Json.Numeric;
import org.alphadelta.core.Hash;
import org.alphadelta.core.condition.Severity;

/** The JSON records that show a journal to people. An event's id reads {@code governor 7}. */
public interface JournalViewApi {
  record JournalSummaryJson(
      @JsonPropertyDescription("`node`, or `home` under `adn journal serve`.") String source,
      long events,
      List<StreamEndJson> streams,
      @JsonPropertyDescription("The event types that this build knows.") List<String> types,
      @JsonPropertyDescription("What was found wrong when a home was opened.")
          List<String> problems) {}

  record StreamEndJson(String stream, long last) {}

  record JournalEntryJson(
      String id,
      String stream,
      long sequence,
      @JsonPropertyDescription("When it was journaled, or 0 if it is unreadable.") @Numeric
          long timeMillis,
      @JsonPropertyDescription("Its block's time if that is known, or else `time_millis`.") @Numeric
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
  record CitedSentenceJson(String text, List<String> events) {}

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

  record JournalFindingJson(String kind, Optional<String> event, String sentence) {}
}
