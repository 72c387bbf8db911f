package org.alphadelta.cli.journal;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.EventFilter;
import org.alphadelta.journal.EventCodecs;
import picocli.CommandLine.Option;

/** Which events to show. A mixin. */
final class EventFilterOptions {
  private static final String TIME = "a time with its zone, like 2026-01-31T03:12:00Z, or a date";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Not earlier, like 2026-01-31T03:12+01:00 or 2026-01-31 (UTC).")
  private Optional<String> since = Optional.empty();

  @Option(names = "--until", paramLabel = "TIME", description = "Not later.")
  private Optional<String> until = Optional.empty();

  @Option(
      names = "--proposal",
      paramLabel = "ID",
      description = "What belongs to this proposal and its upgrade; the first digits will do.")
  private Optional<String> proposal = Optional.empty();

  @Option(
      names = "--stream",
      paramLabel = "STREAM",
      description = "Of this stream; may be repeated.")
  private List<String> streams = new ArrayList<>();

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description = "Of this type, like vote-cast; may be repeated.")
  private List<String> types = new ArrayList<>();

  /** Exit code 2 for a time or type that cannot be, 3 for a stream that is not there. */
  EventFilter filter(Journal journal, EventCodecs codecs) {
    List<String> kinds = codecs.kinds();
    List<String> wanted = types.stream().map(EventFilterOptions::kind).toList();
    for (String type : wanted) {
      if (!kinds.contains(type)) {
        throw OperatorError.usage("--type", "'" + type + "'", "one of " + String.join(", ", kinds));
      }
    }
    streams.forEach(stream -> require(journal, stream));
    return new EventFilter(
        since.map(text -> time("--since", text)),
        until.map(text -> time("--until", text)),
        proposal.map(id -> TypedIds.subject("--proposal", id, journal.source(), codecs)),
        streams,
        wanted);
  }

  /** A type may be copied from what {@code adn journal stats} prints. */
  private static String kind(String type) {
    return type.matches("[^.]+[.].+[.][0-9]+") ? EventCodecs.kind(type) : type;
  }

  /** Exit code 3 for a stream that an undamaged journal does not have. */
  static void require(Journal journal, String stream) {
    List<String> known = journal.source().streams();
    if (!known.contains(stream) && !journal.isDamaged()) {
      throw OperatorError.no("stream", "'" + stream + "'", "one of " + String.join(", ", known));
    }
  }

  static Instant time(String option, String text) {
    try {
      return text.contains("T")
          ? OffsetDateTime.parse(text).toInstant()
          : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
    } catch (DateTimeException e) {
      throw OperatorError.usage(option, "'" + text + "'", TIME);
    }
  }
}
