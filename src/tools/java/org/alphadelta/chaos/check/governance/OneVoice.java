package org.alphadelta.chaos.check.governance;

import java.util.HashMap;
import java.util.Map;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Compares what the operator of a cluster was told with the votes and attestations that any of its
 * machines has sent. It reads gossip too, because a chain would refuse the second vote.
 */
public final class OneVoice extends NamedProperty {
  private record Subject(String validator, Hash proposal) {}

  private record Generation(String validator, NetworkId network, int number) {}

  /** What is known of one validator's votes on one upgrade. */
  private static final class Votes {
    boolean hasYes;

    /** Whether a No was cast, and the operator has typed no Yes since. */
    boolean noStands;

    long firstYesSequence = Long.MAX_VALUE;
    long lastNoSequence = -1;
  }

  private final Map<Subject, Votes> votes = new HashMap<>();
  private final Map<Generation, GenesisPairId> attested = new HashMap<>();

  public OneVoice() {
    super(
        "one-voice",
        "The machines of a cluster decide as one: no No follows a Yes, no earlier Yes overrides a No, and they attest one genesis for each generation.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.VoteTyped typed) {
      onTyped(typed, findings);
    } else if (event instanceof Event.MessageSent(long id, Transmission sent)
        && run.isHonest(sent.from())) {
      switch (sent.message()) {
        case PeerMessage.TransactionGossip gossip ->
            gossip.transactions().forEach(one -> onSigned(one.transaction(), run, findings));
        case GenesisMessage.Attestations some ->
            some.attestations().forEach(one -> onAttested(one.attestation(), run, findings));
        default -> {}
      }
    }
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    block.copy().block().transactions().forEach(one -> onSigned(one.transaction(), run, findings));
  }

  private void onTyped(Event.VoteTyped typed, PropertyFindings findings) {
    Votes own = votesOn(typed.node(), typed.proposal());
    findings.checked();
    if (typed.agrees()) {
      own.noStands = false;
      own.hasYes |= typed.isCast();
    } else if (typed.isCast()) {
      own.noStands = true;
      if (own.hasYes) {
        findings.violation(
            "%s accepted a No on %s after its Yes."
                .formatted(typed.node(), typed.proposal().brief()),
            typed.node());
      }
    }
  }

  private void onSigned(Transaction sent, RunFacts run, PropertyFindings findings) {
    if (!(sent.payload() instanceof Payload.CastVote(Hash proposal, Ballot ballot))
        || !run.scenario().hasSiblings(run.nameOf(sent.sender()))) {
      return;
    }
    String node = run.nameOf(sent.sender());
    Votes own = votesOn(node, proposal);
    findings.checked();
    if (ballot == Ballot.YES) {
      own.hasYes = true;
      own.firstYesSequence = Math.min(own.firstYesSequence, sent.sequence());
    } else {
      own.lastNoSequence = Math.max(own.lastNoSequence, sent.sequence());
    }
    if (own.hasYes && own.noStands) {
      findings.violation(
          "%s signed a Yes on %s, although its operator's last vote was a No."
              .formatted(node, proposal.brief()),
          node);
    } else if (own.lastNoSequence > own.firstYesSequence) {
      findings.violation(
          "%s signed a No on %s after its Yes.".formatted(node, proposal.brief()), node);
    }
  }

  private Votes votesOn(String node, Hash proposal) {
    return votes.computeIfAbsent(new Subject(node, proposal), first -> new Votes());
  }

  private void onAttested(Attestation attestation, RunFacts run, PropertyFindings findings) {
    String node = run.nameOf(attestation.governor());
    GenesisPairId pair = attestation.pair();
    if (run.scenario().hasSiblings(node)) {
      findings.checked();
      if (!attested
          .computeIfAbsent(new Generation(node, pair.network(), pair.generation()), first -> pair)
          .equals(pair)) {
        findings.violation(
            "%s attested a second genesis for %s/%s."
                .formatted(node, pair.network(), pair.generation()),
            node);
      }
    }
  }
}
