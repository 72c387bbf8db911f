// What the pages about validators, blocks, transactions and accounts share: which chains an
// address selects, requests to those chains, and links into them.
import { html, nothing } from '../../lit.js';
import { ApiError, get, node, route } from '../../api.js';
import * as format from '../../format.js';
import { badge, empty, failure, href, id, notice, stylesheet } from '../../ui.js';

await stylesheet(new URL('chain.css', import.meta.url));

/** The two chains of a pair. */
export const KINDS = ['alpha', 'delta'];

/**
 * Returns the chains that ?network= and ?generation= select, or else the node's current ones, as
 * {network, generation, alpha, delta}. A chain that the node has not opened is undefined.
 */
export function selectPair(query) {
  if (node.error) throw node.error;
  const { status } = node;
  const network = query.network ?? status.network;
  const stored = status.chains.filter((chain) => chain.network === network);
  const newest = network === status.network ? status.generation : stored.at(-1)?.generation;
  const generation = Number(query.generation ?? newest);
  const chain = (kind) => stored.find((one) => one.generation === generation && one.chain === kind);
  return { network, generation, alpha: chain('alpha'), delta: chain('delta') };
}

/** Returns the status of one chain of a pair, or throws an ApiError that says why there is none. */
export function requireChain(pair, kind) {
  if (KINDS.includes(kind) && pair[kind]) return pair[kind];
  throw new ApiError(404, { code: 'no-chain', detail: whyMissing(pair, kind) });
}

function whyMissing(pair, kind) {
  if (!KINDS.includes(kind)) return 'The address names no chain. The chains are alpha and delta.';
  if (!node.status.pair) return 'This node has no genesis yet, so it has no chains to show.';
  return isCurrent(pair)
    ? `This node has not opened ${format.label(kind)} yet. It will appear here by itself.`
    : `This node does not store ${format.label(kind)} of that generation.`;
}

/** Returns whether a chain or pair belongs to the generation that the node runs. */
export function isCurrent({ network, generation }) {
  return network === node.status.network && generation === node.status.generation;
}

/** Returns `await show(chain)`, or says why not, so that one chain cannot hide the other. */
export async function ifOpen(pair, kind, show) {
  if (!pair[kind]) return empty(whyMissing(pair, kind));
  return show(pair[kind]).catch((error) => (error.status ? failure(error) : Promise.reject(error)));
}

/** Requests a route of a chain, such as 'blocks'. */
export function ask(chain, path, query = {}) {
  const prefix = route`/${chain.network}/${chain.chain}/`;
  return get(prefix + path, { ...query, generation: chain.generation });
}

/** Returns a function (key, load) that repeats its last result until the key changes. */
export function rememberLast() {
  let last;
  return async (key, load) => {
    if (last?.key !== key) last = { key, value: await load() };
    return last.value;
  };
}

/** Like view.live, but a list pauses while it has the keyboard focus, to keep the focused row. */
export function liveList(view, load) {
  let content;
  view.live(['status'], async () => {
    const isInUse = () => content && document.activeElement?.matches('tbody a:focus-visible');
    const fresh = isInUse() ? content : await load();
    content = isInUse() ? content : fresh;
    return content;
  });
}

/** Returns a view's address. It names the pair, so it stays right after any upgrade. */
export function within({ network, generation }, segments, query = {}) {
  return href(segments, { ...query, network, generation });
}

/** A block's height as a link. */
export function blockLink(chain, height, text = format.number(height)) {
  return html`<a href=${within(chain, ['blocks', chain.chain, height])}>${text}</a>`;
}

/** A shortened proposal id as a link. */
export function proposalLink(chain, proposal) {
  return id(proposal, within(chain, ['proposals', proposal]));
}

/** Names a pair: 'devnet, generation 1'. */
export function pairName({ network, generation }) {
  return `${network}, generation ${generation}`;
}

/** Names a chain: 'Alpha of devnet, generation 1'. */
export function chainName(chain) {
  return `${format.label(chain.chain)} of ${pairName(chain)}`;
}

/** A row of links, of which one is selected. A choice is {text, address, isSelected}. */
export function choices(name, all) {
  const link = ({ text, address, isSelected }) =>
    html`<a href=${address} aria-current=${isSelected ? 'true' : nothing}>${text}</a>`;
  return html`<nav class="choices" aria-label=${name}>${all.map(link)}</nav>`;
}

/** Links to the same view in each generation that the node stores, if it stores several. */
export function generations(pair, segments, query = {}) {
  const stored = node.status.chains.filter((chain) => chain.chain === 'alpha');
  if (stored.length < 2) return nothing;
  return choices('Generation', stored.map((chain) => ({
    text: isCurrent(chain) ? `${pairName(chain)} (current)` : pairName(chain),
    address: isCurrent(chain) ? href(segments, query) : within(chain, segments, query),
    isSelected: chain.network === pair.network && chain.generation === pair.generation,
  })));
}

/** The links below a page of a list. `address(before)` is the address of another page. */
export function pager(page, isFirst, address) {
  return html`<p class="row">
    ${isFirst ? nothing : html`<a class="button" href=${address(undefined)}>Newest</a>`}
    ${page.next ? html`<a class="button" href=${address(page.next)}>Older</a>` : nothing}
    ${page.pruned ? html`<span class="muted">This node stores no older blocks.</span>` : nothing}
  </p>`;
}

/** A badge for an answer or item that the node has marked with `after_split`, or else nothing. */
export function splitBadge(item) {
  return item.after_split ? badge('Does not count', 'bad') : nothing;
}

/** Explains the badge if one of the items has it. */
export function splitNotice(...items) {
  if (!items.some((item) => item.after_split)) return nothing;
  return notice('warning', html`<strong>After the split.</strong> An upgrade has replaced this
    chain. Validators that stayed behind continue it, but its later transfers and balances do not
    count on the new chain.`);
}

/** A whole hash, key or address. */
export function whole(value) {
  return html`<code>${format.visible(value)}</code>`;
}

/** A time, with its age. */
export function when(millis) {
  return html`${format.time(millis)} <span class="muted">(${format.ago(millis)})</span>`;
}
