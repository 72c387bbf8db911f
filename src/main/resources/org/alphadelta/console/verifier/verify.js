// Asks a node for its genesis, certificates, newest blocks and an account, and believes only what
// follows from the pin file. Nothing that the node merely states reaches the findings.
import { follow, verifyAccount, verifyBlock, verifyReceipt } from './chain.js';
import { Refusal, check, toHex, utf8 } from './encoding.js';
import {
  ALPHA, CertifiedBlock, Committee, CommitteeChange, DELTA, GOVERNOR, GenesisHeader, NETWORKS,
  PUBLIC, PairId, SignedAttestation, SplitProof, StateProof, UpgradeCertificate, chainOf,
  committeeHash, genesisHash, isSame, keysOf,
} from './messages.js';
import { addressOf, keyOf, nameOf, parsePins } from './pins.js';
import { Trust, historyOf } from './trust.js';
import { MAX_UPGRADES, agreed, succession } from './upgrades.js';

/** How far a block's time may be from this computer's clock without a warning. */
export const MAX_AGE_MILLIS = 60_000;
/** How far a block may be ahead of a good clock, as in the Java class BlockAge. */
const MAX_LEAD_MILLIS = 20_000;
/** The refusals that do not accuse the node of lying. */
export const UNDECIDED = [
  'bad-node', 'bad-pins', 'bad-address', 'no-answer', 'no-block', 'not-reached',
  'before-checkpoint', 'chain-behind',
];
export const KINDS = ['alpha', 'delta'];
const TIMEOUT_MILLIS = 15_000;
const MAX_ATTESTATIONS = 400;
/** As History.MAX_CHANGES in Java. */
const MAX_CHANGES = 100_000;
/** The refusals that an honest node earns while a validator change takes effect. */
const PASSING = ['before-checkpoint', 'chain-behind'];
const RETRY_MILLIS = 500;

/**
 * Returns a route's body as `read` takes it from the response. Other options are those of fetch.
 * After an error status, the Refusal has the node's unverified `problem`.
 */
export async function request(node, path, { read = (response) => response.json(), ...more } = {}) {
  const options = { ...more, credentials: 'omit', signal: AbortSignal.timeout(TIMEOUT_MILLIS) };
  const response = await fetch(new URL(path, node), options).catch(() => null);
  check(response, 'no-answer', 'The node does not answer. Check its address. For a browser, its '
    + 'console must be switched on.');
  if (!response.ok) {
    const refusal = new Refusal('no-answer', `The node answered with status ${response.status}. It `
      + 'may be starting, joining or swapping its chains. Try again later.');
    throw Object.assign(refusal, { problem: await response.json().catch(() => null) });
  }
  return read(response).catch((error) => {
    if (error instanceof SyntaxError) throw error;
    throw new Refusal('no-answer', 'The node did not finish its answer. Try again.');
  });
}

/** Encodes a value from the node's JSON and decodes it again, which checks its form. */
const checked = (type, value) => type.decode(type.encode(value));

function genesisHeaderOf({ header }, kind) {
  return checked(GenesisHeader, {
    network: BigInt(NETWORKS.indexOf(header.network)),
    generation: BigInt(header.generation),
    kind,
    predecessor: header.predecessor,
    parameters: header.parameters_hash,
    committee: header.committee_hash,
    stateRoot: header.state_root,
    deltaMinAlphaBlocks: BigInt(header.delta_min_alpha_blocks),
    anchor: header.anchor && { height: BigInt(header.anchor.height), hash: header.anchor.hash },
  });
}

/** Returns the genesis that the node claims: its `pair` id, `founders`, and both `claims`. */
export function claimedGenesis(json) {
  const [alpha, delta] = [genesisHeaderOf(json.alpha, ALPHA), genesisHeaderOf(json.delta, DELTA)];
  const member = ({ key, role, first_key: firstKey, name }) => ({
    key, role: role === 'governor' ? GOVERNOR : PUBLIC, firstKey: firstKey === key ? null : firstKey,
    name: name ? utf8(name) : null,
  });
  const founders = checked(Committee, { members: json.alpha.committee.members.map(member) });
  check([alpha, delta].every((header) => header.committee === committeeHash(founders)),
    'wrong-genesis', 'The node names other validators than its genesis does.');
  const { network, generation } = alpha;
  const pair = { network, generation, alpha: genesisHash(alpha), delta: genesisHash(delta) };
  const claim = (header) => ({ chain: chainOf(header), founders, changes: [] });
  return { pair, founders, claims: { alpha: claim(alpha), delta: claim(delta) } };
}

/** Verifies that the pins lead to a genesis. Returns how many pinned governors attest it. */
function verifyGenesis({ pair, founders }, trust, upgrades, attestations) {
  const { pins } = trust;
  const name = nameOf(pair);
  const named = upgrades.map((one) => one.to).filter((id) => nameOf(id) === name);
  check(named.every((id) => isSame(PairId, id, pair)), 'wrong-genesis',
    `The node's genesis is not the genesis of ${name} that the upgrade certificates name.`);
  if (name !== nameOf(pins)) {
    check(named.length > 0, 'not-reached', `The node claims to run ${name}, and its upgrade `
      + `certificates do not lead there from ${nameOf(pins)}. Check the pin file, or try another `
      + 'node.');
    return 0;
  }
  const equal = agreed(pins, attestations, trust);
  check(String(keysOf(founders, GOVERNOR)) === String(pins.governors)
    && equal.length > 0 && isSame(PairId, equal[0].pair, pair), 'not-attested',
  "The pinned governors do not confirm the node's genesis. Check the pin file, or try another "
    + 'node.');
  return equal.length;
}

/**
 * Returns the verified genesis, with the `upgrades` before it and the `next` one, if any. It is the
 * running one, unless `wanted` names a network and a generation.
 */
export async function findGenesis(node, trust, wanted) {
  const served = await request(node, 'network/genesis/certificate');
  const { network, generation } = wanted ?? served.pair;
  const query = new URLSearchParams({ network, generation });
  const genesis = claimedGenesis(await request(node, `network/genesis?${query}`));
  const decoded = (type, items, most) =>
    items.slice(0, most).map((one) => type.decode(one.canonical));
  const certificates = decoded(UpgradeCertificate, served.upgrades, 2 * MAX_UPGRADES);
  const upgrades = [];
  for (const upgrade of succession(trust, certificates)) {
    upgrades.push(upgrade);
    await new Promise((resume) => setTimeout(resume)); // Keeps the page responsive.
  }
  const isFrom = (id) => (upgrade) => nameOf(upgrade.from) === nameOf(id);
  const next = upgrades.find(isFrom(genesis.pair));
  const attestations = wanted && next ? next.certificate.attestations
    : decoded(SignedAttestation, served.attestations, MAX_ATTESTATIONS);
  const attested = verifyGenesis(genesis, trust, upgrades, attestations);
  trust.checkUndisputed(genesis.pair);
  return {
    ...genesis,
    upgrades,
    attested,
    next,
    unchecked: certificates.filter((one) => !upgrades.some(isFrom(one.source))).length,
  };
}

/** Names a chain in a route, so that the route means the same after the node has upgraded. */
export function chainRoute({ network, generation }, prefix, route, query) {
  return `${NETWORKS[network]}/${prefix}/${route}?${new URLSearchParams({ generation, ...query })}`;
}

/** Returns the bytes of a route's body. */
export const requestBytes = (node, path) => request(node, path,
  { read: async (response) => toHex(new Uint8Array(await response.arrayBuffer())) });

/** Returns a block, unverified. `type` is CertifiedBlock, or CommittedBlock if it may be old. */
export async function fetchBlock(type, node, pair, kind, height) {
  const path = chainRoute(pair, kind, `block/${height}`, { canonical: true });
  return type.decode(await requestBytes(node, path));
}

/** Extends a chain's claim by pages of validator changes, until `count` changes are verified. */
async function findChanges(node, trust, { pair, claims }, kind, count) {
  let claim = claims[kind];
  while (claim.changes.length < Math.min(count, MAX_CHANGES)) {
    const path = chainRoute(pair, kind, 'committee-changes', { from: claim.changes.length });
    const { changes } = await request(node, path);
    check(changes.length > 0, 'changes-withheld', 'The node withholds validator changes.');
    claim = follow(claim, changes.map((one) => CommitteeChange.decode(one)));
    claims[kind] = claim;
    trust.show(historyOf(claim));
  }
  return claim;
}

/** Returns a chain's newest block, and an account or receipt in it. Signers are not judged yet. */
async function findChain(node, trust, genesis, kind, { owner, nonce }) {
  const { pair, next } = genesis;
  const key = addressOf(pair.network, owner) + (nonce ? `:${nonce}` : '');
  const { proof: json } = await request(node,
    chainRoute(pair, `program/credits.${kind}`, `mapping/account/${key}`, { proof: true }));
  const height = BigInt(json.height);
  check(height > 0n, 'no-block', 'The node has no block of this chain yet. Try again later.');
  const certified = await fetchBlock(CertifiedBlock, node, pair, kind, height);
  const proof = StateProof.decode(json.canonical);
  const split = json.split ? SplitProof.decode(json.split) : null;
  const claim = await findChanges(node, trust, genesis, kind, json.changes ?? 0);
  const { committee, history } = verifyBlock(claim, certified, proof.trees, split);
  const { header, transactions } = certified.block;
  trust.show(history);
  const elapsed = Date.now() - Number(header.timeMillis);
  return {
    history,
    header,
    lastCounting: split && split.header.height < header.height ? split.header : header,
    transactions: transactions.length,
    signers: certified.commit.signatures.length,
    members: committee.members.length,
    isLeft: Boolean(next || split) || header.upgrade !== null,
    // An unknown age must fail every check of a maximum.
    ageMillis: elapsed < -MAX_LEAD_MILLIS ? Infinity : Math.max(0, elapsed),
    ...(nonce
      ? { receipt: verifyReceipt(owner, nonce, proof) } : { account: verifyAccount(owner, proof) }),
  };
}

/** Returns the finding of `step`, or {refusal}. Answers of an unexpected shape are refused too. */
async function attempt(step) {
  try {
    return await step();
  } catch (error) {
    const malformed = new Refusal('malformed', 'The node sent malformed data.');
    return { refusal: error instanceof Refusal ? error : malformed };
  }
}

/** Returns the findings of both chains. Each is judged with all that the other has shown. */
export async function findChains(node, trust, genesis, key, retries) {
  const signed = await Promise.all(
    KINDS.map((kind) => attempt(() => findChain(node, trust, genesis, kind, key))));
  const judged = await Promise.all(signed.map((finding) => attempt(() => {
    if (!finding.refusal) trust.check(finding.history, finding.header);
    return finding;
  })));
  if (retries === 0 || !judged.some((one) => PASSING.includes(one.refusal?.code))) return judged;
  await new Promise((resume) => setTimeout(resume, RETRY_MILLIS));
  return findChains(node, trust, genesis, key, retries - 1);
}

/** Returns the Trust that `memory` holds for these pins, which is new at first. */
function recall(memory, pins) {
  const key = JSON.stringify(pins, (_, value) => (typeof value === 'bigint' ? `${value}` : value));
  if (!memory.has(key)) memory.set(key, new Trust(pins));
  return memory.get(key);
}

/** Returns the root of a node's API. */
export function parseNode(text) {
  const address = /^[a-z]+:\/\//i.test(text) ? text : `http://${text}`;
  check(/^https?:/i.test(address) && URL.canParse(address), 'bad-node',
    'Enter the address of a node, such as https://node.example.');
  const { origin, pathname } = new URL(address);
  return origin + pathname.replace(/\/*$/, '/');
}

/**
 * Verifies a node. The arguments are text as the visitor typed it, and `address` may be empty.
 * Returns {pins, address, genesis, alpha, delta}. The result itself, or a chain in it, is
 * {refusal} if it could not be verified.
 *
 * Calls with the same `memory` and pins are bound by all that the earlier ones have verified.
 * `retries` is how often to ask again if a validator change is under way.
 */
export function verifyNode({ node, pins: pinFile, address }, memory = new Map(), retries = 0) {
  return attempt(async () => {
    const [root, pins] = [parseNode(node), parsePins(pinFile)];
    const trust = recall(memory, pins);
    const genesis = await findGenesis(root, trust);
    const { network } = genesis.pair;
    // Only a state proof comes with the proof of a split, so one is needed even without an address.
    const owner = address ? keyOf(network, address) : pins.governors[0];
    check(owner, 'bad-address', `The account is not an address of ${NETWORKS[network]}.`);
    const [alpha, delta] = await findChains(root, trust, genesis, { owner }, retries);
    return { pins, address, genesis, alpha, delta };
  });
}
