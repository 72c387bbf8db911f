package org.alphadelta.actor.chain;

import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.governance.Approval;
import org.alphadelta.governance.GovernanceState;
import org.alphadelta.governance.Proposal;
import org.alphadelta.ledger.ChainHead;

/** Decides from Alpha's state what {@link AccountStager} does with its copies of the accounts. */
sealed interface StagingPlan {
  /**
   * How many Alpha blocks after the split the copies are kept. A node that still follows the source
   * chains by then is not about to open the target chains.
   */
  long KEPT_BLOCKS = 1_000;

  /** An upgrade that inherits the accounts is expected at this Alpha height. */
  record Copy(long activation) implements StagingPlan {
    /**
     * Returns whether a copy that was last complete at Alpha height {@code copied} should be
     * updated. It is updated halfway to the activation, so a long vote costs few updates, and the
     * last update is one block before the activation.
     */
    boolean isDue(long copied, long height) {
      return height - copied >= activation - height;
    }
  }

  /** The upgrade has happened, and the target chains may still take the copies. */
  record Keep() implements StagingPlan {}

  /** No copy is needed. */
  record Discard() implements StagingPlan {}

  /**
   * Returns the plan after an Alpha block. A proposal counts only if this validator has voted Yes,
   * or if it has all the votes that it needs, so that one member cannot make other nodes work.
   *
   * @param self this node's key in the next committee, or empty if it has none there
   */
  static StagingPlan after(ChainHead alpha, Optional<PublicKey> self) {
    GovernanceState state = alpha.state().governance();
    if (alpha.split().isPresent()) {
      boolean mayLeave =
          self.filter(alpha.committee()::contains).isEmpty()
              && alpha.height() - alpha.split().getAsLong() < KEPT_BLOCKS;
      return mayLeave && state.approved().filter(StagingPlan::inherits).isPresent()
          ? new Keep()
          : new Discard();
    }
    return state.open().stream()
        .filter(StagingPlan::inherits)
        .filter(proposal -> isWanted(Approval.evaluate(proposal, state, alpha.committee()), self))
        .map(proposal -> proposal.terms().activationHeight())
        .min(Long::compare)
        .<StagingPlan>map(Copy::new)
        .orElseGet(Discard::new);
  }

  private static boolean inherits(Proposal proposal) {
    return proposal.terms().alphaHeader().inherits();
  }

  private static boolean isWanted(Approval approval, Optional<PublicKey> self) {
    return approval.approved() || self.filter(approval.yes()::contains).isPresent();
  }
}
