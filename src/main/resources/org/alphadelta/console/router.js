// The console's entry point. It opens the page that the address names.
//
// A page is a module in pages/ with a row in ROUTES. Its default export is called with a View
// whenever the address changes:
//
//   export default function open(view) {            // #/proposals/ID?generation=0
//     const [id] = view.params;                     // view.name is 'proposals'
//     view.live(['proposal', 'vote'], async () => {
//       const proposal = await get(route`/v1/proposals/${id}`, view.query);
//       return html`${heading('Proposal')} ${card('Votes', votes(proposal))}`;
//     });
//   }
//
// Every view has exactly one h1 (ui.heading), which also names the tab. `node.status` in api.js is
// always current, so pages do not request it: they listen to the topic 'status'. Text that others
// wrote goes through ui.foreign. The content security policy forbids style attributes and markup
// from strings: use classes, SVG attributes or `.style=${...}`. lit-html updates only what has
// changed, so focus, typed text and open details survive as long as the same template is shown.
import { html, nothing, render } from './lit.js';
import { ApiError, keepFresh, node, start } from './api.js';
import { showHeader } from './header.js';
import { empty, failure, heading, loading } from './ui.js';

/**
 * The pages, by the first segment of their address. `tab` is the tab that a page belongs to, and
 * the first page with a `tab` is its link. Only pages with `fromJournal` work without a node.
 * The tab of a page with `needsCluster` shows only on a machine of a cluster.
 */
const ROUTES = new Map(Object.entries({
  overview: { file: 'overview', tab: 'Overview' },
  proposals: { file: 'proposals', tab: 'Proposals' },
  changes: { file: 'changes', tab: 'Proposals' },
  timeline: { file: 'timeline', tab: 'Timeline', fromJournal: true },
  validators: { file: 'validators', tab: 'Validators' },
  cluster: { file: 'cluster', tab: 'Cluster', needsCluster: true },
  blocks: { file: 'blocks', tab: 'Blocks' },
  transactions: { file: 'transactions', tab: 'Blocks' },
  accounts: { file: 'accounts', tab: 'Blocks' },
  search: { file: 'search', tab: 'Blocks' },
  journal: { file: 'journal', tab: 'Journal', fromJournal: true },
  verify: { file: 'verify', tab: 'Verify' },
}));

const main = document.getElementById('main');

/** One visit to one address. It does nothing once the visitor has left. */
class View {
  #visit = new AbortController();
  #content = nothing;

  /** Aborts when the visitor leaves. Pass it to api.on. */
  signal = this.#visit.signal;

  constructor(hash) {
    const [path, ...search] = hash.replace(/^#\/?/, '').split('?');
    const [name, ...params] = path.split('/').filter(Boolean).map(decode);
    /** The first segment of the address. */
    this.name = name ?? (node.mode === 'node' ? 'overview' : 'journal');
    /** The other segments. */
    this.params = params;
    /** The query parameters, as an object. */
    this.query = Object.fromEntries(new URLSearchParams(search.join('?')));
  }

  /** Shows a template. */
  show(content) {
    this.#content = content;
    this.#render(nothing);
  }

  /** Shows an error above what was shown last, or alone if nothing was. */
  fail(error) {
    if (!(error instanceof ApiError)) reportError(error);
    if (this.#content === nothing) {
      this.#render(html`${heading(ROUTES.get(this.name).tab)} ${failure(error)}`);
    } else {
      this.#render(error.status === 0 && node.connection === 'lost' ? nothing : failure(error));
    }
  }

  /**
   * Shows the template that `load` returns, now and after events of `topics`, at most once per
   * second (see api.keepFresh). Returns a function that asks for another run.
   */
  live(topics, load) {
    const update = async () => this.show(await load());
    return keepFresh(topics, () => update().catch((error) => this.fail(error)), this.signal);
  }

  leave() {
    this.#visit.abort();
  }

  #render(problem) {
    if (this.signal.aborted) return;
    render(html`${problem}${this.#content}`, main);
    document.title = `${main.querySelector('h1')?.textContent.trim() ?? 'Console'} · adn`;
  }
}

function decode(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

let current;

async function openAddress() {
  const previous = current;
  const view = (current = new View(location.hash));
  const page = ROUTES.get(view.name);
  previous?.leave();
  showHeader(ROUTES, page?.tab);
  if (previous && String([previous.name, previous.params]) !== String([view.name, view.params])) {
    main.focus({ preventScroll: true });
    scrollTo(0, 0);
  }
  if (!page) {
    view.show(html`${heading('No such page')} ${empty('Choose a page from the tabs above.')}`);
  } else if (node.mode === 'journal' && !page.fromJournal) {
    view.show(html`${heading(page.tab)}
      ${empty('This page needs a running node. This server reads only the journal of a home.')}`);
  } else {
    const placeholder = html`${heading(page.tab)}${loading('the page')}`;
    if (previous?.name !== view.name) render(placeholder, main);
    await openPage(page, view).catch((error) => view.fail(error));
  }
}

async function openPage(page, view) {
  const module = await import(`./pages/${page.file}.js`).catch((error) => {
    if (!(error instanceof TypeError)) throw error;
    throw new ApiError(0, { detail: 'The page did not load.', hint: 'Reload to try again.' });
  });
  if (!view.signal.aborted) await module.default(view);
}

await start();
main.replaceChildren();
addEventListener('hashchange', openAddress);
openAddress();
