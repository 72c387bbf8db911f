package org.alphadelta.cli.journal;

import com.google.common.base.Strings;
import com.google.common.collect.Iterators;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.core.Durations;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.inspect.explain.GapNotes;
import org.alphadelta.journal.inspect.explain.IncidentStory;
import org.alphadelta.journal.inspect.read.EventFilter;
import org.alphadelta.journal.inspect.read.MergedTimeline;
import org.alphadelta.journal.inspect.read.MergedTimeline.Copy;
import org.alphadelta.journal.inspect.read.MergedTimeline.Line;
import org.alphadelta.journal.inspect.read.MergedTimeline.Origin;
import org.alphadelta.journal.inspect.read.RecordJson;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.operator.forensics.FollowedJournal;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.operator.forensics.JournalSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code adn journal show}: lists, filters and follows events, one per line, oldest first. */
@Command(
    name = "show",
    description =
        "List the journal's events, oldest first, or show one in full. Options filter them, select the newest, or follow new ones. "
            + "Several journals are merged into one timeline.",
    footer = {
      "  adn journal show governor --home node1",
      "  adn journal show governor 7 --home node1",
      "  adn journal show --home node1 --since 2026-01-31T03:00Z --until 2026-01-31T03:30Z",
      "  adn journal show --home node1 --grep started -n 3",
      "  adn journal show --home node1 --file node1.jsonl --severity warning",
      "  adn journal show -f --home node1 --type vote-recorded -o json"
    })
final class JournalShow extends AdnCommand {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final int NEWEST_BEFORE_FOLLOWING = 10;

  /** A new line waits for this many polls, so that the other journals can confirm it. */
  private static final int POLLS_HELD = 3;

  /** A line says so if its event was recorded later than this. */
  private static final long LATE_MILLIS = 10_000;

  private static final int MAX_ORIGINS_WIDTH = 24;

  private static final Set<String> OPTIONS_OF_ONE_EVENT =
      Set.of("--home", "--node", "--file", "--output");

  @Mixin private final JournalSources sources = new JournalSources();
  @Mixin private final EventFilterOptions options = new EventFilterOptions();

  @Option(
      names = "--from",
      paramLabel = "SEQUENCE",
      description = "Sequence number at which to start in each stream (default: 1).")
  private Optional<Long> from = Optional.empty();

  @Option(
      names = {"-n", "--last"},
      paramLabel = "COUNT",
      description =
          "Show only this many of the newest events (default: all, or 10 with --follow). Admin requests are among them only if you name their stream or type.")
  private Optional<Integer> last = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      description = "Stop after this many events (default: all).")
  private long limit = Long.MAX_VALUE;

  @Option(
      names = {"-f", "--follow"},
      description = "Keep printing new events until interrupted, even across restarts of the node.")
  private boolean follow;

  @Spec private CommandSpec spec = CommandSpec.create();

  private final List<FollowedJournal> journals = new ArrayList<>();

  /** The newest matches, which wait until the existing events have been read. */
  private final Deque<Line> newest = new ArrayDeque<>();

  /**
   * The same from the first line that is dated in the future on. Such a line, and the rest of its
   * journal, come last in a merge, and must not displace the events of the other journals.
   */
  private final Deque<Line> future = new ArrayDeque<>();

  private Optional<Line> firstFromFuture = Optional.empty();
  private final Map<String, String> namesByKey = new HashMap<>();
  private List<ValidatorNames> claimedNames = List.of();
  private ValidatorNames agreedNames = ValidatorNames.NONE;
  private Optional<Integer> tail = Optional.empty();
  private Consumer<String> notes = this::printNote;

  private GapNotes gapNotes = new GapNotes(this::readIncidents, false, false);

  private long sinceMillis;
  private long untilMillis;
  private long shown;
  private boolean hasOmittedAudit;

  @Override
  protected int run() {
    List<JournalSource> given = sources.list(context());
    Optional<EventId> event = options.findEventId();
    if (event.isPresent()
        && (given.size() > 1
            || !spec.commandLine().getParseResult().matchedOptions().stream()
                .allMatch(option -> OPTIONS_OF_ONE_EVENT.contains(option.longestName())))) {
      throw OperatorError.usage(
          "One event is read from one journal, without filters. Give only one of --home, --node and --file.");
    }
    if (follow && sources.hasOnlyFiles()) {
      throw OperatorError.usage("-f cannot follow an export file. Use --home or --node.");
    }
    if (from.isPresent() && last.isPresent()) {
      throw OperatorError.usage("Give either --from or --last.");
    }
    journals.clear();
    given.forEach(
        source ->
            journals.add(
                new FollowedJournal(
                    source, context().codecs(), given.size() == 1, line -> notes.accept(line))));
    if (!tryOpenJournals()) {
      return journals.stream().mapToInt(FollowedJournal::reportProblems).max().orElseThrow();
    }
    return event.isPresent() ? showInFull(journals.getFirst(), event.get()) : listEvents();
  }

  private int showInFull(FollowedJournal journal, EventId id) {
    FullEvent event;
    int exitCode;
    try {
      event =
          FullEvent.read(
              journal.journalWithContinuityCheck(progress()), id, journal.networkAwareCodecs());
      print(event.lines(), event.json());
    } finally {
      progress().erase();
      exitCode = journal.reportProblems(); // damage may explain a missing event
    }
    return event.isLinked() ? exitCode : ExitCode.NO;
  }

  private int listEvents() {
    EventFilter filter;
    MergedTimeline merged;
    boolean goesOn;
    int exitCode = ExitCode.DONE;
    try {
      filter = options.toFilter(journals, context().codecs(), this::printNote);
      sinceMillis = filter.sinceMillis();
      untilMillis = filter.untilMillis();
      gapNotes = new GapNotes(this::readIncidents, from.isPresent(), limit < Long.MAX_VALUE);
      merged = new MergedTimeline(line -> printOrBuffer(line, filter));
      goesOn = printExisting(merged, filter);
    } finally {
      // Report damage even if the command failed, because it may explain a missing event.
      progress().erase();
      for (FollowedJournal journal : journals) {
        exitCode = Journal.worseExitCode(exitCode, journal.reportProblems());
      }
    }
    if (goesOn && follow) {
      tailNewEvents(merged, filter);
    } else if (shown == 0 && limit > 0 && last.orElse(1) > 0) {
      printNote(
          exitCode == ExitCode.DONE ? "No event matches." : "No event that could be read matches.");
      return exitCode == ExitCode.DONE && !filter.text().isEmpty() ? ExitCode.NO : exitCode;
    }
    return exitCode;
  }

  /** Returns false, with all reasons in one line, if there is no journal to read or wait for. */
  private boolean tryOpenJournals() {
    List<String> failures = new ArrayList<>();
    notes = failures::add;
    journals.forEach(FollowedJournal::open);
    notes = this::printNote;
    if (!follow && journals.stream().allMatch(one -> one.journal().isEmpty())) {
      printNote(String.join(" ", failures));
      return false;
    }
    failures.forEach(notes);
    return true;
  }

  private boolean hasSeveralJournals() {
    return journals.size() > 1;
  }

  private boolean printExisting(MergedTimeline merged, EventFilter filter) {
    tail = follow && from.isEmpty() ? Optional.of(last.orElse(NEWEST_BEFORE_FOLLOWING)) : last;
    Optional<Integer> count = tail;
    Function<FollowedJournal, FollowedJournal.Start> start =
        journal ->
            (records, origin, streams) ->
                count.isPresent()
                    ? findTailStart(count.get(), records, origin, streams, filter)
                    : Maps.toMap(
                        streams,
                        stream ->
                            Math.max(
                                from.orElse(1L) - 1,
                                journal.countEventsBefore(sinceMillis, records, stream)));
    boolean goesOn =
        readAndEmitEvents(
                journal -> journal.read(filter::includes, start.apply(journal), progress()),
                merged,
                filter)
            && merged.emitLinesUpTo(merged.lineCount())
            && Stream.concat(newest.stream(), future.stream()).allMatch(this::printEvent);
    if (hasOmittedAudit && format() != OutputFormat.JSON) {
      printNote(
          "note: admin requests do not count among the newest events. To see them, name the stream 'audit'.");
    }
    if (!newest.isEmpty() && !future.isEmpty()) {
      printNote(
          "note: events that are dated in the future are counted separately. Check the clock of "
              + firstFromFuture.orElseThrow().firstCopy().origin().name()
              + ".");
    }
    tail = Optional.empty();
    newest.clear();
    future.clear();

    return goesOn;
  }

  /** A merge begins a page earlier, to find the copies of what another journal recorded late. */
  private Map<String, Long> findTailStart(
      int count, RecordSource records, Origin origin, List<String> streams, EventFilter filter) {
    Map<String, Long> ends = Maps.toMap(streams, records::readLastSequence);
    Timeline back =
        Timeline.backwardFrom(
            records, Maps.filterKeys(ends, filter::includesExceptUnrequestedAudit));
    Iterator<Copy> copies = origin.toCopies(back);
    int found = 0;
    while (found < count && copies.hasNext()) {
      found += new Line(copies.next()).matches(filter, this::validatorNamesPerJournal) ? 1 : 0;
    }
    Map<String, Long> position = back.position();
    position.replaceAll(
        (stream, at) -> hasSeveralJournals() ? Math.max(0, at - Timeline.PAGE) : at);
    hasOmittedAudit |=
        filter.types().isEmpty()
            && ends.entrySet().stream()
                .anyMatch(end -> end.getValue() > 0 && !position.containsKey(end.getKey()));
    ends.forEach(position::putIfAbsent);
    return position;
  }

  private void tailNewEvents(MergedTimeline merged, EventFilter filter) {
    gapNotes.forget();
    Deque<Long> counts = new ArrayDeque<>(Collections.nCopies(POLLS_HELD, 0L));
    while (awaitNextPoll()
        && readAndEmitEvents(journal -> journal.poll(filter::includes, progress()), merged, filter)
        && merged.emitLinesUpTo(counts.remove())) {
      counts.add(merged.lineCount());
      gapNotes.forget();
    }
  }

  /** Returns false if the limit is reached or stdout is closed. */
  private boolean readAndEmitEvents(
      Function<FollowedJournal, Iterator<Copy>> reading,
      MergedTimeline merged,
      EventFilter filter) {
    List<Iterator<Copy>> feeds = journals.stream().map(reading).toList();
    return hasSeveralJournals()
        ? merged.mergeAndEmitOverflow(feeds)
        : Iterators.all(feeds.getFirst(), copy -> printOrBuffer(new Line(copy), filter));
  }

  private boolean printOrBuffer(Line line, EventFilter filter) {
    if (hasSeveralJournals()
        && firstFromFuture.isEmpty()
        && line.firstCopy().occurredMillis() > System.currentTimeMillis() + LATE_MILLIS) {
      firstFromFuture = Optional.of(line);
    }
    if (!line.matches(filter, this::validatorNamesPerJournal)) {
      return true;
    }
    if (tail.isEmpty()) {
      return printEvent(line);
    }
    if (!filter.includesExceptUnrequestedAudit(line.firstCopy().item().at().stream())) {
      return !follow || printEvent(line); // it was written while the others were read
    }
    Deque<Line> kept = firstFromFuture.isPresent() ? future : newest;
    kept.add(line);
    if (kept.size() > tail.get()) {
      kept.remove();
    }
    return true;
  }

  private boolean printEvent(Line line) {
    return shown++ < limit
        && printLine(format() == OutputFormat.JSON ? formatJson(line) : formatText(line))
        && shown < limit;
  }

  /** The columns have fixed widths, because a line is printed before the later ones are known. */
  private String formatText(Line line) {
    Copy copy = line.firstCopy();
    Severity severity = line.severity();
    String mark = line.isDisputed() ? "disputed: " : severity + ": ";
    long lateMillis = copy.recordedMillis() - copy.occurredMillis();
    return String.format(
        Locale.ROOT,
        "%-24s  %s%-20s  %s%s%s",
        copy.item().asRecord().isPresent() ? Timeline.formatTime(line.occurredMillis()) : "",
        hasSeveralJournals() ? formatJournalNames(line) + "  " : "",
        copy.item().at(),
        severity == Severity.INFO ? "" : mark,
        copy.item().sentence(copy.origin().codecs())
            + describeConcurrentObservations(line).map(text -> " " + text).orElse(""),
        line.journalNames().size() == 1 && lateMillis > LATE_MILLIS
            ? " (Recorded " + Durations.format(lateMillis) + " later.)"
            : "");
  }

  /** The first name is that of the journal whose event id the line has. */
  private String formatJournalNames(Line line) {
    List<String> origins = line.journalNames();
    String all = "," + JournalSources.ALL;
    int width =
        journals.stream().mapToInt(journal -> journal.name().length()).max().orElse(0)
            + all.length();
    return Strings.padEnd(
        origins.size() == journals.size() ? origins.getFirst() + all : String.join(",", origins),
        Math.min(width, MAX_ORIGINS_WIDTH),
        ' ');
  }

  private String formatJson(Line line) {
    refreshNames();

    ObjectNode json = RecordJson.toFlatJson(line, namesByKey);
    describeConcurrentObservations(line).ifPresent(text -> json.put("meanwhile", text));
    return json.toString();
  }

  /** For missed heights or a stall, returns what the nodes observed at that time. */
  private Optional<String> describeConcurrentObservations(Line line) {
    Copy copy = line.firstCopy();
    return copy.item()
        .asRecord()
        .filter(record -> IncidentStory.isMissOrStallEvent(copy.origin().codecs().decode(record)))
        .flatMap(gap -> gapNotes.describe(gap, line.occurredMillis()));
  }

  private IncidentStory readIncidents(long fromMillis, long toMillis) {
    return FollowedJournal.readIncidents(
        journals,
        follow || last.isPresent() ? IncidentStory.RECENT_EVENTS : Long.MAX_VALUE,
        Math.max(sinceMillis, fromMillis),
        Math.min(untilMillis, toMillis),
        progress());
  }

  @Override
  protected ValidatorNames validatorNames() {
    refreshNames();
    return agreedNames;
  }

  private List<ValidatorNames> validatorNamesPerJournal() {
    return journals.stream().map(FollowedJournal::validatorNames).toList();
  }

  private void refreshNames() {
    if (!claimedNames.equals(validatorNamesPerJournal())) {
      claimedNames = validatorNamesPerJournal();
      agreedNames = ValidatorNames.mergeUndisputed(claimedNames);
      namesByKey.clear();
      agreedNames.names().forEach((key, name) -> namesByKey.put(key.hex(), name.text()));
    }
  }

  private static boolean awaitNextPoll() {
    try {
      Thread.sleep(POLL_INTERVAL);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
