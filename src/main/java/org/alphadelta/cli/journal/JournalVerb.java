package org.alphadelta.cli.journal;

import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.inspect.explain.Story;
import org.alphadelta.operator.forensics.ContinuityCheck;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Mixin;

/**
 * Base class of the commands that read a journal from a node directory, a running node or an export
 * file.
 *
 * <p>After the command has run, any damage to the journal is reported and the exit code becomes 3.
 * Lacking events are reported likewise, with exit code 4.
 */
abstract class JournalVerb extends AdnCommand {
  @Mixin private final JournalReader reader = new JournalReader();

  private Optional<EventCodecs> codecs = Optional.empty();
  private Supplier<ValidatorNames> names = () -> ValidatorNames.NONE;

  /** Prints the command's result, and returns the exit code to use if the journal is undamaged. */
  protected abstract int runOnJournal(Journal journal) throws Exception;

  /**
   * Returns this build's event codecs, set up to print validator addresses for the journal's
   * network.
   */
  protected final EventCodecs codecs() {
    return codecs.orElseThrow();
  }

  protected final Optional<HomeLayout> home() {
    return reader.home();
  }

  @Override
  protected final ValidatorNames validatorNames() {
    return names.get();
  }

  @Override
  protected final int run() throws Exception {
    Journal journal = reader.read(context());
    names = journal.names();
    codecs = Optional.of(Story.codecsWithNetworks(context().codecs(), journal.source()));

    ContinuityCheck read = new ContinuityCheck(journal.source());
    int exitCode;
    int ofJournal;
    try {
      exitCode = runOnJournal(journal.withSource(read).withProgress(progress()));
    } finally {
      // Report damage even if the command failed, because it may explain a missing event.
      progress().erase();
      ofJournal = journal.reportProblems(read, this::printNote);
    }
    return Journal.worseExitCode(ofJournal, exitCode);
  }
}
