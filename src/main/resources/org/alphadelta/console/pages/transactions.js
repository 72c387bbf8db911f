// #/transactions/CHAIN pages through transactions, and
// #/transactions/CHAIN/ID follows one transaction from the mempool into its block.
import { html } from '../lit.js';
import { get, route } from '../api.js';
import * as format from '../format.js';
import { badge, card, facts, foreign, heading, href, id } from '../ui.js';
import {
  ask, blockLink, chainName, liveList, pager, requireChain, selectPair, splitBadge, splitNotice,
  whole, within,
} from './chain/chains.js';
import { action, memoText, transactionPage } from './chain/transaction-list.js';

/** Opens the page. */
export default function open(view) {
  const [kind = 'alpha', hash] = view.params;
  if (hash) openTransaction(view, kind, hash);
  else openList(view, kind);
}

function openList(view, kind) {
  const { before } = view.query;
  let page;
  liveList(view, async () => {
    const chain = requireChain(selectPair(view.query), kind);
    const isFixed = before && page?.chain.genesis_hash === chain.genesis_hash;
    if (!isFixed) page = await ask(chain, 'transactions', { before });
    const other = (next) => within(chain, ['transactions', kind], { before: next });
    return html`${heading(`${format.label(kind)} transactions`, `${chainName(chain)}.`)}
      ${splitNotice(...page.transactions.map((row) => row.transaction))}
      ${card(before ? 'Older' : 'Newest', transactionPage('Transactions', page, before))}
      ${pager(page, !before, other)}`;
  });
}

function openTransaction(view, kind, hash) {
  let found;
  view.live(['status'], async () => {
    if (!found?.height) found = await lookUp(view.query, kind, hash);
    const chain = found.chain ?? found.transaction?.chain
      ?? requireChain(selectPair(view.query), kind);
    const mark = { after_split: found.status === 'after-split' || found.transaction?.after_split };
    return html`${heading(html`Transaction ${id(hash)}`, `${chainName(chain)}.`)}
      ${splitNotice(mark)}
      ${card('Details', facts([
        ['Status', html`${splitBadge(mark)} ${status(chain, found)}`],
        ['Id', whole(hash)],
        found.successor && ['Signed again as',
          html`<a href=${`#/transactions/${kind}/${found.successor}`}>${whole(found.successor)}</a>`],
        ...(found.transaction ? details(found) : []),
      ]))}`;
  });
}

/** Without a generation, the node searches all that it stores. */
function lookUp({ network = 'network', generation }, kind, hash) {
  return get(route`/${network}/${kind}/transaction/${hash}`, { generation });
}

function status(chain, found) {
  switch (found.status) {
    case 'included':
      return html`${badge('Final', 'good')} in block ${blockLink(chain, found.height)}`;
    case 'pruned':
      return html`${badge('Final', 'good')} in block ${format.number(found.height)}, which this node
        no longer stores`;
    case 'after-split':
      return html`It is in block ${blockLink(chain, found.height)}, after the split.`;
    case 'pending':
      return html`${badge('Pending', 'info')} It waits in this node's mempool for up to
        ${format.duration(Number(found.expires_in_ms))} more.`;
    default:
      return html`${found.dropped.scope === 'every-node'
        ? badge('Dropped for good', 'bad') : badge('Dropped by this node', 'warning')}
        ${foreign(found.dropped.detail)} ${foreign(found.dropped.note)}`;
  }
}

function details({ transaction, fee }) {
  const { sender, payload } = transaction;
  const account = (address) =>
    html`<a href=${href(['accounts', address])}>${whole(address)}</a>`;
  return [
    ['Action', action(transaction)],
    fee && ['Fee paid', format.count(fee, 'credit')],
    ['Sender', account(sender)],
    payload.recipient && ['Recipient', account(payload.recipient)],
    payload.memo && memo(payload.memo),
    payload.alpha && ['Computed Alpha genesis', whole(payload.alpha)],
    payload.delta && ['Computed Delta genesis', whole(payload.delta)],
    ['Sequence number', format.number(transaction.sequence)],
    payload.nonce && ['Nonce', whole(payload.nonce)],
    payload.idempotent && ['Idempotent', 'The sender can pay only once with this nonce.'],
    payload.recipient && ['Last valid height',
      payload.last_valid_height ? format.number(payload.last_valid_height) : 'No limit'],
    payload.recipient && ['Highest fee accepted', format.count(payload.max_fee ?? 0, 'credit')],
    ['Size', format.count(transaction.canonical.length / 2, 'byte')],
    ['Signature', whole(transaction.signature)],
  ];
}

function memo(hex) {
  const text = memoText(hex);
  if (text === null) return ['Memo, in hexadecimal', whole(hex)];
  return ['Memo', html`<div class="memo">${foreign(text)}</div>`];
}
