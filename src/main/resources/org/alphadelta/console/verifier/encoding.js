// Canonical protobuf and hashes, as docs/tasks/write-a-wallet.md describes them. Throughout the verifier,
// bytes are lowercase hexadecimal strings, so that `===` compares them, and numbers are BigInts.
import { sha256 } from './libraries.js';

/** The reason why something is not believed. `code` is stable, and the message is a sentence. */
export class Refusal extends Error {
  constructor(code, message) {
    super(message);
    this.code = code;
  }
}

/** Throws a Refusal unless the condition holds. */
export function check(holds, code, message) {
  if (!holds) throw new Refusal(code, message);
}

const wellFormed = (holds) => check(holds, 'malformed', 'The node sent malformed data.');
const fixed = (value, bytes) => value.toString(16).padStart(2 * bytes, '0');

/** Returns the bytes of a Uint8Array. */
export const toHex = (array) => Array.from(array, (byte) => fixed(byte, 1)).join('');

/** Returns whether a value from JSON is a hash. */
export const isHash = (text) => typeof text === 'string' && /^[0-9a-f]{64}$/.test(text);

/** Returns the UTF-8 bytes of a text. */
export const utf8 = (text) => toHex(new TextEncoder().encode(text));

/** Returns the SHA-256 hash of its concatenated arguments. */
export const hash = (...parts) => sha256().update(parts.join(''), 'hex').digest('hex');

/** Returns the hash of `parts` for the purpose `tag`. */
export function tagged(tag, ...parts) {
  const sized = parts.map((part) => fixed(part.length / 2, 8) + part);
  return hash(fixed(tag.length, 1), utf8(tag), ...sized);
}

/** Returns the RFC 6962 root of a list. */
export function merkleRoot(items) {
  if (items.length <= 1) return items.length === 0 ? hash() : hash('00', items[0]);
  let split = 1;
  while (2 * split < items.length) split *= 2;
  return hash('01', merkleRoot(items.slice(0, split)), merkleRoot(items.slice(split)));
}

function varint(value) {
  return value < 128n ? fixed(value, 1) : fixed((value & 127n) | 128n, 1) + varint(value >> 7n);
}

/** Splits one level of a message into its values, by field number. */
function split(encoded) {
  let at = 0;
  const take = (bytes) => {
    wellFormed(at + 2 * bytes <= encoded.length);
    return encoded.slice(at, (at += 2 * bytes));
  };
  const takeVarint = (shift = 0n) => {
    wellFormed(shift < 63n);
    const byte = BigInt(`0x${take(1)}`);
    return byte < 128n ? byte << shift : ((byte & 127n) << shift) | takeVarint(shift + 7n);
  };
  const fields = new Map();
  while (at < encoded.length) {
    const [tag, value] = [takeVarint(), takeVarint()];
    const number = Number(tag >> 3n);
    if (!fields.has(number)) fields.set(number, []);
    fields.get(number).push(tag % 8n === 0n ? value : take(Number(value)));
  }
  return fields;
}

// A field type reads the list of a field's raw values, and writes a value as such a list.

function scalar(absent, isValid) {
  return {
    read([value = absent]) {
      wellFormed(typeof value === typeof absent && isValid(value));
      return value;
    },
    write: (value) => (value === absent ? [] : [value]),
  };
}

/** The type of a number from `least` to `most`. */
export const between = (least, most) => scalar(0n, (value) => value >= least && value <= most);

/** The type of a boolean. */
export const flag = { read: ([value]) => value === 1n, write: (value) => (value ? [1n] : []) };

/** The type of a nested message that stays encoded. */
export const opaque = { read: (values) => bytes().read(values), write: (value) => [value] };

/** The type of exactly `length` bytes, or of any number of bytes. */
export const bytes = (length) => scalar('', (value) => !length || value.length === 2 * length);

/** The type of a field that is null if it is absent. */
export function optional(type) {
  return {
    read: (values) => (values.length === 0 ? null : type.read(values)),
    write: (value = null) => (value === null ? [] : type.write(value)),
  };
}

/** The type of a list of at most `most` items, strictly ascending by `key` if that is given. */
export function list(type, most, key) {
  return {
    read(values) {
      wellFormed(values.length <= most);
      const items = values.map((value) => type.read([value]));
      wellFormed(!key || items.every((item, i) => i === 0 || key(items[i - 1]) < key(item)));
      return items;
    },
    write: (items) => items.flatMap(type.write),
  };
}

/** The type of a message whose fields are numbered from 1, in the order of `fields`. */
export function message(fields, isValid = () => true) {
  const entries = Object.entries(fields);
  const field = (number, raw) => (typeof raw === 'bigint'
    ? varint(8n * number) + varint(raw)
    : varint(8n * number + 2n) + varint(BigInt(raw.length / 2)) + raw);
  const encode = (value) => entries
    .flatMap(([name, type], i) => type.write(value[name]).map((raw) => field(BigInt(i + 1), raw)))
    .join('');
  /** Accepts only the canonical encoding, so no field is unknown, repeated or out of order. */
  function decode(encoded) {
    wellFormed(typeof encoded === 'string' && !/[^0-9a-f]/.test(encoded));
    const raw = split(encoded);
    const value = Object.fromEntries(
      entries.map(([name, type], i) => [name, type.read(raw.get(i + 1) ?? [])]));
    wellFormed(encode(value) === encoded && isValid(value));
    return value;
  }
  return { encode, decode, read: ([raw]) => decode(raw), write: (value) => [encode(value)] };
}
