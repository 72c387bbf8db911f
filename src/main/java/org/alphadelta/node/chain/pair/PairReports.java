package org.alphadelta.node.chain.pair;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.GovernanceSnapshots;

/**
 * Reports the state of Alpha and Delta to the governance actors and to the upgrade actor. Reports
 * are repeated, so a receiver catches up even if it was not ready, has restarted or has lost a
 * message.
 */
final class PairReports {
  /**
   * While Alpha has no news, its state is sent to the governance actors again after this many
   * polls. {@link ChainPair} polls once a second.
   */
  static final int REPEAT_POLLS = 5;

  private final GenesisPairId pair;
  private final ValidatorWiring links;
  private final ActorRef<Submission> submissions;
  private final GovernanceSnapshots snapshots;
  private int polls;

  /**
   * Creates the reporter. {@code submissions} is passed to the governance actors, which send it the
   * transactions that this validator must sign, such as votes.
   */
  PairReports(GenesisPairId pair, ValidatorWiring links, ActorRef<Submission> submissions) {
    this.pair = pair;
    this.links = links;
    this.submissions = submissions;
    this.snapshots = new GovernanceSnapshots(pair);
  }

  /**
   * Sends Alpha's current governance state to the governance actors. {@link RoutineBlocks} need not
   * be sent.
   */
  void reportGovernanceState(ChainLedger.View alpha) {
    polls = 0;
    links.governance().accept(snapshots.at(alpha.head(), alpha.store()), submissions);
  }

  /**
   * Called once a second. If Alpha has had no news for {@link #REPEAT_POLLS} calls, sends its
   * governance state to the governance actors again.
   */
  void repeatGovernanceIfDue(ChainLedger.View alpha) {
    polls++;
    if (polls >= REPEAT_POLLS) {
      reportGovernanceState(alpha);
    }
  }

  /**
   * Reports a chain's head to the upgrade actor. If this validator has left both chains through an
   * upgrade ({@code closed}), the report for Delta also names the last Delta block that this
   * validator had to vote on.
   */
  void reportHeadToUpgradeActor(ChainKind kind, ChainLedger.View view, boolean closed) {
    sendToUpgradeActor(
        new UpgradeProtocol.ChainAdvanced(pair, kind, view.height(), view.headHash()));
    if (closed && kind == ChainKind.DELTA) {
      // The chain may be past the closing block, and may have pruned it.
      long last = view.head().split().orElse(0);
      sendToUpgradeActor(
          new UpgradeProtocol.DeltaClosed(
              pair,
              last,
              last == 0 ? pair.delta() : view.splitProof().orElseThrow().header().hash()));
    }
  }

  /** Tells the upgrade actor that this validator has left a Delta that it has not even opened. */
  void reportDeltaSkipped() {
    sendToUpgradeActor(new UpgradeProtocol.DeltaClosed(pair, 0, pair.delta()));
  }

  /** Reports how far the local clock is ahead of another validator's clock. */
  void reportClockOffset(long aheadMillis) {
    sendToUpgradeActor(new UpgradeProtocol.ClockCompared(pair, aheadMillis));
  }

  /** Sends evidence of misbehaviour to the actor that journals it. */
  void reportEvidence(ChainId chain, Evidence evidence, boolean retired, long nowMillis) {
    Optional.ofNullable(links.evidence().get(chain.kind()))
        .ifPresent(to -> to.tell(new EvidenceKeeper.Keep(chain, evidence, retired, nowMillis)));
  }

  /** Asks for an upgrade that this validator carries out without a Yes. */
  void requestUpgradeWithoutYesVote(UpgradeCertificate upgrade) {
    sendToUpgradeActor(new UpgradeProtocol.Activate(pair, upgrade, true));
  }

  private void sendToUpgradeActor(UpgradeProtocol.Command command) {
    links.upgrade().ifPresent(upgrade -> upgrade.tell(command));
  }
}
