package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.ledger.GovernanceSnapshots;

/**
 * What a pair tells governance and the upgrade. It owns that state, so it says it again and again:
 * whoever was not ready, has restarted or lost a message hears it later.
 */
final class PairReports {
  /** Governance hears of a chain that makes no blocks once in so many looks at agreement. */
  static final int REPEAT_LOOKS = 5;

  private final GenesisPairId pair;
  private final PairLinks links;
  private final ActorRef<Submission> submissions;
  private int looks;

  /** {@code submissions}: where governance sends what this validator has to sign. */
  PairReports(GenesisPairId pair, PairLinks links, ActorRef<Submission> submissions) {
    this.pair = pair;
    this.links = links;
    this.submissions = submissions;
  }

  /** A block of Alpha was executed. */
  void alphaAdvanced(ChainLedger.View alpha) {
    looks = 0;
    links
        .governance()
        .accept(GovernanceSnapshots.of(pair, alpha.head(), alpha.store()), submissions);
  }

  /** Agreement was looked at, and Alpha is where it was. */
  void alphaStands(ChainLedger.View alpha) {
    looks++;
    if (looks >= REPEAT_LOOKS) {
      alphaAdvanced(alpha);
    }
  }

  /** {@code closed}: this validator's part in the pair has ended, on Delta at the split. */
  void progress(ChainKind kind, ChainLedger.View view, boolean closed) {
    tell(new UpgradeProtocol.ChainAdvanced(pair, kind, view.height(), view.headHash()));
    if (closed && kind == ChainKind.DELTA) {
      // A chain that began with a snapshot may be further.
      long last = view.head().split().orElse(view.height());
      tell(new UpgradeProtocol.DeltaClosed(pair, last, view.hash(last).orElseThrow()));
    }
  }

  /** How far this machine's clock is ahead of another validator's. */
  void clock(long aheadMillis) {
    tell(new UpgradeProtocol.ClockCompared(pair, aheadMillis));
  }

  private void tell(UpgradeProtocol.Command command) {
    links.upgrade().ifPresent(upgrade -> upgrade.tell(command));
  }
}
