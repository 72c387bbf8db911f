// An account's feed, the newest first: both chains, and all generations that the node stores.
import { html, nothing } from '../../lit.js';
import { get, route } from '../../api.js';
import * as format from '../../format.js';
import { account, age, badge, empty, foreign, href, id, notice, table } from '../../ui.js';
import { blockLink, chainName, pairName, within } from './chains.js';
import { memoPreview } from './transaction-list.js';

const ENTRIES_PER_PAGE = 25;
/** The node may end a page early, so one page here can take several requests. */
const MAX_REQUESTS = 5;

/** Returns a function that loads and shows the page at `query.cursor`. */
export function accountHistory(address, query) {
  const turn = (cursor, text) =>
    html`<a class="button" href=${href(['accounts', address], { cursor })}>${text}</a>`;
  let page;
  return async () => {
    const isFixed = page?.refusal ? page.refusal.code === 'index-off' : page && query.cursor;
    if (!isFixed) page = await load(address, query.cursor);
    const { entries, cursor, more, refusal } = page;
    return html`${entries.length ? entryTable(entries) : nothing}
      ${entries.length || refusal ? nothing : empty('No transfers on this page.')}
      ${refusal ? whyIncomplete(refusal) : nothing}
      <p class="row">
        ${query.cursor ? turn(undefined, 'Newest') : nothing}
        ${more && !refusal ? turn(cursor, 'Older') : nothing}
      </p>`;
  };
}

/** Returns {entries, cursor, more}, and the node's `refusal` to go on, if any. */
async function load(address, cursor) {
  let page = { entries: [], cursor, more: true };
  for (let i = 0; i < MAX_REQUESTS && page.more && page.entries.length < ENTRIES_PER_PAGE; i++) {
    const limit = ENTRIES_PER_PAGE - page.entries.length;
    try {
      const next = await get(route`/network/account/${address}/transfers`,
        { order: 'newest', cursor: page.cursor, limit });
      page = { ...next, entries: [...page.entries, ...next.entries] };
    } catch (refusal) {
      if (!refusal.status) throw refusal;
      return { ...page, refusal };
    }
  }
  return page;
}

function whyIncomplete({ code, message, hint }) {
  return code === 'index-off'
    ? notice('info', html`This node keeps no index by account, so it cannot list transfers. Open
      the console of an observer, or set <code>adn.ledger.account-index = true</code> here.`)
    : notice('warning', html`<strong>This history is incomplete.</strong> ${foreign(message)}
      ${foreign(hint ?? '')}`);
}

function entryTable(entries) {
  const link = ({ chain, transaction }) => (transaction
    ? id(transaction.id, within(chain, ['transactions', chain.chain, transaction.id])) : nothing);
  const block = ({ chain, height }) => html`${chainName(chain)},
    ${height === '0' ? 'genesis' : blockLink(chain, height, `block\u00a0${format.number(height)}`)}`;
  const entry = (one) => html`${event(one)}
    <div class="narrow-only muted small">${block(one)}<br>${link(one)}</div>`;
  const time = ({ time_millis: millis }) => (millis ? age(millis) : nothing);
  return table('Transfers and upgrades', [
    { title: 'Id', cell: link, class: 'wide-only' },
    { title: 'Entry', cell: entry },
    { title: 'Credits', cell: change, class: 'numeric' },
    { title: 'Block', cell: block, class: 'wide-only' },
    { title: 'Age', cell: time, class: 'numeric wide-only' },
  ], entries, (one) => one.transaction?.id ?? `${one.type} ${one.chain.genesis_hash}`);
}

function event(entry) {
  if (entry.type === 'upgrade') {
    return html`${badge('Upgrade', 'governance')} to ${pairName(entry.target)}.
      ${entry.inherits ? 'The balances carry over.' : 'The balances do not carry over.'}
      Later transfers on the old chains do not count, and are not listed.`;
  }
  if (entry.type === 'balance') return `Starts with ${format.count(entry.balance, 'credit')}`;
  const { chain, sender, payload } = entry.transaction;
  return html`${entry.debit === '0'
    ? html`Received from ${account(sender)}`
    : html`Sent ${format.number(payload.amount)} to ${account(payload.recipient)}, with a
      fee of ${format.number(entry.fee)}`} ${memoPreview(payload)}`;
}

function change({ type, credit, debit }) {
  if (type !== 'transfer') return nothing;
  const net = BigInt(credit) - BigInt(debit);
  return net < 0n ? `−${format.number(-net)}` : `+${format.number(net)}`;
}
