// Runs the wallet's code on vectors.json, and on the lies that a node could tell. Run it with: node test.mjs
import assert from "node:assert/strict";
import { createPrivateKey } from "node:crypto";
import { readFileSync } from "node:fs";
import test from "node:test";
import { address, decode, encode, hex, parseAddress, sha256 } from "./encoding.mjs";
import { chainId, followChange, publicKey, signTransfer, verifyAccount, verifyBlock, verifyGenesis } from "./protocol.mjs";

const PKCS8_PREFIX = "302e020100300506032b657004220420";
const vectors = JSON.parse(readFileSync(new URL("vectors.json", import.meta.url)));
const key = createPrivateKey({ key: hex(PKCS8_PREFIX + vectors.key.seed), format: "der", type: "pkcs8" });
const [first] = vectors.blocks;
const late = vectors.blocks.find((vector) => vector.split);

const chain = (kind) => verifyGenesis(vectors.chains, kind, vectors.genesis[kind]);
const refuses = (code, action) => assert.throws(action, { code });
const block = (vector, certified = hex(vector.certified), split = vector.split && hex(vector.split)) =>
  verifyBlock(split ? followChange(chain(vector.chain), split) : chain(vector.chain), BigInt(vector.height), certified);
const account = (vector, owner, proof) =>
  verifyAccount(chain(vector.chain), block(vector).header, parseAddress("testnet", owner), proof);

/** Returns an encoded certificate with other signatures. */
function resigned(encoded, change) {
  const old = decode(encoded);
  return encode({ 1: old.number(1), 2: old.number(2), 3: old.bytes(3), 4: change(old.list(4)) });
}

test("addresses", () => {
  assert.equal(publicKey(key).toString("hex"), vectors.key.public_key);
  for (const [network, text] of Object.entries(vectors.key.addresses)) {
    assert.equal(address(network, publicKey(key)), text);
    assert.deepEqual(parseAddress(network, text), publicKey(key));
    assert.deepEqual(parseAddress(network, text.toUpperCase()), publicKey(key));
  }
  const { mainnet, testnet } = vectors.key.addresses;
  const typo = testnet.slice(0, 20) + (testnet[20] === "q" ? "p" : "q") + testnet.slice(21);
  for (const wrong of [mainnet, typo, testnet.slice(0, -1), "A" + testnet.slice(1), ""]) {
    refuses("bad-address", () => parseAddress("testnet", wrong));
  }
});

test("transfers", () => {
  for (const vector of vectors.transfers) {
    const id = chainId({ ...vector, [vector.chain]: vector.genesis_hash }, vector.chain);
    const made = signTransfer(id, key, {
      sequence: BigInt(vector.sequence),
      recipient: parseAddress(vector.network, vector.recipient),
      amount: BigInt(vector.amount),
      memo: hex(vector.memo),
    });
    assert.deepEqual(made, { id: hex(vector.id), signed: hex(vector.signed) });
  }
});

test("blocks and accounts", () => {
  for (const vector of vectors.blocks) {
    const { header, transfers } = block(vector);
    assert.deepEqual(header.hash, hex(vector.hash));
    assert.deepEqual(transfers.map((one) => one.id), vector.transfers.map(hex));
    for (const { address, proof, exists, balance, next_sequence } of vector.accounts) {
      const expected = { exists, balance: BigInt(balance), nextSequence: BigInt(next_sequence) };
      assert.deepEqual(account(vector, address, hex(proof)), expected);
    }
  }
});

test("a node cannot bring its own genesis or committee", () => {
  const { header, committee } = vectors.genesis.alpha;
  const smaller = { members: committee.members.slice(1) };
  refuses("wrong-genesis", () => verifyGenesis(vectors.chains, "alpha", vectors.genesis.delta));
  refuses("wrong-genesis", () => verifyGenesis(vectors.chains, "alpha", { header, committee: smaller }));
});

test("a block needs valid signatures of different members", () => {
  const whole = decode(hex(first.certified));
  const forged = (one) => encode({ 1: decode(one).bytes(1), 2: Buffer.alloc(64, 1) });
  for (const change of [(all) => all.slice(1), (all) => all.map(() => all[0]), (all) => all.map(forged)]) {
    refuses("not-certified", () => block(first, encode({ 1: whole.bytes(1), 2: resigned(whole.bytes(2), change) })));
  }
});

test("a node cannot hide a transfer, or send another block", () => {
  const whole = decode(hex(first.certified));
  const body = decode(whole.bytes(1));
  const shorter = encode({ 1: encode({ 1: body.bytes(1), 2: body.list(2).slice(1) }), 2: whole.bytes(2) });
  refuses("other-transactions", () => block(first, shorter));
  refuses("other-height", () => block({ ...first, height: "1" }));
  refuses("other-chain", () => block({ ...first, chain: "delta" }));
  refuses("malformed", () => block(first, hex(first.certified).subarray(0, 100)));
});

test("a smaller committee must be proven", () => {
  const split = decode(hex(late.split));
  const fields = { 1: split.bytes(1), 2: split.bytes(2), 3: split.bytes(3) };
  const own = encode({ 1: encode({ 1: publicKey(key), 2: 1 }) });
  const unsigned = resigned(split.bytes(2), (all) => all.slice(1));
  refuses("other-committee", () => block({ ...late, split: undefined }));
  refuses("bad-change", () => block(late, undefined, encode({ ...fields, 3: own })));
  refuses("not-certified", () => block(late, undefined, encode({ ...fields, 2: unsigned })));
});

test("validator changes must be proven in order", () => {
  const { changes, height, certified } = vectors.changed;
  const after = (shown) => shown.map(hex).reduce(followChange, chain("alpha"));
  assert.equal(verifyBlock(after(changes), BigInt(height), hex(certified)).header.afterSplit, false);
  refuses("other-committee", () => verifyBlock(after(changes.slice(0, 1)), BigInt(height), hex(certified)));
  refuses("wrong-epoch", () => after(changes.slice(1)));
  const [one, two] = changes.map((change) => decode(hex(change)));
  refuses("bad-change", () => followChange(chain("alpha"), encode({ 1: one.bytes(1), 2: one.bytes(2), 3: two.bytes(3) })));
});

test("below a known change only hash links prove a block", () => {
  const changed = vectors.changed.changes.map(hex).reduce(followChange, chain("alpha"));
  const old = (linked) => verifyBlock(changed, BigInt(first.height), hex(first.certified), linked);
  refuses("before-checkpoint", () => old());
  refuses("checkpoint-contradicted", () => old(Buffer.alloc(32)));
  assert.deepEqual(old(hex(first.hash)).header.hash, hex(first.hash));
  refuses("histories-differ", () => followChange(changed, hex(late.split)));
});

test("a node cannot change or hide a balance", () => {
  const [{ address, proof }, other] = first.accounts;
  const real = decode(hex(proof));
  const rest = { 7: real.list(7), 8: real.list(8) };
  const [path, value] = [sha256(parseAddress("testnet", address)), sha256(decode(real.bytes(4)).bytes(1))];
  for (const lie of [
    encode({ 4: encode({ 1: encode({ 1: 1_000_000 }) }), ...rest }),
    encode({ 5: encode({ 1: path, 2: value }), ...rest }),
    encode({ 5: encode({ 1: path.subarray(0, 31), 2: Buffer.concat([path.subarray(31), value]) }), ...rest }),
    encode(rest),
    hex(other.proof),
    hex(late.accounts[0].proof),
  ]) {
    refuses("bad-proof", () => account(first, address, lie));
  }
});
