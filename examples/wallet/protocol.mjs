// Signs transfers, and verifies what a node sends, as docs/write-a-wallet.md describes. Nothing here does any I/O.
import { createPublicKey, sign, verify } from "node:crypto";
import { MAX_NUMBER, NETWORKS, address, check, decode, encode, hex, merkleRoot, sha256, tagged } from "./encoding.mjs";

const KINDS = { alpha: 1, delta: 2 };
const ROLES = { governor: 1, public: 2 };
const PRECOMMIT = 2;
const MAX_MEMO_BYTES = 896;
const MAPPINGS = {
  alpha: ["account", "network_upgrade_proposals", "upgrade_votes", "readiness_attestations", "upgrade_closures", "validator_changes"],
  delta: ["account"],
};

export const publicKey = (key) => Buffer.from(createPublicKey(key).export({ format: "jwk" }).x, "base64url");

function isSigned(key, message, signature) {
  const jwk = { kty: "OKP", crv: "Ed25519", x: key.toString("base64url") };
  return verify(null, message, { key: jwk, format: "jwk" }, signature);
}

const signingBytes = (purpose, chainId, content) => encode({ 1: Buffer.from(purpose), 2: chainId, 3: content });

function committeeOf(encoded) {
  const keys = decode(encoded).list(1).map((member) => decode(member).bytes(1));
  return { hash: tagged("adn/committee", encoded), keys };
}

/** Returns the encoded id of the chain `kind` ("alpha" or "delta") of the trusted genesis hashes. */
export function chainId(trusted, kind) {
  return encode({ 1: NETWORKS[trusted.network].number, 2: trusted.generation, 3: KINDS[kind], 4: hex(trusted[kind]) });
}

/** Verifies a node's genesis (JSON) against the trusted hashes. Returns the chain, which the other checks need. */
export function verifyGenesis(trusted, kind, { header, committee }) {
  const encoded = encode({
    1: NETWORKS[trusted.network].number,
    2: trusted.generation,
    3: KINDS[kind],
    4: header.predecessor && hex(header.predecessor),
    5: hex(header.parameters_hash),
    6: hex(header.committee_hash),
    7: hex(header.state_root),
    8: header.delta_min_alpha_blocks,
    9: header.anchor && encode({ 1: header.anchor.height, 2: hex(header.anchor.hash) }),
  });
  const founders = committeeOf(encode({ 1: committee.members.map((m) => encode({ 1: hex(m.key), 2: ROLES[m.role] })) }));
  check(
    tagged("adn/genesis-header", encoded).equals(hex(trusted[kind])) && founders.hash.equals(hex(header.committee_hash)),
    "wrong-genesis",
    "The node's genesis does not match the trusted hashes.",
  );
  return { network: trusted.network, kind, id: chainId(trusted, kind), founders, changes: [] };
}

/** Signs a transfer. `sequence` and `amount` are BigInts. Returns the transaction's id and the bytes to broadcast. */
export function signTransfer(id, key, { sequence, recipient, amount, memo }) {
  check(amount >= 1n && amount <= MAX_NUMBER, "bad-amount", `The amount must be from 1 to ${MAX_NUMBER} credits.`);
  check(memo.length <= MAX_MEMO_BYTES, "bad-memo", `The memo may have at most ${MAX_MEMO_BYTES} bytes.`);
  const transaction = encode({ 1: id, 2: publicKey(key), 3: sequence, 4: encode({ 1: recipient, 2: amount, 3: memo }) });
  const signature = sign(null, signingBytes("adn/sign/transaction", id, transaction), key);
  return { id: tagged("adn/transaction", transaction), signed: encode({ 1: transaction, 2: signature }) };
}

/** Verifies that more than two thirds of a committee precommitted a header, and returns the header's fields. */
function verifyCommit(chain, committee, encodedHeader, encodedCertificate) {
  const [fields, certificate] = [decode(encodedHeader), decode(encodedCertificate)];
  const header = {
    hash: tagged("adn/block-header", encodedHeader),
    height: fields.number(2),
    time: new Date(Number(fields.number(3))),
    previous: fields.bytes(4),
    transactionRoot: fields.bytes(5),
    stateRoot: fields.bytes(6),
    nextCommittee: fields.bytes(8),
    epoch: Number(fields.number(13)),
    isSplit: fields.has(10),
    isChange: !fields.has(10) && !fields.bytes(8).equals(fields.bytes(7)),
    afterSplit: committee.stayed === true,
  };
  check(fields.bytes(1).equals(chain.id), "other-chain", `Block ${header.height} belongs to another chain.`);
  check(fields.bytes(7).equals(committee.hash), "other-committee", `Block ${header.height} names an unknown committee.`);
  const signatures = certificate.list(4).map(decode);
  const signers = committee.keys.filter((key) => {
    const vote = encode({ 1: PRECOMMIT, 2: header.height, 3: certificate.number(2), 4: header.hash, 5: key });
    const signature = signatures.find((one) => one.bytes(1).equals(key))?.bytes(2);
    return signature && isSigned(key, signingBytes("adn/sign/precommit", chain.id, vote), signature);
  });
  check(3 * signers.length > 2 * committee.keys.length, "not-certified", `Block ${header.height} is not certified.`);
  return header;
}

/** Verifies the next encoded `CommitteeChange` of a chain, or its `SplitProof`, and returns the chain that knows it. */
export function followChange(chain, encoded) {
  const change = decode(encoded);
  const epoch = Number(decode(change.bytes(1)).number(13));
  check(epoch <= chain.changes.length, "wrong-epoch", "The node has left out a validator change.");
  const [previous, known] = [chain.changes[epoch - 1], chain.changes[epoch]];
  const last = verifyCommit(chain, previous?.next ?? chain.founders, change.bytes(1), change.bytes(2));
  const next = { ...committeeOf(change.bytes(3)), stayed: last.isSplit };
  const follows = (last.isChange || last.isSplit) && !last.afterSplit && last.height > (previous?.height ?? 0n);
  check(follows && last.nextCommittee.equals(next.hash), "bad-change", `The change in block ${last.height} is not proven.`);
  const rivals = `Blocks ${known?.height} and ${last.height} make rival changes. Use a node that you trust.`;
  check(!known || known.hash.equals(last.hash), "histories-differ", rivals);
  return known ? chain : { ...chain, changes: [...chain.changes, { height: last.height, hash: last.hash, next }] };
}

/** Returns the first known change or split at or above a height, if there is one. */
export const checkpoint = (chain, height) => chain.changes.find((change) => change.height >= height);

/**
 * Verifies an encoded `CertifiedBlock` at the wanted height (a BigInt). Returns its header and its transfers.
 * Keys that have left can sign any block below a checkpoint, so such a block needs `linked`: the `previous` of its verified child.
 */
export function verifyBlock(chain, height, certified, linked) {
  const block = decode(decode(certified).bytes(1));
  const earlier = chain.changes.filter((change) => change.height < height);
  const header = verifyCommit(chain, earlier.at(-1)?.next ?? chain.founders, block.bytes(1), decode(certified).bytes(2));
  check(header.height === height, "other-height", `The node sent block ${header.height} instead of block ${height}.`);
  check(header.epoch === earlier.length, "wrong-epoch", `Block ${height} does not follow the known validator changes.`);
  const next = checkpoint(chain, height);
  const expected = next?.height === height ? next.hash : linked;
  check(!next || expected, "before-checkpoint", `Block ${height} comes before a change of the committee. Ask again.`);
  check(!expected || expected.equals(header.hash), "checkpoint-contradicted", `Block ${height} contradicts a proven block.`);
  check(merkleRoot(block.list(2)).equals(header.transactionRoot), "other-transactions", `Block ${height} was altered.`);
  return { header, transfers: block.list(2).flatMap((signed) => transfersIn(chain, decode(signed).bytes(1))) };
}

function transfersIn(chain, encoded) {
  const transaction = decode(encoded);
  return transaction.list(4).map(decode).map((transfer) => ({
    id: tagged("adn/transaction", encoded),
    sender: address(chain.network, transaction.bytes(2)),
    recipient: address(chain.network, transfer.bytes(1)),
    amount: transfer.number(2),
  }));
}

/** Verifies an encoded `StateProof` for the account of `owner` (a public key) against a verified header. */
export function verifyAccount(chain, header, owner, encoded) {
  const proof = decode(encoded);
  const path = sha256(owner);
  const value = proof.has(4) ? decode(proof.bytes(4)).bytes(1) : undefined;
  let hash = Buffer.alloc(32);
  if (value) {
    hash = sha256(Buffer.of(0), path, sha256(value));
  } else if (proof.has(5)) {
    const other = decode(proof.bytes(5));
    const isOther = other.bytes(1).length === 32 && other.bytes(2).length === 32 && !other.bytes(1).equals(path);
    check(isOther, "bad-proof", "The proof hides the account behind its own leaf.");
    hash = sha256(Buffer.of(0), other.bytes(1), other.bytes(2));
  }
  const [siblings, roots, names] = [proof.list(7), proof.list(8), MAPPINGS[chain.kind]];
  const wellFormed = siblings.length <= 256 && roots.length === names.length;
  check(wellFormed && [...siblings, ...roots].every((one) => one.length === 32), "bad-proof", "The proof is malformed.");
  for (let depth = siblings.length - 1; depth >= 0; depth--) {
    const isRight = path[depth >> 3] & (128 >> depth % 8);
    hash = isRight ? sha256(Buffer.of(1), siblings[depth], hash) : sha256(Buffer.of(1), hash, siblings[depth]);
  }
  const stateRoot = merkleRoot(names.map((name, i) => Buffer.concat([Buffer.from(name), roots[i]])));
  check(hash.equals(roots[0]) && stateRoot.equals(header.stateRoot), "bad-proof", "The proof does not fit the block.");
  const account = decode(value ?? Buffer.alloc(0));
  return { exists: value !== undefined, balance: account.number(1), nextSequence: account.number(2) };
}
