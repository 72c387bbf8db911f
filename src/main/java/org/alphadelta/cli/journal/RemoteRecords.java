package org.alphadelta.cli.journal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.RemoteGenesis;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.JournalRecord;

/** Reads the journal of a running node over HTTP, one page at a time. */
record RemoteRecords(NodeHttpClient node, String path, Page page, List<String> streams)
    implements RecordSource {
  private static final int PAGE = 500;

  /** Fetches one page of records. The public and admin ports use different formats. */
  interface Page {
    List<JournalRecord> read(NodeHttpClient node, String path, String stream, long from);
  }

  RemoteRecords {
    streams = streams.stream().sorted().toList();
  }

  static RecordSource ofPublicPort(NodeHttpClient node) {
    return of(node, "/v1/journal/streams", RemoteRecords::events);
  }

  static RecordSource ofAdminPort(NodeHttpClient node) {
    return of(node, "/v1/admin/journal/streams", RemoteRecords::records);
  }

  private static RecordSource of(NodeHttpClient node, String path, Page page) {
    List<String> streams = new ArrayList<>();
    node.get(path).path("streams").forEach(name -> streams.add(name.asText()));
    return new RemoteRecords(node, path, page, streams);
  }

  /** Returns a source with the node's current list of streams, using the same connection. */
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
    JsonNode page = node.get(path + "/" + stream + "/records?from=" + from + "&limit=" + PAGE);
    List<JournalRecord> records = new ArrayList<>();
    page.path("records")
        .forEach(hex -> records.add(RemoteGenesis.decoded(hex, JournalRecord.CODEC)));
    return records;
  }

  private static List<JournalRecord> events(
      NodeHttpClient node, String path, String stream, long from) {
    JsonNode page = node.get(path + "/" + stream + "/events?from=" + from + "&limit=" + PAGE);
    List<JournalRecord> records = new ArrayList<>();
    for (JsonNode event : page.path("events")) {
      try {
        records.add(RecordForm.parse(stream, event));
      } catch (IllegalArgumentException e) {
        throw OperatorError.no(node + " sent a malformed journal record (" + e.getMessage() + ").");
      }
    }
    return records;
  }
}
