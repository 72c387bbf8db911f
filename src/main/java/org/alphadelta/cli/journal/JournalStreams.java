package org.alphadelta.cli.journal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.JsonText;
import org.alphadelta.core.Hash;
import org.alphadelta.inspect.read.StreamSummary;
import picocli.CommandLine.Command;

/** {@code adn journal streams}: lists the streams with their length and newest hash link. */
@Command(
    name = "streams",
    description = "List the streams of the journal.",
    footer = {
      "Examples:",
      "  adn journal streams --home node1",
      "  adn journal streams --node http://127.0.0.1:4180",
      ""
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
  ObjectNode json(StreamSummary stream) {
    return JsonText.object()
        .put("stream", stream.stream())
        .put("count", String.valueOf(stream.count()))
        .put("last", String.valueOf(stream.last()))
        .put("link", link(stream));
  }

  private static String link(StreamSummary stream) {
    return stream.lastLink().map(Hash::hex).orElse("");
  }
}
