// Runs the wallet and the verifier on vectors.json, and on forgeries of them. Run it with: node test.mjs
import assert from "node:assert/strict";
import { createPrivateKey } from "node:crypto";
import { readFileSync } from "node:fs";
import test from "node:test";
import { checkAncestor, follow, verifyAccount, verifyBlock, verifyHeader, verifyReceipt } from "adn-verifier/chain.js";
import { hash } from "adn-verifier/encoding.js";
import * as m from "adn-verifier/messages.js";
import { addressOf, keyOf } from "adn-verifier/pins.js";
import { claimedGenesis } from "adn-verifier/verify.js";
import { publicKey, signTransfer } from "./payment.mjs";

const PKCS8_PREFIX = "302e020100300506032b657004220420";
const TESTNET = 1n;
const vectors = JSON.parse(readFileSync(new URL("vectors.json", import.meta.url)));
const key = createPrivateKey({ key: Buffer.from(PKCS8_PREFIX + vectors.key.seed, "hex"), format: "der", type: "pkcs8" });
const { pair, claims } = claimedGenesis(vectors.genesis);
const [first] = vectors.blocks;
const late = vectors.blocks.find((vector) => vector.split);

const numberOf = (network) => BigInt(m.NETWORKS.indexOf(network));
const refuses = (code, action) => assert.throws(action, { code });

/** Verifies the block of a vector, after `forge` has changed it or its split. */
function block(vector, forge = () => {}) {
  const [certified, split] = [m.CertifiedBlock.decode(vector.certified), vector.split ? m.SplitProof.decode(vector.split) : null];
  forge(certified, split);
  const { trees } = m.StateProof.decode(vector.accounts[0].proof);
  verifyBlock(claims[vector.chain], m.CertifiedBlock.decode(m.CertifiedBlock.encode(certified)), trees, split);
  return certified.block;
}

const transferOf = (vector) => ({
  recipient: keyOf(numberOf(vector.network), vector.recipient),
  amount: BigInt(vector.amount),
  memo: vector.memo,
  nonce: vector.idempotent ? m.nonceOf(vector.idempotency_key) : null,
  lastValidHeight: BigInt(vector.last_valid_height ?? 0),
  idempotent: vector.idempotent ?? false,
  maxFee: BigInt(vector.max_fee),
});

test("addresses", () => {
  assert.equal(publicKey(key), vectors.key.public_key);
  for (const [network, text] of Object.entries(vectors.key.addresses)) {
    assert.equal(addressOf(numberOf(network), publicKey(key)), text);
    for (const form of [text, text.toUpperCase()]) assert.equal(keyOf(numberOf(network), form), publicKey(key));
  }
  const { mainnet, testnet } = vectors.key.addresses;
  const typo = testnet.slice(0, 20) + (testnet[20] === "q" ? "p" : "q") + testnet.slice(21);
  for (const wrong of [mainnet, typo, testnet.slice(0, -1), "A" + testnet.slice(1), ""]) assert.equal(keyOf(TESTNET, wrong), null);
});

test("transfers", () => {
  for (const vector of [...vectors.transfers, ...vectors.amounts, vectors.idempotent]) {
    const kind = vector.chain === "alpha" ? m.ALPHA : m.DELTA;
    const chain = { network: numberOf(vector.network), generation: BigInt(vector.generation), kind, genesis: vector.genesis_hash };
    assert.deepEqual(signTransfer(chain, key, BigInt(vector.sequence), transferOf(vector)), { id: vector.id, signed: vector.signed });
    assert.deepEqual(m.SignedTransaction.decode(vector.signed).transaction.transfer, transferOf(vector));
  }
});

test("a receipt belongs to one sender and nonce, and is no account", () => {
  const vector = vectors.idempotent;
  const proof = m.StateProof.decode(vector.proof);
  const { transaction, terms } = verifyReceipt(publicKey(key), vector.nonce, proof);
  assert.deepEqual([transaction, terms], [vector.id, m.termsOf(transferOf(vector))]);
  refuses("bad-proof", () => verifyReceipt(publicKey(key), m.nonceOf("another"), proof));
  refuses("bad-proof", () => verifyAccount(publicKey(key), proof));
});

test("blocks and accounts", () => {
  for (const vector of vectors.blocks) {
    const { header, transactions } = block(vector);
    assert.equal(m.blockHash(header), vector.hash);
    assert.deepEqual(transactions.map((one) => m.transactionId(m.SignedTransaction.decode(one).transaction)), vector.transfers);
    for (const { address, proof, exists, balance, next_sequence } of vector.accounts) {
      const expected = exists ? { balance: BigInt(balance), nextSequence: BigInt(next_sequence) } : null;
      assert.deepEqual(verifyAccount(keyOf(TESTNET, address), m.StateProof.decode(proof)), expected);
    }
  }
});

test("a genesis fixes its committee", () => {
  assert.deepEqual([pair.alpha, pair.delta], [vectors.chains.alpha, vectors.chains.delta]);
  const smaller = structuredClone(vectors.genesis);
  smaller.alpha.committee.members.pop();
  refuses("wrong-genesis", () => claimedGenesis(smaller));
});

test("a block needs valid signatures of different members", () => {
  refuses("certificate-too-little-weight", () => block(first, ({ commit }) => commit.signatures.pop()));
  refuses("malformed", () => block(first, ({ commit }) => commit.signatures.fill(commit.signatures[0])));
  refuses("certificate-bad-signature", () => block(first, ({ commit }) => (commit.signatures[0].signature = "01".repeat(64))));
  refuses("other-block-certified", () => block(first, ({ commit }) => commit.height++));
});

test("a node cannot hide a transfer, or send another block", () => {
  refuses("other-transactions", () => block(first, (whole) => whole.block.transactions.pop()));
  refuses("other-chain", () => block({ ...first, chain: "delta" }));
  for (const certified of [first.certified.slice(0, 200), first.certified + "6801"]) refuses("malformed", () => block({ ...first, certified }));
});

test("a smaller committee must be proven", () => {
  refuses("wrong-committee", () => block({ ...late, split: undefined }));
  refuses("split-wrong", () => block(late, (_, split) => (split.stayers.members[0].key = publicKey(key))));
  refuses("certificate-too-little-weight", () => block(late, (_, split) => split.commit.signatures.pop()));
  refuses("other-state", () => block(late, (_, split) => split.trees.reverse()));
});

test("validator changes must be proven in order", () => {
  const [one, two] = vectors.changed.changes.map(m.CommitteeChange.decode);
  const { block: { header }, commit } = m.CertifiedBlock.decode(vectors.changed.certified);
  const after = (...changes) => verifyHeader(follow(claims.alpha, changes), header, commit, null);
  assert.deepEqual(after(one, two).committee, two.next);
  refuses("wrong-committee", () => after(one));
  refuses("wrong-committee", () => after(two));
  refuses("change-wrong", () => after({ ...one, next: two.next }));
});

test("an old block is proven under the split", () => {
  const { header } = m.CertifiedBlock.decode(first.certified).block;
  const split = m.SplitProof.decode(late.split).header;
  const verify = (one) => checkAncestor(one, { height: split.height, hash: m.blockHash(split) }, m.AncestorProof.decode(vectors.ancestor));
  verify(header);
  refuses("not-ancestor", () => verify({ ...header, timeMillis: 1n }));
});

test("a node cannot change or hide a balance", () => {
  const owner = keyOf(TESTNET, first.accounts[0].address);
  const [real, other] = first.accounts.map(({ proof }) => m.StateProof.decode(proof));
  const [path, value] = [hash(owner), hash(real.entry.value)];
  const verify = (lie) => verifyAccount(owner, m.StateProof.decode(m.StateProof.encode({ ...real, entry: null, ...lie })));
  const rich = { value: m.Account.encode({ balance: 1_000_000n, nextSequence: 0n }) };
  for (const lie of [{ entry: rich }, { other: { path, value } }, { nothing: {} }, other]) refuses("bad-proof", () => verify(lie));
  refuses("malformed", () => verify({ other: { path: path.slice(0, -2), value: path.slice(-2) + value } }));
  refuses("other-state", () => block({ ...first, accounts: late.accounts }));
});
