// #/accounts/ADDRESS shows an account on both chains, and its history from ?cursor= back.
import { html } from '../lit.js';
import { get, route } from '../api.js';
import * as format from '../format.js';
import { card, empty, facts, heading, href, id } from '../ui.js';
import { accountHistory } from './chain/account-history.js';
import {
  KINDS, generations, ifOpen, isCurrent, liveList, selectPair, splitBadge, splitNotice, whole,
} from './chain/chains.js';

/** Opens the page. */
export default function open(view) {
  const [address] = view.params;
  if (!address) {
    view.show(html`${heading('Accounts')} ${empty('Enter an address in the search field.')}`);
    return;
  }
  const history = accountHistory(address, view.query);
  liveList(view, async () => {
    const pair = selectPair(view.query);
    // A node that its network has left refuses a balance unless the request names the generation.
    const isNamed = view.query.generation !== undefined || !isCurrent(pair);
    const [entries, alpha, delta] = await Promise.all(
      [history(), ...KINDS.map((kind) => onChain(pair, kind, address, isNamed))]);
    return html`${heading(html`Account ${id(address)}`, whole(address.slice(0, 100)))}
      ${generations(pair, ['accounts', address])}
      <div class="columns">${alpha}${delta}</div>
      ${card('History', entries)}
      <p class="muted small">
        These are this node's figures. To check a balance without trusting the node, use
        <a href=${href(['verify'])}>Verify</a>.
      </p>`;
  });
}

async function onChain(pair, kind, address, isNamed) {
  return card(format.label(kind), await ifOpen(pair, kind, async (chain) => {
    // With a proof, an address without an account is not an error.
    const path = route`/${chain.network}/program/credits.${kind}/mapping/account/${address}`;
    const generation = isNamed ? chain.generation : undefined;
    return figures(await get(path, { proof: true, generation }));
  }));
}

function figures(entry) {
  const { value, height } = entry;
  return html`${splitNotice(entry)}
    <p class="balance">${format.count(value?.balance ?? 0, 'credit')} ${splitBadge(entry)}</p>
    ${facts([
      value
        ? ['Next sequence', format.number(value.next_sequence)]
        : ['Account', 'None yet. The first transfer to it creates one.'],
      ['As of block', format.number(height)],
    ])}`;
}
