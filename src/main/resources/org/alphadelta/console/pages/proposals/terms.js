// What the list and the page of one proposal both say about it.
import { nothing } from '../../lit.js';
import * as format from '../../format.js';
import { badge } from '../../ui.js';
import { pairName } from '../chain/chains.js';

/** GenesisHeader.INHERITED: the state root of a genesis that takes over the old accounts. */
const INHERITED = '9c19c77cc6ad6a8484acdecd94a82cfbd0e2fb736b48e83a6f060f689458cb1a';

/** Returns whether the new chains start without the old accounts. */
export function dropsBalances(proposal) {
  return proposal.alpha_header.state_root !== INHERITED;
}

/** A warning if the proposal drops the balances. */
export function balancesBadge(proposal) {
  return dropsBalances(proposal) ? badge('Drops all balances', 'bad') : nothing;
}

/** The status of a proposal or tally, when Alpha is at `height`. */
export function statusBadge({ status, voting_ends_height: votingEnds }, { height }) {
  if (status === 'open') {
    return badge(BigInt(height) < BigInt(votingEnds) ? 'Open for votes' : 'Voting ended', 'info');
  }
  return badge(format.label(status), { approved: 'good', rejected: 'bad' }[status]);
}

/** Names the chains that a proposal would start. */
export function targetName(proposal) {
  return pairName({ network: proposal.target_network, generation: proposal.target_generation });
}
