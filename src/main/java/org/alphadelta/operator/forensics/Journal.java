package org.alphadelta.operator.forensics;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.text.UserText;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.ExportFile;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.NameLookup;
import org.alphadelta.operator.access.ProgressDisplay;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * A journal that a command has opened for reading.
 *
 * @param findings problems found in the journal's files, or in the separate anchor file that holds
 *     the newest record hashes
 * @param home the node directory that stores the journal; empty for an export or a remote node
 * @param running whether the records come from a running node
 * @param names the validators' names, as the journal's source claims them
 * @param lacking one line that names the events which the reader could not reach, if there are any
 */
public record Journal(
    RecordSource source,
    List<Finding> findings,
    Optional<HomeLayout> home,
    boolean running,
    Supplier<ValidatorNames> names,
    Optional<String> lacking) {
  public Journal {
    findings = List.copyOf(findings);
  }

  Journal(RecordSource source, List<Finding> findings, Optional<HomeLayout> home, boolean running) {
    this(
        source,
        addIfEarlierMissing(findings, source),
        home,
        running,
        () -> ValidatorNames.NONE,
        Optional.empty());
  }

  private static List<Finding> addIfEarlierMissing(List<Finding> findings, RecordSource source) {
    return JournalHistory.lacksEarlier(source)
        ? Stream.concat(findings.stream(), Stream.of(JournalHistory.MISSING)).toList()
        : findings;
  }

  /** Returns whether the events from before a handover are missing. A finding says so. */
  public boolean lacksEarlier() {
    return findings.contains(JournalHistory.MISSING);
  }

  /** Returns a copy with these names, which are looked up when they are first needed. */
  public Journal withNames(Supplier<ValidatorNames> lookup) {
    return new Journal(source, findings, home, running, Suppliers.memoize(lookup::get), lacking);
  }

  /** Returns a copy that says {@code line} about its lacking events. */
  Journal withIncompleteNote(String line) {
    return new Journal(source, findings, home, running, names, Optional.of(line));
  }

  /**
   * Returns whether any journal records are missing, are damaged, or were written by another node.
   */
  public boolean isDamaged() {
    return new VerificationReport(0, 0, findings).verdict() == VerificationReport.Verdict.WRONG;
  }

  /**
   * Returns a stream's events of one type, oldest first. Fails with exit code 4 if a record is
   * lost.
   */
  public <E> List<E> readEvents(String stream, Class<E> type, EventCodecs codecs) {
    List<E> events = new ArrayList<>();
    Timeline.of(source, List.of(stream))
        .forEachRemaining(
            item -> {
              JournalRecord record =
                  item.asRecord()
                      .orElseThrow(
                          () ->
                              OperatorError.cannotTell(
                                  "Event "
                                      + item.sentence(codecs)
                                      + ". Run 'adn journal verify'."));
              if (codecs.decode(record) instanceof EventReading.Known known
                  && type.isInstance(known.event())) {
                events.add(type.cast(known.event()));
              }
            });
    return events;
  }

  /**
   * Fails with exit code 3 if the journal has no such stream. A damaged journal is exempt, because
   * the stream may have been lost.
   */
  public void requireStream(String stream) {
    requireStream(List.of(this), stream);
  }

  /** Like {@link #requireStream(String)}, but any of the journals may have the stream. */
  public static void requireStream(List<Journal> journals, String stream) {
    Set<String> known = new TreeSet<>();
    journals.forEach(journal -> known.addAll(journal.source().streams()));
    if (known.stream().noneMatch(name -> Streams.is(name, stream))
        && journals.stream().noneMatch(Journal::isDamaged)) {
      if (journals.stream()
          .anyMatch(
              journal ->
                  journal.omitsStream(stream)
                      || (journal.lacksEarlier() && Streams.isKnown(Streams.storedName(stream))))) {
        throw OperatorError.cannotTell(
            lenientFormat(
                "The stream '%s' is not among those that could be read: %s",
                stream, String.join(", ", known)));
      }
      throw OperatorError.no(
          lenientFormat(
              "The journal has no stream '%s'. Its streams are: %s",
              stream, String.join(", ", known)));
    }
  }

  /** Returns whether this is a dump that claims to have left out a stream for its length. */
  boolean omitsStream(String stream) {
    return Streams.isAudit(stream)
        && findings.contains(DumpedJournal.AUDIT_OMITTED)
        && !source.streams().contains(stream);
  }

  /** Returns a copy that shows reading progress on the terminal. */
  public Journal withProgress(ProgressDisplay line) {
    return withSource(ReadingProgress.of(source, line));
  }

  /**
   * Returns a copy of this journal that reads its records from {@code view}, such as a wrapper that
   * checks each record or shows progress.
   */
  public Journal withSource(RecordSource view) {
    return new Journal(view, findings, home, running, names, lacking);
  }

  /**
   * Reports the journal's condition by passing messages to {@code say}.
   *
   * @param read the record source that the command used; the missing records and broken hash links
   *     that it has found are reported, followed by the problems found when the journal was opened
   * @return the exit code: 3 if the journal is damaged, 4 if it lacks events, and otherwise 0
   */
  public int reportProblems(ContinuityCheck read, Consumer<String> say) {

    read.faults().forEach(say);
    findings.stream().map(Finding::sentence).forEach(say);
    reportIfIncomplete(say);
    if (isDamaged() || !read.faults().isEmpty()) {
      return ExitCode.NO;
    }
    return lacking.isPresent() ? ExitCode.CANNOT_TELL : ExitCode.DONE;
  }

  void reportIfIncomplete(Consumer<String> say) {
    lacking.ifPresent(line -> say.accept("incomplete: " + line));
  }

  /** Combines two exit codes. What is known to be wrong counts more than what is unknown. */
  public static int worseExitCode(int one, int other) {
    return one == ExitCode.NO || other == ExitCode.NO ? ExitCode.NO : Math.max(one, other);
  }

  /**
   * Opens the journal at {@code location}, which is a node's URL, an export file or a home
   * directory.
   */
  public static Journal of(String location, CommandContext context) throws IOException {
    if (location.startsWith("http://") || location.startsWith("https://")) {
      return ofNode(NodeHttpClient.at(URI.create(location)));
    }
    Path path = Path.of(location);
    return Files.isRegularFile(path)
        ? ofExport(path)
        : HomeJournal.openPossiblyIncomplete(path, context);
  }

  /** Opens the journal of a running node through its public port. */
  public static Journal ofNode(NodeHttpClient node) {
    return new Journal(
            RemoteRecords.of(node, /* isAdminPort= */ false), List.of(), Optional.empty(), true)
        .withNames(() -> NameLookup.fetchFromNode(node));
  }

  /** Opens a file written by {@code adn journal export} or {@code adn debug dump}. */
  public static Journal ofExport(Path file) throws IOException {
    Optional<DumpedJournal> dump = DumpedJournal.open(file);
    if (dump.isPresent()) {
      return dump.get().toJournal();
    }
    ExportFile export = ExportFile.open(file, toUtf8(file));
    if (export.streams().isEmpty() && !export.findings().isEmpty()) {
      throw OperatorError.usage(
          file + " has no line of a journal. Give the output of 'adn journal export'.");
    }
    return new Journal(export, export.findings(), Optional.empty(), false);
  }

  /** An export is read by byte offsets, so one that Windows has saved as UTF-16 needs a copy. */
  private static Path toUtf8(Path file) throws IOException {
    if (!Files.isRegularFile(file) || !UserText.isUtf16(file)) {
      return file;
    }
    Path copy = ScratchFolder.createUntilExit().path().resolve("export.jsonl");
    try (InputStream in = Files.newInputStream(file);
        Writer out = Files.newBufferedWriter(copy)) {
      UserText.open(in).transferTo(out);
    }
    return copy;
  }

  /**
   * Opens the whole journal of a home, for a command that acts on it. Commands that only show a
   * journal use {@link HomeJournal#openPossiblyIncomplete}.
   *
   * @throws OperatorError with exit code 5 if the running node does not answer
   */
  public static Journal ofHome(Path directory, CommandContext context) throws IOException {
    return HomeJournal.openCompleteOrFail(directory, context);
  }
}
