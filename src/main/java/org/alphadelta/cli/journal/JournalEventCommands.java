package org.alphadelta.cli.journal;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.cli.client.AdminFile;
import org.alphadelta.config.Home;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.EventFilter;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.StoreDamage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code adn journal} subcommands that list events, one per line, in the order in which the
 * events were written.
 */
final class JournalEventCommands {
  private JournalEventCommands() {}

  /** Base class of the commands that print filtered events. */
  private abstract static class Listing extends JournalVerb {
    @Mixin private final EventFilterOptions options = new EventFilterOptions();

    Listing(CliContext context) {
      super(context);
    }

    protected final EventFilter filter(Journal journal) {
      return options.filter(journal, codecs());
    }

    protected final EventLines lines() {
      return new EventLines(codecs(), format());
    }

    /**
     * Returns whether to show an item. Unreadable records are always shown, because they might
     * match the filter.
     */
    protected final boolean isWanted(EventFilter filter, Timeline.Item item) {
      return switch (item) {
        case Timeline.Told told -> filter.matches(told.record(), codecs());
        case Timeline.Skipped skipped -> true;
      };
    }
  }

  @Command(
      name = "show",
      description =
          "List the journal's events, oldest first. The journal has one stream of events "
              + "per subject; name a stream to list only its events.",
      footer = {
        "  adn journal show governor --home node1",
        "  adn journal show --home node1 --since 2026-01-31T03:00Z --until 2026-01-31T03:30Z",
        "  adn journal show --home node1 --type vote-cast -o json"
      })
  static final class Show extends Listing {
    @Parameters(
        arity = "0..1",
        paramLabel = "STREAM",
        description = "Stream name, as listed by 'adn journal streams' (default: all streams).")
    private Optional<String> stream = Optional.empty();

    @Option(
        names = "--from",
        paramLabel = "SEQUENCE",
        description = "Sequence number at which to start in each stream (default: 1).")
    private long from = 1;

    @Option(
        names = "--limit",
        paramLabel = "COUNT",
        description = "Maximum number of events to show (default: all).")
    private long limit = Long.MAX_VALUE;

    Show(CliContext context) {
      super(context);
    }

    @Override
    protected int show(Journal journal) {
      stream.ifPresent(name -> EventFilterOptions.require(journal, name));
      EventFilter filter = filter(journal);
      SortedMap<String, Long> first = new TreeMap<>();
      filter.streams(journal.source()).stream()
          .filter(name -> stream.isEmpty() || stream.get().equals(name))
          .forEach(name -> first.put(name, from));
      boolean isJson = format() == OutputFormat.JSON;
      if (isJson) {
        printLine("{\"records\":[");
      }
      long[] shown = {0};
      if (limit > 0) {
        Timeline.read(
            journal.source(),
            first,
            item -> {
              if (!isWanted(filter, item)) {
                return true;
              }
              String comma = isJson && shown[0] > 0 ? "," : "";
              return printLine(comma + lines().of(item)) && ++shown[0] < limit;
            });
      }
      if (isJson) {
        printLine("]}");
      }
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "grep",
      description =
          "List the events whose text or JSON contains a string. Exits with 3 if none does.",
      footer = {
        "  adn journal grep blocked --home node1",
        "  adn journal grep rejected --home node1 --stream ratifier"
      })
  static final class Grep extends Listing {
    @Parameters(paramLabel = "TEXT", description = "String to search for, ignoring case.")
    private String text = "";

    Grep(CliContext context) {
      super(context);
    }

    @Override
    protected int show(Journal journal) {
      EventFilter filter = filter(journal);
      String wanted = text.toLowerCase(Locale.ROOT);
      EventLines json = new EventLines(codecs(), OutputFormat.JSON);
      EventLines plain = new EventLines(codecs(), OutputFormat.TEXT);
      long[] found = {0};
      Timeline.read(
          journal.source(),
          filter.streams(journal.source()),
          item -> {
            boolean matches =
                isWanted(filter, item)
                    && (plain.of(item) + json.of(item)).toLowerCase(Locale.ROOT).contains(wanted);
            found[0] += matches ? 1 : 0;
            return !matches || printLine(lines().of(item));
          });
      return found[0] > 0 ? ExitCode.DONE : ExitCode.NO;
    }
  }

  @Command(
      name = "tail",
      description =
          "Show the newest events. With -f, keep showing new events, even across restarts "
              + "of the node.",
      footer = {
        "  adn journal tail -n 20 --home node1",
        "  adn journal tail -f --home node1 --type vote-recorded"
      })
  static final class Tail extends Listing {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Option(
        names = "-n",
        paramLabel = "COUNT",
        description = "Number of existing events to show (default: 10).")
    private int count = 10;

    @Option(
        names = {"-f", "--follow"},
        description = "Keep printing new events until interrupted.")
    private boolean follow;

    /** The next sequence number to read in each stream. */
    private final SortedMap<String, Long> next = new TreeMap<>();

    /**
     * The home directory of a stopped node whose journal has been read to its end, or empty
     * otherwise. A stopped node writes no new events, so polls skip reading its journal until it
     * restarts.
     */
    private Optional<Home> settled = Optional.empty();

    private final FollowedJournal followed = new FollowedJournal(this::journal);

    private Optional<String> lastError = Optional.empty();

    Tail(CliContext context) {
      super(context);
    }

    @Override
    protected int show(Journal journal) throws IOException {
      if (follow && !journal.running() && journal.home().isEmpty()) {
        throw OperatorError.usage("-f cannot follow an export file. Use --home or --node.");
      }
      EventFilter filter = filter(journal);
      if (filter.equals(EventFilter.ALL)) {
        skipOlder(journal.source());
      }
      Deque<Timeline.Item> newest = new ArrayDeque<>();
      read(
          journal,
          filter,
          item -> {
            newest.add(item);
            if (newest.size() > count) {
              newest.remove();
            }
            return true;
          });
      progress().erase();
      boolean read = newest.stream().allMatch(item -> printLine(lines().of(item)));
      while (read && follow && pause()) {
        read = poll(filter);
      }
      return ExitCode.DONE;
    }

    /**
     * Moves the read position of each stream to its last {@code count} events. Only the newest
     * {@code count} events of the whole journal are shown, so earlier events need not be read.
     */
    private void skipOlder(RecordSource source) {
      for (String stream : source.streams()) {
        next.put(stream, Math.max(1, source.nearEnd(stream) - count + 1));
      }
    }

    /**
     * Prints the events written since the last poll, and returns false if stdout is closed. A read
     * error is printed but does not end the command, because such errors are usually temporary
     * while a node starts or stops.
     */
    private boolean poll(EventFilter filter) {
      try {
        boolean read =
            settled.isPresent() && AdminFile.ofRunning(settled.get()).isEmpty()
                || read(followed.current(), filter, item -> printLine(lines().of(item)));
        lastError = Optional.empty();
        return read;
      } catch (OperatorError failure) {
        say(String.join("; ", failure.lines()));
      } catch (IOException | DiskFailure | StoreDamage changing) {
        say(String.valueOf(changing.getMessage()));
      }
      followed.disconnect();
      return true;
    }

    /** Prints a message unless it repeats the previous message. */
    private void say(String what) {
      if (!lastError.equals(Optional.of(what))) {
        shell().say(what);
      }
      lastError = Optional.of(what);
    }

    private boolean read(Journal journal, EventFilter filter, Timeline.Visitor visitor) {
      filter.streams(journal.source()).forEach(stream -> next.putIfAbsent(stream, 1L));
      boolean[] more = {true};
      Timeline.read(
          journal.source(),
          Map.copyOf(next),
          item -> {
            next.put(item.at().stream(), item.last() + 1);
            more[0] = !isWanted(filter, item) || visitor.take(item);
            return more[0];
          });
      settled = journal.running() ? Optional.empty() : journal.home();
      return more[0];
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
}
