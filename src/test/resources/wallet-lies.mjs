// The example wallet against lying and lagging nodes. WalletLiesTest writes their answers to nodes.json.
import assert from "node:assert/strict";
import { createPrivateKey } from "node:crypto";
import { readFileSync } from "node:fs";
import test from "node:test";
import { checkInclusion } from "adn-verifier/chain.js";
import { CommittedBlock, GenesisPair, GenesisParameters, Header, SignedTransaction } from "adn-verifier/messages.js";
import { keyOf, parsePins } from "adn-verifier/pins.js";
import { Trust } from "adn-verifier/trust.js";
import { VerifiedChain } from "adn-verifier/verified-chain.js";
import { pay, publicKey } from "./payment.mjs";

const { cases, address, pins, seed, nodes, statuses, proofs, audits } = JSON.parse(readFileSync(new URL("nodes.json", import.meta.url)));
const key = createPrivateKey({ key: Buffer.from(`302e020100300506032b657004220420${seed}`, "hex"), format: "der", type: "pkcs8" });
const [BROADCAST, STATUS] = ["/network/transaction/broadcast", "/network/alpha/transaction"];
const PROOF = `/network/alpha/block/${statuses.plain.height}/proof`;

/** The paths that the node has been asked for. */
let asked;

/** Lets a node answer from `before` until a transfer is broadcast, and then from `after`. */
function serve(before, after = before) {
  asked = [];
  globalThis.fetch = async (url) => {
    for (const name of ["network", "generation"]) url.searchParams.delete(name);
    const path = url.pathname.replace("testnet", "network").replace(/\/[0-9a-f]{64}$/, "");
    asked.push(path);
    const responses = { [BROADCAST]: "{}", ...(asked.includes(BROADCAST) ? after : before) };
    const body = responses[path + url.search] ?? responses[path];
    assert.ok(body, `no answer to ${url}`);
    return new Response(url.searchParams.has("canonical") ? Buffer.from(body, "hex") : body);
  };
}

const open = (trust = new Trust(parsePins(pins)), kind = "alpha") => VerifiedChain.open("localhost", trust, kind);
const saying = (node, status, canonical = proofs.split) => ({ ...node, [STATUS]: JSON.stringify(status), [PROOF]: JSON.stringify({ canonical }) });
const uncertified = (status) => ({ ...status, proof: { ...status.proof, certificate: undefined } });

/** Signs the transfer of a status again, with these changes, and returns the height at which the wallet reports it. */
async function send(status, changes) {
  const { sequence, transfer } = SignedTransaction.decode(status.transaction.canonical).transaction;
  const options = { sequence, timeoutMillis: 0, onSigned() {} };
  return String((await pay(await open(), key, { ...transfer, ...changes }, options)).height);
}

async function refuses(code, lie, attempt) {
  await assert.rejects(attempt, { code });
  assert.ok(asked.some((path) => path.includes(lie)), `nobody asked for ${lie}`);
}

for (const one of cases) {
  test(`the verdict of the commands on ${one.name}`, async () => {
    const trust = new Trust(parsePins(one.pins));
    const read = (kind) => open(trust, kind).then((chain) => chain.state(keyOf(1n, address)));
    let verdict;
    for (const responses of one.nodes) {
      serve(responses);
      verdict = await read("alpha").then(() => read("delta")).then(() => "ok", (error) => error.code);
    }
    assert.equal(verdict, one.verdict);
  });
}

test("a transfer before the split is paid, whether or not the node has seen the split", async () => {
  for (const node of [nodes.paid, nodes.split]) {
    serve(nodes.early, saying(node, statuses.plain));
    assert.equal(await send(statuses.plain), statuses.plain.height);
  }
});

test("a lagging node cannot pass off an equal earlier payment", async () => {
  serve(nodes.early, saying(nodes.paid, statuses.plain));
  await refuses("other-transaction", STATUS, send(statuses.plain, { nonce: "ff".repeat(16) }));
});

test("a status alone is no success", async () => {
  const { plain, late } = statuses;
  for (const [code, status] of [
    ["no-proof", { status: "pruned", height: plain.height }],
    ["not-included", { ...plain, transaction: late.transaction }],
    ["other-block-certified", { ...statuses.forged, proof: { ...statuses.forged.proof, certificate: plain.proof.certificate } }],
    ["timeout", { status: "included" }],
  ]) {
    serve(nodes.early, saying(nodes.paid, status));
    await refuses(code, STATUS, send(late));
  }
});

test("a transfer after the split does not count, although the node calls it included", async () => {
  serve(nodes.paid, saying(nodes.split, statuses.late));
  await refuses("after-split", STATUS, send(statuses.late));
  serve(nodes.paid, saying(nodes.paid, statuses.late));
  await refuses("wrong-committee", STATUS, send(statuses.late));
});

test("neither does a block, a balance or a receipt after the split", async () => {
  serve(nodes.split);
  await refuses("after-split", "/block/", (await open()).block(BigInt(statuses.late.height)));
  await refuses("after-split", "/mapping/", (await open()).state(publicKey(key)));
  await refuses("after-split", ":", send(statuses.keyed));
});

test("nothing is signed for a chain that has ended", async () => {
  serve(nodes.ended);
  await refuses("after-split", "/mapping/", send(statuses.late));
  assert.ok(!asked.includes(BROADCAST));
});

test("keys that have left cannot put a transfer below the split", async () => {
  for (const [code, proof] of [["not-ancestor", proofs.split], ["ancestor-proof-wrong", proofs.forged]]) {
    serve(nodes.early, saying(nodes.split, statuses.forged, proof));
    await refuses(code, PROOF, send(statuses.late));
  }
});

test("a transfer without a certificate needs a proof under the newest block", async () => {
  serve(nodes.early, saying(nodes.paid, uncertified(statuses.plain), proofs.paid));
  assert.equal(await send(statuses.plain), statuses.plain.height);
  serve(nodes.early, saying(nodes.paid, uncertified(statuses.forged), proofs.paid));
  await refuses("not-ancestor", PROOF, send(statuses.late));
  serve(nodes.paid, saying(nodes.paid, uncertified(statuses.late)));
  await refuses("timeout", STATUS, send(statuses.late));
});

test("a newest block vouches for nothing once its signers are known to have left", async () => {
  const { pins: old, nodes: [founders, honest] } = cases.find((one) => one.name === "the truth after a lie");
  const trust = new Trust(parsePins(old));
  const path = "/network/alpha/block/99?canonical=true";
  serve(founders);
  const forged = await open(trust);
  await forged.head();
  serve(honest);
  await (await open(trust)).head();
  serve({ [path]: CommittedBlock.encode({ ...CommittedBlock.decode(founders[path]), commit: null }) });
  await refuses("committee-replaced", "/block/99", forged.block(99n));
});

test("a node cannot send another block than the one asked for", async () => {
  serve({ ...nodes.paid, "/network/alpha/block/1": nodes.paid[`/network/alpha/block/${statuses.keyed.height}?canonical=true`] });
  await refuses("other-height", "/block/1", (await open()).block(1n));
});

test("a receipt proves only the payment that it records", async () => {
  serve(nodes.paid);
  assert.equal(await send(statuses.keyed), statuses.keyed.height);
  await refuses("other-terms", ":", send(statuses.keyed, { amount: 1n }));
  assert.ok(!asked.includes(BROADCAST));
  serve(nodes.early, nodes.paid);
  assert.equal(await send(statuses.keyed, { lastValidHeight: 99n, maxFee: 600n }), statuses.keyed.height);
});

test("a node cannot raise the highest fee", async () => {
  const path = "/network/genesis?canonical=true";
  const pair = GenesisPair.decode(nodes.early[path]);
  const real = GenesisParameters.decode(pair.alpha.parameters);
  const parameters = GenesisParameters.encode({ ...real, chain: { ...real.chain, transferFee: 99n } });
  serve({ ...nodes.early, [path]: GenesisPair.encode({ ...pair, alpha: { ...pair.alpha, parameters } }) });
  await refuses("wrong-genesis", "/genesis", send(statuses.plain, { maxFee: undefined }));
  serve(nodes.early);
  await refuses("fee-above-limit", "/genesis", send(statuses.plain, { maxFee: 0n }));
  assert.ok(!asked.includes(BROADCAST));
});

test("a key is not used again after an upgrade has dropped the receipts", async () => {
  serve(nodes.reset);
  await refuses("receipts-lost", ":", send(statuses.keyed));
  assert.ok(!asked.includes(BROADCAST));
});

test("audit paths", () => {
  for (const { transaction, index, proof } of audits) {
    const verify = (path) => checkInclusion(Header.decode(proof.header), transaction.canonical, index, { ...proof, path });
    verify(proof.path);
    for (const path of [proof.path.slice(1), [...proof.path, proof.path[0]]]) assert.throws(() => verify(path), { code: "not-included" });
  }
});
