// #/search?q=TEXT opens what the text names, or lists the candidates.
import { html, nothing } from '../lit.js';
import { get } from '../api.js';
import * as format from '../format.js';
import { card, empty, foreign, heading, href, id as short, notice, table } from '../ui.js';
import { chainName, splitBadge, whole, within } from './chain/chains.js';

const ADVICE = `This node knows nothing by that name. Search for a height, a validator's name,
  an address, or the first eight digits of a hash or id.`;
const INCOMPLETE = 'The search has reached its limit, so more may match. Give the whole address or id.';

/** Opens the page. It searches again now and then, because the node may yet receive the item. */
export default function open(view) {
  const text = (view.query.q ?? '').trim().slice(0, 100);
  view.live([], async () => {
    const { matches, incomplete } = await get('/v1/search', { q: text });
    if (matches.length === 1 && !incomplete && !view.signal.aborted) location.replace(address(matches[0]));
    return html`${heading('Search', text && html`For ${foreign(text)}`)}
      ${incomplete ? notice('info', INCOMPLETE) : nothing}
      ${card(format.count(matches.length, 'result'), matches.length ? list(matches) : empty(ADVICE))}`;
  });
}

function address({ kind, chain, id }) {
  if (kind === 'account') return href(['accounts', id]);
  if (kind === 'peer') return href(['validators']);
  if (kind === 'genesis') return within(chain, ['blocks', chain.chain]);
  return within(chain, [`${kind}s`, ...(['block', 'transaction'].includes(kind) ? [chain.chain] : []), id]);
}

/** Others can make an id with the same short form, so the list also has the whole one. */
function list(matches) {
  const link = (one) => html`<a href=${address(one)}>${format.label(one.kind)}
    ${one.kind === 'block' ? format.number(one.id) : short(one.id)}</a> ${splitBadge(one)}
    ${one.kind === 'block' ? nothing : html`<div class="muted small">${whole(one.id)}</div>`}`;
  const place = ({ kind, chain }) => (['account', 'peer'].includes(kind) ? 'All chains' : chainName(chain));
  return table('Results', [{ title: 'Result', cell: link }, { title: 'Where', cell: place }], matches);
}
