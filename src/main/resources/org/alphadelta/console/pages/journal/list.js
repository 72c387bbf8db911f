// The list of events: filters, pages, and new events as they are written.
import { html, nothing } from '../../lit.js';
import { ApiError, get, node } from '../../api.js';
import * as format from '../../format.js';
import { card, empty, failure, href, notice } from '../../ui.js';
import { Feed } from './feed.js';
import { entryList, frame, problems, resetForm, submitTo } from './parts.js';

/** Shows the events that match `query`. Its `order` and `cursor` select the page. */
export function openList(view, query) {
  const { stream, type, subject, text, since, until, severity, origin } = query;
  const list = new EventList(view, { stream, type, subject, text, since, until, severity, origin });
  const order = query.order === 'oldest' ? 'oldest' : 'newest';
  view.live(['journal'], () => list.update(order, query.cursor));
}

const isMerged = (origin) => node.origins.length > 0 && !origin;

async function readSummary(origin) {
  const journal = await get('/v1/journal', { origin });
  if (!isMerged(origin)) return journal;
  const streams = node.sources.streams.map((stream) => ({ stream }));
  return { ...journal, ...node.sources, streams };
}

async function readEvents(query) {
  if (isMerged(query.origin)) {
    const page = await get('/console/merged', query);
    return { ...page, events: page.events.map(({ event, ...line }) => ({ ...event, ...line })) };
  }
  const page = await get('/v1/journal/events', query);
  if (query.origin) page.events.forEach((event) => (event.origins = [query.origin]));
  return page;
}

class EventList {
  #view;
  #filter;
  #feed;
  #journal = null;
  #refusal = null;
  #isFollowing = true;

  constructor(view, filter) {
    this.#view = view;
    this.#filter = filter;
    const { since, until, ...others } = filter;
    const times = { since_millis: millis(since, 0), until_millis: millis(until, 999) };
    this.#feed = new Feed(readEvents, { ...others, ...times }, view.signal);
  }

  /** Reads the page, or the events that are new since the last call. Returns the template. */
  async update(order, cursor) {
    const isFirst = this.#journal === null;
    this.#journal = await readSummary(this.#filter.origin);
    if (isFirst && !this.#view.signal.aborted) {
      this.#draw();
      resetForm();
    }
    if (this.#feed.loaded) {
      await this.#feed.follow();
      if (this.#isFollowing && !isBeingRead()) this.#feed.reveal();
    } else if (!this.#refusal) {
      await this.#feed.load(order, cursor, () => this.#draw()).catch((error) => {
        if (!(error instanceof ApiError && error.status === 400)) throw error;
        this.#refusal = error;
      });
    }
    return this.#template();
  }

  #draw() {
    this.#view.show(this.#template());
  }

  get #isFiltered() {
    return Object.values(this.#filter).some(Boolean);
  }

  #template() {
    const title = this.#isFiltered ? 'Matching events' : 'All events';
    return frame('Events', html`${problems(this.#journal)}
      ${this.#feed.hadGap
        ? notice('warning', html`The journal's history has changed, as after a restore.
            These are its newest events.`)
        : nothing}
      ${filterForm(this.#filter, this.#journal, this.#isFiltered)}
      ${card(title, html`<div id="journal-list" tabindex="-1">${this.#results()}</div>`,
        this.#controls())}`);
  }

  #results() {
    const feed = this.#feed;
    if (this.#refusal) return failure(this.#refusal);
    if (!feed.loaded) {
      const total = format.count(this.#journal.events, 'event');
      return html`<p class="state" role="status">
        Searched ${format.number(feed.searched)} of ${total}…</p>`;
    }
    return html`${feed.events.length > 0 ? entryList(feed.events) : empty(this.#whyEmpty())}
      ${this.#pager()}`;
  }

  #whyEmpty() {
    const { events, problems: found } = this.#journal;
    if (events === '0') {
      return found.length > 0 ? 'No event could be read.' : 'The journal has no events yet.';
    }
    if (this.#feed.hasOlder || this.#feed.hasNewer) {
      return 'No event matches in this part of the journal. Continue with the links below.';
    }
    return 'No event matches these filters.';
  }

  #controls() {
    const { loaded, hasNewer, waiting } = this.#feed;
    const total = `${format.count(this.#journal.events, 'event')} in the journal`;
    const toggle = (event) => {
      this.#isFollowing = event.target.checked;
      if (this.#isFollowing) this.#reveal();
    };
    const showWaiting = () => {
      this.#reveal();
      document.getElementById('journal-list').focus({ preventScroll: true });
    };
    return html`<div class="row small journal-controls">
      ${waiting > 0
        ? html`<button class="primary" @click=${showWaiting}>
            Show ${format.count(waiting, 'new event')}</button>`
        : html`<span class="muted">${total}</span>`}
      ${node.mode === 'node' && loaded && !hasNewer
        ? html`<label class="row">
            <input type="checkbox" .checked=${this.#isFollowing} @change=${toggle}>Follow</label>`
        : nothing}
    </div>`;
  }

  #reveal() {
    this.#feed.reveal();
    this.#draw();
  }

  #pager() {
    const { hasNewer, hasOlder, newer, older, waiting } = this.#feed;
    if (!hasNewer && !hasOlder) return nothing;
    const link = (isShown, name, page) => isShown
      ? html`<a class="button" href=${href(['journal'], { ...this.#filter, ...page })}
          @click=${returnToTop}>${name}</a>`
      : nothing;
    return html`<nav class="journal-pager" aria-label="Pages of events">
      <span class="row">
        ${link(hasNewer, 'Newest', {})}
        ${link(hasNewer && waiting === 0, '← Newer', { order: 'oldest', cursor: newer })}
      </span>
      <span class="row">
        ${link(hasOlder, 'Older →', { cursor: older })}
        ${link(hasOlder, 'Oldest', { order: 'oldest' })}
      </span>
    </nav>`;
  }
}

function returnToTop() {
  document.getElementById('journal-list').focus({ preventScroll: true });
  scrollTo(0, 0);
}

/** Whether new rows would move the ones that the visitor is reading. */
function isBeingRead() {
  const list = document.getElementById('journal-list');
  return Boolean(list?.querySelector(':focus')) || list?.getBoundingClientRect().top < 0;
}

/** Reads the value of a datetime-local field as UTC, and adds `extraMillis`. */
function millis(text, extraMillis) {
  if (!text) return null;
  const time = Date.parse(`${text}Z`);
  // Anything else goes to the node as it is, which says what is wrong with it.
  return Number.isNaN(time) ? text : Math.max(0, time + extraMillis);
}

function filterForm(filter, journal, isFiltered) {
  const time = (title, name) => html`<label>${title}
    <input type="datetime-local" step="1" name=${name} value=${filter[name] ?? ''}></label>`;
  const streams = journal.streams.map(({ stream }) => stream);
  return html`<form class="card journal-form" aria-label="Filters" @submit=${submitTo(['journal'])}>
    <div class="journal-fields">
      <label class="journal-wide">Text
        <input type="search" name="text" maxlength="200" placeholder="Words in the sentence"
          value=${filter.text ?? ''}></label>
      ${choice('Stream', 'stream', streams, filter.stream, 'All but the audit')}
      ${choice('Type', 'type', journal.types, filter.type)}
      ${choice('Least severity', 'severity', ['warning', 'critical'], filter.severity)}
      ${node.origins.length > 0 ? choice('Origin', 'origin', node.origins, filter.origin) : nothing}
      <span class="row">
        <button class="primary">Filter</button>
        ${isFiltered ? html`<a class="button" href=${href(['journal'])}>Clear</a>` : nothing}
      </span>
    </div>
    <details ?open=${Boolean(filter.subject || filter.since || filter.until)}>
      <summary class="small muted">Proposal and time</summary>
      <div class="journal-fields">
        <label class="journal-wide">Proposal id or genesis hash
          <input name="subject" pattern="[0-9a-f]{4,64}" spellcheck="false"
            placeholder="At least its first four digits" value=${filter.subject ?? ''}></label>
        ${time('From (UTC)', 'since')} ${time('Until (UTC)', 'until')}
      </div>
    </details>
  </form>`;
}

/** A select that also offers `chosen`, because a link may name several values or an absent one. */
function choice(title, name, values, chosen, none = 'All') {
  const option = (value) =>
    html`<option value=${value} ?selected=${value === chosen}>${format.visible(value)}</option>`;
  return html`<label>${title}
    <select name=${name}>
      <option value="">${none}</option>
      ${[...new Set(chosen ? [...values, chosen] : values)].map(option)}
    </select></label>`;
}
