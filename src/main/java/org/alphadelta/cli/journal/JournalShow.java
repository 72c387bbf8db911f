package org.alphadelta.cli.journal;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.EventFilter;
import org.alphadelta.inspect.read.RecordJson;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.inspect.read.Timeline.Item;
import org.alphadelta.journal.Bookmark;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.StoreDamage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn journal show}: lists, filters and follows events, one per line, oldest first. */
@Command(
    name = "show",
    description =
        "List the journal's events, oldest first. Options filter them, select the newest, or follow new ones.",
    footer = {
      "  adn journal show governor --home node1",
      "  adn journal show --home node1 --since 2026-01-31T03:00Z --until 2026-01-31T03:30Z",
      "  adn journal show --home node1 --grep started -n 3",
      "  adn journal show -f --home node1 --type vote-recorded -o json"
    })
final class JournalShow extends JournalVerb {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final int NEWEST_BEFORE_FOLLOWING = 10;

  @Mixin private final EventFilterOptions options = new EventFilterOptions();

  @Option(
      names = "--from",
      paramLabel = "SEQUENCE",
      description = "Sequence number at which to start in each stream (default: 1).")
  private Optional<Long> from = Optional.empty();

  @Option(
      names = {"-n", "--last"},
      paramLabel = "COUNT",
      description = "Show only this many of the newest events (default: all, or 10 with --follow).")
  private Optional<Integer> last = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      description = "Stop after this many events (default: all).")
  private long limit = Long.MAX_VALUE;

  @Option(
      names = {"-f", "--follow"},
      description =
          "Keep printing new events until interrupted, even across restarts of the node. JSON then has one object per line.")
  private boolean follow;

  /** A range of unreadable records in JSON output. */
  private record Gap(String stream, long sequence, long last, String unreadable) {}

  private final FollowedJournal followed = new FollowedJournal(this::journal);

  /** The last sequence number that has been read in each stream. */
  private final Map<String, Long> position = new TreeMap<>();

  /** The hash of the record at each position, unless that record is unreadable. */
  private final Map<String, Optional<Hash>> links = new TreeMap<>();

  private long shown;
  private String lastError = "";

  @Override
  protected int show(Journal journal) {
    if (follow && !journal.running() && journal.home().isEmpty()) {
      throw OperatorError.usage("-f cannot follow an export file. Use --home or --node.");
    }
    if (from.isPresent() && last.isPresent()) {
      throw OperatorError.usage("Give either --from or --last.");
    }
    EventFilter filter = options.filter(journal, codecs(), this::say);
    if (isDocument()) {
      printLine("{\"records\":[");
    }
    boolean goesOn = printExisting(journal.source(), filter);
    if (isDocument()) {
      printLine("]}");
    }
    while (goesOn && follow && pause()) {
      goesOn = poll(filter);
    }
    return shown == 0 && !follow && !filter.text().isEmpty() ? ExitCode.NO : ExitCode.DONE;
  }

  private boolean isDocument() {
    return format() == OutputFormat.JSON && !follow;
  }

  private boolean printExisting(RecordSource source, EventFilter filter) {
    List<String> streams = source.allStreams().stream().filter(filter::includes).toList();
    if (from.isPresent() || (last.isEmpty() && !follow)) {
      streams.forEach(stream -> position.put(stream, Math.max(0, from.orElse(1L) - 1)));
      return printLater(source, filter);
    }
    streams.forEach(stream -> position.put(stream, source.last(stream)));
    if (follow) {
      position.forEach(
          (stream, end) ->
              links.put(
                  stream, end == 0 ? Optional.empty() : source.link(new EventId(stream, end))));
    }
    List<Item> newest =
        matching(Timeline.before(source, position).items(), filter)
            .limit(last.orElse(NEWEST_BEFORE_FOLLOWING))
            .toList();
    return printAll(newest.reversed().stream());
  }

  /** Goes back to the start of each stream that no longer has the last record that was read. */
  private void rewindOtherHistories(RecordSource source) {
    for (Map.Entry<String, Optional<Hash>> link : links.entrySet()) {
      EventId id = new EventId(link.getKey(), position.getOrDefault(link.getKey(), 0L));
      if (link.getValue().isPresent() && !link.getValue().equals(source.link(id))) {
        say("gap: " + Bookmark.gap(List.of(id.stream())));
        position.put(id.stream(), 0L);
        link.setValue(Optional.empty());
      }
    }
  }

  private Item remember(Item item) {
    links.put(item.at().stream(), item.readable().map(JournalRecord::link));
    return item;
  }

  private boolean printLater(RecordSource source, EventFilter filter) {
    rewindOtherHistories(source);
    source.allStreams().stream()
        .filter(filter::includes)
        .forEach(stream -> position.putIfAbsent(stream, 0L));
    Timeline timeline = Timeline.after(source, position, Map.of());
    try {
      return printAll(matching(timeline.items().map(this::remember), filter));
    } finally {
      position.putAll(timeline.position());
    }
  }

  private Stream<Item> matching(Stream<Item> items, EventFilter filter) {
    return items.filter(item -> filter.matches(item, codecs()));
  }

  /** Returns false if the limit is reached or stdout is closed. */
  private boolean printAll(Stream<Item> items) {
    return items.limit(limit - shown).allMatch(this::printItem) && shown < limit;
  }

  private boolean printItem(Item item) {
    String comma = isDocument() && shown > 0 ? "," : "";
    shown++;
    return printLine(comma + (format() == OutputFormat.JSON ? json(item) : text(item)));
  }

  /** The columns have fixed widths, because a line is printed before the later ones are known. */
  private String text(Item item) {
    String time = item.readable().map(record -> Timeline.time(record.timeMillis())).orElse("");
    return String.format(Locale.ROOT, "%-24s  %-20s  %s", time, item.at(), item.sentence(codecs()));
  }

  private String json(Item item) {
    return switch (item) {
      case Timeline.Recorded recorded -> RecordJson.write(recorded, codecs()).toString();
      case Timeline.Skipped(EventId at, long end, String why) ->
          Json.write(new Gap(at.stream(), at.sequence(), end, why)).utf8();
    };
  }

  /**
   * Prints the events written since the last poll. An error is printed once and does not end the
   * command, because such errors are usually temporary while a node starts or stops.
   */
  private boolean poll(EventFilter filter) {
    String error;
    try {
      boolean goesOn = followed.read(source -> printLater(source, filter));
      lastError = "";
      return goesOn;
    } catch (OperatorError failure) {
      error = String.join("; ", failure.lines());
    } catch (IOException | DiskFailure | StoreDamage changing) {
      error = String.valueOf(changing.getMessage());
    }
    if (!error.equals(lastError)) {
      say(error);
    }
    lastError = error;
    return true;
  }

  private static boolean pause() {
    try {
      Thread.sleep(POLL_INTERVAL);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
