package org.alphadelta.node.api.routes;

import static com.google.common.base.Strings.lenientFormat;
import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.SiblingJournals;

/** A page of records of one journal stream. */
public record JournalPage(String stream, long from, List<JournalRecord> records) {
  private static final int DEFAULT_RECORDS = 100;

  /** The maximum number of records in a page. */
  private static final int MAX_RECORDS = 1_000;

  /**
   * A page of journal records ends early once its payloads reach this many bytes. The client
   * requests the remaining records as the next page.
   */
  private static final long MAX_BYTES = 1024 * 1024;

  public JournalPage {
    records = List.copyOf(records);
  }

  /** Adds the paging query parameters, which {@link #read} parses, to a route. */
  public static HttpOperation withPagingQueries(HttpOperation operation) {
    return operation
        .withQuery("from", "The first sequence number to return. Default: 1.")
        .withQuery(
            "limit",
            lenientFormat(
                "The maximum number of records, up to %s. Default: %s.",
                MAX_RECORDS, DEFAULT_RECORDS));
  }

  /** Reads the requested page. Fails with a 404 problem if the stream does not exist. */
  public static JournalPage read(NodePort node, Call call) {
    return read(node, call, Optional.empty());
  }

  /** Reads the page from the journal of a {@code sibling}, if one is named. */
  public static JournalPage read(NodePort node, Call call, Optional<String> sibling) {
    String stream = call.pathParam("stream");
    long from = call.queryNumber("from", 1, 1, Long.MAX_VALUE);
    int limit = (int) call.queryNumber("limit", DEFAULT_RECORDS, 1, MAX_RECORDS);
    // A reader of the node's own streams need not wait for the archive's disk.
    List<String> streams =
        sibling.isEmpty() && !Streams.isEarlier(stream)
            ? await(node.journal().readStreams())
            : readStreams(node, sibling);
    if (!streams.contains(stream)) {
      throw NodeClient.notFoundError("stream", stream, "one of " + String.join(", ", streams));
    }
    List<JournalRecord> records =
        sibling.isPresent()
            ? askSibling(node, all -> all.readRecords(sibling.get(), stream, from, limit))
            : await(node.history().readRecords(stream, from, limit));
    return new JournalPage(stream, from, truncateToMaxBytes(records));
  }

  /** Lists the streams of this node's journal, or of a {@code sibling}'s. */
  public static List<String> readStreams(NodePort node, Optional<String> sibling) {
    return sibling.isPresent()
        ? askSibling(node, all -> all.readStreams(sibling.get()))
        : await(node.history().readStreams());
  }

  private static <T> T askSibling(NodePort node, Function<SiblingJournals, Optional<T>> question) {
    return node.siblingJournals()
        .flatMap(question)
        .orElseThrow(
            () ->
                Problem.of(Status.GATEWAY_TIMEOUT, "machine-silent", "no journal", "")
                    .withDetail(
                        "The machine does not answer, or cannot read its journal, so its events are missing. Run 'adn cluster status'.")
                    .toException());
  }

  /** Returns as many leading records as stay within {@link #MAX_BYTES}, but at least one. */
  private static List<JournalRecord> truncateToMaxBytes(List<JournalRecord> records) {
    long bytes = 0;
    int count = 0;
    for (JournalRecord record : records) {
      bytes += record.payload().length();
      if (count > 0 && bytes > MAX_BYTES) {
        break;
      }
      count++;
    }
    return records.subList(0, count);
  }

  /** Returns the sequence number at which the following page starts. */
  public long nextSequence() {
    return records.isEmpty() ? from : records.getLast().sequence() + 1;
  }
}
