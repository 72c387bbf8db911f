// Alpha's committee, its parameters and their changes, for the pages of validators and proposals.
import { html, nothing } from '../../lit.js';
import { get, route } from '../../api.js';
import * as format from '../../format.js';
import {
  account, badge, bar, card, empty, foreign, href, id, notice, rationale, stylesheet, table,
} from '../../ui.js';
import { differences, parameterRows, value } from '../proposals/changes.js';
import { isCurrent, pairName } from './chains.js';

await stylesheet(new URL('../proposals/proposals.css', import.meta.url));

const TONES = { open: 'info', scheduled: 'warning', effective: 'good', rejected: 'bad' };
const OLDER = html`<p class="muted small"><code>adn proposal list</code> lists the older ones.</p>`;

const isPending = (change) => ['open', 'scheduled'].includes(change.status);

/** Returns the cards for the chains that the node runs, or nothing before they have started. */
export async function committeeCards() {
  const { alpha, delta, scheduled, open } = await get('/v1/validators');
  if (!alpha) return nothing;
  const pending = [scheduled, ...open].filter(Boolean);
  const [history, ...details] = await Promise.all([
    get('/v1/validators/changes'),
    ...pending.map((change) => get(route`/v1/validators/changes/${change.change_id}`)),
  ]);
  const past = history.changes.filter((change) => !isPending(change));
  return html`${card('Committee', html`${lag(alpha, delta)}
      <div class="stack">${members(alpha)} ${inForce(alpha)}</div>`)}
    ${card('Validator changes', html`${details.map(pendingChange)}
      ${past.length ? pastChanges(past, history.next_skip) : nothing}
      ${past.length || details.length ? nothing : empty('The validators have not changed.')}`)}`;
}

/** Lists a generation's proposals of parameters, if any. A pending one links to its votes. */
export function parameterCard({ chain, changes, next_skip: hasOlder }) {
  if (changes.length === 0) return nothing;
  const name = `Parameters of ${pairName(chain)}`;
  const link = (row) =>
    id(row.change_id, isCurrent(chain) && isPending(row) && href(['validators']));
  const height = (title, field) =>
    ({ title, class: 'numeric wide-only', cell: (row) => format.number(row[field] ?? '') });
  return card(name, html`${table(name, [
    { title: 'Proposal', cell: link },
    { title: 'Status', cell: status },
    { title: 'Change', cell: what },
    { title: 'Title', class: 'wide-only', cell: (row) => foreign(row.rationale?.title ?? '') },
    { title: 'Proposer', class: 'wide-only', cell: (row) => account(row.proposer) },
    height('Voting ends', 'voting_ends_height'),
    height('In force from', 'effective_height'),
  ], changes, (row) => row.change_id)} ${hasOlder ? OLDER : nothing}`);
}

function lag(alpha, delta) {
  const roles = (chain) => chain.validators.map(({ key, role }) => key + role).join();
  return delta && roles(delta) !== roles(alpha)
    ? notice('warning', 'Delta still has an earlier committee. Its validators must keep running.')
    : nothing;
}

function members({ validators }) {
  const first = ({ address, identity }) => (identity === address ? 'This key' : account(identity));
  return table('Committee', [
    { title: 'Validator', cell: ({ address }) => account(address) },
    { title: 'Role', cell: ({ role }) => format.label(role) },
    { title: 'First key', cell: first, class: 'wide-only' },
    { title: 'Since height', cell: ({ since }) => format.number(since), class: 'numeric' },
  ], validators, ({ key }) => key);
}

function inForce({ parameters }) {
  return html`<details class="changes"><summary>Parameters in force</summary>${table('Parameters', [
    { title: 'Parameter', cell: (row) => row.name },
    { title: 'Value', cell: (row) => row.before },
  ], parameterRows({ old: parameters, new: parameters }))}</details>`;
}

function what({ kind, summary, validator, new_key: newKey, role, name }) {
  const called = name ? html` named ${foreign(name)}` : nothing;
  switch (kind) {
    case 'add': return html`Add ${account(newKey)} as a ${roleName(role)}${called}`;
    case 'remove': return html`Remove ${account(validator)}`;
    case 'replace': return html`Replace the key ${account(validator)} by ${account(newKey)}`;
    case 'role': return html`Make ${account(validator)} a ${roleName(role)}`;
    case 'parameters': return foreign(summary.replace('change', 'Change'));
    case 'rotate': return html`${account(validator)} rotates to ${account(newKey)}`;
    default: return html`${account(validator)} leaves`;
  }
}

function roleName(role) {
  return role === 'governor' ? 'governor' : 'public validator';
}

function status(change) {
  return badge(format.label(change.status), TONES[change.status]);
}

function pendingChange({ change, tally, outlook, namesakes }) {
  const { parameters } = change;
  return html`<h3>${status(change)} ${parameters ? 'Change the parameters' : what(change)}</h3>
    ${parameters ? html`<div class="changes">${differences(parameterRows(parameters))}</div>` : nothing}
    ${tally ? votes(tally) : nothing}
    <p>Change ${id(change.change_id)} ${progress(change, tally)}
      ${change.awaits_confirmation ? 'The new key has yet to confirm that it is in sync.' : nothing}
      ${outlook && !parameters ? afterwards(outlook) : nothing}</p>
    ${tally?.confirmations_needed ? confirmations(change, tally) : nothing}
    ${outlook && !outlook.quorum ? noQuorum(outlook) : nothing}
    ${namesakes.map((other) =>
      notice('warning', html`The newcomer is not the former validator ${account(other)}.`))}
    ${rationale(change.rationale)}`;
}

function votes({ governors, needed, yes, no }) {
  const parts = [{ value: yes, tone: 'good' }, { value: no, tone: 'bad' }];
  return bar(`${yes} Yes and ${no} No of ${governors}; ${needed} needed`, parts, governors, needed);
}

function progress(change, tally) {
  if (change.effective_height) {
    return `takes effect at Alpha height ${format.number(change.effective_height)}.`;
  }
  if (!tally) return 'needs no votes, and waits only for other changes and proposals.';
  if (change.notice_ends_height) {
    return `has its votes. Its notice ends at Alpha height ${format.number(change.notice_ends_height)}.`;
  }
  const old = change.parameters?.old;
  return html`has ${tally.yes} of the ${tally.needed} Yes votes that it needs. Voting ends at Alpha
    height ${format.number(change.voting_ends_height)}. ${listed('Not voted', tally.silent)}
    ${old ? `The deciding Yes starts a notice of ${value('notice', old, old)}.` : nothing}`;
}

function confirmations({ confirmed }, { confirmations_needed: needed, unconfirmed }) {
  return html`<p>After the notice, ${format.count(needed, 'validator')} must confirm the new version
    of the rules. ${listed('Confirmed', confirmed)} ${listed('Not confirmed', unconfirmed)}</p>`;
}

function listed(title, addresses) {
  const all = addresses.map((one, index) => html`${index ? ', ' : ''}${account(one)}`);
  return all.length ? html`${title}: ${all}.` : nothing;
}

function afterwards({ members: size, tolerates, governor_bound: bound }) {
  const faults = tolerates === 'none' ? 'no fault' : format.count(tolerates, 'fault');
  return `The new committee has ${format.count(size, 'validator')} and tolerates ${faults}. `
    + format.governors(bound, size);
}

function noQuorum({ needed, seen }) {
  return notice('bad', `The new committee needs ${format.count(needed, 'signature')} for a block,
    but this node has seen only ${seen} of its members lately. The chains would stall.`);
}

function pastChanges(changes, hasOlder) {
  const height = (change) => format.number(change.effective_height ?? change.closed_at_height);
  return html`${table('Validator changes', [
      { title: 'Id', cell: (change) => id(change.change_id), class: 'wide-only' },
      { title: 'Change', cell: what },
      { title: 'Status', cell: status },
      { title: 'Alpha height', cell: height, class: 'numeric' },
    ], changes, (change) => change.change_id)}
    ${hasOlder ? OLDER : nothing}`;
}
