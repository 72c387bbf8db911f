package org.alphadelta.cli.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.core.ExitCode;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.forensics.Journal;
import picocli.CommandLine.Command;

/** {@code adn journal streams}: lists the streams with their sizes and newest record hashes. */
@Command(
    name = "streams",
    hidden = true,
    description =
        "List the journal's streams, with their size, time range and types of events. A stream is the sequence of events about one subject.",
    footer = {
      "  adn journal streams --home node1",
      "  adn journal streams --node http://127.0.0.1:4180"
    })
final class JournalStreams extends JournalVerb {
  private record Row(
      String stream,
      long count,
      long last,
      String link,
      long payloadBytes,
      String firstTime,
      String lastTime,
      Map<String, Long> types) {
    /** Summarizes the readable records of a stream. */
    static Row of(RecordSource source, String stream, EventCodecs codecs) {
      LongSummaryStatistics times = new LongSummaryStatistics();
      Map<String, Long> types = new TreeMap<>();
      long bytes = 0;
      HashChain end = HashChain.start(stream);
      Iterator<JournalRecord> records = Timeline.of(source, List.of(stream)).records().iterator();
      while (records.hasNext()) {
        JournalRecord record = records.next();
        times.accept(codecs.occurredMillis(record));
        types.merge(record.manifest(), 1L, Long::sum);
        bytes += record.payload().length();
        end = new HashChain(stream, record.sequence(), record.link());
      }
      return types.isEmpty()
          ? new Row(stream, 0, 0, "", 0, "", "", types)
          : new Row(
              stream,
              times.getCount(),
              end.sequence(),
              end.link().hex(),
              bytes,
              Timeline.formatTime(times.getMin()),
              Timeline.formatTime(times.getMax()),
              types);
    }
  }

  @Override
  protected int runOnJournal(Journal journal) {
    List<Row> rows =
        Json.mapList(journal.source().streams(), name -> Row.of(journal.source(), name, codecs()));
    List<String> lines = new ArrayList<>();
    for (Row row : rows) {
      lines.add(
          lenientFormat(
              "%s: %s events, %s bytes, %s to %s",
              row.stream, row.count, row.payloadBytes, row.firstTime, row.lastTime));
      row.types.forEach(
          (type, count) -> lines.add(String.format(Locale.ROOT, "%9d %s", count, type)));
      lines.add("  newest link " + row.link);
    }
    print(lines.isEmpty() ? List.of("no streams") : lines, Map.of("streams", rows));
    return ExitCode.DONE;
  }
}
