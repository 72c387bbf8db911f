// Attestations and upgrade certificates, as in the Java classes AttestationTally, UpgradeCheck,
// ProposalRules, Approval and Succession.
import { agreementNeeded, checkSplit, committeeAt, follow } from './chain.js';
import { isValidKey } from './ed25519.js';
import { check, tagged } from './encoding.js';
import {
  ALPHA, Attestation, ChainId, DELTA, GOVERNOR, PUBLIC, PairId, VoteTransaction, YES,
  chainOf, committeeHash, genesisHash, hasSigned, isSame, keysOf, proposalId,
} from './messages.js';
import { admits, nameOf } from './pins.js';
import { historyOf } from './trust.js';

/** The most upgrades that are followed from one pin file. */
export const MAX_UPGRADES = 64;
const MAX_DELTA_MIN_ALPHA_BLOCKS = 1_000_000n;
const MAINNET = 0n;
const INHERITED = tagged('adn/inherited-state', '');

/** Returns how many of `total` governors are 67 %. */
const governanceNeeded = (total) => Math.max(1, Math.ceil((67 * total) / 100));

const require = (holds, problem) =>
  check(holds, 'bad-certificate', `An upgrade certificate ${problem}.`);

/** Returns the distinct statements of `pins`' governors whose signatures are valid. */
function genuine(pins, attestations) {
  const isGenuine = ({ attestation, signature }) => {
    const { governor, pair } = attestation;
    const chain = { ...pair, kind: ALPHA, genesis: pair.alpha };
    return pins.governors.includes(governor) && nameOf(pair) === nameOf(pins)
      && hasSigned(governor, 'attestation', chain, Attestation.encode(attestation), signature);
  };
  const statements = attestations.filter(isGenuine).map((one) => one.attestation);
  return [...new Map(statements.map((one) => [Attestation.encode(one), one])).values()];
}

/**
 * Returns the equal attestations of at least 67 % of the pinned governors, or an empty list. Each
 * counts for exactly what it names. Throws a Refusal if the pins admit two such pairs. The optional
 * `trust` learns of each.
 */
export function agreed(pins, attestations, trust) {
  const all = genuine(pins, attestations).filter((one) => admits(pins, one.pair));
  const answer = (one) => PairId.encode(one.pair);
  const groups = new Map();
  for (const one of all) {
    groups.set(answer(one), [...(groups.get(answer(one)) ?? []), one]);
  }
  const needed = governanceNeeded(pins.governors.length);
  const enough = [...groups.values()].filter((group) => group.length >= needed);
  enough.forEach(([one]) => trust?.attested(one.pair));
  check(enough.length < 2, 'contradiction',
    'The pinned governors attest two genesis pairs. Use a pin file with the genesis hashes.');
  return enough[0] ?? [];
}

/** Verifies the chain that approved the upgrade, and returns the id of its pair. */
function verifySource({ source, founders, attestations }, pins) {
  require(source.kind === ALPHA && nameOf(source) === nameOf(pins), 'is of another chain');
  require(committeeHash(founders) === source.committee, 'names a wrong committee');
  require(String(keysOf(founders, GOVERNOR)) === String(pins.governors),
    `names other governors of ${nameOf(pins)} than the pin file leads to`);
  const equal = agreed(pins, attestations);
  require(equal.length > 0 && equal.length === attestations.length
    && equal[0].pair.alpha === genesisHash(source), 'lacks valid attestations of its genesis');
  return equal[0].pair;
}

function checkTerms(terms, source) {
  const isNext = terms.network < source.network
    ? terms.generation === 0n
    : terms.network === source.network && source.network !== MAINNET
      && terms.generation === source.generation + 1n;
  require(terms.sourceNetwork === source.network && isNext, 'leads to a forbidden network');
  require(terms.deltaMinAlphaBlocks <= MAX_DELTA_MIN_ALPHA_BLOCKS && terms.minGovernors >= 1n,
    'has forbidden terms');
  const fits = (header, kind, expected, parameters) => header.kind === kind
    && nameOf(header) === nameOf(terms) && header.predecessor === source.genesis
    && header.parameters === parameters && header.committee === committeeHash(terms.successor)
    && header.deltaMinAlphaBlocks === terms.deltaMinAlphaBlocks && genesisHash(header) === expected;
  const { alphaHeader, deltaHeader } = terms;
  require(fits(alphaHeader, ALPHA, terms.alpha, terms.alphaParameters)
    && fits(deltaHeader, DELTA, terms.delta, terms.deltaParameters)
    && deltaHeader.anchor.height === 0n && deltaHeader.anchor.hash === terms.alpha
    && (alphaHeader.stateRoot === INHERITED) === (deltaHeader.stateRoot === INHERITED),
  'has a new genesis that does not match its terms');
}

/** Verifies the Yes votes, and returns the voters' keys. */
function verifyVotes({ yesVotes, proposal, stayers }, committee, chain) {
  for (const { transaction, signature } of yesVotes) {
    const { sender, vote } = transaction;
    require(isSame(ChainId, transaction.chain, chain) && vote.proposal === proposal
      && vote.ballot === YES && keysOf(committee).includes(sender), 'counts a wrong vote');
    const content = VoteTransaction.encode(transaction);
    require(hasSigned(sender, 'transaction', chain, content, signature), 'has a forged vote');
  }
  const voters = yesVotes.map((one) => one.transaction.sender);
  const members = committee.members.filter((one) => !voters.includes(one.key));
  const parameters = members.length > 0 ? committee.parameters : null;
  require(committeeHash(stayers) === committeeHash({ members, parameters }), 'names wrong remaining validators');
  return voters;
}

function checkApproval(terms, committee, voters) {
  const { successor } = terms;
  const committed = voters.filter((key) => keysOf(successor).includes(key));
  const count = (keys, among, role) => keysOf(among, role).filter((k) => keys.includes(k)).length;
  const needed = (among) => governanceNeeded(keysOf(among, GOVERNOR).length);
  require(count(voters, committee, GOVERNOR) >= needed(committee)
    && count(committed, committee, GOVERNOR) >= terms.minGovernors
    && count(committed, committee, PUBLIC) >= terms.minPublics
    && committed.length >= agreementNeeded(successor.members.length)
    && count(committed, successor, GOVERNOR) >= needed(successor), 'has too few Yes votes');
}

/**
 * Verifies an UpgradeCertificate against the governors of its source genesis, or throws a Refusal.
 * Returns the ids of the old and new pair (`from`, `to`), the new `pins`, the `certificate`, and
 * whether the new pair `inherits` the accounts.
 */
export function verifyUpgrade(certificate, pins) {
  const { founders, changes, terms, proposal, activation, commit, stayers } = certificate;
  const from = verifySource(certificate, pins);
  const chain = chainOf(certificate.source);
  const claim = follow({ chain, founders }, changes);
  const committee = committeeAt(claim);
  const members = keysOf(committee);
  require(proposal === proposalId(chain, certificate) && members.includes(certificate.proposer),
    'has other terms than were proposed');
  checkTerms(terms, chain);
  checkApproval(terms, committee, verifyVotes(certificate, committee, chain));
  require(activation.height === terms.activationHeight && activation.upgrade === proposal
    && members.includes(activation.proposer), 'has a block that does not activate its proposal');
  checkSplit(claim, { header: activation, commit, stayers });
  require(keysOf(terms.successor).every((key) => members.includes(key) || isValidKey(key)),
    'admits an invalid key');
  const { network, generation, alpha, delta, successor } = terms;
  const governors = keysOf(successor, GOVERNOR);
  const to = { network, generation, alpha, delta };
  const next = { network, generation, governors, genesis: { alpha, delta } };
  return { from, to, pins: next, certificate, inherits: terms.alphaHeader.stateRoot === INHERITED };
}

/**
 * Adds certificates to a Trust, and yields the consecutive upgrades that it knows from its pins on.
 * A certificate that the pins rule out is skipped. Where a node skips an invalid certificate, this
 * throws a Refusal: the visitor should learn that the node sends forgeries.
 */
export function* succession(trust, certificates) {
  let last = { pins: trust.pins };
  for (let count = 0; count < MAX_UPGRADES; count++) {
    const { pins } = last;
    for (const certificate of certificates.filter((one) => nameOf(one.source) === nameOf(pins))) {
      const { source, attestations, changes, activation } = certificate;
      const history = historyOf({ chain: chainOf(source), changes }, activation);
      if (trust.admits(history) && attestations.every((one) => admits(pins, one.attestation.pair))) {
        trust.certified(verifyUpgrade(certificate, pins), history);
      }
    }
    last = trust.upgradeOf(pins);
    if (!last) return;
    yield last;
  }
}
