package org.alphadelta.cli.journal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.Home;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.inspect.verify.Checkpoint;
import org.alphadelta.inspect.verify.SignedNote;
import picocli.CommandLine.Command;

/**
 * {@code adn journal checkpoint}: prints a signed hash of each journal stream. The operator can use
 * the output later to prove that the journal was not rewritten.
 */
@Command(
    name = "checkpoint",
    description =
        "Print a checkpoint: a hash of each event stream in the journal, signed with the "
            + "node's key (format: c2sp.org/tlog-checkpoint). Store the checkpoint on another "
            + "machine to prove later that the journal was not rewritten.",
    footer = {
      "  adn journal checkpoint --home node1",
      "  adn journal verify --home node1 --checkpoint node1.checkpoint"
    })
final class JournalCheckpoint extends JournalVerb {

  JournalCheckpoint(CliContext context) {
    super(context);
  }

  @Override
  protected int show(Journal journal) throws IOException, ConfigException, KeyFileException {
    Home home =
        home()
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        "Give --home. The checkpoint is signed with the node key in that home."));
    if (journal.isDamaged()) {
      return ExitCode.NO; // never sign a checkpoint of a damaged journal
    }
    KeyPair key = HomeFiles.nodeKey(HomeFiles.config(home, context));
    List<String> lines = new ArrayList<>();
    record Signed(String origin, long size, Hash root, String note) {}
    record Report(PublicKey nodeKey, List<Signed> checkpoints) {}
    List<Signed> checkpoints = new ArrayList<>();
    for (Checkpoint checkpoint : Checkpoint.of(journal.source())) {
      SignedNote note = SignedNote.sign(checkpoint.text(), checkpoint.origin(), key);
      note.toString().lines().forEach(lines::add);
      checkpoints.add(
          new Signed(checkpoint.origin(), checkpoint.size(), checkpoint.root(), note.toString()));
    }
    print(lines, new Report(key.publicKey(), checkpoints));
    return ExitCode.DONE;
  }
}
