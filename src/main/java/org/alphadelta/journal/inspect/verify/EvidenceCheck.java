package org.alphadelta.journal.inspect.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.Offence;

/**
 * Checks the signatures of the evidence that a journal has recorded. Each offence may appear only
 * once. That a key had left is only the journal's claim: anybody can attach it to an honest vote.
 */
final class EvidenceCheck implements SemanticCheck {
  private final SignatureVerifier verifier;
  private final Set<String> seen = new TreeSet<>();
  private final List<EventId> departures = new ArrayList<>();

  EvidenceCheck(SignatureVerifier verifier) {
    this.verifier = verifier;
  }

  @Override
  public void checkEvent(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (event instanceof Offence(ChainId chain, Evidence evidence)) {
      if (!evidence.verify(chain, verifier)) {
        wrong.accept("the evidence does not prove misbehaviour by " + evidence.offender());
      } else if (!evidence.isDoubleSigning()) {
        departures.add(record.id());
      }
      if (!seen.add(record.stream() + " " + evidence.deduplicationKey().hex())) {
        wrong.accept("the same evidence is recorded twice");
      }
    }
  }

  @Override
  public void checkAfterLastEvent(Findings findings) {
    departures.forEach(
        event ->
            findings.addUnchecked(
                event,
                "the signature is genuine, but only this journal says that the key had left; compare with your own node"));
  }
}
