package org.alphadelta.operator.forensics;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.SkimmedRecord;
import org.alphadelta.journal.inspect.read.JournalFiles;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.api.json.JournalApi.EventJson;
import org.alphadelta.node.api.json.JournalApi.EventsJson;
import org.alphadelta.node.api.json.JournalApi.RecordsJson;
import org.alphadelta.node.api.json.JournalApi.StreamsJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Reads the journal of a running node over HTTP, one page at a time. It verifies no hash. With
 * {@code sibling}, the node fetches the pages from that machine.
 */
record RemoteRecords(
    NodeHttpClient node,
    boolean isAdminPort,
    Optional<String> sibling,
    List<String> streams,
    Runnable beforeRequest,
    Optional<HomeLayout> home)
    implements RecordSource {
  private static final String PUBLIC = "/v1/journal/streams";
  private static final String ADMIN = "/v1/admin/journal/streams";

  /** How long to wait for a node if there is nothing else to read. */
  static final Duration PATIENCE = Duration.ofMinutes(1);

  /** A little longer than a node waits for its sibling. */
  private static final Duration SIBLING_PATIENCE = Duration.ofSeconds(12);

  /** Asks the node which streams it has now. */
  static RemoteRecords of(NodeHttpClient node, boolean isAdminPort) {
    return of(node, isAdminPort, PATIENCE);
  }

  static RemoteRecords of(NodeHttpClient node, boolean isAdminPort, Duration patience) {
    return new RemoteRecords(
            node, isAdminPort, Optional.empty(), List.of(), () -> {}, Optional.empty())
        .withCurrentStreams(patience);
  }

  static RemoteRecords ofSibling(NodeHttpClient admin, String machine) {
    return new RemoteRecords(
            admin, true, Optional.of(machine), List.of(), () -> {}, Optional.empty())
        .withCurrentStreams(SIBLING_PATIENCE);
  }

  /** Returns whether the records come from another host, which may never stop sending. */
  boolean isForeign() {
    return !isAdminPort || sibling.isPresent();
  }

  /** Asks the node for the streams again. */
  RemoteRecords withCurrentStreams(Duration patience) {
    String path =
        (isAdminPort ? ADMIN : PUBLIC) + sibling.map(name -> "?machine=" + name).orElse("");
    StreamsJson listed = node.get(path, StreamsJson.class, patience);
    return new RemoteRecords(
        node,
        isAdminPort,
        sibling,
        listed.all().stream().distinct().sorted().toList(),
        () -> {},
        home);
  }

  /** Returns a copy that runs {@code check} before it asks for a page. */
  RemoteRecords withCheckBeforeEachRequest(Runnable check) {
    return new RemoteRecords(node, isAdminPort, sibling, streams, check, home);
  }

  /**
   * Returns a copy that skims the files of the node's home, which is faster than asking for them.
   */
  RemoteRecords withFilesOf(HomeLayout own) {
    return new RemoteRecords(node, isAdminPort, sibling, streams, beforeRequest, Optional.of(own));
  }

  @Override
  public void skim(String stream, Predicate<SkimmedRecord> goesOn) {
    home.ifPresent(own -> JournalFiles.skim(own.journal(), stream, goesOn));
  }

  @Override
  public void read(String stream, long from, Visitor visitor) {
    List<JournalRecord> some = streams.contains(stream) ? fetchPage(stream, from) : List.of();
    long last = from - 1;
    while (!some.isEmpty()) {
      for (JournalRecord record : some) {
        if (record.sequence() <= last) {
          throw OperatorError.no(node + " sent the records of " + stream + " out of order.");
        }
        last = record.sequence();
        if (!visitor.visit(new StoredEntry.Recorded(record.sequence(), record))) {
          return;
        }
      }
      some = fetchPage(stream, last + 1);
    }
  }

  private List<JournalRecord> fetchPage(String stream, long from) {
    beforeRequest.run();
    String query =
        "?from="
            + from
            + "&limit="
            + Timeline.PAGE
            + sibling.map(name -> "&machine=" + name).orElse("");
    if (isAdminPort) {
      RecordsJson page = node.get(ADMIN + "/" + stream + "/records" + query, RecordsJson.class);
      return Json.mapList(
          page.records(), bytes -> RemoteGenesis.decode(bytes, JournalRecord.CODEC));
    }
    EventsJson page = node.get(PUBLIC + "/" + stream + "/events" + query, EventsJson.class);
    return Json.mapList(page.events(), event -> toRecord(stream, event));
  }

  private JournalRecord toRecord(String stream, EventJson event) {
    try {
      return new JournalRecord(
          stream,
          event.sequence(),
          event.previous(),
          event.manifest(),
          event.payload(),
          event.timeMillis(),
          event.link(),
          event.correlation().map(Correlation::parse),
          event.cause().map(EventId::parse));
    } catch (IllegalArgumentException e) {
      throw OperatorError.no(node + " sent a malformed journal record (" + e.getMessage() + ").");
    }
  }
}
