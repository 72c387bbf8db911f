package org.alphadelta.cli.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.inspect.explain.Question;
import org.alphadelta.journal.inspect.read.EventFilter;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.forensics.FollowedJournal;
import org.alphadelta.operator.forensics.Journal;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A picocli mixin for the options that filter journal events. */
final class EventFilterOptions {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "STREAM",
      description = "Stream name, such as node, governor or audit (default: all streams).")
  private Optional<String> stream = Optional.empty();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "SEQUENCE",
      description =
          "Show only the stream's event with this number, with all its fields and hashes.")
  private Optional<String> sequence = Optional.empty();

  @Option(
      names = "--grep",
      paramLabel = "TEXT",
      description =
          "Show only events whose sentence contains this text, ignoring case. Exits with 3 if none does.")
  private String text = "";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Show only events that happened at or after this time, such as '1 hour ago', 1h, 10:02, yesterday, '2026-01-31 03:12' or 2026-01-31T03:12Z. A time without a zone is local.")
  private Optional<String> since = Optional.empty();

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Show only events at or before this time.")
  private Optional<String> until = Optional.empty();

  @Option(
      names = "--proposal",
      paramLabel = "ID",
      description =
          "Show only events of the upgrade proposal with this id, and of the resulting "
              + "upgrade. A prefix of the id is enough.")
  private Optional<HashPrefix> proposal = Optional.empty();

  @Option(
      names = "--stream",
      paramLabel = "STREAM",
      description =
          "Show only events of this stream (the journal has one stream of events per "
              + "subject). Can be repeated.")
  private List<String> streams = new ArrayList<>();

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description = "Show only events of this type, such as vote-cast. Can be repeated.")
  private List<String> types = new ArrayList<>();

  @Option(
      names = "--severity",
      paramLabel = "critical|warning|info",
      description =
          "Show only events of this severity or a more urgent one, and the recoveries from them (default: info).")
  private Severity severity = Severity.INFO;

  /** Returns the event that the arguments name, unless they name only a stream. */
  Optional<EventId> findEventId() {
    return stream
        .map(name -> name + sequence.map(number -> " " + number).orElse(""))
        .filter(text -> sequence.isPresent() || TypedIds.isEventId(text))
        .map(text -> TypedIds.parseEventId("STREAM SEQUENCE", text));
  }

  /**
   * Returns the filter. Fails with exit code 2 for an invalid time or type, or 3 for an unknown
   * stream.
   */
  EventFilter toFilter(List<FollowedJournal> journals, EventCodecs codecs, Consumer<String> notes) {
    List<String> kinds = codecs.kinds();
    List<String> wanted = types.stream().map(EventFilterOptions::shortTypeName).toList();
    for (String type : wanted) {
      if (!kinds.contains(type)) {
        throw OperatorError.usage(
            lenientFormat(
                "--type: unknown event type '%s'. The types are: %s",
                type, String.join(", ", kinds)));
      }
    }
    Set<String> selected = new TreeSet<>(streams);
    stream.ifPresent(selected::add);
    List<Journal> opened = journals.stream().flatMap(one -> one.journal().stream()).toList();
    if (opened.size() == journals.size()) {
      selected.forEach(name -> Journal.requireStream(opened, name));
    }
    return new EventFilter(
        selected,
        Set.copyOf(wanted),
        proposal.map(id -> requireKnownPrefix(id, journals)).orElse(""),
        since.map(typed -> TypedTime.parseFromNow("--since", typed, notes)).orElse(0L),
        until.map(typed -> TypedTime.parseFromNow("--until", typed, notes)).orElse(Long.MAX_VALUE),
        text,
        severity);
  }

  /** Keeps the prefix, because several journals may complete it differently. */
  private static String requireKnownPrefix(HashPrefix id, List<FollowedJournal> journals) {
    return journals.stream()
        .filter(
            one ->
                one.tryRead(
                        () ->
                            one.journal().orElseThrow().lacking().isPresent()
                                || Question.resolvePrefix(
                                        id.digits(), one.journal().orElseThrow().source())
                                    .isPresent())
                    .orElse(true))
        .findFirst()
        .map(one -> id.digits())
        .orElseThrow(
            () ->
                OperatorError.no(
                    "--proposal: the journal has no events for an id that starts with "
                        + id
                        + "."));
  }

  /**
   * Returns the short name of an event type, such as {@code vote-cast}. The input is either the
   * short name or the full name that {@code adn journal streams} prints.
   */
  private static String shortTypeName(String type) {
    return type.matches("[^.]+[.].+[.][0-9]+") ? EventCodecs.kindOf(type) : type;
  }
}
