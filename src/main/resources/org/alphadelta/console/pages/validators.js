// #/validators?chain=CHAIN shows who signs, the committee and its changes,
// the evidence and this node's peers.
import { html, nothing } from '../lit.js';
import { get, node, on } from '../api.js';
import * as format from '../format.js';
import {
  account, badge, card, empty, foreign, heading, href, id, named, notice, table,
} from '../ui.js';
import {
  KINDS, ask, choices, generations, ifOpen, isCurrent, rememberLast, selectPair,
} from './chain/chains.js';
import { committeeCards } from './chain/committee.js';
import { COLUMNS, signingGrid, tally } from './chain/signing-grid.js';

const MAX_OFFENCES = 50;
const PEERS_REFRESH_MILLIS = 10_000;

/** Opens the page. */
export default function open(view) {
  const kind = view.query.chain ?? 'alpha';
  const [lastEvidence, lastPeers] = [rememberLast(), rememberLast()];
  let peerEvents = 0;
  on(['peer', 'position'], () => peerEvents++, view.signal);
  view.live(['status'], async () => {
    const pair = selectPair(view.query);
    const peersKey = `${peerEvents} ${Math.floor(Date.now() / PEERS_REFRESH_MILLIS)}`;
    const [signing, members, { evidence }, { peers }] = await Promise.all([
      ifOpen(pair, KINDS.includes(kind) ? kind : 'alpha', signatures),
      isCurrent(pair) ? committeeCards() : nothing,
      lastEvidence(node.status.evidence, () => get('/v1/evidence')),
      lastPeers(peersKey, () => get('/v1/node/peers')),
    ]);
    return html`${heading('Validators', 'Who signs the blocks, as this node sees it.')}
      ${generations(pair, ['validators'], { chain: view.query.chain })}
      ${card('Signatures', signing, chainChoices(view.query, kind))}
      ${members}
      ${card('Evidence', offences(evidence))}
      ${card(`Peers (${peers.length})`, peerTable(peers))}`;
  });
}

function chainChoices(query, selected) {
  return choices('Chain', KINDS.map((chain) => ({
    text: format.label(chain),
    address: href(['validators'], { ...query, chain }),
    isSelected: chain === selected,
  })));
}

async function signatures(chain) {
  const found = await ask(chain, 'signatures', { limit: COLUMNS });
  return html`<p>${committee(chain)} ${misses(found)}</p>
    ${stall(chain)}
    ${found.blocks.length ? signingGrid(found) : empty('There are no blocks yet.')}`;
}

function committee(chain) {
  const { activity, concluded, committee_size: size, tolerates, governor_bound: bound } = chain;
  if (concluded) return 'This chain has ended.';
  if (activity === 'archived') return 'This node has left the chain and no longer follows it.';
  const faults = tolerates === 'none' ? 'no fault' : format.count(tolerates, 'fault');
  const absent = chain.liveness.not_signing.length;
  return `The committee has ${format.count(size, 'validator')} and tolerates ${faults}. `
    + (absent ? `This node has no votes from ${absent} of them. ` : '')
    + format.governors(bound, size);
}

function misses({ blocks, validators }) {
  if (!blocks.length) return '';
  const span = `the last ${format.count(blocks.length, 'block')}`;
  const missing = validators.filter((validator) => tally(validator, 'm')).length;
  if (missing) return `${format.count(missing, 'validator')} missed some of ${span}.`;
  const unseen = validators.filter((validator) => !tally(validator, 'sv')).length;
  if (unseen) return `No vote was seen from ${format.count(unseen, 'validator')} in ${span}.`;
  return `No miss was seen in ${span}.`;
}

function stall({ chain, generation, liveness }) {
  const found = liveness.stalled && node.status.conditions.find(({ code, subject }) =>
    code === 'chain-stalled' && subject === `${chain} g${generation}`);
  return found ? notice('bad', html`${named(format.label(chain) + found.sentence.slice(chain.length))}.`) : nothing;
}

function offences(evidence) {
  if (!evidence.length) return empty('This node has no evidence that a validator has misbehaved.');
  const shown = evidence.slice(-MAX_OFFENCES).reverse();
  return html`${table('Evidence', [
      { title: 'Validator', cell: ({ offender }) => account(offender.address) },
      { title: 'Offence', cell: offence },
    ], shown)}
    <p class="muted small">
      Showing ${shown.length} of ${format.count(evidence.length, 'offence')}. This node has verified
      the signatures, and <a href="v1/evidence">the proofs</a> can be checked by anybody.
    </p>`;
}

function offence({ kind, type, chain, height, round, first, second, last_height: lastHeight }) {
  if (kind === 'double-attestation') return 'Attested two different genesis pairs.';
  const place = `${format.label(chain)} height ${format.number(height)}, round ${round}`;
  const value = (message) => (message.value ? id(message.value) : 'nil');
  return second
    ? html`Signed two ${type}s at ${place}: for ${value(first)} and for ${value(second)}.`
    : `Signed a ${type} at ${place}, although it left after height ${format.number(lastHeight)}.`;
}

function peerTable(peers) {
  if (!peers.length) return empty('No peer is connected to this node.');
  const who = (peer) => html`${peer.validator ? account(peer.validator) : 'Not a validator'}
    ${peer.stale ? badge('Unaware of the upgrade', 'warning') : nothing}`;
  // 'devnet g1 alpha 3a2133c9 delta 509ddd9f' becomes 'devnet g1'.
  const chains = ({ pairs }) =>
    foreign(pairs.map((pair) => pair.split(' alpha ')[0]).sort().join(', '));
  const direction = (peer) => (peer.inbound ? 'Inbound' : 'Outbound');
  const since = (peer) => format.duration(Date.now() - peer.since_millis);
  return table('Peers', [
    { title: 'Node key', cell: (peer) => id(peer.node_key) },
    { title: 'Validator', cell: who },
    { title: 'Chains', cell: chains, class: 'wide-only' },
    { title: 'Direction', cell: direction, class: 'wide-only' },
    { title: 'Connected for', cell: since, class: 'numeric wide-only' },
  ], peers, (peer) => peer.node_key);
}
