package org.alphadelta.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.Json.Numeric;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;

/** The streams and events of a node's journal. */
public interface JournalApi {
  record StreamsJson(List<String> streams) {}

  /** A page of events. Request the following page with {@code ?from=next}. */
  record EventsJson(String stream, long next, List<EventJson> events) {}

  /** A page of canonically encoded journal records, for clients that verify the hash chain. */
  record RecordsJson(String stream, long next, List<Bytes> records) {}

  /**
   * A journal record with a description for the operator.
   *
   * @param reading "known", "unknown" (this build has no codec for it) or "malformed"
   * @param stream present only in server-sent events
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
   * The sequence number and hash ({@code link}) of a stream's latest record, and the hash of the
   * actor's state after that record.
   */
  record StreamStateJson(String stream, long sequence, Hash link, Hash stateHash) {}
}
