package org.alphadelta.operator.proposal;

import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.protocol.governance.ProposalRules;

/** The activation height of a proposal whose proposer names none. */
public final class DefaultActivation {
  private static final long MINUTE_MILLIS = 60_000;

  private DefaultActivation() {}

  /**
   * Returns the earliest height that leaves a quarter of the voting period, and at least a minute,
   * to submit the proposal, as far as the chain's horizon allows.
   *
   * @param now Alpha's height
   * @param members the size of its committee
   */
  public static long heightAt(long now, ChainParameters parameters, int members) {
    ProposalRules.Window window = ProposalRules.Window.of(now + 1, parameters, members);
    long wanted =
        Math.max(
            parameters.votingPeriod() / 4,
            Math.ceilDiv(MINUTE_MILLIS, Math.max(1, parameters.blockIntervalMillis())));
    return window.earliest() + Math.min(wanted, window.latest() - window.earliest());
  }
}
