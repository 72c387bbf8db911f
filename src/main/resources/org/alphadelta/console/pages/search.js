// #/search?q=TEXT opens what the text names, or lists the candidates.
import { html } from '../lit.js';
import { get } from '../api.js';
import * as format from '../format.js';
import { card, empty, foreign, heading, href, table } from '../ui.js';
import { chainName, isCurrent, pairName, selectPair, splitBadge, within } from './chain/chains.js';

const MAX_QUERY_CHARACTERS = 100;

/** Opens the page. It searches again now and then, because the node may yet receive the item. */
export default function open(view) {
  const text = (view.query.q ?? '').trim().slice(0, MAX_QUERY_CHARACTERS);
  view.live([], async () => {
    selectPair({});
    const { matches } = await get('/v1/search', { q: normalize(text) });
    const results = distinct(matches);
    if (results.length === 1 && !view.signal.aborted) location.replace(address(results[0]));
    return html`${heading('Search', text && html`For ${foreign(text)}`)}
      ${card(format.count(results.length, 'result'), results.length ? list(results) : advice())}`;
  });
}

/** Accepts heights as the console shows them, and hashes in capitals or after '0x'. */
function normalize(text) {
  return /^#?[\d, ]+$/.test(text) ? text.replace(/\D/g, '') : text.toLowerCase().replace(/^0x/, '');
}

/** Puts the current chains first. An account's page covers all chains, so one match is enough. */
function distinct(matches) {
  const sorted = matches.toSorted((a, b) => isCurrent(b.chain) - isCurrent(a.chain));
  const account = sorted.find(({ kind }) => kind === 'account');
  return sorted.filter((match) => match.kind !== 'account' || match === account);
}

function address({ kind, chain, id }) {
  if (kind === 'account' && isCurrent(chain)) return href(['accounts', id]);
  return within(chain, [`${kind}s`, ...(isOnOneChain(kind) ? [chain.chain] : []), id]);
}

function isOnOneChain(kind) {
  return kind === 'block' || kind === 'transaction';
}

function list(results) {
  const name = ({ kind, id }) =>
    `${format.label(kind)} ${kind === 'block' ? format.number(id) : format.short(id)}`;
  const place = ({ kind, chain }) => (isOnOneChain(kind) ? chainName(chain) : pairName(chain));
  const link = (match) => html`<a href=${address(match)}>${name(match)}</a> ${splitBadge(match)}`;
  return table('Results', [
    { title: 'Result', cell: link },
    { title: 'Where', cell: place },
  ], results);
}

function advice() {
  return empty(`This node knows nothing by that name. Search for a height, at least eight digits
    of a block's hash or a transaction's id, a proposal's whole id,
    or an address of this network.`);
}
