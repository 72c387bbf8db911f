package org.alphadelta.cli.journal;

import java.util.List;
import org.alphadelta.api.json.JournalApi.EventJson;
import org.alphadelta.api.json.JournalApi.EventsJson;
import org.alphadelta.api.json.JournalApi.RecordsJson;
import org.alphadelta.api.json.JournalApi.StreamsJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.RemoteGenesis;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

/** Reads the journal of a running node over HTTP, one page at a time. */
public record RemoteRecords(NodeHttpClient node, String path, Page page, List<String> streams)
    implements RecordSource {
  private static final int PAGE = 500;

  /** Fetches one page of records. The public and admin ports use different formats. */
  public interface Page {
    List<JournalRecord> read(NodeHttpClient node, String path, String stream, long from);
  }

  public RemoteRecords {
    streams = streams.stream().sorted().toList();
  }

  /**
   * Returns a reader for the journal that a node serves on its public port. The reader does not
   * verify the record hashes.
   */
  public static RecordSource ofPublicPort(NodeHttpClient node) {
    return of(node, "/v1/journal/streams", RemoteRecords::events);
  }

  static RecordSource ofAdminPort(NodeHttpClient node) {
    return of(node, "/v1/admin/journal/streams", RemoteRecords::records);
  }

  private static RecordSource of(NodeHttpClient node, String path, Page page) {
    return new RemoteRecords(node, path, page, node.get(path, StreamsJson.class).streams());
  }

  /**
   * Fetches the node's list of journal streams again, and returns a reader for that list. The
   * reader reuses this connection.
   */
  RecordSource renewed() {
    return of(node, path, page);
  }

  @Override
  public void read(String stream, long from, Visitor visitor) {
    List<JournalRecord> some = streams.contains(stream) ? next(stream, from) : List.of();
    while (!some.isEmpty()) {
      for (JournalRecord record : some) {
        if (!visitor.take(new StoredEntry.Recorded(record.sequence(), record))) {
          return;
        }
      }
      some = next(stream, some.get(some.size() - 1).sequence() + 1);
    }
  }

  private List<JournalRecord> next(String stream, long from) {
    return page.read(node, path, stream, from);
  }

  private static List<JournalRecord> records(
      NodeHttpClient node, String path, String stream, long from) {
    String query = path + "/" + stream + "/records?from=" + from + "&limit=" + PAGE;
    return Json.list(
        node.get(query, RecordsJson.class).records(),
        bytes -> RemoteGenesis.decoded(bytes, JournalRecord.CODEC));
  }

  private static List<JournalRecord> events(
      NodeHttpClient node, String path, String stream, long from) {
    String query = path + "/" + stream + "/events?from=" + from + "&limit=" + PAGE;
    List<EventJson> events = node.get(query, EventsJson.class).events();
    try {
      return Json.list(
          events,
          event ->
              new JournalRecord(
                  stream,
                  event.sequence(),
                  event.previous(),
                  event.manifest(),
                  event.payload(),
                  event.timeMillis(),
                  event.link(),
                  event.correlation().map(Correlation::parse),
                  event.cause().map(EventId::parse)));
    } catch (IllegalArgumentException e) {
      throw OperatorError.no(node + " sent a malformed journal record (" + e.getMessage() + ").");
    }
  }
}
