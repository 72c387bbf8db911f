// Says in one sentence what will happen next. It makes no requests.
import { currentChain } from '../../api.js';
import * as format from '../../format.js';
import { distance } from '../chain/pace.js';

const BEFORE_THE_CHAINS = {
  unknown: ({ genesis }) =>
    `This node starts once ${format.count(genesis.needed, 'pinned governor')} have attested the `
    + `same genesis. It has ${format.count(genesis.have, 'attestation')}.`,
  fetching: () => 'This node starts its chains once it has downloaded the genesis.',
  verified: () => 'This node has verified the genesis, and starts its chains next.',
};

/** What follows each step of a swap. */
const AFTER_STEP = {
  activated: 'it builds and verifies the new Alpha genesis',
  'alpha-genesis-verified': 'it starts the new Alpha chain',
  'alpha-started': 'the new Alpha chain must make its first blocks',
  'alpha-stable': 'it builds and verifies the new Delta genesis',
  'delta-genesis-verified': 'it starts the new Delta chain',
  'delta-started': 'it completes the swap',
};

/**
 * Returns {sentence, tone, page}, where `page` holds the segments of the address that says more.
 * `tally` belongs to the open proposal that is decided first, and `paceMillis` is Alpha's time per
 * block. Both may be null.
 */
export function nextEvent(status, tally, paceMillis) {
  const alpha = currentChain('alpha', status);
  const blocksUntil = (height) => BigInt(height) - BigInt(alpha.height);
  const when = (height) =>
    blocksUntil(height) > 0n && `in ${distance(blocksUntil(height), paceMillis)}`;
  if (status.phase in BEFORE_THE_CHAINS) return event(BEFORE_THE_CHAINS[status.phase](status));
  return swap(status)
    ?? trouble(status)
    ?? (alpha && (activation(status.scheduled, when) ?? decision(tally, when)))
    ?? routine(status, alpha);
}

function event(sentence, tone = 'info', page = null) {
  return { sentence, tone, page };
}

function swap({ phase, upgrade }) {
  if (phase === 'blocked') {
    return event('The upgrade is blocked on this node until its operator steps in.', 'bad',
      ['timeline']);
  }
  if (phase !== 'switching') return null;
  const next = AFTER_STEP[upgrade?.step] ?? 'it switches to the new chains';
  return event(`This node is upgrading. Next, ${next}.`, 'governance', ['timeline']);
}

function trouble(status) {
  const chains = ['alpha', 'delta'].map((kind) => currentChain(kind, status)).filter(Boolean);
  const names = (activity) => chains
    .filter((chain) => chain.activity === activity)
    .map((chain) => format.label(chain.chain))
    .join(' and ');
  if (names('stalled')) {
    return event(`${names('stalled')} will continue once this node hears from more than two `
      + 'thirds of the validators.', 'bad', ['validators']);
  }
  // A node that is one block behind for a moment has no such condition.
  if (names('syncing') && status.conditions.some(({ code }) => code === 'node-behind')) {
    return event(`This node is catching up with ${names('syncing')}.`, 'warning');
  }
  return null;
}

/** A chain that has stayed behind still reports the upgrade, at a height that it has passed. */
function activation(scheduled, when) {
  const span = scheduled && when(scheduled.activation_height);
  return span ? event(`The upgrade activates ${span}.`, 'governance', ['timeline']) : null;
}

function decision(tally, when) {
  if (!tally || !when(tally.activation_height)) return null;
  const name = `proposal ${format.short(tally.proposal_id)}`;
  const say = (sentence) => event(sentence, 'governance', ['proposals', tally.proposal_id]);
  if (!tally.can_still_pass) {
    return say(`The chain rejects ${name} at the latest ${when(tally.activation_height)}.`);
  }
  if (when(tally.voting_ends_height)) {
    return say(`Voting on ${name} ends ${when(tally.voting_ends_height)}.`);
  }
  return say(tally.rules.every((rule) => rule.ok)
    ? `The upgrade activates ${when(tally.activation_height)}.`
    : `The chain decides on ${name} ${when(tally.activation_height)}.`);
}

function routine(status, alpha) {
  if (!alpha) return event('This node starts Alpha once it has the accounts of its genesis.');
  if (alpha.concluded || ['stopped', 'archived'].includes(alpha.activity)) {
    return event('Alpha makes no more blocks on this node.', 'neutral', ['timeline']);
  }
  const next = `Alpha makes block ${format.number(BigInt(alpha.height) + 1n)} next.`;
  if (status.network === 'mainnet' || status.scheduled?.stale) return event(next, 'neutral');
  return event(status.scheduled
    ? `${next} This chain has stayed behind after an upgrade.`
    : `${next} No upgrade is planned.`, 'neutral');
}
