// #/accounts/ADDRESS shows an account on both chains.
import { html, nothing } from '../lit.js';
import { get, route } from '../api.js';
import * as format from '../format.js';
import { card, empty, facts, heading, href, id } from '../ui.js';
import {
  KINDS, ask, generations, ifOpen, rememberLast, selectPair, whole, within,
} from './chain/chains.js';
import { transactionPage } from './chain/transaction-list.js';

/** Opens the page. */
export default function open(view) {
  const [address] = view.params;
  if (!address) {
    view.show(html`${heading('Accounts')} ${empty('Enter an address in the search field.')}`);
    return;
  }
  const memory = { alpha: rememberLast(), delta: rememberLast() };
  view.live(['status'], async () => {
    const pair = selectPair(view.query);
    const [alpha, delta] = await Promise.all(
      KINDS.map((kind) => onChain(pair, kind, address, memory[kind])));
    return html`${heading(html`Account ${id(address)}`, whole(address.slice(0, 100)))}
      ${generations(pair, ['accounts', address])}
      <div class="columns">${alpha.balance}${delta.balance}</div>
      ${alpha.transactions} ${delta.transactions}
      <p class="muted small">
        These are this node's figures. To check a balance without trusting the node, use
        <a href=${href(['verify'])}>Verify</a>.
      </p>`;
  });
}

/** Returns the two cards of a chain. It searches blocks only when the account has changed. */
async function onChain(pair, kind, address, remembered) {
  const name = format.label(kind);
  let transactions = nothing;
  const balance = await ifOpen(pair, kind, async (chain) => {
    // With a proof, an address without an account is not an error.
    const path = route`/${chain.network}/program/credits.${kind}/mapping/account/${address}`;
    const entry = await get(path, { proof: true, generation: chain.generation });
    const key = JSON.stringify([chain.genesis_hash, entry.value]);
    const page = await remembered(key, () => ask(chain, 'transactions', { address }));
    const title = `Transactions on ${name}`;
    const older = within(chain, ['transactions', kind], { address, before: page.next });
    transactions = card(title, transactionPage(title, page),
      page.next ? html`<a href=${older}>Search older ${name} blocks</a>` : nothing);
    return figures(entry);
  });
  return { balance: card(name, balance), transactions };
}

function figures({ value, height }) {
  return html`<p class="balance">${format.count(value?.balance ?? 0, 'credit')}</p>
    ${facts([
      value
        ? ['Next sequence', format.number(value.next_sequence)]
        : ['Account', 'None yet. The first transfer to it creates one.'],
      ['As of block', format.number(height)],
    ])}`;
}
