package org.alphadelta.inspect.verify;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.Evidence;
import org.alphadelta.consensus.message.Offence;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.JournalRecord;

/**
 * Checks the evidence of misbehavior that a journal has recorded. Each entry must hold either two
 * conflicting consensus messages signed by one key, or a message signed after the key left the
 * committee. Each offence may appear only once.
 *
 * <p>Signatures can be verified only if the entry names its chain. Entries written by earlier
 * versions of adn do not name it.
 */
final class EvidenceCheck implements SemanticCheck {
  private final SignatureVerifier verifier;
  private final Set<String> seen = new TreeSet<>();

  EvidenceCheck(SignatureVerifier verifier) {
    this.verifier = verifier;
  }

  @Override
  public void see(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (event instanceof Offence(Optional<ChainId> chain, Evidence evidence)) {
      if (chain.filter(signedFor -> !evidence.proves(signedFor, verifier)).isPresent()) {
        wrong.accept("the evidence does not prove misbehaviour by " + evidence.offender());
      }
      switch (evidence) {
        case Evidence.DoubleVote e ->
            contradict(conflict(e.first().vote(), e.second().vote()), wrong);
        case Evidence.DoubleProposal e ->
            contradict(conflict(e.first().proposal(), e.second().proposal()), wrong);
        case Evidence.DepartedSignature e -> departed(e.height(), e.lastHeight(), wrong);
        case Evidence.DepartedProposal e -> departed(e.height(), e.lastHeight(), wrong);
      }
      if (!seen.add(record.stream() + " " + evidence.essence().hex())) {
        wrong.accept("the same evidence is recorded twice");
      }
    }
  }

  private static void contradict(boolean conflicts, Consumer<String> wrong) {
    if (!conflicts) {
      wrong.accept("the two messages in the evidence do not contradict each other");
    }
  }

  private static boolean conflict(Vote first, Vote second) {
    return first.type() == second.type()
        && first.height() == second.height()
        && first.round() == second.round()
        && first.validator().equals(second.validator())
        && !first.value().equals(second.value());
  }

  private static boolean conflict(BlockProposal first, BlockProposal second) {
    return first.height() == second.height()
        && first.round() == second.round()
        && first.proposer().equals(second.proposer())
        && !first.equals(second);
  }

  private static void departed(long height, long lastHeight, Consumer<String> wrong) {
    if (height <= lastHeight) {
      wrong.accept(
          "the evidence shows a signature at height "
              + height
              + ", where the key was still allowed to sign");
    }
  }
}
