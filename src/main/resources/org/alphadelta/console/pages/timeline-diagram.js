// Draws the steps twice: as lanes from left to right, and as a list along the same lanes.
import { html, nothing, repeat, svg } from '../lit.js';
import { node } from '../api.js';
import * as format from '../format.js';
import { badge, href, named } from '../ui.js';

/** The columns that divide the timeline. Columns give the order of steps, not their times. */
const COLUMN = { activation: 5, closing: 6, end: 10.5 };

/** The lane and the column of each step of the swap. The others are in the lane of governance. */
const PLACES = {
  activated: ['alpha', COLUMN.activation], 'source-closed': ['delta', COLUMN.closing],
  'alpha-started': ['alpha', 6], 'alpha-stable': ['alpha', 7], 'handed-over': ['alpha', 7],
  'delta-started': ['delta', 8], completed: ['delta', 9],
};
const STATES = {
  done: 'done', active: 'under way', pending: 'to come', failed: 'stopped here',
  unseen: 'not in this journal',
};

const eventAddress = ({ events: [id] }) => href(['journal', ...id.split(' ')]);
const percent = (column) => `${(100 * (column + 0.5)) / (COLUMN.end + 0.75)}%`;
const left = (column) => `left: ${percent(column)}`;

/** Returns the status of an upgrade's 'source' or 'target' chain, if the node stores it. */
export function chainOf(upgrade, side, kind) {
  const chains = node.status?.chains ?? [];
  const alpha = chains.find((chain) => chain.genesis_hash === upgrade[`${side}_hash`]);
  return alpha && chains.find(({ chain, network, generation }) =>
    chain === kind && network === alpha.network && generation === alpha.generation);
}

/**
 * Returns the steps with their places, and the three lanes as {name, end, reached, fork, branch}.
 * A lane runs to the column `end`, and has come as far as `reached`. At `fork`, a chain's lane
 * changes to the target chain, and the source chain branches off.
 */
function layOut(upgrade) {
  const steps = upgrade.steps.map((step, index) => {
    const [lane, column] = PLACES[step.name] ?? ['governance', index];
    return { ...step, lane, column };
  });
  const isOpen = upgrade.outcome === 'open';
  const now = isOpen ? steps.findLastIndex(({ state }) => state !== 'pending') + 0.5 : COLUMN.activation;
  const chain = (name, fork) => {
    if (!steps.some((step) => step.lane === name)) return { name, end: COLUMN.end, reached: COLUMN.end };
    const done = steps.filter((step) => step.lane === name && step.state === 'done');
    const hasArrived = ['completed', 'joined', 'approved', 'handed-over'].includes(upgrade.outline.stage);
    const columns = done.map((step) => step.column);
    const reached = hasArrived ? COLUMN.end : Math.max(isOpen ? now : fork, ...columns);
    const branch = upgrade.stayers === 0 ? 'none' : isOpen ? 'pending' : 'done';
    return { name, end: COLUMN.end, reached, fork, branch };
  };
  const governance = { name: 'governance', end: COLUMN.activation, reached: now };
  return [steps, [governance, chain('alpha', COLUMN.activation), chain('delta', COLUMN.closing)]];
}

function remainingSentence({ stayers, outline: { source } }) {
  if (stayers === null) return `Whoever does not vote Yes stays on ${source}`;
  return `${format.count(stayers || 'No', 'validator stays', 'validators stay')} on ${source}`;
}

/** The lanes from left to right. Narrow screens show only the list. */
export function diagram(upgrade) {
  const [steps, lanes] = layOut(upgrade);
  const own = (lane) => steps.filter((step) => step.lane === lane.name);
  const hasSwap = lanes.some((lane) => lane.fork);
  return html`<div class="timeline-diagram">
    <div class="phases" aria-hidden="true">
      <span .style=${left(-0.5)}>Voting</span>
      ${hasSwap ? html`<span .style=${left(COLUMN.activation + 0.5)}>Swap</span>` : nothing}
    </div>
    ${lanes.map((lane) => laneRow(upgrade, lane, own(lane)))}
    <p class="legend small muted" aria-hidden="true">
      ${Object.entries(STATES)
        .filter(([state]) => steps.some((step) => step.state === state))
        .map(legendItem)}
      <span>Distances are not to scale.</span>
    </p>
  </div>`;
}

function legendItem([state, words]) {
  return html`<span data-state=${state}><i class="dot"></i>${words}</span>`;
}

function laneRow(upgrade, lane, steps) {
  const title = format.label(lane.name);
  const isChain = lane.name !== 'governance';
  return html`<div class="lane ${lane.name}" role="group" aria-label="${title} lane">
    <h3>${title}${isChain ? html`<small>${upgrade.outline.source}</small>` : nothing}</h3>
    <div class="course">
      <svg aria-hidden="true">${lines(lane)}</svg>
      ${repeat(steps, (step) => step.name, station)}
      ${isChain ? chainLabels(upgrade, lane) : nothing}
    </div>
  </div>`;
}

function lines({ name, end, reached, fork, branch }) {
  const start = name === 'governance' ? 0 : -0.5;
  const line = (kind, from, to) =>
    svg`<line class=${kind} x1=${percent(from)} x2=${percent(to)}></line>`;
  const solid = name === 'governance' ? 'target' : 'source';
  return svg`
    ${line('pending', end, reached)}
    ${line(solid, start, Math.min(reached, fork ?? end))}
    ${reached > fork ? line('target', fork, reached) : nothing}
    ${fork && branch !== 'none' ? branchLine(fork, branch) : nothing}`;
}

/** The curve has a fixed size, so the line that follows it is shifted by the curve's width. */
function branchLine(fork, state) {
  return svg`<g class=${state === 'done' ? 'source' : 'pending'}>
    <svg x=${percent(fork)}><path d="M0 0C24 0 20 36 48 36"></path></svg>
    <line x1=${percent(fork)} x2=${percent(COLUMN.end)} transform="translate(48 36)"></line>
  </g>`;
}

function station(step) {
  const content = html`<strong>${step.title}</strong>
    <span class="note">${step.note}</span>
    <span class="visually-hidden">(${STATES[step.state]})</span>
    <i class="dot"></i>`;
  const event = step.events.at(-1);
  return html`<div class="station" data-state=${step.state} .style=${left(step.column)}>
    <a href=${event ? eventAddress(event) : nothing} title=${step.text}>${content}</a>
  </div>`;
}

/** Names the chain at each end of a lane, with its height if this node is following it. */
function chainLabels(upgrade, lane) {
  const height = (side) => {
    const chain = chainOf(upgrade, side, lane.name);
    return chain && chain.activity !== 'archived' ? `height ${format.number(chain.height)}` : '';
  };
  const head = (name, note) => html`<div class="head">
      <strong>${name}</strong><span class="note">${note}</span>
    </div>
    <i class="arrow ${lane.reached < lane.end ? 'pending' : ''}" .style=${left(lane.end)}></i>`;
  if (!lane.fork) return head(upgrade.outline.source, height('source'));
  const isOpen = upgrade.outcome === 'open';
  return html`${head(upgrade.outline.target, height('target'))}
    ${isOpen && height('source')
      ? html`<span class="now" .style=${left(lane.reached)}>${height('source')}</span>`
      : nothing}
    <p class="branch">
      ${[remainingSentence(upgrade), isOpen ? '' : height('source')].filter(Boolean).join(' · ')}
    </p>`;
}

/** The steps from top to bottom, each with the journal events behind it. */
export function list(upgrade) {
  const [steps, lanes] = layOut(upgrade);
  const row = (step, index) => html`<li data-step=${step.name} data-state=${step.state}>
    <div class="rails" aria-hidden="true">
      ${lanes.map((lane) => rails(lane, steps, index))}
    </div>
    ${description(step)}
  </li>`;
  return html`<ol class="timeline-steps">${repeat(steps, (step) => step.name, row)}</ol>
    ${lanes.some((lane) => lane.fork)
      ? html`<p class="timeline-stayers muted">${remainingSentence(upgrade)}.</p>`
      : nothing}`;
}

/** One lane's piece of the row `index`. It leads from that row's step down to the next step. */
function rails(lane, steps, index) {
  const [step, next = step] = steps.slice(index);
  const forkIndex = steps.findIndex((it) => it.lane === lane.name && it.column === lane.fork);
  const isForked = forkIndex >= 0 && index >= forkIndex;
  const solid = isForked || lane.name === 'governance' ? 'target' : 'source';
  const isReached = next.column <= lane.reached && !(isForked && lane.reached === lane.fork);
  const hasRail = lane.name !== 'governance' || step.column < lane.end;
  const branch = `${lane.branch} ${index === forkIndex ? 'fork' : ''}`;
  return html`<span class=${lane.name}>
    ${hasRail ? html`<i class="rail ${isReached ? solid : 'pending'}"></i>` : nothing}
    ${isForked && lane.branch !== 'none' ? html`<i class="rail side ${branch}"></i>` : nothing}
    ${step.lane === lane.name ? html`<i class="dot"></i>` : nothing}
  </span>`;
}

function description(step) {
  const millis = step.time_millis;
  const tone = step.state === 'failed' ? 'bad' : step.state === 'active' ? 'info' : 'neutral';
  return html`<div class="description">
    <div class="row">
      <h3>${step.title}</h3>
      <span class="lane-name small ${step.lane}">${format.label(step.lane)}</span>
      <span class="small muted">${step.note}</span>
      ${step.state === 'done' ? nothing : badge(STATES[step.state], tone)}
      ${millis ? html`<span class="when small muted">${format.time(millis)}</span>` : nothing}
    </div>
    <p>${step.text}</p>
    ${step.events.length ? eventList(step.events) : nothing}
  </div>`;
}

function eventList(events) {
  const item = (event) =>
    html`<li><a href=${eventAddress(event)}>${event.events[0]}</a> ${named(event.text)}</li>`;
  return html`<details class="small">
    <summary>${format.count(events.length, 'journal event')}</summary>
    <ul>${repeat(events, (event) => event.events[0], item)}</ul>
  </details>`;
}
