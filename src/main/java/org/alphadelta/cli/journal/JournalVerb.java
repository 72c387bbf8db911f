package org.alphadelta.cli.journal;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.config.Home;
import org.alphadelta.core.ExitCode;
import org.alphadelta.inspect.explain.Story;
import org.alphadelta.journal.EventCodecs;
import picocli.CommandLine.Mixin;

/**
 * Base of the commands that look at a journal: each gets its records, wherever they come from.
 * Afterwards it says what is wrong with the files that hold them; then the exit code is 3.
 */
abstract class JournalVerb extends AdnCommand {
  @Mixin private final JournalReader reader = new JournalReader();

  private final CliContext context;
  private EventCodecs codecs;

  JournalVerb(CliContext context) {
    super(context.shell());
    this.context = context;
    this.codecs = context.codecs();
  }

  /** Prints what was asked for; returns the exit code for an undamaged journal. */
  protected abstract int show(Journal journal) throws IOException;

  /** The codecs of this build, whose sentences name validators as on the journal's network. */
  protected final EventCodecs codecs() {
    return codecs;
  }

  protected final Optional<Home> home() {
    return reader.home();
  }

  /** The journal as it is now. */
  protected final Journal journal() throws IOException {
    return reader.read(context);
  }

  @Override
  protected final int run() throws IOException {
    Journal journal = journal();
    codecs = Story.named(codecs, journal.source());
    List<String> deletions = journal.deletions(codecs);
    CheckedRecords read = new CheckedRecords(journal.source());
    int exitCode;
    boolean isWrong;
    try {
      exitCode = show(journal.through(read).counted(progress()));
    } finally {
      // Also when an event was not found: a damage may be why.
      progress().erase();
      isWrong = journal.report(read, deletions, shell()::say);
    }
    return isWrong ? ExitCode.NO : exitCode;
  }
}
