package org.alphadelta.cli.journal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.JsonText;
import org.alphadelta.inspect.read.StreamSummary;
import org.alphadelta.inspect.read.Timeline;
import picocli.CommandLine.Command;

/**
 * {@code adn journal stats}: shows each stream's size, time range and number of events per type.
 */
@Command(
    name = "stats",
    description = "Show each stream's size, time range and number of events per type.",
    footer = {"Examples:", "  adn journal stats --home node1", ""})
final class JournalStats extends JournalSummaryVerb {
  JournalStats(CliContext context) {
    super(context, "no events");
  }

  @Override
  List<String> lines(StreamSummary stream) {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%s: %d events, %d bytes, %s to %s",
            stream.stream(),
            stream.count(),
            stream.payloadBytes(),
            Timeline.time(stream.firstTimeMillis()),
            Timeline.time(stream.lastTimeMillis())));
    stream
        .manifests()
        .forEach((type, count) -> lines.add(String.format(Locale.ROOT, "%9d %s", count, type)));
    return lines;
  }

  @Override
  ObjectNode json(StreamSummary stream) {
    ObjectNode json = JsonText.object();
    json.put("stream", stream.stream())
        .put("count", String.valueOf(stream.count()))
        .put("payload_bytes", String.valueOf(stream.payloadBytes()))
        .put("first_time", Timeline.time(stream.firstTimeMillis()))
        .put("last_time", Timeline.time(stream.lastTimeMillis()));
    ObjectNode types = json.putObject("types");
    stream.manifests().forEach((type, count) -> types.put(type, String.valueOf(count)));
    return json;
  }
}
