package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.ledger.GovernanceSnapshots;

/**
 * Reports a chain pair's state to governance and to the upgrade actor. Reports are repeated, so a
 * receiver that was not ready, restarted or lost a message catches up later.
 */
final class PairReports {
  /** The number of polls after which the state of an idle chain is sent to governance again. */
  static final int REPEAT_POLLS = 5;

  private final GenesisPairId pair;
  private final PairLinks links;
  private final ActorRef<Submission> submissions;
  private int polls;

  /**
   * Creates the reporter. {@code submissions} receives the transactions that governance wants this
   * validator to sign.
   */
  PairReports(GenesisPairId pair, PairLinks links, ActorRef<Submission> submissions) {
    this.pair = pair;
    this.links = links;
    this.submissions = submissions;
  }

  /** Reports a newly executed Alpha block. */
  void alphaAdvanced(ChainLedger.View alpha) {
    polls = 0;
    links
        .governance()
        .accept(GovernanceSnapshots.of(pair, alpha.head(), alpha.store()), submissions);
  }

  /** Counts a poll, and repeats the last report if Alpha has been idle for several polls. */
  void alphaPolled(ChainLedger.View alpha) {
    polls++;
    if (polls >= REPEAT_POLLS) {
      alphaAdvanced(alpha);
    }
  }

  /**
   * Reports a chain's head to the upgrade actor. If this validator has left the chain pair ({@code
   * closed}), it also reports the source committee's last Delta block.
   */
  void progress(ChainKind kind, ChainLedger.View view, boolean closed) {
    tell(new UpgradeProtocol.ChainAdvanced(pair, kind, view.height(), view.headHash()));
    if (closed && kind == ChainKind.DELTA) {
      // A chain that started from a snapshot may already be past the closing block.
      long last = view.head().split().orElse(view.height());
      tell(new UpgradeProtocol.DeltaClosed(pair, last, view.hash(last).orElseThrow()));
    }
  }

  /** Reports how far the local clock is ahead of another validator's clock. */
  void clock(long aheadMillis) {
    tell(new UpgradeProtocol.ClockCompared(pair, aheadMillis));
  }

  private void tell(UpgradeProtocol.Command command) {
    links.upgrade().ifPresent(upgrade -> upgrade.tell(command));
  }
}
