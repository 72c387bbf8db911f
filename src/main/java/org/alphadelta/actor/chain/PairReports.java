package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.peer.mesh.Peers;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.GovernanceSnapshots;

/**
 * Reports the state of Alpha and Delta to the governance actors and to the upgrade actor. Reports
 * are repeated, so a receiver catches up even if it was not ready, has restarted or has lost a
 * message.
 */
final class PairReports {
  /**
   * While Alpha produces no blocks, its state is sent to the governance actors again after this
   * many polls. {@link ChainPair} polls once a second.
   */
  static final int REPEAT_POLLS = 5;

  private final GenesisPairId pair;
  private final PairLinks links;
  private final ActorRef<Submission> submissions;
  private final GovernanceSnapshots snapshots;
  private final Map<ChainKind, ChainSummary> summaries = new EnumMap<>(ChainKind.class);
  private final MemberWatch members = new MemberWatch();
  private int polls;

  /**
   * Creates the reporter. {@code submissions} is passed to the governance actors, which send it the
   * transactions that this validator must sign, such as votes.
   */
  PairReports(GenesisPairId pair, PairLinks links, ActorRef<Submission> submissions) {
    this.pair = pair;
    this.links = links;
    this.submissions = submissions;
    this.snapshots = new GovernanceSnapshots(pair);
  }

  /**
   * Sends Alpha's current governance state to the governance actors. Called after each Alpha block.
   */
  void alphaAdvanced(ChainLedger.View alpha) {
    polls = 0;
    links.governance().accept(snapshots.at(alpha.head(), alpha.store()), submissions);
  }

  /**
   * Called once a second. If Alpha has produced no block for {@link #REPEAT_POLLS} calls, sends its
   * governance state to the governance actors again.
   */
  void alphaPolled(ChainLedger.View alpha) {
    polls++;
    if (polls >= REPEAT_POLLS) {
      alphaAdvanced(alpha);
    }
  }

  /**
   * Reports a chain's head to the upgrade actor. If this validator has left both chains through an
   * upgrade ({@code closed}), the report for Delta also names the last Delta block that this
   * validator had to vote on.
   */
  void progress(ChainKind kind, ChainLedger.View view, boolean closed) {
    tell(new UpgradeProtocol.ChainAdvanced(pair, kind, view.height(), view.headHash()));
    if (closed && kind == ChainKind.DELTA) {
      // The chain may be past the closing block, and may have pruned it.
      long last = view.head().split().orElse(0);
      tell(
          new UpgradeProtocol.DeltaClosed(
              pair, last, last == 0 ? pair.delta() : view.split().orElseThrow().header().hash()));
    }
  }

  /** Tells the upgrade actor that this validator has left a Delta that it has not even opened. */
  void skipDelta() {
    tell(new UpgradeProtocol.DeltaClosed(pair, 0, pair.delta()));
  }

  /** Reports how far the local clock is ahead of another validator's clock. */
  void clock(long aheadMillis) {
    tell(new UpgradeProtocol.ClockCompared(pair, aheadMillis));
  }

  /** Counts the transactions of a new block for the next summary in the log. */
  void included(ChainKind kind, int transactions) {
    Optional.ofNullable(summaries.get(kind)).ifPresent(summary -> summary.included(transactions));
  }

  /**
   * Sends a chain's position to the node and changed members to the peers, and logs the chain's
   * summary if it is due.
   */
  void position(ChainPair.Advanced now, long nowMillis) {
    links.node().tell(now);
    ChainHead head = now.view().head();
    members
        .advanced(head)
        .ifPresent(changed -> links.peers().tell(new Peers.Follow(pair, changed)));
    summaries
        .computeIfAbsent(now.kind(), kind -> new ChainSummary(nowMillis, head.height()))
        .update(nowMillis, head.height(), now.round(), now.activity())
        .ifPresent(minute -> minute.log(head.chain(), now.activity(), head.committee().size()));
  }

  private void tell(UpgradeProtocol.Command command) {
    links.upgrade().ifPresent(upgrade -> upgrade.tell(command));
  }
}
