package org.alphadelta.cli.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.inspect.read.StreamSummary;
import org.alphadelta.inspect.read.Timeline;
import picocli.CommandLine.Command;

/** {@code adn journal streams}: lists the streams with their sizes and newest record hashes. */
@Command(
    name = "streams",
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
    static Row of(StreamSummary stream) {
      return new Row(
          stream.stream(),
          stream.count(),
          stream.last(),
          stream.lastLink().map(Hash::hex).orElse(""),
          stream.payloadBytes(),
          Timeline.time(stream.firstTimeMillis()),
          Timeline.time(stream.lastTimeMillis()),
          stream.manifests());
    }
  }

  JournalStreams(CliContext context) {
    super(context);
  }

  @Override
  protected int show(Journal journal) {
    List<Row> rows = Json.list(StreamSummary.of(journal.source()), Row::of);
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
