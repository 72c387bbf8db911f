// An account's transfers on one chain of an untrusted node, as in the Java class FeedCheck. They
// must lead to the proven account: its sequence number shows a missing withdrawal, and its balance
// then shows a missing deposit.
import { checkTrees, verifyAccount } from './chain.js';
import { check, hash, utf8 } from './encoding.js';
import { NETWORKS, NEWEST_RULES, StateProof, feeOf, keysOf, transactionId } from './messages.js';
import { addressOf } from './pins.js';
import { VerifiedChain } from './verified-chain.js';
import { findGenesis, parseNode, request } from './verify.js';

const NO_ACCOUNT = { balance: 0n, nextSequence: 0n };
/** The position of the balance in a genesis, as in FeedCursor. */
const GENESIS_BALANCE = '0-10001';

const checkTrue = (holds) =>
  check(holds, 'false-entry', 'The feed has an entry that the chain contradicts.');
const checkOrder = (holds) =>
  check(holds, 'out-of-order', 'The feed has an entry out of its place.');

/**
 * Reads the transfers of the key `owner` after `place`, up to the node's newest block or the next
 * upgrade. Without a place, it starts at the newest block. Throws a Refusal, or returns:
 *
 * - `transfers`: each {id, transaction, header, credit, debit}, oldest first
 * - `place`: plain JSON for the next call, on any node. Store it together with the transfers.
 * - `upgrade`: {inherits} if the place is on the next chain, or else null
 * - `doubts`: 'old-fees' or 'votes', as docs/tasks/send-credits.md explains under "Limits of the feed"
 */
export async function readFeed(node, trust, kind, owner, place) {
  const root = parseNode(node);
  const genesis = await findGenesis(root, trust, place);
  check(!place || place.genesis === genesis.pair[kind], 'wrong-genesis',
    'The place is on another chain than the node has shown.');
  const chain = new VerifiedChain(root, trust, genesis, kind, 0);
  const head = await chain.head();
  const proven = await chain.account(owner, head) ?? NO_ACCOUNT;
  const feed = new Feed(chain, owner);
  if (place) feed.reconcile(await feed.read(place, head.height), proven);
  const next = head.upgrade && genesis.next;
  check(!head.upgrade || next, 'no-proof', 'The node lacks the certificate of the upgrade.');
  return {
    transfers: feed.transfers,
    place: placeOf(next?.to ?? genesis.pair, kind, next ? 0n : head.height, proven),
    upgrade: next && { inherits: next.inherits },
    doubts: [...feed.doubts],
  };
}

function placeOf(pair, kind, height, { balance, nextSequence }) {
  return {
    network: NETWORKS[pair.network],
    generation: Number(pair.generation),
    genesis: pair[kind],
    height: String(height),
    balance: String(balance),
    nextSequence: String(nextSequence),
  };
}

class Feed {
  transfers = [];
  doubts = new Set();

  constructor(chain, owner) {
    Object.assign(this, { chain, owner });
  }

  /** Collects the transfers up to the height `last`. Returns the account that they lead to. */
  async read(place, last) {
    let [height, index, block] = [BigInt(place.height), Infinity, null];
    check(height <= last, 'no-block', 'The node is behind this place. Ask another node.');
    const parameters = await this.chain.genesisParameters();
    let { balance, nextSequence } = height === 0n && !parameters.inherits
      ? await this.#opening(parameters)
      : { balance: BigInt(place.balance), nextSequence: BigInt(place.nextSequence) };
    for await (const entry of this.#entries(`${height + 1n}-0`)) {
      if (entry.type === 'upgrade') break;
      checkOrder(entry.type === 'transfer' && Number.isInteger(entry.index));
      const at = BigInt(entry.height);
      if (at > last) break;
      checkOrder(at > height || (at === height && entry.index > index));
      // An audit path does not prove the index that prevents a repeat.
      if (at > height) block = await this.chain.block(at);
      [height, index] = [at, entry.index];
      const transfer = await this.#transfer(entry, block, await this.chain.pricesAt(at));
      this.transfers.push(transfer);
      balance += transfer.credit - transfer.debit;
      if (transfer.debit > 0n) nextSequence++;
    }
    return { balance, nextSequence };
  }

  reconcile(counted, proven) {
    check(counted.balance === proven.balance, 'incomplete',
      `The feed leads to a balance of ${counted.balance}, but ${proven.balance} is proven.`);
    if (counted.nextSequence === proven.nextSequence) return;
    const { founders, changes } = this.chain.genesis.claims.alpha;
    const validators = [founders, ...changes.map((one) => one.next)].flatMap((one) => keysOf(one));
    check(this.chain.kind === 'alpha' && validators.includes(this.owner), 'incomplete',
      'The feed lacks a transaction that the account has sent.');
    this.doubts.add('votes');
  }

  async #opening({ accounts, stored }) {
    if (!stored) return { ...NO_ACCOUNT, ...accounts.find((one) => one.owner === this.owner) };
    const { value: entry } = await this.#entries(GENESIS_BALANCE, { limit: 1, proof: true }).next();
    const [{ id }, proof] = [this.chain, StateProof.decode(entry?.proof)];
    checkTrees({ chain: id, height: 0n, stateRoot: id.stateRoot }, proof.trees);
    return verifyAccount(this.owner, proof) ?? NO_ACCOUNT;
  }

  /** Yields what the node lists from a position on. No cursor of a node outlives this call. */
  async *#entries(position, options = { limit: 1000 }) {
    const { node, kind, genesis: { pair } } = this.chain;
    const text = [NETWORKS[pair.network], pair.generation, pair.alpha.slice(0, 8), position, position]
      .join('.');
    const route = `network/account/${addressOf(pair.network, this.owner)}/transfers`;
    let page = { cursor: `${text}.${hash(this.owner, utf8(`${text} ${kind} false`)).slice(0, 8)}` };
    do {
      const query = new URLSearchParams({ chain: kind, cursor: page.cursor, ...options });
      page = await request(node, `${route}?${query}`);
      yield* page.entries;
    } while (page.more && page.entries.length > 0);
  }

  async #transfer(entry, block, prices) {
    const transaction = block.transactions[entry.index];
    checkTrue(transaction?.transfer);
    const { sender, transfer, transfer: { recipient, amount } } = transaction;
    checkTrue([sender, recipient].includes(this.owner));
    check((prices.rulesVersion ?? 1n) <= NEWEST_RULES, 'rules-unknown',
      'The chain has newer rules than this verifier, so its fees cannot be checked. Update the verifier.');
    const fee = BigInt(entry.fee);
    if (fee !== feeOf(prices, transfer, true)) {
      checkTrue(fee === feeOf(prices, transfer, false));
      if (recipient !== this.owner) await this.#checkHadAccount(recipient, block, entry.index);
    }
    return {
      id: transactionId(transaction),
      transaction,
      header: block.header,
      credit: recipient === this.owner ? amount : 0n,
      debit: sender === this.owner ? amount + fee : 0n,
    };
  }

  /** A denied fee for a new account would make room to hide a deposit of that size. */
  async #checkHadAccount(key, { header, transactions }, index) {
    const earlier = transactions.slice(0, index);
    if (earlier.some((one) => [one.sender, one.transfer?.recipient].includes(key))) return;
    try {
      const parent = await this.chain.block(header.height - 1n);
      check(await this.chain.account(key, parent.header), 'false-fee',
        `The feed denies the fee for a new account in block ${header.height}.`);
    } catch (refusal) {
      if (!refusal.problem) throw refusal;
      this.doubts.add('old-fees');
    }
  }
}
