// One event: what it says, what led to it, its fields, and its place in the hash chain.
import { html, nothing } from '../../lit.js';
import { get, node, route } from '../../api.js';
import * as format from '../../format.js';
import { badge, card, facts, foreign, href, notice } from '../../ui.js';
import { entryList, eventAddress, eventLink, frame, readingBadge } from './parts.js';

const MAX_LIST_ITEMS = 200;
const MAX_CAUSES = 3;

/** Shows the event with the number `sequence` in `stream`. */
export function openEvent(view, stream, sequence) {
  view.live(['journal'], async () => {
    try {
      const record = await get(route`/v1/journal/streams/${stream}/events/${sequence}`);
      return frame('Events', details(record), `Event “${format.visible(record.event.id)}”`);
    } catch (error) {
      if (error.status !== 404 && error.status !== 400) throw error;
      return frame('Events', notice('warning', html`${foreign(error.message)}
        <a href=${href(['journal'])}>Browse all events</a>`), 'No such event');
    }
  });
}

function details(record) {
  const { event } = record;
  const title = event.type ? format.label(event.type) : 'Unreadable event';
  return html`${card(title, summary(event), neighbours(record))} ${history(record)}
    <div class="stack journal-record">
      ${event.fields ? card('Fields', fields(event.fields)) : nothing}
      ${card('Hash chain', hashes(record), intactBadge(record))}
    </div>`;
}

function summary(event) {
  return html`<p class="journal-lead">${readingBadge(event)} ${foreign(event.sentence)}</p>
    ${facts([
      event.occurred_millis > 0 && ['Happened', html`${format.time(event.occurred_millis)}
        <span class="muted">(${format.ago(event.occurred_millis)})</span>`],
      event.time_millis !== event.occurred_millis && ['Recorded', format.time(event.time_millis)],
      event.cause && ['Caused by', eventLink(event.cause)],
      event.correlation && ['Belongs to', subject(event.correlation)],
    ])}`;
}

function subject(correlation) {
  const [kind, id] = correlation.split(' ');
  if (kind === 'change') {
    return html`<span class="journal-links">
      <span>Validator change <code title=${id}>${format.short(id)}</code></span>
      <a href=${href(['journal'], { subject: id })}>All its events</a>
    </span>`;
  }
  const isProposal = kind !== 'join';
  return html`<span class="journal-links">
    <span>${isProposal ? 'Proposal' : 'Joining the network of genesis'}
      <code title=${id}>${format.short(id)}</code></span>
    <a href=${href(['journal'], { subject: id })}>All its events</a>
    <a href=${href(['journal', 'explain', kind], { id })}>Explain</a>
    ${isProposal ? html`<a href=${href(['timeline', id])}>Timeline</a>` : nothing}
    ${isProposal && node.mode === 'node'
      ? html`<a href=${href(['proposals', id])}>Votes and changes</a>`
      : nothing}
  </span>`;
}

function neighbours({ before, after }) {
  const link = (id, text) =>
    id ? html`<a class="button" href=${eventAddress(id)}>${text}</a>` : nothing;
  return html`<nav class="row small" aria-label="Neighbours in the stream">
    ${link(before, '← Previous')} ${link(after, 'Next →')}
  </nav>`;
}

function history({ event, causes, effects }) {
  if (causes.length + effects.length === 0) return nothing;
  const nearest = causes.slice(0, MAX_CAUSES);
  const earlier = nearest.at(-1)?.cause;
  return card('Causes and effects', html`<div class="journal-history">
    ${earlier ? html`<p class="muted small">Continued from ${eventLink(earlier)}</p>` : nothing}
    ${entryList([...nearest.toReversed(), event, ...effects], event.id)}
  </div>`);
}

function intactBadge({ intact }) {
  return intact ? badge('Intact', 'good') : badge('Broken', 'bad');
}

function hashes(record) {
  const code = (text) => (text ? html`<code>${foreign(text)}</code>` : null);
  const size = record.payload_bytes ?? null;
  return html`<p class="muted">
      ${record.intact
        ? 'This event matches its hash, and includes the hash of the event before it.'
        : 'This event is damaged, or does not continue the event before it.'}
      <a href=${href(['journal', 'verify'])}>Check the whole journal</a>
    </p>
    ${facts([
      ['Hash', code(record.link)],
      ['Previous hash', code(record.previous)],
      ['Encoding', code(record.manifest)],
      size !== null && ['Size', format.count(size, 'byte')],
    ])}`;
}

/** The decoded event, without its type, which is the card's title above. */
function fields({ type, ...rest }) {
  return Object.keys(rest).length > 0 ? value(rest) : html`<p class="muted">None</p>`;
}

function value(content) {
  if (content === null || content === '' || content.length === 0) {
    return html`<span class="muted">None</span>`;
  }
  if (typeof content === 'boolean') return content ? 'Yes' : 'No';
  if (Array.isArray(content)) return items(content);
  if (typeof content === 'object') {
    return facts(Object.entries(content).map(([name, part]) => [fieldName(name), value(part)]));
  }
  const isId = /^[0-9a-z]{32,}$/.test(content);
  return isId ? html`<code>${foreign(content)}</code>` : foreign(content);
}

function items(list) {
  const rest = list.length - MAX_LIST_ITEMS;
  return html`<details>
    <summary>${format.count(list.length, 'item')}</summary>
    <ol class="journal-items">
      ${list.slice(0, MAX_LIST_ITEMS).map((item) => html`<li>${value(item)}</li>`)}
    </ol>
    ${rest > 0
      ? html`<p class="muted"><code>adn journal show STREAM SEQUENCE</code> prints
          ${format.number(rest)} more.</p>`
      : nothing}
  </details>`;
}

function fieldName(name) {
  return foreign(format.label(name.replace(/(?<=[a-z])[A-Z]/g, (c) => ` ${c.toLowerCase()}`)));
}
