package org.alphadelta.cli.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.alphadelta.cli.CliContext;
import org.alphadelta.inspect.read.StreamSummary;
import org.alphadelta.inspect.read.Timeline;
import picocli.CommandLine.Command;

/**
 * {@code adn journal stats}: shows each stream's size, time range and number of events per type.
 */
@Command(
    name = "stats",
    description =
        "Show the size, time range and number of events per type for each event stream in "
            + "the journal.",
    footer = "  adn journal stats --home node1")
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
  Record json(StreamSummary stream) {
    record Stats(
        String stream,
        long count,
        long payloadBytes,
        String firstTime,
        String lastTime,
        Map<String, Long> types) {}
    return new Stats(
        stream.stream(),
        stream.count(),
        stream.payloadBytes(),
        Timeline.time(stream.firstTimeMillis()),
        Timeline.time(stream.lastTimeMillis()),
        stream.manifests());
  }
}
