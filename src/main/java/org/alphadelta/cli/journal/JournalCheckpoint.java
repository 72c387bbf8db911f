package org.alphadelta.cli.journal;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.verify.JournalStreamCheckpoint;
import org.alphadelta.journal.inspect.verify.SignedNote;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;

/**
 * {@code adn journal checkpoint}: prints a signed hash of each journal stream. The operator can use
 * the output later to prove that the journal was not rewritten.
 */
@Command(
    name = "checkpoint",
    description =
        "Print a checkpoint: a hash of each event stream in the journal, signed with the "
            + "node's key (format: c2sp.org/tlog-checkpoint). The verifier key goes to stderr. Store both on another "
            + "machine to prove later that the journal was not rewritten.",
    footer = {
      "  adn journal checkpoint --home node1",
      "  adn journal verify --home node1 --checkpoint node1.checkpoint"
    })
final class JournalCheckpoint extends JournalVerb {

  @Override
  protected int runOnJournal(Journal journal)
      throws IOException, ConfigException, KeyFileException {
    HomeLayout home =
        home()
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        "Give --home. The checkpoint is signed with the node key in that home."));
    if (journal.isDamaged()) {
      return ExitCode.NO; // never sign a checkpoint of a damaged journal
    }
    if (journal.lacking().isPresent()) {
      throw OperatorError.cannotTell("No checkpoint is signed, because the journal is incomplete.");
    }
    KeyPair key = HomeFiles.readNodeKey(HomeFiles.loadConfig(home, context()));
    // The first origin names the key. Streams come and go, but the stream "node" always stays.
    // Its first record also covers the streams from before a handover.
    List<JournalStreamCheckpoint> all =
        JournalStreamCheckpoint.of(
                journal.source(), Streams.withoutEarlier(journal.source().streams()))
            .stream()
            .sorted(Comparator.comparing(one -> !one.stream().equals(Streams.NODE)))
            .toList();
    if (all.isEmpty()) {
      throw OperatorError.no("The journal has no records yet. Start the node first.");
    }
    String note = JournalStreamCheckpoint.sign(all, key).toString();
    String verifierKey = SignedNote.formatVerifierKey(all.getFirst().origin(), key.publicKey());
    record Report(
        PublicKey nodeKey,
        String verifierKey,
        String note,
        List<JournalStreamCheckpoint> checkpoints) {}
    print(note.lines().toList(), new Report(key.publicKey(), verifierKey, note, all));
    if (format() == OutputFormat.TEXT) {
      printNote("verifier key: " + verifierKey);
    }
    return ExitCode.DONE;
  }
}
