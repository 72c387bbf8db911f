// The sections "Encoding and hashes" and "Keys and addresses" of docs/write-a-wallet.md.
import { createHash } from "node:crypto";

export const MAX_NUMBER = 2n ** 63n - 1n;
export const NETWORKS = {
  mainnet: { number: 0, prefix: "ax" },
  testnet: { number: 1, prefix: "axtest" },
  devnet: { number: 2, prefix: "axdev" },
};

/** Throws an error for the user, with a stable `code`, unless the condition holds. */
export function check(holds, code, message) {
  if (!holds) throw Object.assign(new Error(message), { code });
}

export const hex = (text) => Buffer.from(text, "hex");

export const sha256 = (...parts) => createHash("sha256").update(Buffer.concat(parts)).digest();

export function tagged(tag, content) {
  const length = Buffer.alloc(8);
  length.writeBigUInt64BE(BigInt(content.length));
  return sha256(Buffer.of(tag.length), Buffer.from(tag), length, content);
}

/** Returns the RFC 6962 root of a list of buffers. */
export function merkleRoot(items) {
  if (items.length === 0) return sha256();
  if (items.length === 1) return sha256(Buffer.of(0), items[0]);
  let split = 1;
  while (2 * split < items.length) split *= 2;
  return sha256(Buffer.of(1), merkleRoot(items.slice(0, split)), merkleRoot(items.slice(split)));
}

function varint(value) {
  const bytes = [];
  for (; value > 127n; value >>= 7n) bytes.push(Number(value & 127n) | 128);
  return Buffer.of(...bytes, Number(value));
}

/**
 * Encodes a protobuf message canonically. `fields` maps field numbers to numbers, buffers or lists of buffers.
 * JavaScript iterates over integer keys in ascending order. No message that a wallet writes has an empty nested message.
 */
export function encode(fields) {
  const parts = [];
  for (const [number, values] of Object.entries(fields)) {
    const tag = BigInt(number) << 3n;
    for (const value of [values ?? []].flat()) {
      if (Buffer.isBuffer(value)) {
        if (value.length > 0) parts.push(varint(tag | 2n), varint(BigInt(value.length)), value);
      } else if (BigInt(value) !== 0n) {
        parts.push(varint(tag), varint(BigInt(value)));
      }
    }
  }
  return Buffer.concat(parts);
}

/** Decodes one level of a protobuf message. An absent number is 0n, and absent bytes are empty. */
export function decode(input) {
  let at = 0;
  const readVarint = () => {
    for (let value = 0n, shift = 0n; ; shift += 7n) {
      check(at < input.length && shift < 63n, "malformed", "The node sent a malformed number.");
      value |= BigInt(input[at] & 127) << shift;
      if (input[at++] < 128) return value;
    }
  };
  const fields = [];
  while (at < input.length) {
    const tag = Number(readVarint());
    let value = readVarint();
    if (tag % 8 !== 0) {
      check(tag % 8 === 2 && value <= input.length - at, "malformed", "The node sent a malformed field.");
      value = input.subarray(at, (at += Number(value)));
    }
    fields.push({ tag, value });
  }
  const all = (tag) => fields.filter((field) => field.tag === tag).map((field) => field.value);
  return {
    number: (field) => all(8 * field)[0] ?? 0n,
    bytes: (field) => all(8 * field + 2)[0] ?? Buffer.alloc(0),
    list: (field) => all(8 * field + 2),
    has: (field) => all(8 * field + 2).length > 0,
  };
}

const ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
const GENERATOR = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];
const BECH32M = 0x2bc830a3;

/** Returns the Bech32m address (BIP 350) of a public key of 32 bytes. */
export function address(network, key) {
  const { prefix } = NETWORKS[network];
  const padded = BigInt("0x" + key.toString("hex")) << 4n;
  const data = Array.from({ length: 52 }, (_, i) => Number((padded >> BigInt(5 * (51 - i))) & 31n));
  const letters = [...Buffer.from(prefix)];
  let sum = 1;
  for (const value of [...letters.map((c) => c >> 5), 0, ...letters.map((c) => c & 31), ...data, 0, 0, 0, 0, 0, 0]) {
    const top = sum >> 25;
    sum = GENERATOR.reduce((next, term, i) => ((top >> i) & 1 ? next ^ term : next), ((sum & 0x1ffffff) << 5) ^ value);
  }
  const checksum = Array.from({ length: 6 }, (_, i) => ((sum ^ BECH32M) >> (5 * (5 - i))) & 31);
  return prefix + "1" + [...data, ...checksum].map((value) => ALPHABET[value]).join("");
}

/** Returns the public key in an address. Encoding that key again checks the prefix, the padding and the checksum. */
export function parseAddress(network, text) {
  const lower = text === text.toUpperCase() ? text.toLowerCase() : text;
  const padded = [...lower.slice(-58, -6)].reduce((sum, c) => (sum << 5n) | BigInt(ALPHABET.indexOf(c) & 31), 0n);
  const key = hex((padded >> 4n).toString(16).padStart(64, "0"));
  check(address(network, key) === lower, "bad-address", `${text} is not an address of ${network}.`);
  return key;
}
