// #/accounts/ADDRESS shows one key on all stored chains, and its history from ?cursor= back.
import { html } from '../lit.js';
import { get, route } from '../api.js';
import * as format from '../format.js';
import { badge, card, empty, facts, heading, href, id } from '../ui.js';
import { accountHistory } from './chain/account-history.js';
import { liveList, pairName, splitBadge, splitNotice, whole } from './chain/chains.js';

/** Opens the page. */
export default function open(view) {
  const [typed] = view.params;
  if (!typed) {
    view.show(html`${heading('Accounts')} ${empty('Enter an address in the search field.')}`);
    return;
  }
  const history = accountHistory(typed, view.query);
  liveList(view, async () => {
    const { address, balances } = await get(route`/v1/accounts/${typed}`);
    const pairs = [...Map.groupBy(balances, (one) => pairName(one.chain))].map(pairCard);
    return html`${heading(html`Account ${id(address)}`,
      address === typed ? whole(address) : html`${whole(typed)} is the same key as ${whole(address)}`)}
      ${splitNotice(...balances)} ${pairs.length ? pairs : empty('This node has no chains yet.')}
      ${card('History', await history())}
      <p class="muted small">
        These are this node's figures. To check a balance without trusting the node, use
        <a href=${href(['verify'])}>Verify</a>.
      </p>`;
  });
}

function pairCard([name, balances]) {
  const isReplaced = balances.some((one) => one.replaced);
  return card(format.label(name), html`<p class="muted small">${whole(balances[0].address)}</p>
    <div class="columns ${isReplaced ? 'muted' : ''}">${balances.map(figures)}</div>`,
  isReplaced ? badge('Replaced by an upgrade') : badge('Current', 'good'));
}

function figures(one) {
  return html`<div><h3>${format.label(one.chain.chain)}</h3>
    <p class="balance">${format.count(one.balance, 'credit')} ${splitBadge(one)}</p>
    ${facts([
      !one.replaced && (one.next_sequence ? ['Next sequence', format.number(one.next_sequence)]
        : ['Account', 'None yet. The first transfer to it creates one.']),
      ['As of block', format.number(one.height)],
    ])}</div>`;
}
