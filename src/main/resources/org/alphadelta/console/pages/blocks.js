// #/blocks shows both chains, #/blocks/CHAIN pages through one, and #/blocks/CHAIN/ID is a block.
import { html, nothing } from '../lit.js';
import { route } from '../api.js';
import * as format from '../format.js';
import { account, age, badge, card, empty, facts, heading, id, notice, table } from '../ui.js';
import {
  KINDS, ask, blockLink, chainName, generations, ifOpen, liveList, pager,
  pairName, proposalLink, rememberLast, requireChain, selectPair, splitBadge, splitNotice, when,
  whole, within,
} from './chain/chains.js';
import { transactionPage, transactionTable } from './chain/transaction-list.js';

const NEWEST_BLOCKS = 8;
const NEWEST_TRANSACTIONS = 5;
const BLOCKS_PER_PAGE = 25;
const TRANSACTIONS_PER_PAGE = 100;

/** Opens the page. */
export default function open(view) {
  const [kind, block] = view.params;
  if (block) openBlock(view, kind, block);
  else if (kind) liveList(view, () => oneChain(view.query, kind));
  else openBothChains(view);
}

function openBothChains(view) {
  const memory = { alpha: rememberLast(), delta: rememberLast() };
  liveList(view, async () => {
    const pair = selectPair(view.query);
    const [alpha, delta] = await Promise.all(KINDS.map((kind) => newest(pair, kind, memory[kind])));
    return html`${heading('Blocks', `The newest of both chains of ${pairName(pair)}.`)}
      ${generations(pair, ['blocks'])}
      <div class="columns">${alpha.blocks}${delta.blocks}</div>
      ${alpha.transactions} ${delta.transactions}`;
  });
}

/** Returns the two cards of a chain. It asks for transactions only if a block has brought some. */
async function newest(pair, kind, remembered) {
  const name = format.label(kind);
  const all = (page) => html`<a href=${within(pair, [page, kind])}>All ${name} ${page}</a>`;
  let transactions = nothing;
  const blocks = await ifOpen(pair, kind, async (chain) => {
    const page = await ask(chain, 'blocks', { limit: NEWEST_BLOCKS });
    const filled = page.blocks.find((block) => block.transactions > 0);
    // On a fast chain, a block can pass between two refreshes.
    const period = BigInt(page.height) / BigInt(NEWEST_BLOCKS);
    const key = filled?.hash ?? `${chain.genesis_hash} ${period}`;
    const found = await remembered(key, () => ask(chain, 'transactions'));
    const title = `Transactions on ${name}`;
    const few = { ...found, transactions: found.transactions.slice(0, NEWEST_TRANSACTIONS) };
    transactions = card(title, transactionPage(title, few), all('transactions'));
    return blockTable(page, []);
  });
  return { blocks: card(name, blocks, pair[kind] ? all('blocks') : nothing), transactions };
}

async function oneChain(query, kind) {
  const chain = requireChain(selectPair(query), kind);
  const page = await ask(chain, 'blocks', { limit: BLOCKS_PER_PAGE, before: query.before });
  const details = [
    { title: 'Hash', cell: (block) => id(block.hash), class: 'wide-only' },
    { title: 'Round', cell: (block) => block.round ?? '–', class: 'numeric wide-only' },
    { title: 'Signatures', cell: (block) => block.signatures ?? '–', class: 'numeric wide-only' },
  ];
  const address = (before) => within(chain, ['blocks', kind], { before });
  return html`${heading(`${format.label(kind)} blocks`, `${chainName(chain)}.`)}
    ${splitNotice(...page.blocks)}
    ${card(`Height ${format.number(page.height)}`, blockTable(page, details))}
    ${pager(page, !query.before, address)}`;
}

function blockTable({ chain, blocks, height }, details) {
  if (!blocks.length) return empty(height === '0' ? 'No blocks yet.' : 'No stored blocks.');
  const name = (block) => html`${blockLink(chain, block.height)}
    ${block.upgrade ? badge('Upgrade', 'governance') : nothing} ${splitBadge(block)}`;
  const transactions = ({ transactions: count }) =>
    html`<span class=${count ? '' : 'muted'}>${format.number(count)}</span>`;
  return table(`${format.label(chain.chain)} blocks`, [
    { title: 'Height', cell: name },
    { title: 'Proposer', cell: (block) => account(block.proposer), class: 'wide-only' },
    ...details,
    { title: 'Transactions', cell: transactions, class: 'numeric' },
    { title: 'Age', cell: (block) => age(block.time_millis), class: 'numeric age' },
  ], blocks, (block) => block.hash);
}

/** A final block never changes, so it is read once, and stays on its chain through an upgrade. */
function openBlock(view, kind, which) {
  let block;
  view.live(['status'], async () => {
    const chain = requireChain(selectPair(block?.header.chain ?? view.query), kind);
    block ??= await ask(chain, route`block/${which}`);
    return blockPage(chain, block, Math.max(0, parseInt(view.query.from, 10) || 0));
  });
}

function blockPage(chain, block, from) {
  const { header } = block;
  const height = BigInt(header.height);
  const step = (to, text) =>
    html`<a class="button" href=${within(chain, ['blocks', chain.chain, to])}>${text}</a>`;
  const upgrade = () => notice('governance', html`This block activates the upgrade of proposal
    ${proposalLink(chain, header.upgrade)}. It is the last block of this chain that counts.`);
  const verdict = block.after_split ? 'It does not count.' : 'It is final.';
  return html`${heading(`Block ${format.number(height)}`, `${chainName(chain)}. ${verdict}`)}
    ${splitNotice(block)}
    <p class="row">
      ${height > 1n ? step(height - 1n, 'Previous block') : nothing}
      ${height < BigInt(chain.height) ? step(height + 1n, 'Next block') : nothing}
    </p>
    ${header.upgrade ? upgrade() : nothing}
    ${card('Header', headerFacts(chain, block))}
    ${card(format.count(block.transactions.length, 'transaction'), contents(chain, block, from))}
    ${card('Commit certificate', signers(chain, block.certificate))}`;
}

function headerFacts(chain, { hash, header }) {
  const alpha = { ...chain, chain: 'alpha' };
  const anchor = ({ height }) =>
    height === '0' ? 'The genesis of Alpha' : html`Alpha block ${blockLink(alpha, height)}`;
  return facts([
    ['Hash', whole(hash)],
    ['Time', when(header.time_millis)],
    ['Proposer', account(header.proposer)],
    header.anchor && ['Refers to', anchor(header.anchor)],
    [header.height === '1' ? 'Genesis' : 'Previous block', whole(header.previous)],
    ['State root', whole(header.state_root)],
    ['Transaction root', whole(header.transaction_root)],
    ['Committee', whole(header.committee)],
    header.next_committee !== header.committee && ['New committee', whole(header.next_committee)],
    header.inherited && ['Inherited accounts', whole(header.inherited)],
  ]);
}

function contents(chain, { header, transactions }, from) {
  if (!transactions.length) return empty('This block is empty.');
  const first = from < transactions.length ? from : 0;
  const end = Math.min(first + TRANSACTIONS_PER_PAGE, transactions.length);
  const rows = transactions.slice(first, end).map((transaction) => ({ transaction }));
  const turn = (to, text) => html`<a class="button"
    href=${within(chain, ['blocks', chain.chain, header.height], { from: to })}>${text}</a>`;
  const pages = html`<p class="row">
    ${first > 0 ? turn(Math.max(0, first - TRANSACTIONS_PER_PAGE), 'Earlier') : nothing}
    ${end < transactions.length ? turn(end, 'Later') : nothing}
    <span class="muted">${format.number(first + 1)} to ${format.number(end)}</span>
  </p>`;
  return html`${transactionTable('Transactions', rows)}
    ${rows.length < transactions.length ? pages : nothing}`;
}

function signers(chain, certificate) {
  if (!certificate) {
    return empty('This node keeps no certificate for this block. That of a later block proves it.');
  }
  const { round, signatures } = certificate;
  return html`<p class="muted">
      Decided in round ${round} with ${format.count(signatures.length, 'signature')}. A certificate
      needs more than two thirds of the committee, so it may leave out validators that also voted.
    </p>
    <p class="row signers">${signatures.map(({ validator }) => account(validator))}</p>`;
}
