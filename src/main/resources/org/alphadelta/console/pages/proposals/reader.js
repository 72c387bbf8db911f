// Reads proposals for one visit, and asks again only for what may have changed. Between votes,
// an open proposal costs two requests per refresh, and a closed one none.
import { find, get, node, on, route } from '../../api.js';
import { KINDS, ask, requireChain, selectPair } from '../chain/chains.js';

const RETRY_MILLIS = 10_000;

/** In the order in which upgrades lead through them. */
const NETWORKS = ['devnet', 'testnet', 'mainnet'];

/** Changes every ten seconds. As a version, it limits how often something is read. */
const period = () => Math.floor(Date.now() / RETRY_MILLIS);

const pairOf = ({ network, generation }) => ({ network, generation });

/** The proposals of the chains that a view's address selects. */
export class ProposalReader {
  #query;
  #answers = new Map();
  #events = 0;
  #found;

  constructor(view) {
    this.#query = view.query;
    on(['proposal', 'vote', 'position'], () => this.#events++, view.signal);
  }

  /** Returns a page of /v1/proposals, with its `chain`, for each generation. Newest first. */
  pages(skip) {
    return Promise.all(this.#chains().map(async (chain) => {
      const version = chain.activity === 'archived' ? chain.height : [this.#events, period()];
      const load = () => get('/v1/proposals', { ...pairOf(chain), skip });
      return { ...(await this.#remember(chain.genesis_hash, version, load)), chain };
    }));
  }

  /** Returns the newest proposals of parameters, with their `chain`, for each generation. */
  parameterPages() {
    return Promise.all(this.#chains().map(async (chain) => {
      const load = () => get('/v1/validators/changes', { ...pairOf(chain), kind: 'parameters' });
      const page = await this.#remember(`parameters ${chain.genesis_hash}`, chain.height, load);
      return { ...page, chain };
    }));
  }

  /** Returns the certificates of the upgrades whose source chains the node does not store. */
  async unstoredUpgrades() {
    const { pair, chains } = node.status;
    if (!pair || chains.length === 0) return [];
    const load = () => get('/network/genesis/certificate');
    const { upgrades } = await this.#remember('certificates', pair.alpha, load);
    const isStored = (hash) => chains.some((chain) => chain.genesis_hash === hash);
    return upgrades.filter((upgrade) => !isStored(upgrade.source.genesis_hash));
  }

  /**
   * Returns {chain, proposal, tally, votes, changes, supply}, or null if no chain has the
   * proposal. `supply.alpha` and `supply.delta` are the node's count, {isCounting: true} or {}.
   */
  async review(id) {
    this.#found ??= await this.#search(id);
    if (!this.#found) return null;
    const { chain } = this.#found;
    const read = (part) => () => get(route`/v1/proposals/${id}/${part}`, pairOf(chain));
    const pair = selectPair(pairOf(chain));
    const { height } = requireChain(pair, 'alpha');
    const [tally, changes, alpha, delta] = await Promise.all([
      this.#remember('tally', [height, this.#events], read('tally'), isClosed),
      this.#remember('changes', period(), read('changes'), isComplete),
      ...KINDS.map((kind) => this.#supply(pair[kind])),
    ]);
    const count = JSON.stringify([tally.governors, tally.public, tally.committed, tally.divergent]);
    const { votes } = await this.#remember('votes', [count, this.#events], read('votes'));
    return { ...this.#found, tally, votes, changes, supply: { alpha, delta } };
  }

  #chains() {
    const stored = node.status.chains.filter((chain) => chain.chain === 'alpha').sort(newestFirst);
    if (!this.#query.network && !this.#query.generation) return stored;
    return stored.filter((chain) => chain === selectPair(this.#query).alpha);
  }

  /** Looks in the lists first, because browsers log a request for a missing item as an error. */
  async #search(id) {
    const pages = await this.pages();
    for (const { chain, proposals } of pages) {
      const proposal = proposals.find((one) => one.proposal_id === id);
      if (proposal) return { chain, proposal };
    }
    for (const { chain } of pages.filter((page) => page.next_skip)) {
      const load = () => find(route`/v1/proposals/${id}`, pairOf(chain));
      const proposal = await this.#remember(`older ${chain.genesis_hash}`, period(), load);
      if (proposal) return { chain, proposal };
    }
    return null;
  }

  /** Each request continues the node's count, so a large chain is counted over many refreshes. */
  async #supply(chain) {
    if (!chain) return {};
    const isCounted = (answer) => 'supply' in answer;
    const load = () => ask(chain, 'supply').catch((error) =>
      (error.code === 'still-counting' ? Promise.reject(error) : {}));
    return this.#remember(chain.chain, period(), load, isCounted)
      .catch(() => ({ isCounting: true }));
  }

  /** Repeats the last answer of `load` while `version` stays the same, or if it is final. */
  async #remember(name, version, load, isFinal = () => false) {
    const last = this.#answers.get(name);
    if (last && (last.version === String(version) || isFinal(last.answer))) return last.answer;
    const answer = await load();
    this.#answers.set(name, { version: String(version), answer });
    return answer;
  }
}

function newestFirst(one, other) {
  return NETWORKS.indexOf(other.network) - NETWORKS.indexOf(one.network)
    || other.generation - one.generation;
}

function isClosed(tally) {
  return tally.status !== 'open';
}

function isComplete(changes) {
  return KINDS.every((kind) => changes[kind].old && changes[kind].file !== 'missing');
}
