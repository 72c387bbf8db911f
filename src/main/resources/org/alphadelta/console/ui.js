// The building blocks of all pages. Each returns a lit-html template; console.css styles it.
import { html, nothing, repeat } from './lit.js';
import * as format from './format.js';
import { validatorName } from './names.js';

const MAX_FOREIGN_CHARACTERS = 2000;

/** Returns a view's address: href(['blocks', 'alpha', 7], {generation: 0}). */
export function href(segments, query = {}) {
  const search = new URLSearchParams(Object.entries(query).filter(([, v]) => (v ?? '') !== ''));
  return `#/${segments.map(encodeURIComponent).join('/')}${search.size ? `?${search}` : ''}`;
}

/** The page's one h1, with an optional sentence below it. */
export function heading(title, lead) {
  return html`<div class="heading">
    <h1>${title}</h1>
    ${lead ? html`<p class="muted">${lead}</p>` : nothing}
  </div>`;
}

/** A titled box. Put several into a div of class "columns" to set them side by side. */
export function card(title, content, aside = nothing) {
  return html`<section class="card">
    <div class="card-head"><h2>${title}</h2>${aside}</div>
    ${content}
  </section>`;
}

/** Says what is being loaded. */
export function loading(what) {
  return html`<p class="state" role="status">Loading ${what}…</p>`;
}

/** Says why there is nothing to show. */
export function empty(sentence) {
  return html`<p class="state">${sentence}</p>`;
}

/** A highlighted message. A tone is 'good', 'warning', 'bad', 'info' or 'neutral'. */
export function notice(tone, content) {
  return html`<div class="notice ${tone}">${content}</div>`;
}

/** Says what went wrong, from an ApiError. */
export function failure(error) {
  return html`<div class="notice bad" role="alert">
    ${foreign(error.message)} ${error.hint ? foreign(error.hint) : nothing}
  </div>`;
}

/** A short label in a tone, or in the colour of 'alpha' or 'delta'. */
export function badge(text, tone = 'neutral') {
  return html`<span class="badge ${tone}">${text}</span>`;
}

/** One of the node's answers 'yes', 'no' and 'unknown'. */
export function verdict(answer) {
  return badge(format.label(answer), { yes: 'good', no: 'bad' }[answer] ?? 'warning');
}

/** Text that others wrote. It cannot reorder, hide or overflow what surrounds it. */
export function foreign(text) {
  const whole = String(text);
  const rest = whole.length - MAX_FOREIGN_CHARACTERS;
  const shown = format.visible(whole.slice(0, MAX_FOREIGN_CHARACTERS));
  const more = rest > 0 ? `… (${format.count(rest, 'more character')})` : '';
  return html`<bdi class="foreign">${shown}${more}</bdi>`;
}

/** Returns what stands before and after a validator's short address: 'alice (' and ')'. */
function around(value) {
  const known = validatorName(value);
  if (!known) return ['', ''];
  return [`${format.visible(known.name)} (`, known.earlier_key ? ', earlier key)' : ')'];
}

/** A sentence from the node, with its addresses shortened and its validators named. */
export function named(text) {
  const show = (address) => around(address).join(format.short(address));
  return foreign(text.replace(/\b[a-z]{2,12}1[02-9ac-hj-np-z]{58}\b/g, show));
}

/** A proposer's title and reason, if any. Show them after the facts, which they may contradict. */
export function rationale(words) {
  if (!words) return nothing;
  return html`<p class="rationale"><span class="muted">The proposer says:</span>
    <strong><q>${foreign(words.title)}</q></strong>
    ${words.reason ? html`<q>${foreign(words.reason)}</q>` : nothing}</p>`;
}

/** A shortened hash, key or address, with a validator's name; a link if `address` is given. */
export function id(value, address) {
  const [before, after] = around(value);
  const code = html`<code class="id" title=${value}>${format.visible(format.short(value))}</code>`;
  const text = html`${before}${code}${after}`;
  return address ? html`<a href=${address}>${text}</a>` : text;
}

/** A shortened address that links to its account. */
export function account(address) {
  return id(address, href(['accounts', address]));
}

/** How long ago a time was, with the exact time as its tooltip. */
export function age(millis) {
  return html`<span title=${format.time(millis)}>${format.ago(millis)}</span>`;
}

/** A list of [name, value] pairs. Pairs that are falsy or have no value are left out. */
export function facts(pairs) {
  const known = pairs.filter((pair) => pair && (pair[1] ?? null) !== null);
  return html`<dl class="facts">
    ${known.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}
  </dl>`;
}

/**
 * A table that scrolls sideways by itself. `name` must be unique on the page. A column is
 * {title, cell: (row) => content, class}: class 'numeric' aligns right, and 'wide-only' hides the
 * column on phones. `key` identifies a row, so that it keeps its focus when rows are added.
 */
export function table(name, columns, rows, key = (row, index) => index) {
  const head = (column) => html`<th scope="col" class=${column.class ?? ''}>${column.title}</th>`;
  const line = (row) => html`<tr>
    ${columns.map((column) => html`<td class=${column.class ?? ''}>${column.cell(row)}</td>`)}
  </tr>`;
  return html`<div class="scroll" role="group" aria-label=${name} tabindex="0">
    <table>
      <thead><tr>${columns.map(head)}</tr></thead>
      <tbody>${repeat(rows, key, line)}</tbody>
    </table>
  </div>`;
}

/**
 * A bar of `parts` ({value, tone}) out of `total`, with a mark at `threshold` if it is given.
 * `description` says the same in words.
 */
export function bar(description, parts, total, threshold) {
  const percent = (value) => Math.min(100, (100 * Number(value)) / (Number(total) || 1));
  // The content security policy forbids style attributes, but not the style property.
  const part = ({ value, tone }) =>
    html`<span class="part ${tone}" .style=${`width: ${percent(value)}%`}></span>`;
  const mark = (value) => html`<span class="mark" .style=${`left: ${percent(value)}%`}></span>`;
  return html`<div class="bar" role="img" aria-label=${description}>
    <span class="track">${parts.map(part)}</span>
    ${threshold === undefined ? nothing : mark(threshold)}
  </div>`;
}

/** Loads a page's own style sheet: await stylesheet(new URL('journal.css', import.meta.url)). */
export function stylesheet(address) {
  return new Promise((resolve) => {
    const link = document.createElement('link');
    Object.assign(link, { rel: 'stylesheet', href: address, onload: resolve, onerror: resolve });
    document.head.append(link);
  });
}
