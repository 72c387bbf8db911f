// Blocks and balances, as in the Java classes ChainTrust, Certificates and StateProof.
// A `claim` is {chain, founders}: a chain's id and the committee of its genesis. `follow` adds the
// verified `changes` of that committee. Keys that have left can sign a claim, so trust.js judges it.
import { check, hash, isHash, merkleRoot, utf8 } from './encoding.js';
import {
  ALPHA, Account, ChainId, Committee, Receipt, Vote, blockHash, committeeHash, hasSigned, isSame,
  keysOf,
} from './messages.js';
import { historyOf } from './trust.js';

const PRECOMMIT = 2n;
const EMPTY_TREE = '00'.repeat(32);
const ALPHA_MAPPINGS = [
  'account', 'network_upgrade_proposals', 'upgrade_votes', 'readiness_attestations',
  'upgrade_closures', 'validator_changes',
];

/** Returns how many of `total` validators are more than two thirds. */
export const agreementNeeded = (total) => Math.floor((2 * total) / 3) + 1;

function checkCertified({ chain }, header, commit, committee) {
  const block = `Block ${header.height}`;
  const members = keysOf(committee);
  check(isSame(ChainId, header.chain, chain), 'other-chain', `${block} belongs to another chain.`);
  check(header.committee === committeeHash(committee), 'wrong-committee',
    `${block} names a committee that may not certify that height.`);
  check(commit.height === header.height && commit.value === blockHash(header),
    'other-block-certified', `${block} is not the block that its certificate names.`);
  check(commit.signatures.every((one) => members.includes(one.validator)),
    'certificate-unknown-signer', `${block} is signed by somebody outside its committee.`);
  check(commit.signatures.length >= agreementNeeded(members.length),
    'certificate-too-little-weight',
    `${block} is signed by only ${commit.signatures.length} of ${members.length} validators.`);
  for (const { validator, signature } of commit.signatures) {
    const vote = Vote.encode({ ...commit, type: PRECOMMIT, validator });
    check(hasSigned(validator, 'precommit', chain, vote, signature), 'certificate-bad-signature',
      `${block} has a forged signature.`);
  }
}

function checkEpoch(header, epoch) {
  check(Number(header.epoch) === epoch, 'wrong-epoch',
    `Block ${header.height} follows ${header.epoch} changes of the committee, but ${epoch} were shown.`);
}

const lastChange = ({ changes }) => changes?.at(-1)?.header.height ?? 0n;

/** Returns the committee of a height, by default the newest one. A split is not considered. */
export function committeeAt({ founders, changes }, height = Infinity) {
  return changes?.findLast((one) => one.header.height < height)?.next ?? founders;
}

/** Verifies further CommitteeChanges, oldest first, and returns the claim that knows them. */
export function follow(claim, changes) {
  const longer = { ...claim, changes: [...(claim.changes ?? [])], left: new Set(claim.left) };
  for (const change of changes) {
    const { header, commit, next } = change;
    const before = committeeAt(longer);
    check(isSame(ChainId, header.chain, claim.chain), 'other-chain',
      `Block ${header.height} belongs to another chain.`);
    check(header.height > lastChange(longer), 'change-out-of-order',
      `The validator change in block ${header.height} is out of order.`);
    checkCertified(claim, header, commit, before);
    const added = next.members.filter(({ key, role, firstKey, name }) =>
      !before.members.some((one) =>
        one.key === key && one.role === role && one.firstKey === firstKey && one.name === name));
    const removed = before.members.length + added.length - next.members.length;
    // A step changes either one member or the parameters.
    const isOneStep = isSame(Committee, before, { ...next, members: before.members })
      ? Math.max(added.length, removed) === 1
      : Math.max(added.length, removed) === 0 && next.parameters !== null;
    check(header.upgrade === null && header.nextCommittee === committeeHash(next)
      && isOneStep && !added.some(({ key }) => longer.left.has(key)), 'change-wrong',
    `Block ${header.height} does not change one validator, or the parameters, as claimed.`);
    checkEpoch(header, longer.changes.length);
    const staying = keysOf(next);
    keysOf(before).filter((key) => !staying.includes(key)).forEach((key) => longer.left.add(key));
    longer.changes.push(change);
  }
  return longer;
}

/** Verifies that the newest committee passed the chain to `stayers` in a block. */
export function checkSplit(claim, { header, commit, stayers }) {
  const splits = header.nextCommittee === committeeHash(stayers)
    && header.nextCommittee !== committeeHash(committeeAt(claim))
    && header.upgrade !== null && header.height > lastChange(claim);
  check(splits, 'split-wrong',
    `Block ${header.height} does not pass the chain to the claimed committee.`);
  checkCertified(claim, header, commit, committeeAt(claim));
  checkEpoch(header, claim.changes.length);
}

/** Verifies that one chain can contain both a header and the verified header of its split. */
function checkFits(claim, header, split) {
  const isLater = header.height > split.height;
  const anchorHeight = (one) => one.anchor?.height ?? 0n;
  const next = isLater
    ? split.nextCommittee : committeeHash(committeeAt(claim, header.height + 1n));
  const fits = header.height === split.height
    ? blockHash(header) === blockHash(split)
    : header.upgrade === null && header.nextCommittee === next
      && (!isLater || (header.committee === next && anchorHeight(header) >= anchorHeight(split)));
  check(fits, 'split-contradicted', `Block ${header.height} contradicts block ${split.height}, `
    + 'in which an upgrade changed the committee.');
}

/** Verifies the roots of the state trees after a block. */
export function checkTrees(header, trees) {
  const names = header.chain.kind === ALPHA ? ALPHA_MAPPINGS : ['account'];
  const matches = trees.length === names.length
    && merkleRoot(names.map((name, i) => utf8(name) + trees[i])) === header.stateRoot;
  check(matches, 'other-state', `The state does not match block ${header.height}.`);
}

/**
 * Verifies a header's certificate. `split` is the node's SplitProof or null. Returns the
 * `committee` that signed, the `history` that the header claims, and whether it `isAfterSplit`.
 */
export function verifyHeader(shown, header, commit, split) {
  const last = split?.header ?? header;
  const claim = { ...shown, changes: (shown.changes ?? []).slice(0, Number(last.epoch)) };
  if (split) {
    checkSplit(claim, split);
    checkTrees(split.header, split.trees);
    checkFits(claim, header, split.header);
  }
  const isAfterSplit = split !== null && header.height > split.header.height;
  const committee = isAfterSplit ? split.stayers : committeeAt(claim, header.height);
  checkCertified(claim, header, commit, committee);
  const earlier = claim.changes.filter((one) => one.header.height < header.height);
  checkEpoch(header, earlier.length + (isAfterSplit ? 1 : 0));
  return { committee, history: historyOf(claim, last), isAfterSplit };
}

/** Verifies that a block has exactly the transactions that its header commits to. */
export function checkTransactions({ header, transactions }) {
  check(merkleRoot(transactions) === header.transactionRoot, 'other-transactions',
    `The transactions of block ${header.height} were altered.`);
}

/** Returns the root to which an audit path leads (RFC 9162, 2.1.3.2), or null if it does not fit. */
function rootOfPath(leaf, index, size, path) {
  const siblings = [...path];
  let root = hash('00', leaf);
  for (let at = index, last = size - 1n; last > 0n; at >>= 1n, last >>= 1n) {
    if ((at ^ 1n) > last) continue;
    const sibling = siblings.shift();
    if (!isHash(sibling)) return null;
    root = at & 1n ? hash('01', sibling, root) : hash('01', root, sibling);
  }
  return index >= 0n && index < size && siblings.length === 0 ? root : null;
}

/** Verifies the audit path of an encoded SignedTransaction. */
export function checkInclusion(header, signed, index, { transactions: size, path }) {
  check([index, size].every((number) => number === (number | 0))
    && rootOfPath(signed, BigInt(index), BigInt(size), path) === header.transactionRoot,
  'not-included', `The proof of the transaction does not match block ${header.height}.`);
}

/** Verifies an AncestorProof that a header precedes the `known` block, a {height, hash}. */
export function checkAncestor(header, known, { ancestor, descendant, path }) {
  const root = rootOfPath(ancestor.hash, ancestor.height - 1n, descendant.height - 1n, path);
  check(descendant.height === known.height && blockHash(descendant) === known.hash
    && root === descendant.ancestorRoot, 'ancestor-proof-wrong',
  `The proof does not lead from block ${ancestor.height} to the known block ${known.height}.`);
  check(ancestor.height === header.height && ancestor.hash === blockHash(header), 'not-ancestor',
    `Block ${header.height} does not lead to the known block ${known.height}.`);
}

/** Verifies a CertifiedBlock and the roots of its state trees. Otherwise like verifyHeader. */
export function verifyBlock(shown, { block, commit }, trees, split) {
  const verified = verifyHeader(shown, block.header, commit, split);
  checkTransactions(block);
  checkTrees(block.header, trees);
  check(!verified.isAfterSplit || String(trees.slice(1)) === String(split.trees.slice(1)),
    'governance-rewritten', 'The validators that remained have changed proposals or votes.');
  return verified;
}

/** Returns the Account of the key `owner`, or null if it has none. See verifyEntry. */
export const verifyAccount = (owner, proof) => verifyEntry(Account, owner, proof);

/** Returns the Receipt of a sender's idempotent transfer, or null if there is none. */
export const verifyReceipt = (sender, nonce, proof) => verifyEntry(Receipt, sender + nonce, proof);

/**
 * Returns an entry of the accounts tree, or null. verifyBlock must have accepted the proof's trees.
 * The path comes from `key`, never from the key that the proof names.
 */
function verifyEntry(type, key, { entry, other, siblings, trees }) {
  const path = hash(key);
  const bits = BigInt(`0x${path}`).toString(2).padStart(256, '0');
  const leaf = entry ? { path, value: hash(entry.value) } : other;
  const climb = (below, sibling, depth) =>
    (bits[depth] === '1' ? hash('01', sibling, below) : hash('01', below, sibling));
  const root = siblings.reduceRight(climb, leaf ? hash('00', leaf.path, leaf.value) : EMPTY_TREE);
  check(other?.path !== path && root === trees[0], 'bad-proof',
    'The proof of this account does not match the state that the validators signed.');
  return entry && type.decode(entry.value);
}
