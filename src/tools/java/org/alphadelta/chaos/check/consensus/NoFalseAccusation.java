package org.alphadelta.chaos.check.consensus;

import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Signatures;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.protocol.consensus.message.Evidence;

/** Checks the evidence that honest nodes record, and the peers that they disconnect. */
public final class NoFalseAccusation extends NamedProperty.GapTolerant {
  public NoFalseAccusation() {
    super(
        "no-false-accusation",
        "No honest node records evidence against an honest validator, or evidence that proves nothing. In the engine simulator, and with two releases, no honest node disconnects an honest peer either, unless messages are corrupted.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.EvidenceRecorded recorded when run.isHonest(recorded.node()) -> {
        findings.checked();
        checkEvidence(recorded, run, findings);
      }
      case Event.PeerDisconnected(String node, String peer, String reason)
          when (run.isEngineOnly() || !run.scenario().deployment().releases().isEmpty())
              && run.isHonest(node) -> {
        findings.checked();
        if (run.isHonest(peer)
            && run.scenario().faults().stream().noneMatch(f -> f.does().equals("corrupt"))) {
          findings.violation(
              node
                  + " disconnected the honest node "
                  + peer
                  + ": "
                  + FindingPhrases.withoutFinalPeriod(reason)
                  + ".",
              node,
              peer);
        }
      }
      default -> {}
    }
  }

  private static void checkEvidence(
      Event.EvidenceRecorded recorded, RunFacts run, PropertyFindings findings) {
    Evidence evidence = recorded.evidence();
    boolean honest =
        run.isHonest(evidence.offender())
            && !Signatures.containedIn(evidence).stream().allMatch(run::isSignedWithStolenKey);
    if (honest || !evidence.verify(run.chain(recorded.chain()).id(), run.verifier())) {
      String accused = run.nameOf(evidence.offender());
      String what = honest ? "evidence against the honest validator" : "invalid evidence against";
      String where = FindingPhrases.describeHeight(recorded.chain(), evidence.height());
      String sentence = "%s recorded %s %s at %s.".formatted(recorded.node(), what, accused, where);
      findings.violation(
          recorded.chain(),
          evidence.height(),
          sentence,
          run.evidence().describeAccusation(recorded),
          recorded.node(),
          accused);
    }
  }
}
