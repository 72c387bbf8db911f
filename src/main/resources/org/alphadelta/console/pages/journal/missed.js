// `adn journal explain` as lanes over time, with the same incidents in words below them.
// The period is the ?hours= before ?until= (Unix milliseconds). Several journals share the lanes.
import { html, nothing, repeat } from '../../lit.js';
import { get, node } from '../../api.js';
import * as format from '../../format.js';
import { namedAddresses, validatorName } from '../../names.js';
import { badge, card, foreign, href, id, loading, named, notice } from '../../ui.js';
import { choices } from '../chain/chains.js';
import { eventLink, frame } from './parts.js';

const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];
const PERIODS = { '1 h': 1, '12 h': 12, '3 days': 72, '30 days': 720 };
const STEPS = [1000, 2000, 5000, 10_000, 30_000, ...[1, 2, 5, 15, 30, 60, 120, 180, 360, 720].map((n) => n * MINUTE)];
const MAX_TICKS = 5;
const MAX_HOURS = 24 * 366;

const TONES = { cheated: 'bad', missed: 'warning', stalled: 'warning', observed: 'info' };
const GAPS = { missed: 'missed', absent: 'absent', 'chain-stalled': 'stalled' };
const LEGEND = {
  cheated: 'double signing', missed: 'missed heights',
  stalled: 'no blocks', observed: 'obstacle that the node observed',
  interrupted: 'interruption', unrecorded: 'not recorded', absent: 'absence that another node saw',
};

const tone = ({ kind, observations }) =>
  TONES[observations?.some(({ label }) => label === 'evidence-found') ? 'cheated' : kind] ?? 'neutral';
const anchor = ({ origin, kind, events, from_millis: from }) =>
  encodeURIComponent([origin, kind, events[0], from].join('-'));
const address = (hours, until) => href(['journal', 'missed'], { hours, until });

/** Opens the view. */
export function openMissed(view) {
  const waiting = frame('Incidents', loading('the journal'));
  view.show(waiting);
  let hasRead = false;
  const askAgain = view.live(['journal'], async () => {
    const bounds = await read({ until_millis: 0 });
    const period = choosePeriod(view.query, bounds);
    const answer = await read({ since_millis: period.since, until_millis: period.until });
    if ([bounds, answer].some(({ state }) => state === 'running')) askAgain();
    hasRead ||= [bounds, answer].some(({ state }) => state === 'done');
    if (!hasRead || !bounds.report || !answer.report) return waiting;
    return frame('Incidents', page(period, answer.report, await committee()));
  });
}

function read(query) {
  return get(node.origins.length ? '/console/missed' : '/v1/journal/missed', query);
}

async function committee() {
  if (!node.status?.chains.length) return namedAddresses();
  return (await get('/v1/validators')).alpha?.validators.map((one) => one.identity) ?? [];
}

/** By default, the journals' last three days, or all of them if they are younger. */
function choosePeriod(query, { report }) {
  const times = [report?.begins_millis, report?.ends_millis]
    .concat(node.mode === 'node' ? Date.now() : []).filter(Boolean);
  const end = Math.max(MINUTE, ...times);
  const until = /^[1-9]\d{0,13}$/.test(query.until) ? Number(query.until) : end;
  const wanted = query.hours > 0
    ? Math.min(query.hours, MAX_HOURS) * HOUR : Math.min(until - Math.min(...times), 3 * DAY);
  const since = Math.max(0, until - Math.max(Math.round(wanted), 3000));
  return { since, until, end, length: until - since };
}

function page(period, { summary, journals, incidents, omitted }, members) {
  const rows = lanes(journals, incidents, members);
  const section = (title, ...kinds) => {
    const listed = incidents.filter(({ kind }) => kinds.includes(kind))
      .sort((one, other) => other.from_millis - one.from_millis);
    return listed.length ? card(title, html`<ol class="journal-story missed-list">
      ${repeat(listed, anchor, (one) => entry(one, period))}</ol>`) : nothing;
  };
  return html`${card('Timeline', html`
      <p>${named(summary)}</p>
      ${node.status?.cluster ? notice('info', html`This is one machine's journal. To count all the
        validator's missed heights, run <code>adn journal serve --cluster</code>.`) : nothing}
      ${omitted ? notice('warning', `${format.count(omitted, 'older incident')} did not fit, so the
        lanes are incomplete. Choose a shorter period.`) : nothing}
      ${chart(period, rows)} ${legend(rows)} ${pager(period)}
      <p class="muted small">What several nodes observed is drawn in only one lane. A node records
        a stretch with a delay. It sees only long absences of others, and only while it takes part.</p>`,
    periods(period))}
    ${section('Incidents', 'missed', 'stalled', 'absent', 'interrupted')}
    ${section('What the journal cannot know', 'unrecorded')}`;
}

function periods({ length, until, end }) {
  return choices('Period', Object.entries(PERIODS).map(([text, hours]) => ({
    text, address: address(hours, until < end ? until : null), isSelected: hours * HOUR === length,
  })));
}

function pager({ since, until, length, end }) {
  const link = (text, to) =>
    html`<a class="button" href=${address(length / HOUR, to < end ? to : null)}>${text}</a>`;
  return html`<p class="row small">
    ${link('← Earlier', since)} ${until < end ? link('Later →', until + length) : nothing}
    <span class="muted">${format.time(since)} to ${format.time(until)}</span></p>`;
}

/**
 * Returns {title, marks} for the journals' own nodes, the other validators, and stalls. A mark is
 * a gap, an obstacle, or an incident without a gap. Its `target` is the id of the incident's entry.
 */
function lanes(journals, incidents, members) {
  const all = new Map();
  // Events name a validator by its first key, which may have been rotated since. The prefix and
  // the checksum of an address change with the network.
  const name = (key) => validatorName(key)?.name ?? key.replace(/^[a-z]+1|.{6}$/g, '');
  const lane = ({ origin, validator }) => {
    const owner = validator ?? journals.find((one) => one.origin === origin)?.validator;
    const key = owner ? name(owner) : origin;
    // The sentences say "on ORIGIN", so a lane also has the names of its validator's journals.
    const origins = journals.filter((one) => one.validator && name(one.validator) === key)
      .map((one) => one.origin).filter((text) => text && text !== key).join(', ');
    const title = owner
      ? html`${origins ? foreign(origins) : nothing} ${id(owner)}` : foreign(origin || 'This node');
    if (!all.has(key)) all.set(key, { title, marks: new Map() });
    return all.get(key);
  };
  const stalls = { title: 'No blocks', marks: new Map() };
  const add = ({ marks }, mark) => marks.has(anchor(mark)) || marks.set(anchor(mark), mark);
  journals.forEach(lane);
  for (const one of incidents) {
    const target = anchor(one);
    const proofs = one.observations.filter(({ label }) => label === 'evidence-found');
    // The mark is for the offender, and not for the node that has found the proof.
    proofs.forEach((seen) => seen.validators.forEach((validator) =>
      add(lane({ validator }), { ...seen, ...seen.span, kind: 'cheated', target })));
    if (!Object.values(GAPS).includes(one.kind) && proofs.length < one.observations.length) {
      add(lane(one), { ...one, label: one.kind, target });
    }
    for (const seen of one.observations.filter(({ label, obstacle }) => obstacle || GAPS[label])) {
      const kind = GAPS[seen.label] ?? 'observed';
      const validator = kind === 'absent' ? seen.validators[0] : null;
      const mark = { ...seen, ...seen.span, kind, target };
      add(kind === 'stalled' ? stalls : lane({ ...seen, validator }), mark);
    }
  }
  members.forEach((validator) => lane({ validator }));
  return [...all.values(), stalls].map(({ title, marks }) => ({ title, marks: [...marks.values()] }));
}

function chart({ since, until, length }, all) {
  const percent = (millis) => Math.min(100, Math.max(0, (100 * (millis - since)) / length));
  const step = STEPS.find((one) => length / one <= MAX_TICKS)
    ?? Math.ceil(length / MAX_TICKS / DAY) * DAY;
  const ticks = Array.from({ length: MAX_TICKS }, (_, n) => (Math.ceil(since / step) + n) * step)
    .filter((time) => percent(time) > 4 && percent(time) < 96);
  const tick = (time, text) => html`<span .style=${`left: ${percent(time)}%`}>${text}</span>`;
  const clock = (time) => (time % DAY === 0
    ? format.time(time).slice(5, 10) : format.time(time).slice(11, step < MINUTE ? 19 : 16));
  const mark = (one) => {
    const [left, right] = [one.from_millis, one.until_millis ?? until].map(percent);
    const text = format.visible(`${one.label}: ${one.sentence}`);
    return html`<button class="missed-mark ${tone(one)}" data-kind=${one.kind} title=${text}
      aria-label=${text} .style=${`left: min(${left}%, 100% - 6px); width: ${right - left}%`}
      @click=${() => document.getElementById(one.target)?.focus()}
      ><span>${format.visible(one.label)}</span></button>`;
  };
  // Short marks come last, so that long ones do not cover them.
  const millis = (one) => (one.until_millis ?? until) - one.from_millis;
  const row = ({ title, marks }, index) => html`<div class="missed-lane" role="group"
      aria-labelledby="lane-${index}">
    <div id="lane-${index}">${title}</div>
    <div class="missed-track">${ticks.map((time) => tick(time))}
      ${repeat(marks.toSorted((a, b) => millis(b) - millis(a)), anchor, mark)}</div>
  </div>`;
  return html`<div class="small">
    <div class="missed-lane muted" aria-hidden="true"><div>UTC</div>
      <div class="missed-axis">${ticks.map((time) => tick(time, clock(time)))}</div></div>
    ${all.map(row)}
  </div>`;
}

function legend(rows) {
  const kinds = new Set(rows.flatMap(({ marks }) => marks.map(({ kind }) => kind)));
  return html`<p class="row small missed-legend">${[...kinds].map((kind) => html`<span>
    <span class="missed-mark ${tone({ kind })}" data-kind=${kind}></span> ${LEGEND[kind]}</span>`)}
  </p>`;
}

function entry(one, period) {
  const cited = ({ sentence, events, origin }) => html`${named(sentence)}
    ${events.map((event) => html`${eventLink(event, origin || undefined)} `)}`;
  const isSingle = one.observations.length === 1;
  const hours = Math.ceil((2 * (one.until_millis - one.from_millis) + MINUTE) / HOUR * 100) / 100;
  const until = Math.round((one.from_millis + one.until_millis + hours * HOUR) / 2);
  return html`<li id=${anchor(one)} tabindex="-1">
    ${badge(foreign(one.kind), tone(one))}
    ${isSingle ? cited(one.observations[0]) : named(one.sentence)}
    ${one.until_millis && hours * HOUR < period.length / 2
      ? html`<a class="small" href=${address(hours, until)} @click=${() => scrollTo(0, 0)}>Zoom</a>`
      : nothing}
    ${isSingle ? nothing : one.observations.map((seen) => html`<p class="small">${cited(seen)}</p>`)}
    ${one.remarks.map((remark) => html`<p class="small"><strong>${remark}</strong></p>`)}
  </li>`;
}
