package org.alphadelta.chaos.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.chaos.check.consensus.ConductRules;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.round.Proposers;

/**
 * Checks the safety of height 1 of one chain, for a test that drives consensus engines without
 * nodes, a genesis or a history. It applies the same rules as the {@link Checker}.
 */
public final class SingleHeightChecker {
  private static final Optional<String> HONEST_AUTHOR = Optional.of("its author");

  private final Committee committee;
  private final Set<PublicKey> honest;
  private final ObservedVotes votes;
  private final ConductRules conduct;
  private final List<String> violations = new ArrayList<>();
  private Optional<Hash> decided = Optional.empty();

  public SingleHeightChecker(
      ChainId chain,
      Committee committee,
      Set<PublicKey> honest,
      Proposers proposers,
      SignatureVerifier verifier) {
    this.committee = committee;
    this.honest = honest;
    this.votes = new ObservedVotes(ChainName.ALPHA, chain, verifier);
    this.conduct = new ConductRules(votes, proposers, true, key -> key);
  }

  /** Returns one sentence for each violation so far. */
  public List<String> violations() {
    return List.copyOf(violations);
  }

  /** Records a violation that only the test can see. */
  public void violation(String what) {
    violations.add(what);
  }

  /** Checks a message at the moment when the node of {@code sender} sends it. */
  public void sent(PublicKey sender, ConsensusMessage message) {
    List<Sighting> sightings = new ArrayList<>();
    for (OwnMessage signature : Signatures.primarySignaturesOf(message)) {
      boolean own = signature.author().equals(sender) && honest.contains(sender);
      votes
          .verifyAndRecord(signature, own ? HONEST_AUTHOR : Optional.empty(), 0)
          .ifPresent(sightings::add);
    }
    Signatures.attachedPolkaPrevotes(message)
        .forEach(
            vote -> votes.verifyAndRecord(vote, Optional.empty(), 0).ifPresent(sightings::add));
    if (honest.contains(sender)) {
      conduct
          .recordAndCheckMessage(sender, message)
          .ifPresent(what -> violation(sender.brief() + " sent " + what));
    }
    sightings.forEach(this::check);
  }

  private void check(Sighting sighting) {
    OwnMessage message = sighting.message();
    Consumer<String> wrong =
        why ->
            violation(
                "honest validator %s signed %s, but %s"
                    .formatted(message.author().brief(), message.position(), why));
    if (sighting.conflictsWith().isPresent() && honest.contains(message.author())) {
      wrong.accept("it has signed a conflicting message");
    }
    if (!sighting.valid()) {
      wrong.accept("the signature is invalid");
    } else if (sighting.shownBy().isPresent()) {
      conduct.recordAndCheckSignature(message, committee).forEach(wrong);
    }
  }

  public void delivered(PublicKey to, PublicKey from, ConsensusMessage message) {
    if (message instanceof ConsensusMessage.HeightAnswer answer && honest.contains(to)) {
      conduct.history(to).recordPeerHeightAnswer(from, answer.height());
    }
  }

  /** Checks the certificate of the block that an honest validator has stored. */
  public void stored(PublicKey validator, CommitCertificate certificate) {
    if (decided.filter(other -> !other.equals(certificate.value())).isPresent()) {
      violation(
          "conflicting blocks: " + decided.get().brief() + " and " + certificate.value().brief());
    }
    decided = Optional.of(certificate.value());
    votes
        .findDefect(certificate, committee)
        .ifPresent(why -> violation(validator.brief() + " stored an invalid block: " + why));
    conduct.history(validator).recordStoredHeight(certificate.height());
  }

  public void accused(Evidence evidence) {
    if (honest.contains(evidence.offender())) {
      violation("evidence against the honest validator " + evidence.offender().brief());
    }
  }
}
