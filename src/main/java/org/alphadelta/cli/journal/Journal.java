package org.alphadelta.cli.journal;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.cli.SharedRecords;
import org.alphadelta.cli.client.AdminFile;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cluster.DatabaseRecords;
import org.alphadelta.config.Home;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.AnchorFindings;
import org.alphadelta.inspect.read.ExportFile;
import org.alphadelta.inspect.read.Finding;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoppedJournal;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.inspect.read.VerificationReport;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.StreamPruned;
import org.alphadelta.store.disk.HomeLayout;

/**
 * A journal to look at: its records, what is wrong with the files that hold them or with their
 * anchor, and the home that they were read for, in which a node may run.
 */
record Journal(RecordSource source, List<Finding> findings, Optional<Home> home, boolean running) {
  Journal {
    findings = List.copyOf(findings);
  }

  /** Whether records are missing or are not this node's. */
  boolean isDamaged() {
    return new VerificationReport(0, 0, findings).verdict() == VerificationReport.Verdict.WRONG;
  }

  /** What an operator deleted of it, a line for each stream. */
  List<String> deletions(EventCodecs codecs) {
    List<String> lines = new ArrayList<>();
    for (String stream : source.streams()) {
      source.read(
          stream,
          1,
          entry -> {
            if (entry instanceof StoredEntry.Recorded(long sequence, JournalRecord first)
                && StreamPruned.of(first).isPresent()) {
              lines.add(first.id() + ": " + codecs.sentence(first));
            }
            return false;
          });
    }
    return lines;
  }

  /** The same; a person at a terminal sees how far a command has read. */
  Journal counted(ProgressLine line) {
    return through(ProgressRecords.of(source, line));
  }

  /** The same, read through a view of its source. */
  Journal through(RecordSource view) {
    return new Journal(view, findings, home, running);
  }

  /**
   * Says what is deleted or wrong, after {@code read} was read; returns whether anything is wrong.
   */
  boolean report(CheckedRecords read, List<String> deletions, Consumer<String> say) {
    deletions.forEach(say);
    read.faults().forEach(say);
    findings.stream().map(Finding::sentence).forEach(say);
    return isDamaged() || !read.faults().isEmpty();
  }

  /** A home, an exported file or the public port of a node, by the form of the text. */
  static Journal of(String place, CliContext context) throws IOException {
    if (place.startsWith("http://") || place.startsWith("https://")) {
      return ofNode(NodeHttpClient.at(URI.create(place)));
    }
    Path path = Path.of(place);
    return Files.isRegularFile(path) ? ofExport(path) : ofHome(path, context);
  }

  /** A running node's, through its public port. */
  static Journal ofNode(NodeHttpClient node) {
    return new Journal(RemoteRecords.ofPublicPort(node), List.of(), Optional.empty(), true);
  }

  /** What {@code adn journal export} wrote. */
  static Journal ofExport(Path file) throws IOException {
    ExportFile export = ExportFile.open(file);
    return new Journal(export, export.findings(), Optional.empty(), false);
  }

  /**
   * From a stopped node's files, through the admin port of a running one, or from the database of a
   * validator with several machines.
   */
  static Journal ofHome(Path directory, CliContext context) throws IOException {
    Home home = HomeFiles.existing(directory);
    Optional<NodeConfig> config = SharedRecords.shared(home, context);
    if (config.isPresent()) {
      AnchorFindings.Comparison anchor = SharedRecords.look(home, context, AnchorFindings::begin);
      RecordSource source = DatabaseRecords.journal(config.get());
      return new Journal(source, anchor.with(source), Optional.empty(), true);
    }
    HomeLayout layout = HomeFiles.layout(home);
    return switch (StoppedJournal.read(layout)) {
      case StoppedJournal.Read(StoppedJournal journal) ->
          new Journal(journal.source(), journal.findings(layout), Optional.of(home), false);
      case StoppedJournal.InUse inUse -> ofRunning(home, layout);
      case StoppedJournal.Missing missing -> ofNothing(home, layout, missing);
    };
  }

  /** The anchor first, because the journal goes on meanwhile. */
  private static Journal ofRunning(Home home, HomeLayout layout) throws IOException {
    AnchorFindings.Comparison anchor = AnchorFindings.begin(layout);
    RecordSource source = RemoteRecords.ofAdminPort(AdminFile.node(home));
    return new Journal(source, anchor.with(source), Optional.of(home), true);
  }

  /** A home without a journal whose anchor names records has lost it. */
  private static Journal ofNothing(Home home, HomeLayout layout, StoppedJournal.Missing missing) {
    RecordSource nothing = RecordSource.of(List.of());
    Journal journal =
        new Journal(nothing, AnchorFindings.begin(layout).with(nothing), Optional.of(home), false);
    if (!journal.isDamaged()) {
      throw OperatorError.of(ExitCode.CANNOT_TELL, missing);
    }
    return journal;
  }
}
