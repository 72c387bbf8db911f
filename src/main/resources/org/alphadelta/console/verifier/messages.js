// The messages that the verifier reads, as in src/main/proto, with their hashes and signatures.
import { isSigned } from './ed25519.js';
import { between, bytes, flag, list, message, opaque, optional, tagged, utf8 } from './encoding.js';

/** The numbers of the chains, of the roles, and of the Yes ballot. */
export const [ALPHA, DELTA, GOVERNOR, PUBLIC, YES] = [1n, 2n, 1n, 2n, 1n];

/** The networks, by their numbers. */
export const NETWORKS = ['mainnet', 'testnet', 'devnet'];

export const MAX_MEMO_BYTES = 896;
export const NONCE_BYTES = 16;
const MAX_MEMBERS = 200;
/** As HistoryBudget.MAX_CHANGES in Java. */
const MAX_CHANGES = 8717;
const [hash, key, signature] = [bytes(32), bytes(32), bytes(64)];
const [uint32, uint64] = [between(0n, 2n ** 31n - 1n), between(0n, 2n ** 63n - 1n)];
const [network, kind, generation] = [between(0n, 2n), between(ALPHA, DELTA), uint32];
const Anchor = message({ height: uint64, hash });
const anchor = optional(Anchor);
const trees = list(hash, 16);

const Member = message({
  key, role: between(GOVERNOR, PUBLIC), firstKey: optional(key), name: optional(bytes()),
});
/** As ChainParameters. The last two fields are null for version 1, and for blocks of 2 MiB. */
export const Parameters = message({
  blockIntervalMillis: uint64, votingPeriod: uint64, notice: uint64, freeze: uint64,
  horizon: uint64, resubmissionPause: uint64, transferFee: uint64,
  minBlockIntervalMillis: uint64, memoByteFee: uint64, newAccountFee: uint64,
  rulesVersion: optional(between(2n, 2n ** 31n - 1n)),
  maxBlockBytes: optional(between(2n ** 16n, 2n ** 21n - 1n)),
}, (all) => all.blockIntervalMillis >= 1n && all.minBlockIntervalMillis <= all.blockIntervalMillis
  && all.votingPeriod >= 1n && all.freeze >= 1n && all.notice >= all.freeze
  && all.horizon >= all.votingPeriod + all.notice);
const members = list(Member, MAX_MEMBERS, (one) => one.key);
/** Its `parameters` are null as long as those of the genesis are in force. */
export const Committee = message({ members, parameters: optional(Parameters) });
/** The committee of a genesis. */
const Founders = message({ members });
export const ChainId = message({ network, generation, kind, genesis: hash });
export const PairId = message({ network, generation, alpha: hash, delta: hash });
export const GenesisHeader = message({
  network, generation, kind, predecessor: optional(hash), parameters: hash, committee: hash,
  stateRoot: hash, deltaMinAlphaBlocks: uint64, anchor,
}, (header) => (header.anchor !== null) === (header.kind === DELTA));
export const Header = message({
  chain: ChainId, height: uint64, timeMillis: uint64, previous: hash, transactionRoot: hash,
  stateRoot: hash, committee: hash, nextCommittee: hash, proposer: key, upgrade: optional(hash),
  anchor, inherited: optional(hash), epoch: uint32, ancestorRoot: hash,
}, (header) => header.height >= 1n
  && (header.anchor !== null) === (header.chain.kind === DELTA)
  && (header.inherited === null || header.height === 1n));

const Genesis = message({ header: GenesisHeader, parameters: opaque });
export const GenesisPair = message({ alpha: Genesis, delta: Genesis });
export const GenesisParameters = message({
  network, generation, kind,
  chain: Parameters,
  deltaMinAlphaBlocks: uint64, committee: Founders,
  accounts: list(message({ owner: key, balance: uint64 }), Infinity),
  stored: optional(opaque), inherits: flag,
});

export const Vote = message({
  type: uint32, height: uint64, round: uint32, value: hash, validator: key,
});
export const Commit = message({
  height: uint64, round: uint32, value: hash,
  signatures: list(message({ validator: key, signature }), MAX_MEMBERS, (one) => one.validator),
});
const Block = message({ header: Header, transactions: list(bytes(), Infinity) });
export const CertifiedBlock = message({ block: Block, commit: Commit });
export const CommittedBlock = message({ block: Block, commit: optional(Commit) });
export const AncestorProof = message({
  ancestor: Anchor, descendant: Header, path: list(hash, 63),
});
export const CommitteeChange = message({ header: Header, commit: Commit, next: Committee });
export const SplitProof = message({ header: Header, commit: Commit, stayers: Committee, trees });

export const Account = message({ balance: uint64, nextSequence: uint64 });
export const Receipt = message({
  transaction: hash, chain: ChainId, height: uint64, sequence: uint64, terms: hash,
});
export const StateProof = message({
  program: bytes(), mapping: bytes(), key: bytes(),
  entry: optional(message({ value: bytes() })),
  other: optional(message({ path: hash, value: hash })),
  nothing: optional(message({})),
  siblings: list(hash, 256), trees,
}, (proof) => [proof.entry, proof.other, proof.nothing].filter(Boolean).length === 1);

export const Attestation = message({ pair: PairId, governor: key });
export const SignedAttestation = message({ attestation: Attestation, signature });

const Terms = message({
  sourceNetwork: network, network, generation, activationHeight: uint64,
  alpha: hash, alphaParameters: hash, delta: hash, deltaParameters: hash,
  deltaMinAlphaBlocks: uint64, minGovernors: uint32, minPublics: uint32,
  readinessRequired: between(0n, 1n),
  alphaHeader: GenesisHeader, deltaHeader: GenesisHeader, successor: Founders,
  rationale: optional(message({ title: bytes(), reason: bytes() })),
});
const Transfer = message({
  recipient: key, amount: uint64, memo: bytes(), nonce: optional(bytes(NONCE_BYTES)),
  lastValidHeight: uint64, idempotent: flag, maxFee: uint64,
});
const governance = optional(opaque);
/** Any transaction. Its `transfer` is null unless it is one. */
export const Transaction = message({
  chain: ChainId, sender: key, sequence: uint64, transfer: optional(Transfer),
  submit: governance, withdraw: governance, vote: governance, readiness: governance,
  proposeChange: governance, voteOnChange: governance, confirmSync: governance,
});
export const SignedTransaction = message({ transaction: Transaction, signature });
const never = list(bytes(), 0);
/** A transaction that casts a vote. */
export const VoteTransaction = message({
  chain: ChainId, sender: key, sequence: uint64, transfer: never, submit: never, withdraw: never,
  vote: message({ proposal: hash, ballot: uint32 }),
});
const SignedVote = message({ transaction: VoteTransaction, signature });
export const UpgradeCertificate = message({
  source: GenesisHeader,
  founders: Committee,
  attestations: list(SignedAttestation, MAX_MEMBERS, (one) => one.attestation.governor),
  proposal: hash, terms: Terms, proposer: key, sequence: uint64,
  yesVotes: list(SignedVote, MAX_MEMBERS, (one) => one.transaction.sender),
  stayers: Committee, activation: Header, commit: Commit,
  changes: list(CommitteeChange, MAX_CHANGES),
});

export const committeeHash = (committee) => tagged('adn/committee', Committee.encode(committee));
export const genesisHash = (header) => tagged('adn/genesis-header', GenesisHeader.encode(header));
export const blockHash = (header) => tagged('adn/block-header', Header.encode(header));
export const transactionId = (body) => tagged('adn/transaction', Transaction.encode(body));

/** Returns the nonce for the text of an idempotency key. */
export const nonceOf = (text) => tagged('adn/idempotency-key', utf8(text)).slice(0, 2 * NONCE_BYTES);

/** Returns the `terms` that the receipt of a transfer has. */
export const termsOf = ({ recipient, amount, memo }) => tagged('adn/transfer-terms',
  Transfer.encode({ recipient, amount, memo, lastValidHeight: 0n, maxFee: 0n }));

/** The newest version of the rules whose fees `feeOf` computes, as RulesVersion. */
export const NEWEST_RULES = 1n;

/** Returns a transfer's fee in credits. `prices` are the parameters of its block. */
export const feeOf = (prices, { memo, idempotent }, newAccount) => prices.transferFee
  + prices.memoByteFee * BigInt(memo.length / 2)
  + prices.newAccountFee * (BigInt(newAccount) + BigInt(Boolean(idempotent)));

/** Returns the id of the proposal that an upgrade certificate describes. */
export function proposalId(chain, certificate) {
  const by = message({ proposer: key, sequence: uint64 }).encode(certificate);
  return tagged('adn/proposal', ChainId.encode(chain), Terms.encode(certificate.terms), by);
}

/** Returns whether two values of a message type are equal. */
export const isSame = (type, one, other) => type.encode(one) === type.encode(other);

/** Returns the id of the chain that starts with a genesis header. */
export const chainOf = (header) => ({ ...header, genesis: genesisHash(header) });

/** Returns the keys of a committee's members in ascending order, or only those with a role. */
export function keysOf(committee, role) {
  return committee.members.filter((one) => !role || one.role === role).map((one) => one.key);
}

const SigningBytes = message({ purpose: bytes(), chain: ChainId, content: bytes() });

/** Returns the bytes that sign `content` for one purpose on one chain. */
export const signingBytes = (purpose, chain, content) =>
  SigningBytes.encode({ purpose: utf8(`adn/sign/${purpose}`), chain, content });

/** Returns whether `signer` signed `content` for one purpose on one chain. */
export function hasSigned(signer, purpose, chain, content, signed) {
  return isSigned(signer, signingBytes(purpose, chain, content), signed);
}
