package org.alphadelta.cli.journal;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.alphadelta.cli.AdminAccess;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.KnownNames;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.cli.SharedRecords;
import org.alphadelta.client.NodeHttpClient;
import org.alphadelta.cluster.DatabaseRecords;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.inspect.read.AnchorFindings;
import org.alphadelta.inspect.read.ExportFile;
import org.alphadelta.inspect.read.Finding;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoppedJournal;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.inspect.read.VerificationReport;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;

/**
 * A journal that a command has opened for reading.
 *
 * @param findings problems found in the journal's files, or in the separate anchor file that holds
 *     the newest record hashes
 * @param home the node directory that stores the journal; empty for an export, a remote node or a
 *     database
 * @param running whether the records come from a running node or a database
 * @param names the validators' names, as the journal's source claims them
 */
public record Journal(
    RecordSource source,
    List<Finding> findings,
    Optional<HomeLayout> home,
    boolean running,
    Supplier<ValidatorNames> names) {
  public Journal {
    findings = List.copyOf(findings);
  }

  Journal(RecordSource source, List<Finding> findings, Optional<HomeLayout> home, boolean running) {
    this(source, findings, home, running, () -> ValidatorNames.NONE);
  }

  /** Returns a copy with these names, which are looked up when they are first needed. */
  Journal named(Supplier<ValidatorNames> lookup) {
    return new Journal(source, findings, home, running, Suppliers.memoize(lookup::get));
  }

  /**
   * Returns whether any journal records are missing, are damaged, or were written by another node.
   */
  boolean isDamaged() {
    return new VerificationReport(0, 0, findings).verdict() == VerificationReport.Verdict.WRONG;
  }

  /**
   * Returns a stream's events of one type, oldest first. Fails with exit code 4 if a record is
   * lost.
   */
  public <E> List<E> events(String stream, Class<E> type, EventCodecs codecs) {
    List<E> events = new ArrayList<>();
    Timeline.of(source, List.of(stream))
        .forEachRemaining(
            item -> {
              JournalRecord record =
                  item.readable()
                      .orElseThrow(
                          () ->
                              OperatorError.cannotTell(
                                  "Event "
                                      + item.sentence(codecs)
                                      + ". Run 'adn journal verify'."));
              if (codecs.read(record) instanceof EventReading.Known known
                  && type.isInstance(known.event())) {
                events.add(type.cast(known.event()));
              }
            });
    return events;
  }

  /** Returns the records that {@code --machine} selects. Fails if that machine has none. */
  RecordSource recordsOf(Optional<String> machine) {
    machine.ifPresent(
        name -> EventFilterOptions.require(this, Streams.ofMachine(Streams.NODE, name)));
    return machine.map(source::ofMachine).orElse(source);
  }

  /** Returns a copy that shows reading progress on the terminal. */
  Journal counted(ProgressLine line) {
    return through(ReadingProgress.of(source, line));
  }

  /**
   * Returns a copy of this journal that reads its records from {@code view}, such as a wrapper that
   * checks each record or shows progress.
   */
  Journal through(RecordSource view) {
    return new Journal(view, findings, home, running, names);
  }

  /**
   * Reports the journal's condition by passing messages to {@code say}.
   *
   * @param read the record source that the command used; the missing records and broken hash links
   *     that it has found are reported, followed by the problems found when the journal was opened
   * @return whether the journal is damaged
   */
  boolean report(ContinuityCheck read, Consumer<String> say) {

    read.faults().forEach(say);
    findings.stream().map(Finding::sentence).forEach(say);
    return isDamaged() || !read.faults().isEmpty();
  }

  /**
   * Opens the journal at {@code location}, which is a node's URL, an export file or a home
   * directory.
   */
  static Journal of(String location, CliContext context) throws IOException {
    if (location.startsWith("http://") || location.startsWith("https://")) {
      return ofNode(NodeHttpClient.at(URI.create(location)));
    }
    Path path = Path.of(location);
    return Files.isRegularFile(path) ? ofExport(path) : ofHome(path, context);
  }

  /** Opens the journal of a running node through its public port. */
  public static Journal ofNode(NodeHttpClient node) {
    return new Journal(
            RemoteRecords.of(node, /* isAdminPort= */ false), List.of(), Optional.empty(), true)
        .named(() -> KnownNames.reported(node));
  }

  /** Opens a file written by {@code adn journal export} or {@code adn debug dump}. */
  static Journal ofExport(Path file) throws IOException {
    Optional<DumpedJournal> dump = DumpedJournal.open(file);
    if (dump.isPresent()) {
      return dump.get().journal();
    }
    ExportFile export = ExportFile.open(file);
    return new Journal(export, export.findings(), Optional.empty(), false);
  }

  /**
   * Opens the journal of the node whose home is {@code directory}. A stopped node's journal is read
   * from its files, and a running node's through its admin port. If the validator runs on several
   * machines, the journal is read from their shared database.
   */
  public static Journal ofHome(Path directory, CliContext context) throws IOException {
    if (AdminAccess.isGuest(directory, context.shell())) {
      return ofNode(AdminAccess.publicPort(directory, context.shell()));
    }
    HomeLayout home = existing(directory);
    return open(home, context).named(() -> KnownNames.stored(home));
  }

  /** For a reader of the journal, damage is a verdict and no safety stop. */
  private static HomeLayout existing(Path directory) {
    try {
      return HomeFiles.existing(directory);
    } catch (StoreDamage format) {
      throw new OperatorError(
          ExitCode.NO, format.getMessage() + ". See docs/reference/formats.md.");
    }
  }

  private static Journal open(HomeLayout home, CliContext context) throws IOException {
    Optional<NodeConfig> config = SharedRecords.shared(home, context);
    if (config.isPresent()) {
      AnchorFindings.Comparison anchor =
          SharedRecords.readSigning(home, context, AnchorFindings::begin);
      RecordSource source = DatabaseRecords.journal(config.get());
      return new Journal(source, anchor.with(source), Optional.empty(), true);
    }
    return switch (StoppedJournal.read(home)) {
      case StoppedJournal.Read(StoppedJournal journal) ->
          new Journal(journal.source(), journal.findings(home), Optional.of(home), false);
      case StoppedJournal.InUse inUse -> ofRunning(home, context);
      case StoppedJournal.Missing missing -> ofNothing(home, missing);
    };
  }

  /**
   * Opens a running node's journal through the admin port. The journal is checked against the
   * anchor file, which holds the newest record hashes. That file is read first, so that it cannot
   * name records that are newer than those read.
   */
  private static Journal ofRunning(HomeLayout home, CliContext context) throws IOException {
    AnchorFindings.Comparison anchor = AnchorFindings.begin(home);
    RecordSource source =
        RemoteRecords.of(AdminAccess.node(home.root(), context.shell()), /* isAdminPort= */ true);
    return new Journal(source, anchor.with(source), Optional.of(home), true);
  }

  /**
   * Returns an empty journal for a node directory that has no journal files. The anchor file in
   * {@code signing/} keeps the newest record hashes outside the journal. If it shows that records
   * once existed, the journal was lost and is reported as damaged.
   */
  private static Journal ofNothing(HomeLayout home, StoppedJournal.Missing missing) {
    RecordSource nothing = RecordSource.of(List.of());
    Journal journal =
        new Journal(nothing, AnchorFindings.begin(home).with(nothing), Optional.of(home), false);
    if (!journal.isDamaged()) {
      throw OperatorError.of(ExitCode.CANNOT_TELL, missing);
    }
    return journal;
  }
}
