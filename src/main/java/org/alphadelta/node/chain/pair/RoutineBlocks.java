package org.alphadelta.node.chain.pair;

import java.util.HashMap;
import java.util.Map;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * Recognizes the blocks that concern neither governance nor an upgrade. The validator's actors are
 * not woken for those. They learn the height from the reports that {@link ChainPair} repeats when
 * it polls.
 */
public final class RoutineBlocks {

  /**
   * This many blocks after any news are still reported, for actors that take one step for each
   * report.
   */
  static final int AFTERMATH_BLOCKS = 4;

  private record Seen(ChainHead head, long newsHeight) {}

  private final Map<ChainId, Seen> chains = new HashMap<>();

  /**
   * Takes a chain's newest head, and returns whether it is a routine block. A repeated head is not.
   */
  public boolean recordAndCheckRoutine(ChainHead head) {
    Seen last = chains.get(head.chain());
    if (last == null || concernsGovernanceOrUpgrade(last.head(), head)) {
      chains.put(head.chain(), new Seen(head, head.height()));
      return false;
    }
    chains.put(head.chain(), new Seen(head, last.newsHeight()));
    return head.height() > Math.max(last.head().height(), last.newsHeight() + AFTERMATH_BLOCKS);
  }

  private static boolean concernsGovernanceOrUpgrade(ChainHead before, ChainHead head) {
    return head.split().isPresent()
        || !head.committees().equals(before.committees())
        || (head.kind() == ChainKind.ALPHA && concernsGovernanceOrDeltaStart(before, head));
  }

  /** The height itself is news while a vote is open, and when it lets a swap start Delta. */
  private static boolean concernsGovernanceOrDeltaStart(ChainHead before, ChainHead head) {
    GovernanceState state = head.state().governance();
    long gate = head.origin().genesis().deltaMinAlphaBlocks();
    return (before.height() < gate && gate <= head.height())
        || !state.openProposals().isEmpty()
        || !state.changes().openChanges().isEmpty()
        || !state.equals(before.state().governance());
  }
}
