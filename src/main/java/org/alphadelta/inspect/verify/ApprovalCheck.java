package org.alphadelta.inspect.verify;

import java.util.function.Consumer;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.governance.RatifierEvent.ProposalApproved;
import org.alphadelta.inspect.read.RecordedGovernance;
import org.alphadelta.journal.JournalRecord;

/**
 * Checks that every approval of a proposal in the journal (stream {@code ratifier}) is justified by
 * the votes that the journal recorded (stream {@code governor}).
 */
final class ApprovalCheck implements SemanticCheck {
  private final RecordedGovernance governance = new RecordedGovernance();
  private final boolean hasHome;

  /**
   * A node can stop between its writes to the two streams. {@code hasHome} says whether the blocks
   * of a home then confirm the approval instead.
   */
  ApprovalCheck(boolean hasHome) {
    this.hasHome = hasHome;
  }

  @Override
  public void see(JournalRecord record, Canonical event, Consumer<String> wrong) {
    governance.see(record, event);
  }

  @Override
  public void end(Objections objections) {
    for (RecordedGovernance.Told<ProposalApproved> approval : governance.approvals()) {
      if (governance.isComplete(approval.event().proposal())) {
        governance.against(approval).forEach(o -> objections.wrong(o.event(), o.what()));
      } else if (hasHome) {
        objections.unchecked(
            approval.at(), "stream governor ends before the votes that justify this approval");
      } else {
        objections.unknown(
            approval.at(),
            "the approval cannot be checked, because stream governor lacks the proposal "
                + "or its final status");
      }
    }
  }
}
