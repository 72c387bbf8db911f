// #/transactions/CHAIN pages through transactions, also of one ?address=, and
// #/transactions/CHAIN/ID follows one transaction from the mempool into its block.
import { html } from '../lit.js';
import { route } from '../api.js';
import * as format from '../format.js';
import { badge, card, facts, foreign, heading, id } from '../ui.js';
import {
  accountLink, ask, blockLink, chainName, liveList, pager, requireChain, selectPair, whole, within,
} from './chain/chains.js';
import { action, memoText, transactionPage } from './chain/transaction-list.js';

/** Opens the page. */
export default function open(view) {
  const [kind = 'alpha', hash] = view.params;
  if (hash) openTransaction(view, kind, hash);
  else openList(view, kind);
}

/** A search by account may decode many blocks, so only the list of all transactions is live. */
function openList(view, kind) {
  const { address, before } = view.query;
  let page;
  liveList(view, async () => {
    const chain = requireChain(selectPair(view.query), kind);
    const isFixed = (address || before) && page?.chain.genesis_hash === chain.genesis_hash;
    if (!isFixed) page = await ask(chain, 'transactions', { address, before });
    const title = address ? html`Sent or received by ${accountLink(chain, address)}` : 'Newest';
    const other = (next) => within(chain, ['transactions', kind], { address, before: next });
    return html`${heading(`${format.label(kind)} transactions`, `${chainName(chain)}.`)}
      ${card(title, html`${transactionPage('Transactions', page, before)}
        <p class="muted small">This list has at most 20 transactions of each block.</p>`)}
      ${pager(page, !before, other)}`;
  });
}

function openTransaction(view, kind, hash) {
  let found;
  view.live(['status'], async () => {
    const chain = requireChain(selectPair(found?.transaction?.chain ?? view.query), kind);
    if (!found?.height) found = await ask(chain, route`transaction/${hash}`);
    return html`${heading(html`Transaction ${id(hash)}`, `${chainName(chain)}.`)}
      ${card('Details', facts([
        ['Status', status(chain, found)],
        ['Id', whole(hash)],
        ...(found.transaction ? details(found.transaction) : []),
      ]))}`;
  });
}

function status(chain, found) {
  switch (found.status) {
    case 'included':
      return html`${badge('Final', 'good')} in block ${blockLink(chain, found.height)}`;
    case 'pruned':
      return html`${badge('Final', 'good')} in block ${format.number(found.height)}, which this node
        no longer stores`;
    case 'pending':
      return html`${badge('Pending', 'info')} It waits in this node's mempool for up to
        ${format.duration(Number(found.expires_in_ms))} more.`;
    default:
      return html`${badge('Dropped', 'warning')} ${foreign(found.dropped.detail)}
        ${foreign(found.dropped.note)}`;
  }
}

function details(transaction) {
  const { chain, sender, payload } = transaction;
  const account = (address) =>
    html`<a href=${within(chain, ['accounts', address])}>${whole(address)}</a>`;
  return [
    ['Action', action(transaction)],
    ['Sender', account(sender)],
    payload.recipient && ['Recipient', account(payload.recipient)],
    payload.memo && memo(payload.memo),
    payload.alpha && ['Computed Alpha genesis', whole(payload.alpha)],
    payload.delta && ['Computed Delta genesis', whole(payload.delta)],
    ['Sequence number', format.number(transaction.sequence)],
    ['Size', format.count(transaction.canonical.length / 2, 'byte')],
    ['Signature', whole(transaction.signature)],
  ];
}

function memo(hex) {
  const text = memoText(hex);
  if (text === null) return ['Memo, in hexadecimal', whole(hex)];
  return ['Memo', html`<div class="memo">${foreign(text)}</div>`];
}
