package org.alphadelta.operator.forensics;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.GrowingFiles;
import org.alphadelta.journal.inspect.read.JournalAnchorFindings;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoppedJournal;
import org.alphadelta.journal.inspect.read.StoredJournalAnchor;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.NameLookup;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Opens the journal of a home (docs/design.md#partial-journals). A stopped node's journal is read
 * from its files, and a running node's through its admin port. If the node fails, the files remain.
 */
public final class HomeJournal {
  /** How long a node may take to list its streams before its files are read instead. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** How long the archive's disk may take to answer before its events count as missing. */
  private static final Duration ARCHIVE_PATIENCE = Duration.ofSeconds(10);

  private HomeJournal() {}

  /** Returns the whole journal, or fails. */
  static Journal openCompleteOrFail(Path directory, CommandContext context) throws IOException {
    if (AdminAccess.hasOnlyTokenAccess(directory, context.shell())) {
      return openPossiblyIncomplete(directory, context);
    }
    HomeLayout home = requireHome(directory);
    return open(home, () -> openViaAdminPort(home, context, RemoteRecords.PATIENCE));
  }

  /** Returns the events that can be reached. {@link Journal#lacking} names the others. */
  public static Journal openPossiblyIncomplete(Path directory, CommandContext context)
      throws IOException {
    if (AdminAccess.hasOnlyTokenAccess(directory, context.shell())) {
      return Journal.ofNode(AdminAccess.discoverPublicClient(directory, context.shell()));
    }
    HomeLayout home = requireHome(directory);
    return open(home, () -> openViaAdminPortOrFiles(home, context));
  }

  /**
   * Returns the journal of each machine of a home's cluster, under the machine's name. Those of the
   * siblings are read through this home's node.
   */
  public static List<JournalSource> listMachines(Path directory, CommandContext context) {
    NodeConfig config;
    try {
      config = HomeFiles.loadConfig(requireHome(directory), context);
    } catch (ConfigException wrong) {
      throw OperatorErrors.of(wrong);
    }
    List<JournalSource> sources = new ArrayList<>();
    sources.add(
        new JournalSource(
            config.requireOwnMachine().name(),
            Optional.of(directory),
            () -> openPossiblyIncomplete(directory, context)));
    for (MachineAddress sibling : config.siblings()) {
      sources.add(
          new JournalSource(
              sibling.name(),
              Optional.empty(),
              () -> openSibling(config.home(), sibling.name(), context)));
    }
    return sources;
  }

  private static Journal openSibling(HomeLayout home, String machine, CommandContext context)
      throws IOException {
    if (AdminFile.readIfRunning(home).isEmpty()) {
      throw OperatorError.cannotTell(
          "Its events are missing, because this machine's node is not running. Start it, or ask another machine.");
    }
    RecordSource source =
        RemoteRecords.ofSibling(AdminAccess.adminClient(home.root(), context.shell()), machine);
    return new Journal(source, List.of(), Optional.empty(), true)
        .withNames(() -> NameLookup.readFromHome(home));
  }

  /** Like {@link #openPossiblyIncomplete}, but never asks the node, which may be stuck. */
  static Journal openWithoutNode(HomeLayout home) throws IOException {
    return open(home, () -> readFiles(home));
  }

  private static Journal open(HomeLayout home, JournalSource.Opener ifRunning) throws IOException {
    return openStoppedOr(home, ifRunning).withNames(() -> NameLookup.readFromHome(home));
  }

  /** For a reader of the journal, damage is a verdict and no safety stop. */
  private static HomeLayout requireHome(Path directory) {
    try {
      return HomeFiles.requireHome(directory);
    } catch (StoreDamage format) {
      throw new OperatorError(
          ExitCode.NO, format.getMessage() + ". See docs/reference/formats.md.");
    }
  }

  private static Journal openStoppedOr(HomeLayout home, JournalSource.Opener ifRunning)
      throws IOException {
    return switch (StoppedJournal.read(home)) {
      case StoppedJournal.Read(StoppedJournal journal) ->
          new Journal(
              withEarlier(journal.source(), home),
              journal.findFileAndAnchorProblems(home),
              Optional.of(home),
              false);
      case StoppedJournal.InUse inUse -> ifRunning.open();
      case StoppedJournal.Missing missing when isOnlyInArchive(home) ->
          openStoppedOr(home.archive(), () -> readFiles(home.archive()));
      case StoppedJournal.Missing missing -> emptyDamagedJournalOrThrow(home, missing);
    };
  }

  private static RecordSource withEarlier(RecordSource own, HomeLayout home) {
    return new JournalHistory(own, openEarlier(JournalHistory.readPreviousEnds(own), home));
  }

  private static RecordSource openEarlier(List<HashChain> ends, HomeLayout home) {
    Executor reader = Thread.ofPlatform().daemon().name("archive-reader")::start;
    return JournalHistory.openEarlier(ends, home.archive().journal(), reader, ARCHIVE_PATIENCE)
        .join();
  }

  /** Returns whether a handover has moved the journal, and mainnet has not begun the next one. */
  private static boolean isOnlyInArchive(HomeLayout home) {
    try {
      List<HashChain> ends =
          StoredJournalAnchor.read(home).map(JournalAnchor::before).orElse(List.of());
      return JournalHistory.hasEarlier(openEarlier(ends, home));
    } catch (StoreDamage | DiskFailure reportedAsFinding) {
      return false;
    }
  }

  /** The anchor is read first, so that it cannot name records that are newer than those read. */
  private static Journal openViaAdminPort(
      HomeLayout home, CommandContext context, Duration patience) throws IOException {
    JournalAnchorFindings.Comparison anchor = JournalAnchorFindings.readAnchorForComparison(home);
    RecordSource source =
        RemoteRecords.of(
                AdminAccess.adminClient(home.root(), context.shell()),
                /* isAdminPort= */ true,
                patience)
            .withFilesOf(home);
    return new Journal(source, anchor.compareWith(source), Optional.of(home), true);
  }

  private static Journal openViaAdminPortOrFiles(HomeLayout home, CommandContext context)
      throws IOException {
    try {
      return openViaAdminPort(home, context, PATIENCE);
    } catch (OperatorError failure) {
      // A refused token must not be bypassed.
      boolean isBroken =
          failure.exitCode() == ExitCode.UNREACHABLE
              || failure.exitCode() == ExitCode.FAILURE
              || failure.hasCode(JournalDamage.CODE);
      if (!isBroken || !hasFiles(home)) {
        throw failure;
      }
      return readFiles(home)
          .withIncompleteNote(
              "The node does not serve its journal, so its files were read. They lack what it has not yet recorded.");
    }
  }

  private static boolean hasFiles(HomeLayout home) {
    return !new ReadOnlyDisk().list(home.journal()).isEmpty();
  }

  /** Reads the files of a node that may be writing them. Its unfinished write is no finding. */
  private static Journal readFiles(HomeLayout home) {
    JournalAnchorFindings.Comparison anchor = JournalAnchorFindings.readAnchorForComparison(home);
    StoppedJournal files = StoppedJournal.of(home.journal());
    if (!files.damages().isEmpty()) {
      // A compaction may have deleted a file during the first reading.
      files = StoppedJournal.of(home.journal());
    }
    RecordSource source = new GrowingFiles(files.source());
    List<Finding> findings = new ArrayList<>(files.damages());
    findings.addAll(anchor.compareWith(source));
    return new Journal(withEarlier(source, home), findings, Optional.of(home), true);
  }

  /**
   * Returns an empty journal for a node directory that has no journal files. The anchor file in
   * {@code signing/} keeps the newest record hashes outside the journal. If it shows that records
   * once existed, the journal was lost and is reported as damaged.
   */
  private static Journal emptyDamagedJournalOrThrow(
      HomeLayout home, StoppedJournal.Missing missing) {
    RecordSource nothing = RecordSource.of(List.of());
    Journal journal =
        new Journal(
            nothing,
            JournalAnchorFindings.readAnchorForComparison(home).compareWith(nothing),
            Optional.of(home),
            false);
    if (!journal.isDamaged()) {
      throw OperatorError.of(ExitCode.CANNOT_TELL, missing);
    }
    return journal;
  }
}
