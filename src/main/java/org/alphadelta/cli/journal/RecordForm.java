package org.alphadelta.cli.journal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

/**
 * Parses journal records from the JSON of a node's public port. It does not verify their hash
 * links.
 */
public final class RecordForm {
  private RecordForm() {}

  /**
   * Parses one event of {@code /v1/journal/streams/STREAM/events}.
   *
   * @throws IllegalArgumentException if the event is malformed
   */
  public static JournalRecord parse(String stream, JsonNode event) {
    return new JournalRecord(
        stream,
        event.path("sequence").asLong(),
        Hash.ofHex(event.path("previous").asText()),
        event.path("manifest").asText(),
        Bytes.ofHex(event.path("payload").asText()),
        event.path("time_millis").asLong(),
        Hash.ofHex(event.path("link").asText()),
        Optional.ofNullable(event.get("correlation")).map(JsonNode::asText).map(Correlation::parse),
        Optional.ofNullable(event.get("cause")).map(JsonNode::asText).map(EventId::parse));
  }
}
