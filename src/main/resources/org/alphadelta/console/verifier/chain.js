// Blocks and balances, as in the Java classes ChainTrust, Certificates and StateProof.
// A `trust` is {chain, founders}: a chain's id and the committee of its genesis.
import { check, hash, merkleRoot, utf8 } from './encoding.js';
import {
  ALPHA, Account, ChainId, Vote, blockHash, committeeHash, hasSigned, isSame, keysOf,
} from './messages.js';

const PRECOMMIT = 2n;
const EMPTY_TREE = '00'.repeat(32);
const ALPHA_MAPPINGS = [
  'account', 'network_upgrade_proposals', 'upgrade_votes', 'readiness_attestations',
  'upgrade_closures',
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

/** Verifies that the genesis committee passed the chain to `stayers` in a block. */
export function checkSplit(trust, { header, commit, stayers }) {
  const splits = header.nextCommittee === committeeHash(stayers)
    && header.nextCommittee !== committeeHash(trust.founders)
    && (header.upgrade !== null) === (trust.chain.kind === ALPHA);
  check(splits, 'split-wrong',
    `Block ${header.height} does not pass the chain to the claimed committee.`);
  checkCertified(trust, header, commit, trust.founders);
}

/** Verifies that one chain can contain both a header and the verified header of its split. */
export function checkFits(header, split) {
  const isLater = header.height > split.height;
  const anchorHeight = (one) => one.anchor?.height ?? 0n;
  const committee = isLater ? split.nextCommittee : split.committee;
  const fits = header.height === split.height
    ? blockHash(header) === blockHash(split)
    : header.upgrade === null && header.nextCommittee === committee
      && header.committee === committee
      && (!isLater || anchorHeight(header) >= anchorHeight(split));
  check(fits, 'split-contradicted', `Block ${header.height} contradicts block ${split.height}, `
    + 'in which an upgrade changed the committee.');
}

function checkTrees(header, trees) {
  const names = header.chain.kind === ALPHA ? ALPHA_MAPPINGS : ['account'];
  const matches = trees.length === names.length
    && merkleRoot(names.map((name, i) => utf8(name) + trees[i])) === header.stateRoot;
  check(matches, 'other-state', `The state does not match block ${header.height}.`);
}

/**
 * Verifies a CertifiedBlock and the roots of its state trees. `split` is the node's SplitProof or
 * null. Returns the committee that certified the block.
 */
export function verifyBlock(trust, { block: { header, transactions }, commit }, trees, split) {
  if (split) {
    checkSplit(trust, split);
    checkTrees(split.header, split.trees);
    checkFits(header, split.header);
  }
  const isAfterSplit = split !== null && header.height > split.header.height;
  const committee = isAfterSplit ? split.stayers : trust.founders;
  checkCertified(trust, header, commit, committee);
  check(merkleRoot(transactions) === header.transactionRoot, 'other-transactions',
    `The transactions of block ${header.height} were altered.`);
  checkTrees(header, trees);
  check(!isAfterSplit || String(trees.slice(1)) === String(split.trees.slice(1)),
    'governance-rewritten', 'The validators that remained have changed proposals or votes.');
  return committee;
}

/**
 * Returns the Account of the key `owner`, or null if it has none. verifyBlock must have accepted
 * the proof's trees. The path comes from `owner`, never from the key that the proof names.
 */
export function verifyAccount(owner, { entry, other, siblings, trees }) {
  const path = hash(owner);
  const bits = BigInt(`0x${path}`).toString(2).padStart(256, '0');
  const leaf = entry ? { path, value: hash(entry.value) } : other;
  const climb = (below, sibling, depth) =>
    (bits[depth] === '1' ? hash('01', sibling, below) : hash('01', below, sibling));
  const root = siblings.reduceRight(climb, leaf ? hash('00', leaf.path, leaf.value) : EMPTY_TREE);
  check(other?.path !== path && root === trees[0], 'bad-proof',
    'The proof of this account does not match the state that the validators signed.');
  return entry && Account.decode(entry.value);
}
