package org.alphadelta.journal.inspect.verify;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.GovernorEvent.StatusRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.TallyRecorded;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent.ProposalApproved;
import org.alphadelta.protocol.governance.governor.RatifierEvent.ProposalClosed;

/**
 * Checks the journal stream {@code ratifier}, which records the decision on each upgrade proposal.
 * A proposal may be decided only once, and a chain may approve only one proposal. A decision must
 * match the final status and the last tally in the stream {@code governor}, and the votes there
 * must justify an approval.
 */
final class RatifierCheck implements SemanticCheck {
  private final RecordedGovernance before;
  private final boolean hasHome;
  private final Set<Hash> upgraded = new TreeSet<>();
  private final List<BlockClaim> blocks = new ArrayList<>();

  /**
   * Creates the check.
   *
   * @param before must receive each event after this check
   * @param hasHome whether the blocks of a home confirm an approval if the node has stopped between
   *     its writes to the two streams
   */
  RatifierCheck(RecordedGovernance before, boolean hasHome) {
    this.before = before;
    this.hasHome = hasHome;
  }

  @Override
  public void checkEvent(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (!(event instanceof RatifierEvent decision)) {
      return;
    }
    blocks.add(
        new BlockClaim(
            record.id(), decision.chain(), ChainKind.ALPHA, decision.height(), decision.block()));
    if (before.factsOf(decision.proposal()).decision.isPresent()) {
      wrong.accept("a second decision is recorded for proposal " + decision.proposal());
    }
    switch (decision) {
      case ProposalApproved e -> {
        if (!upgraded.add(e.chain())) {
          wrong.accept("a second upgrade is approved for chain " + e.chain());
        }
        compareWithGovernorStream(e, ProposalStatus.APPROVED, wrong);
      }
      case ProposalClosed e -> {
        if (e.status() == ProposalStatus.OPEN || e.status() == ProposalStatus.APPROVED) {
          wrong.accept("the proposal was closed with the invalid status " + e.status());
        }
        boolean passed =
            e.decision().filter(d -> d.rules().stream().allMatch(Approval.Rule::ok)).isPresent();
        if (e.status() == ProposalStatus.REJECTED && passed) {
          wrong.accept("the proposal was rejected although it met every rule");
        }
        compareWithGovernorStream(e, e.status(), wrong);
      }
    }
  }

  private void compareWithGovernorStream(
      RatifierEvent decision, ProposalStatus status, Consumer<String> wrong) {
    ProposalFacts facts = before.factsOf(decision.proposal());
    if (facts.status.isEmpty()) {
      return;
    }
    StatusRecorded recorded = facts.status.get().event();
    if (recorded.status() != status || recorded.height() != decision.height()) {
      wrong.accept(
          lenientFormat(
              "the decision is %s at height %s, but stream governor records %s at %s",
              status, decision.height(), recorded.status(), recorded.height()));
    }
    BallotCount governors = facts.tally.map(TallyRecorded::governors).orElse(BallotCount.NONE);
    BallotCount publics = facts.tally.map(TallyRecorded::publics).orElse(BallotCount.NONE);
    if (!decision.governors().equals(governors) || !decision.publics().equals(publics)) {
      wrong.accept(
          lenientFormat(
              "the decision counts %s and %s, but the last tally in stream governor is %s and %s",
              decision.governors(), decision.publics(), governors, publics));
    }
  }

  @Override
  public void checkAfterLastEvent(Findings findings) {
    for (ProposalFacts facts : before.all()) {
      facts.approval().ifPresent(approval -> checkApproval(facts, approval, findings));
    }
  }

  private void checkApproval(
      ProposalFacts facts, RecordedEvent<ProposalApproved> approval, Findings findings) {
    if (facts.hasSubmissionAndApproval()) {
      facts.checkVotesJustifyApproval(approval, findings);
    } else if (hasHome) {
      findings.addUnchecked(
          approval.at(), "stream governor ends before the votes that justify this approval");
    } else {
      findings.addUnknown(
          approval.at(),
          "the approval cannot be checked, because stream governor lacks the proposal or its final status");
    }
  }

  @Override
  public List<BlockClaim> referencedBlocks() {
    return blocks;
  }
}
