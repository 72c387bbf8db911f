// Transactions in words and in tables.
import { html, nothing } from '../../lit.js';
import * as format from '../../format.js';
import { account, age, empty, foreign, id, table } from '../../ui.js';
import { blockLink, proposalLink, splitBadge, within } from './chains.js';

const MEMO_PREVIEW_CHARACTERS = 60;

/** Says what a transaction does, without its sender. */
export function action({ chain, payload }) {
  const proposal = () => proposalLink(chain, payload.proposal);
  const change = () => id(payload.change, within(chain, ['changes', payload.change]));
  switch (payload.type) {
    case 'transfer_public':
      return html`Sends ${format.count(payload.amount, 'credit')} to
        ${account(payload.recipient)}`;
    case 'submit_proposal':
      return html`Proposes an upgrade to ${payload.terms.target_network}, generation
        ${payload.terms.target_generation}, at height
        ${format.number(payload.terms.activation_height)}`;
    case 'withdraw_proposal':
      return html`Withdraws proposal ${proposal()}`;
    case 'cast_vote':
      return html`Votes ${format.label(payload.ballot)} on proposal ${proposal()}`;
    case 'attest_readiness':
      return html`Reports readiness for proposal ${proposal()}`;
    case 'propose_change':
      return html`Asks to ${foreign(payload.summary)}`;
    case 'vote_on_change':
      return html`Votes ${format.label(payload.ballot)} on proposal ${change()}`;
    case 'confirm_sync':
      return html`Confirms block ${format.number(payload.height)} for proposal ${change()}`;
    default:
      return foreign(payload.type);
  }
}

/** Returns the text of a memo in hexadecimal, or null if it is not UTF-8. */
export function memoText(hex) {
  const bytes = Uint8Array.from(hex.match(/../g), (pair) => parseInt(pair, 16));
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** The start of a transfer's memo, if it has one. */
export function memoPreview({ memo }) {
  if (!memo) return nothing;
  const characters = [...(memoText(memo) ?? `${format.count(memo.length / 2, 'byte')} of data`)];
  const rest = characters.length > MEMO_PREVIEW_CHARACTERS ? '…' : '';
  const text = characters.slice(0, MEMO_PREVIEW_CHARACTERS).join('') + rest;
  return html`<div class="muted small">Memo: ${foreign(text)}</div>`;
}

/** A table of {transaction, height, time_millis}. Rows without a height get no such columns. */
export function transactionTable(name, rows) {
  const link = ({ transaction: { id: hash, chain } }) =>
    id(hash, within(chain, ['transactions', chain.chain, hash]));
  const sender = ({ transaction }) => account(transaction.sender);
  const effect = (row) => html`<span class="narrow-only">${sender(row)}</span>
    ${action(row.transaction)} ${splitBadge(row.transaction)}
    ${memoPreview(row.transaction.payload)}`;
  const block = (row) => blockLink(row.transaction.chain, row.height);
  const place = [
    { title: 'Block', cell: block, class: 'numeric wide-only' },
    { title: 'Age', cell: (row) => age(row.time_millis), class: 'numeric wide-only' },
  ];
  return table(name, [
    { title: 'Id', cell: link },
    { title: 'Sender', cell: sender, class: 'wide-only' },
    { title: 'Action', cell: effect },
    ...(rows[0].height ? place : []),
  ], rows, (row) => row.transaction.id);
}

/** Shows a page of the route 'transactions', or says which blocks were searched in vain. */
export function transactionPage(name, page, before) {
  if (page.transactions.length) return transactionTable(name, page.transactions);
  if (!page.next) return empty(`No transactions in the ${before ? 'older' : 'stored'} blocks.`);
  const top = before ? BigInt(before.split('-')[0]) - 1n : page.height;
  return empty(`No transactions in blocks ${format.number(page.next)} to ${format.number(top)}.`);
}
