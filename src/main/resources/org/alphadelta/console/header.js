// The bar above every page: network, connection, search, theme and tabs.
import { html, nothing, render } from './lit.js';
import { node, on } from './api.js';
import * as format from './format.js';
import { badge, foreign, href } from './ui.js';

const THEME_KEY = 'adn-theme';
const root = document.documentElement;
let tabs = () => [];

/** Shows the header with one link for each tab of `routes`, and marks `currentTab`. */
export function showHeader(routes, currentTab) {
  tabs = () => [...routes]
    .filter(([, page]) => !page.needsCluster || node.status?.cluster)
    .filter(([, page], index, all) => all.findIndex(([, one]) => one.tab === page.tab) === index)
    .map(([name, page]) => html`<a href=${href([name])}
      aria-current=${page.tab === currentTab ? 'page' : nothing}>${page.tab}</a>`);
  update();
}

function update() {
  const { status } = node;
  root.dataset.connection = node.mode === 'node' ? node.connection : 'none';
  render(html`
    <button class="skip" @click=${() => document.getElementById('main').focus()}>
      Skip to the content
    </button>
    <div class="top">
      <a class="brand" href="#/"><img src="console/icon.svg" alt="" width="24" height="24">adn</a>
      <span class="network">
        ${status ? html`${foreign(status.network)} · generation ${status.generation}` : nothing}
      </span>
      <span id="connection" role="status">${connection()}</span>
      ${node.mode === 'node' ? search() : originChoice()}
      <button class="theme" aria-label="Dark theme" title="Dark theme"
        aria-pressed=${isDark()} @click=${switchTheme}></button>
    </div>
    <nav aria-label="Pages">${tabs()}</nav>
    <div role="alert">${node.connection === 'lost' ? staleWarning() : nothing}</div>`,
  document.getElementById('header'));
}

function connection() {
  if (node.mode === 'journal') return badge('Journal only', 'info');
  return node.connection === 'lost' ? badge('Reconnecting', 'warning') : badge('Live', 'good');
}

function staleWarning() {
  const shown = node.status ? `What you see is from ${format.time(node.statusMillis)}.` : '';
  return html`<p class="stale">
    ${foreign(node.error.message)} ${shown} The console reconnects by itself.
  </p>`;
}

function originChoice() {
  if (node.origins.length === 0) return nothing;
  const choose = (event) => (location.search = new URLSearchParams({ origin: event.target.value }));
  const option = (name) =>
    html`<option value=${name} ?selected=${name === node.origin}>${format.visible(name)}</option>`;
  return html`<label class="row small">Details from
    <select @change=${choose}>${node.origins.map(option)}</select></label>`;
}

function search() {
  const submit = (event) => {
    event.preventDefault();
    const text = event.target.elements.q.value.trim();
    if (text) location.hash = href(['search'], { q: text });
    event.target.reset();
  };
  return html`<form role="search" @submit=${submit}>
    <input name="q" type="search" aria-label="Search" autocomplete="off" spellcheck="false"
      placeholder="Search for a name, height or id">
  </form>`;
}

function isDark() {
  const { theme } = root.dataset;
  return theme ? theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
}

function switchTheme() {
  root.dataset.theme = isDark() ? 'light' : 'dark';
  withStorage((storage) => storage.setItem(THEME_KEY, root.dataset.theme));
  update();
}

function withStorage(action) {
  try {
    return action(localStorage);
  } catch {
    return null; // The browser forbids storage, so the choice lasts until the tab is closed.
  }
}

root.dataset.theme = withStorage((storage) => storage.getItem(THEME_KEY)) ?? '';
on(['status'], update);
