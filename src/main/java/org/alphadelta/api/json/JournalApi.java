package org.alphadelta.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.Json.Numeric;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;

/** The JSON records for a node's event journal and its streams. */
public interface JournalApi {
  record StreamsJson(List<String> streams) {}

  /**
   * A page of journal events. To get the following page, pass the value of {@code next} as the
   * query parameter {@code from}.
   */
  record EventsJson(String stream, long next, List<EventJson> events) {}

  /** A page of canonically encoded journal records, for clients that verify the hash chain. */
  record RecordsJson(String stream, long next, List<Bytes> records) {}

  /**
   * A journal record with a description for the operator.
   *
   * @param reading whether the payload could be decoded: "known", "unknown" (this build has no
   *     codec for the event type) or "malformed"
   * @param stream the name of the journal stream; present only in server-sent events
   */
  record EventJson(
      long sequence,
      String manifest,
      @Numeric long timeMillis,
      Hash previous,
      Hash link,
      Bytes payload,
      @JsonInclude(NON_ABSENT) Optional<String> correlation,
      @JsonInclude(NON_ABSENT) Optional<String> cause,
      String reading,
      String sentence,
      @JsonInclude(NON_ABSENT) Optional<String> stream) {}

  record StreamStatesJson(List<StreamStateJson> streams) {}

  /**
   * The current end of one journal stream. {@code sequence} and {@code link} are the number and
   * hash of the stream's latest record. {@code stateHash} is the hash of the state that results
   * from replaying the stream up to that record.
   */
  record StreamStateJson(String stream, long sequence, Hash link, Hash stateHash) {}
}
