// The first page: what happens next, the node's conditions, both chains and the node itself.
import { html, nothing, repeat, svg } from '../lit.js';
import { currentChain, node } from '../api.js';
import * as format from '../format.js';
import {
  account, age, badge, card, empty, facts, failure, foreign, heading, href, id, named, stylesheet, table,
  verdict,
} from '../ui.js';
import { within } from './chain/chains.js';
import { INTERVALS, readPace } from './chain/pace.js';

const KINDS = ['alpha', 'delta'];
const TONES = { critical: 'bad', warning: 'warning', info: 'info', unknown: 'info', ok: 'good' };
const ROLES = { governor: 'Governor', public: 'Public validator', observer: 'Observer' };
const ACTIVITIES = {
  validating: ['Validating', 'good'],
  'not-signing': ['Not signing', 'bad'],
  following: ['Following', 'good'],
  waiting: ['Waiting for Alpha', 'info'],
  closing: ['Closing', 'info'],
  syncing: ['Catching up', 'warning'],
  'below-watermark': ['Not signing yet', 'warning'],
  barred: ['Signing disabled', 'bad'],
  stalled: ['Stalled', 'bad'],
};

await stylesheet(new URL('overview.css', import.meta.url));

/** Opens the page. */
export default function open(view) {
  const histories = {};
  view.live(['status'], async () => {
    const { status } = node;
    if (!status) return html`${heading('Overview')} ${failure(node.error)}`;
    await Promise.all(KINDS.map(async (kind) => {
      histories[kind] = await readPace(currentChain(kind, status), histories[kind]);
    }));
    return page(status, histories);
  });
}

function page(status, histories) {
  return html`${heading('Overview')} ${headline(status)}
    <div class="columns">
      ${KINDS.map((kind) => chainCard(kind, currentChain(kind, status), histories[kind]))}
    </div>
    <div class="columns">${conditionsCard(status)} ${nodeCard(status)}</div>
    ${earlierChains(status)}`;
}

function headline({ health: { level, sentence: text, proposal_id: proposal } }) {
  return html`<div class="notice overview-next ${level === 'ok' ? 'neutral' : TONES[level]}">
    <p id="next" data-level=${level}>${sentence(text)}</p>
    ${proposal ? html`<a href=${href(['proposals', proposal])}>Details</a>` : nothing}
  </div>`;
}

/** The node's sentences have no full stop, and may begin with an address. */
function sentence(text) {
  return html`${named(text.replace(/^[a-z](?![a-z]*\d)/, (first) => first.toUpperCase()))}.`;
}

function chainCard(kind, chain, history) {
  if (!chain) return card(format.label(kind), empty('This node has not started the chain yet.'));
  const [activity, tone] = ACTIVITIES[chain.activity] ?? [format.label(chain.activity), 'neutral'];
  return card(format.label(kind), html`<div id=${kind} class=${kind}>
    <div class="overview-figures">
      ${figure('Height', height(chain))}
      ${figure('Time per block', history?.paceMillis ? pace(history.paceMillis) : '–')}
      ${intervalChart(history)}
    </div>
    ${facts([
      ['Newest block', history?.newestMillis ? age(history.newestMillis) : null],
      ['This node', ROLES[chain.role] ?? chain.role],
      ['Signs', chain.signs && verdict(chain.signs)],
      ['Committee', committee(chain)],
      ['Genesis', id(chain.genesis_hash)],
    ])}
  </div>`, badge(activity, chain.signs === 'unknown' && tone === 'good' ? 'neutral' : tone));
}

function figure(name, value) {
  return html`<p><span class="muted small">${name}</span><b>${value}</b></p>`;
}

function height(chain) {
  const address = within(chain, ['blocks', chain.chain]);
  return html`<a href=${address}>${format.number(chain.height)}</a>`;
}

function pace(millis) {
  if (millis < 1000) return `${millis} ms`;
  return millis < 90_000 ? `${(millis / 1000).toFixed(1)} s` : format.duration(millis);
}

/** One bar for the time that each recent block took. A full bar took twice the usual time. */
function intervalChart(history) {
  if (!history?.paceMillis) return nothing;
  const { intervals, paceMillis } = history;
  const column = (millis, index) => {
    const size = Math.max(1, Math.min(40, (20 * millis) / paceMillis));
    return svg`<rect class=${size === 40 ? 'warning' : ''} width="4" height=${size} rx="1"
      x=${6 * (INTERVALS - intervals.length + index)} y=${40 - size}></rect>`;
  };
  const description = `The slowest of the last ${format.count(intervals.length, 'block')} took `
    + `${pace(Math.max(...intervals))}.`;
  return html`<svg class="overview-intervals" viewBox="0 0 ${6 * INTERVALS} 40" role="img"
    preserveAspectRatio="xMaxYMax"><title>${description}</title>${intervals.map(column)}</svg>`;
}

function committee({ committee_size: size, tolerates, liveness }) {
  const faults = tolerates === 'none' ? 'no fault' : format.count(tolerates, 'fault');
  const absent = liveness.not_signing.length;
  return html`<a href=${href(['validators'])}>${format.count(size, 'validator')}</a>,
    tolerates ${faults} ${absent ? badge(`no votes from ${absent}`, 'warning') : nothing}`;
}

function conditionsCard({ conditions, health }) {
  if (conditions.length === 0) {
    const isOk = health.level === 'ok';
    return card('Conditions', empty(isOk ? 'Nothing needs your attention.' : sentence(health.sentence)),
      badge(isOk ? 'Healthy' : format.label(health.level), TONES[health.level]));
  }
  const causeOf = (one) =>
    conditions.find(({ code, cause }) => code === one.cause && !cause) ?? one;
  const withEffects = (cause) => {
    const group = conditions.filter((one) => causeOf(one) === cause);
    return condition(cause, group[0].severity, group.filter((one) => one !== cause));
  };
  const causes = new Set(conditions.map(causeOf));
  return card('Conditions', html`<ul class="overview-conditions">
    ${repeat(causes, ({ code, subject }) => `${code} ${subject}`, withEffects)}
  </ul>`);
}

function condition(cause, severity, effects) {
  const { code, since, next_step: nextStep, page: runbook } = cause;
  return html`<li>
    <div class="row">
      ${badge(format.label(severity), TONES[severity])} <code>${code}</code>
      <span class="muted small">began ${age(Date.parse(since))}</span>
    </div>
    <p>${sentence(cause.sentence)}</p>
    ${effects.map((effect) => html`<p><b>Effect:</b> ${named(effect.sentence)}.</p>`)}
    <p><b>Next step:</b> ${withCommands(nextStep)}</p>
    <p><a href="console/${runbook}">Open the runbook</a></p>
  </li>`;
}

/** Sets the quoted commands of a sentence as code. */
function withCommands(sentence) {
  return sentence.split(/'(adn [^']*)'/)
    .map((part, index) => (index % 2 ? html`<code>${foreign(part)}</code>` : foreign(part)));
}

function nodeCard(status) {
  const role = currentChain('alpha', status)?.role;
  const judged = (one) => one && html`${verdict(one.verdict)}
    ${one.verdict === 'yes' ? nothing : sentence(one.sentence)}`;
  return card('This node', facts([
    ['Role', ROLES[role]],
    status.validator && ['Validator', account(status.validator.address)],
    ['Signs', judged(status.health.signs)],
    ['This machine can sign', judged(status.health.can_sign)],
    status.cluster && ['Cluster', foreign(status.cluster.sentence)],
    ['Peers', html`<a href=${href(['validators'])}>${format.count(status.peers, 'peer')}</a>`],
    ['Genesis', foreign(status.genesis.sentence)],
    status.evidence > 0 && ['Evidence', format.count(status.evidence, 'offence')],
    ['Node key', id(status.node_key)],
    ['Software', `adn ${status.version}, ${status.build} build`],
  ]), badge(format.label(status.phase), status.phase === 'blocked' ? 'bad' : 'neutral'));
}

function earlierChains({ chains, pair }) {
  const others = chains.filter((chain) => chain.genesis_hash !== pair?.[chain.chain]);
  if (others.length === 0) return nothing;
  return card('Other chains on this node', table('Other chains', [
    { title: 'Chain', cell: (chain) => badge(format.label(chain.chain), chain.chain) },
    { title: 'Generation', cell: (chain) => `${chain.network} g${chain.generation}` },
    { title: 'Genesis', cell: (chain) => id(chain.genesis_hash), class: 'wide-only' },
    { title: 'State', cell: (chain) => format.label(chain.activity), class: 'wide-only' },
    { title: 'Height', cell: height, class: 'numeric' },
  ], others, (chain) => chain.genesis_hash));
}
