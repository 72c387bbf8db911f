// What the journal's views have in common. An entry is an event as /v1/journal/events lists it.
import { html, nothing, repeat } from '../../lit.js';
import { node } from '../../api.js';
import * as format from '../../format.js';
import { badge, foreign, heading, href, named, notice } from '../../ui.js';

const MAX_PROBLEMS = 3;
const SECTIONS = { Events: [], Incidents: ['missed'], Explain: ['explain'], Integrity: ['verify'] };
const STREAM_TONES = new Map([
  ['governor', 'governance'], ['ratifier', 'governance'], ['validators', 'governance'],
  ['succession', 'info'],
  ['genesis', 'good'], ['evidence-alpha', 'bad'], ['evidence-delta', 'bad'],
]);

/** The heading and the links to the sections, with `content` below. */
export function frame(section, content, title = 'Journal') {
  const link = ([name, path]) => html`<a href=${href(['journal', ...path])}
    aria-current=${name === section ? 'true' : nothing}>${name}</a>`;
  const lead = node.mode === 'node'
    ? 'The permanent record of what this node did, and why.'
    : html`The record of what a node did, as it was when <code>adn journal serve</code> started.`;
  return html`<div class="journal-head">
      ${heading(title, lead)}
      <nav class="journal-tabs" aria-label="Journal">${Object.entries(SECTIONS).map(link)}</nav>
    </div>
    ${content}`;
}

/** A warning about what the journal lacks, or what was wrong when it was opened, if anything. */
export function problems(journal) {
  if (journal.problems.length === 0) return nothing;
  const shown = journal.problems.slice(0, journal.origins ? Infinity : MAX_PROBLEMS);
  const opened = journal.origins ? 'these journals' : 'this journal';
  return notice('bad', html`<strong>
      Opening ${opened} revealed ${format.count(journal.problems.length, 'problem')}.</strong>
    ${journal.origins
      ? nothing
      : html`<a href=${href(['journal', 'verify'])}>See all findings</a>`}
    <ul class="journal-problems">${shown.map((text) => html`<li>${foreign(text)}</li>`)}</ul>`);
}

/** Returns the address of the event with an id such as 'governor 7'. */
export function eventAddress(id, origin) {
  const page = origin && origin !== node.origin ? `?${new URLSearchParams({ origin })}` : '';
  return page + href(['journal', ...id.split(' ')]);
}

/** An event's id as a link, in the colour of its stream. */
export function eventLink(id, origin) {
  const tone = STREAM_TONES.get(id.split(' ')[0].split('.').at(-1)) ?? 'neutral';
  return html`<a class="badge journal-id ${tone}"
    href=${eventAddress(id, origin)}>${foreign(id)}</a>`;
}

/** A label for an entry that is disputed, could not be decoded, or is more than information. */
export function readingBadge({ reading, severity, disputed }) {
  if (disputed) return badge('Disputed', 'bad');
  if (severity === 'info') return nothing;
  if (reading === 'known') {
    return badge(format.label(severity), severity === 'critical' ? 'bad' : 'warning');
  }
  return reading === 'unknown' ? badge('Unknown type', 'warning') : badge('Damaged', 'bad');
}

/** Entries in the given order. The one whose id is `currentId` is highlighted. */
export function entryList(entries, currentId) {
  const row = (entry) => html`<li aria-current=${entry.id === currentId ? 'true' : nothing}>
    <span class="muted small">${entry.occurred_millis ? format.time(entry.occurred_millis) : ''}</span>
    <span>${eventLink(entry.id, entry.origins?.[0])} ${originsOf(entry)}</span>
    <span class="journal-sentence">${readingBadge(entry)} ${named(entry.sentence)}</span>
  </li>`;
  const key = (entry) => `${entry.origins} ${entry.id}`;
  return html`<ol class="journal-entries">${repeat(entries, key, row)}</ol>`;
}

function originsOf({ origins }) {
  if (!origins) return nothing;
  return html`<span class="journal-origins small muted">${foreign(origins.join(', '))}</span>`;
}

/** Returns a submit listener that opens the view `segments` with the form's fields as its query. */
export function submitTo(segments) {
  return (event) => {
    event.preventDefault();
    const fields = [...new FormData(event.currentTarget)];
    const trimmed = fields.map(([name, value]) => [name, value.trim()]);
    location.hash = href(segments, Object.fromEntries(trimmed));
  };
}

/** Replaces what was typed in an earlier visit by the values of the current address. */
export function resetForm() {
  document.querySelector('.journal-form')?.reset();
}
