package org.alphadelta.node.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.api.json.Json.Numeric;

/** The JSON records for a node's event journal and its streams. */
public interface JournalApi {
  /** The names of the streams of a journal. */
  record StreamsJson(
      List<String> streams,
      @JsonPropertyDescription(
              "The streams from before the handover to mainnet, if the node has any.")
          @JsonInclude(NON_ABSENT)
          Optional<List<String>> earlier) {
    public static StreamsJson of(List<String> names) {
      List<String> earlier = names.stream().filter(Streams::isEarlier).toList();
      return new StreamsJson(
          Streams.withoutEarlier(names),
          earlier.isEmpty() ? Optional.empty() : Optional.of(earlier));
    }

    public List<String> all() {
      return Stream.concat(streams.stream(), earlier.orElse(List.of()).stream()).toList();
    }
  }

  /**
   * A page of journal events. To get the following page, pass the value of {@code next} as the
   * query parameter {@code from}.
   */
  record EventsJson(String stream, long next, List<EventJson> events) {}

  /** A page of canonically encoded journal records, for clients that verify the hash chain. */
  record RecordsJson(String stream, long next, List<Bytes> records) {}

  /** A journal record with a description for the operator. */
  record EventJson(
      @JsonPropertyDescription("The record's number in its stream, from 1.") long sequence,
      @JsonPropertyDescription("The kind and version of the event.") String manifest,
      @JsonPropertyDescription("The record's stored time, which its hash covers.") @Numeric
          long timeMillis,
      @JsonPropertyDescription("When the event happened.") @JsonInclude(NON_ABSENT) @Numeric
          Optional<Long> occurredMillis,
      @JsonPropertyDescription("The link of the record before it.") Hash previous,
      @JsonPropertyDescription("The record's hash.") Hash link,
      @JsonPropertyDescription("The event's canonical bytes.") Bytes payload,
      @JsonPropertyDescription("The proposal, upgrade or joining that it is about.")
          @JsonInclude(NON_ABSENT)
          Optional<String> correlation,
      @JsonPropertyDescription("The record that has caused it.") @JsonInclude(NON_ABSENT)
          Optional<String> cause,
      @JsonPropertyDescription("`known`, `unknown` or `malformed`: whether it decodes.")
          String reading,
      @JsonPropertyDescription("The event in words, which may change.") String sentence,
      @JsonPropertyDescription("Its stream. Only server-sent events have this field.")
          @JsonInclude(NON_ABSENT)
          Optional<String> stream) {}

  record StreamStatesJson(List<StreamStateJson> streams) {}

  /**
   * The current end of one journal stream. {@code sequence} and {@code link} are the number and
   * hash of the stream's latest record. {@code stateHash} is the hash of the state that results
   * from replaying the stream up to that record.
   */
  record StreamStateJson(String stream, long sequence, Hash link, Hash stateHash) {}
}
