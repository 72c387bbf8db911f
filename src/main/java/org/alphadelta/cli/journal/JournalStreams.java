package org.alphadelta.cli.journal;

import java.util.List;
import java.util.Locale;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.Hash;
import org.alphadelta.inspect.read.StreamSummary;
import picocli.CommandLine.Command;

/** {@code adn journal streams}: lists the streams with their length and newest record hash. */
@Command(
    name = "streams",
    description =
        "List the journal's streams. A stream is the sequence of events about one " + "subject.",
    footer = {
      "  adn journal streams --home node1",
      "  adn journal streams --node http://127.0.0.1:4180"
    })
final class JournalStreams extends JournalSummaryVerb {
  JournalStreams(CliContext context) {
    super(context, "no streams");
  }

  @Override
  List<String> lines(StreamSummary stream) {
    return List.of(
        String.format(
            Locale.ROOT,
            "%-20s %6d events, newest link %s",
            stream.stream(),
            stream.count(),
            link(stream)));
  }

  @Override
  Record json(StreamSummary stream) {
    record Row(String stream, long count, long last, String link) {}
    return new Row(stream.stream(), stream.count(), stream.last(), link(stream));
  }

  private static String link(StreamSummary stream) {
    return stream.lastLink().map(Hash::hex).orElse("");
  }
}
