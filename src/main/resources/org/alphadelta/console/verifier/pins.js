// Addresses and pin files, as in the Java classes Address and PinFile. Pins are {network,
// generation, governors, genesis, blocks}, with the governors' keys in ascending order. `genesis`
// and `blocks` are undefined or {alpha, delta}: two hashes, and two of the Java class BlockPin.
import { isValidKey } from './ed25519.js';
import { Refusal, check, isHash } from './encoding.js';
import { NETWORKS } from './messages.js';

const PREFIXES = ['ax', 'axtest', 'axdev'];
const ALPHABET = 'qpzry9x8gf2tvdw0s3jn54khce6mua7l';
const GENERATOR = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];
const BECH32M = 0x2bc830a3;
const FIELDS = ['network', 'generation', 'governors'];

function addToChecksum(sum, value) {
  const addTerm = (next, term, i) => ((sum >> (25 + i)) & 1 ? next ^ term : next);
  return GENERATOR.reduce(addTerm, ((sum & 0x1ffffff) << 5) ^ value);
}

/** Returns the Bech32m address (BIP 350) of a key. */
export function addressOf(network, key) {
  const prefix = PREFIXES[network];
  const groups = (value, length) =>
    Array.from({ length }, (_, i) => Number((value >> BigInt(5 * (length - 1 - i))) & 31n));
  const data = groups(BigInt(`0x${key}0`), 52);
  const letters = [...prefix].map((letter) => letter.charCodeAt(0));
  const expanded = [...letters.map((code) => code >> 5), 0, ...letters.map((code) => code & 31)];
  const sum = [...expanded, ...data, 0, 0, 0, 0, 0, 0].reduce(addToChecksum, 1) ^ BECH32M;
  return `${prefix}1${[...data, ...groups(BigInt(sum), 6)].map((i) => ALPHABET[i]).join('')}`;
}

/** Returns the key in an address of a network, or null. Encoding the key again checks the rest. */
export function keyOf(network, text) {
  const lower = text === text.toUpperCase() ? text.toLowerCase() : text;
  const append = (sum, letter) => (sum << 5n) | BigInt(ALPHABET.indexOf(letter) & 31);
  const key = ([...lower.slice(-58, -6)].reduce(append, 0n) >> 4n).toString(16).padStart(64, '0');
  return addressOf(network, key) === lower ? key : null;
}

/** Names the network and generation of pins, a pair or a genesis header: 'testnet g1'. */
export const nameOf = ({ network, generation }) => `${NETWORKS[network]} g${generation}`;

function parseJson(text) {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    throw new Refusal('bad-pins', 'The pin file is not JSON. Paste the whole of pins.json.');
  }
}

/** Returns whether the pins allow this pair of their generation. */
export const admits = ({ genesis }, pair) =>
  !genesis || (genesis.alpha === pair.alpha && genesis.delta === pair.delta);

function parseBlock(json, require) {
  const { height, hash, history, split } = json ?? {};
  require(Number.isSafeInteger(height) && height >= 0 && isHash(hash) && isHash(history)
    && (split === undefined || isHash(split)), "must have blocks as 'adn genesis pin' writes them");
  return { height: BigInt(height), hash, history, split };
}

/** Reads the text of a pin file, or throws a Refusal. */
export function parsePins(text) {
  const require = (holds, problem) => check(holds, 'bad-pins', `The pin file ${problem}.`);
  const json = parseJson(text);
  const names = (text.match(/"(?:[^"\\]|\\.)*"\s*:?/g) ?? []).filter((one) => one.endsWith(':'));
  const blocks = json.blocks === undefined ? undefined : {
    alpha: parseBlock(json.blocks?.alpha, require), delta: parseBlock(json.blocks?.delta, require),
  };
  const { genesis } = json;
  require((genesis === undefined && !blocks) || (isHash(genesis?.alpha) && isHash(genesis?.delta)),
    "must have both genesis hashes as 'adn genesis pin' writes them");
  const namesOf = (block) => (block.split ? 5 : 4);
  const expected = FIELDS.length + (genesis ? 3 : 0)
    + (blocks ? 1 + namesOf(blocks.alpha) + namesOf(blocks.delta) : 0);
  require(names.length === expected && FIELDS.every((name) => Object.hasOwn(json, name)),
    'must have network, generation and governors, once each, and besides only genesis and blocks');
  require(NETWORKS.includes(json.network), `must name one of ${NETWORKS.join(', ')} as network`);
  require(Number.isInteger(json.generation) && json.generation >= 0 && json.generation < 2 ** 31,
    'must have a whole number of 0 or more as its generation');
  require(Array.isArray(json.governors) && json.governors.length > 0, 'must list a governor');
  const network = BigInt(NETWORKS.indexOf(json.network));
  const governors = json.governors.map((address, i) => {
    const key = typeof address === 'string' && keyOf(network, address);
    require(key && isValidKey(key), `has no valid ${json.network} address as governor ${i + 1}`);
    return key;
  });
  require(new Set(governors).size === governors.length, 'must name each governor once');
  const generation = BigInt(json.generation);
  return { network, generation, governors: governors.sort(), genesis, blocks };
}
