// Old against new. The rows, their values and which of them differ follow `adn proposal show`
// (UpgradeChanges and Parameter). A row is {name, before, after, differs}.
import { html, nothing } from '../../lit.js';
import * as format from '../../format.js';
import { card, id, named, notice, table } from '../../ui.js';
import { KINDS, whole } from '../chain/chains.js';

const UNKNOWN = 'unknown';
const [MINUTE, HOUR, DAY] = [60, 3600, 86_400];

/** The names of the parameters whose keys do not explain themselves. */
const NAMES = {
  block_interval_millis: 'Block interval',
  min_block_interval_millis: 'Minimum block interval',
  notice: 'Notice before activation',
  freeze: 'Freeze before activation',
  horizon: 'Latest activation (horizon)',
  memo_byte_fee: 'Fee per memo byte',
  max_block_bytes: 'Block size limit',
  rules_version: 'Version of the rules',
};

const COLUMNS = [
  { title: 'What', cell: (row) => row.name },
  { title: 'Old', class: 'before', cell: (row) => row.before },
  { title: 'New', class: 'after', cell: (row) => row.after },
];

/** The comparison: first what differs, and folded away what does not. */
export function changesCard(review) {
  const rows = allRows(review);
  const others = rows.filter((row) => !row.differs);
  const isKnown = isKnownFrom(review.changes);
  return card('What it changes', html`<div class="stack changes">
    ${isKnown ? nothing : whyUnknown(review.changes)}
    ${others.length < rows.length ? differences(rows)
      : html`<p>The members ${isKnown ? 'and the parameters' : ''} stay the same.</p>`}
    <h3>If it is approved</h3>
    <ul>${review.changes.consequences.map((text) => html`<li>${named(text)}</li>`)}</ul>
    <details>
      <summary>${isKnown ? 'Unchanged' : 'Unchanged or unknown'} (${others.length})</summary>
      ${table('Unchanged', COLUMNS, others)}
    </details>
    ${review.tally.status === 'open' ? howToVerify(review.proposal) : nothing}
  </div>`);
}

/** Returns a row for each parameter, given the `old` and the `new` values of a validator change. */
export function parameterRows({ old, new: next }) {
  return Object.keys(old).map((key) => row(nameOf(key), value(key, old, old), value(key, next, next)));
}

/** Shows the rows that differ, old against new. */
export function differences(rows) {
  return html`<div class="differs">${table('Changes', COLUMNS, rows.filter((one) => one.differs))}</div>`;
}

function howToVerify(proposal) {
  return html`<p class="muted small">To rebuild the new genesis yourself, run
    <code>adn proposal show ${format.short(proposal.proposal_id)} --verify</code>.</p>`;
}

function isKnownFrom(changes) {
  return KINDS.every((kind) => changes[kind].new);
}

function whyUnknown(changes) {
  const isUnusable = KINDS.some((kind) => changes[kind].file === 'unusable');
  return notice(isUnusable ? 'bad' : 'warning', `The new parameters are unknown. ${isUnusable
    ? 'A parameter file is malformed or contradicts the proposal.'
    : 'This node lacks a parameter file. It fetches the files while a proposal is open.'}`);
}

function allRows(review) {
  const { changes, proposal } = review;
  const gate = (blocks) => format.count(blocks, 'block');
  return [
    row('Network', proposal.source_network, proposal.target_network),
    ...KINDS.flatMap((kind) => totals(review, kind)),
    ...members(changes.old_committee.members, proposal.successor.members),
    ...Object.keys(changes.alpha.old).flatMap((key) => parameter(changes, key)),
    row('Alpha blocks before Delta starts',
      gate(changes.old_delta_min_alpha_blocks), gate(proposal.delta_min_alpha_blocks)),
  ];
}

function row(name, before, after) {
  return { name, before, after, differs: ![before, after].includes(UNKNOWN) && before !== after };
}

function totals({ changes, supply }, kind) {
  const [old, inherits] = [supply[kind], changes.inherits_accounts];
  const proposed = isKnownFrom(changes) ? changes[kind].new : {};
  const total = (key, text) => {
    const counted = old.height && `${text(old[key])} at height ${format.number(old.height)}`;
    const listed = (proposed[key] ?? null) === null ? UNKNOWN : text(proposed[key]);
    return {
      name: `${format.label(kind)} ${key}`,
      before: counted ?? (old.isCounting ? 'still counting' : UNKNOWN),
      after: inherits ? 'inherited' : listed,
      differs: !inherits,
    };
  };
  return [total('accounts', format.number), total('supply', credits)];
}

function members(old, proposed) {
  const role = (committee, { key }) => committee.find((member) => member.key === key)?.role;
  const who = ({ name, address }) =>
    (name ? html`${format.visible(name)} (${whole(address)})` : whole(address));
  const change = (member) => row(html`Member ${who(member)}`,
    role(old, member) ?? 'none', role(proposed, member) ?? 'removed');
  const everybody = [...proposed, ...old.filter((member) => !role(proposed, member))];
  const identity = (member) => row(html`Identity of ${who(member)}`,
    (old.find(({ key }) => key === member.key) ?? member).first_key.slice(0, 8),
    member.first_key.slice(0, 8));
  const naming = ({ key, name, address }) => {
    const owner = name && old.find((other) => other.name === name && other.key !== key);
    const taken = owner ? html`, <strong>taken from ${id(owner.address)}</strong>` : '';
    return row(html`Name of ${whole(address)}${taken}`,
      old.find((other) => other.key === key)?.name ?? 'none', name ?? 'none');
  };
  return [
    row('Members', sizes(old), sizes(proposed)),
    ...[...everybody.map(change), ...proposed.map(identity), ...proposed.map(naming)]
      .filter((one) => one.differs),
  ];
}

function sizes(committee) {
  const governors = committee.filter((member) => member.role === 'governor').length;
  return `${format.count(governors, 'governor')}, ${committee.length - governors} public`;
}

function nameOf(key) {
  return NAMES[key] ?? format.label(key);
}

/** Returns one row if it holds for both chains, and otherwise one for each chain. */
function parameter(changes, key) {
  const name = nameOf(key);
  const proposed = (kind) => (isKnownFrom(changes) ? changes[kind].new.parameters : null);
  const [alpha, delta] = KINDS.map((kind) => row(`${name} on ${format.label(kind)}`,
    value(key, changes[kind].old, changes.alpha.old),
    value(key, proposed(kind), proposed('alpha'))));
  const isShared = alpha.before === delta.before && alpha.after === delta.after;
  return isShared ? [{ ...alpha, name }] : [alpha, delta];
}

/** Periods are counted in Alpha blocks on both chains, so one also differs if only its hours do. */
export function value(key, parameters, ofAlpha) {
  if (!parameters) return UNKNOWN;
  if (key.endsWith('_millis')) return `${format.number(parameters[key])} ms`;
  if (key.endsWith('_fee')) return credits(parameters[key]);
  if (key.endsWith('_bytes')) return format.count(parameters[key], 'byte');
  if (key.endsWith('_version')) return String(parameters[key]);
  return period(parameters[key], ofAlpha.block_interval_millis);
}

function credits(amount) {
  return format.count(amount, 'credit');
}

function period(blocks, intervalMillis) {
  const hours = ((blocks / 1000) * intervalMillis) / HOUR;
  const text = distance(blocks, intervalMillis);
  if (text.endsWith(' h') || hours < 0.005) return text;
  return `${text} (${hours < 2 ? hours.toFixed(2) : format.number(Math.round(hours))} h)`;
}

/** Returns, for example, '43,200 blocks, about 24 h'. */
function distance(blocks, intervalMillis) {
  const seconds = (Number(blocks) / 1000) * intervalMillis;
  const [, unit, name] = [[2 * MINUTE, 1, 's'], [2 * HOUR, MINUTE, 'min'], [4 * DAY, HOUR, 'h']]
    .find(([limit]) => seconds < limit) ?? [Infinity, DAY, 'days'];
  return `${format.count(blocks, 'block')}, about ${Math.round(seconds / unit)} ${name}`;
}
