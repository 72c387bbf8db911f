// One chain of an untrusted node, for programs such as wallets. It adds older blocks, transfers
// and receipts to what verify.js proves. Every method throws a Refusal instead of returning data
// that is unproven, or that comes after the split of an upgrade and so does not count.
import {
  checkAncestor, checkInclusion, checkTransactions, checkTrees, committeeAt, verifyAccount,
  verifyHeader,
} from './chain.js';
import { check, hash } from './encoding.js';
import {
  AncestorProof, Commit, CommittedBlock, GenesisPair, GenesisParameters, Header, NETWORKS,
  SignedTransaction, StateProof, blockHash, transactionId,
} from './messages.js';
import { addressOf } from './pins.js';
import {
  KINDS, UNDECIDED, chainRoute, fetchBlock, findChains, findGenesis, parseNode, request,
  requestBytes,
} from './verify.js';

export class VerifiedChain {
  #trust;
  #retries;
  /** The newest verified {header, history}, or null. */
  #latest = null;
  #genesisParameters = null;

  /**
   * Verifies the genesis that a node runs. `kind` is 'alpha' or 'delta'. Use one `trust` for all
   * nodes. `retries` is how often to ask again while a validator change is under way.
   */
  static async open(node, trust, kind, retries = 0) {
    const root = parseNode(node);
    return new VerifiedChain(root, trust, await findGenesis(root, trust), kind, retries);
  }

  constructor(node, trust, genesis, kind, retries) {
    Object.assign(this, { node, genesis, kind, id: genesis.claims[kind].chain });
    this.#trust = trust;
    this.#retries = retries;
  }

  /** Returns the JSON of one of this chain's routes. Only this method verifies nothing. */
  ask(route, query) {
    return request(this.node, chainRoute(this.genesis.pair, this.kind, route, query));
  }

  /**
   * Returns the node's newest {header, ageMillis}, with the `account` of a key in it, or null. With
   * a nonce, it has that `receipt` instead. `isLeft` says that no later block will count.
   * The age is Infinity if the block is dated in the future, because it may then be of any age.
   */
  async state(owner, nonce) {
    const finding = await this.#newest({ owner, nonce });
    this.#checkCounts(finding.header.height);
    return finding;
  }

  /** Returns the header of the newest block that counts. */
  async head() {
    return (await this.#newest({ owner: this.#trust.pins.governors[0] })).lastCounting;
  }

  /** Returns the genesis's parameter file. Its `chain` holds only until a vote changes it. */
  async genesisParameters() {
    if (this.#genesisParameters) return this.#genesisParameters;
    const { node, kind, id, genesis: { pair: { network, generation } } } = this;
    const query = new URLSearchParams({ network: NETWORKS[network], generation, canonical: true });
    const pair = GenesisPair.decode(await requestBytes(node, `network/genesis?${query}`));
    check(hash(pair[kind].parameters) === id.parameters, 'wrong-genesis',
      'The node names other parameters than its genesis does.');
    this.#genesisParameters = GenesisParameters.decode(pair[kind].parameters);
    return this.#genesisParameters;
  }

  /** Returns the parameters of a block, up to the one after the newest verified block. */
  async pricesAt(height) {
    const { parameters } = committeeAt(this.genesis.claims[this.kind], height);
    return parameters ?? (await this.genesisParameters()).chain;
  }

  /** Returns the account of a key after a verified header, or null. Nodes prune old states. */
  async account(owner, header) {
    const { pair } = this.genesis;
    const route = `mapping/account/${addressOf(pair.network, owner)}`;
    const json = await request(this.node, chainRoute(pair, `program/credits.${this.kind}`, route,
      { proof: true, height: header.height }));
    const proof = StateProof.decode(json.proof.canonical);
    checkTrees(header, proof.trees);
    return verifyAccount(owner, proof);
  }

  /** Returns the {header, transactions} of a height. */
  async block(height) {
    const { node, genesis, kind } = this;
    const { block, commit } = await fetchBlock(CommittedBlock, node, genesis.pair, kind, height);
    check(block.header.height === height, 'other-height',
      `The node sent block ${block.header.height} instead of block ${height}.`);
    checkTransactions(block);
    await this.#checkHeader(block.header, commit);
    const transactions = block.transactions.map((one) => SignedTransaction.decode(one).transaction);
    return { header: block.header, transactions };
  }

  /**
   * Verifies a transaction's status that was requested with ?proof=true. Returns the proven
   * {id, transaction, header}. Compare them with what you expect. For deposits, use feed.js.
   */
  async proven({ transaction: json, index, proof }) {
    check(json && proof, 'no-proof', 'The node has no proof of the transaction. Ask another node.');
    const header = Header.decode(proof.header);
    const { transaction } = SignedTransaction.decode(json.canonical);
    checkInclusion(header, json.canonical, index, proof);
    await this.#checkHeader(header, proof.certificate && Commit.decode(proof.certificate));
    return { id: transactionId(transaction), transaction, header };
  }

  /** The other chain may not have started, but a lie about it discredits the node. */
  async #newest(key) {
    const both = await findChains(this.node, this.#trust, this.genesis, key, this.#retries);
    const own = both[KINDS.indexOf(this.kind)];
    const refusal = own.refusal
      ?? both.find((one) => one.refusal && !UNDECIDED.includes(one.refusal.code))?.refusal;
    if (refusal) throw refusal;
    this.#latest = own;
    return own;
  }

  #checkCounts(height) {
    check(!this.#trust.isAfterSplit(this.id, height), 'after-split', `Block ${height} comes after `
      + 'the split of an upgrade, and does not count. Use a node of the new chains.');
  }

  /** `commit` is missing if the node keeps no certificate for the block. */
  async #checkHeader(header, commit) {
    const { height } = header;
    // Any state proof brings the validator changes and the split.
    if (height > (this.#latest?.header.height ?? 0n)) await this.head();
    this.#checkCounts(height);
    // Keys that have left can sign any block below a checkpoint.
    const checkpoint = this.#trust.checkpoint(this.id, height);
    if (checkpoint) {
      await this.#checkUnder(checkpoint, header);
    } else if (commit) {
      const { history } = verifyHeader(this.genesis.claims[this.kind], header, commit, null);
      this.#trust.show(history);
      this.#trust.check(history, header);
    } else {
      const { history, header: latest } = this.#latest;
      // Another node may since have shown that its signers had left.
      this.#trust.check(history, latest);
      check(height <= latest.height, 'no-block', `The node has not proven block ${height}.`);
      await this.#checkUnder({ height: latest.height, hash: blockHash(latest) }, header);
    }
  }

  async #checkUnder(known, header) {
    if (header.height === known.height) {
      check(blockHash(header) === known.hash, 'checkpoint-contradicted',
        `Block ${header.height} is not the known block of that height.`);
    } else {
      const { canonical } = await this.ask(`block/${header.height}/proof`, { under: known.height });
      checkAncestor(header, known, AncestorProof.decode(canonical));
    }
  }
}
