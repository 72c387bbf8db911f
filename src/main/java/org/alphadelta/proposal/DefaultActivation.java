package org.alphadelta.proposal;

import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.governance.ProposalRules;

/**
 * The activation height that {@code adn proposal draft} proposes. It leaves a quarter of the voting
 * period, and at least a minute, to submit the draft, as far as the chain's horizon allows.
 *
 * @param submitBy the last Alpha height that can include the proposal
 */
public record DefaultActivation(long height, long submitBy) {
  private static final long MINUTE_MILLIS = 60_000;

  /** {@code now} is Alpha's height, and {@code members} the size of its committee. */
  public static DefaultActivation of(long now, ChainParameters parameters, int members) {
    ProposalRules.Window window = ProposalRules.Window.of(now + 1, parameters, members);
    long wanted =
        Math.max(
            parameters.votingPeriod() / 4,
            Math.ceilDiv(MINUTE_MILLIS, Math.max(1, parameters.blockIntervalMillis())));
    long spare = Math.min(wanted, window.latest() - window.earliest());
    return new DefaultActivation(window.earliest() + spare, now + 1 + spare);
  }
}
