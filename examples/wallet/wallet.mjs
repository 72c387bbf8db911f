#!/usr/bin/env node
// A wallet that believes nothing but a pin file. See README.md.
import { createPrivateKey, generateKeyPairSync, randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { check, utf8 } from "adn-verifier/encoding.js";
import { NETWORKS, NONCE_BYTES, nonceOf } from "adn-verifier/messages.js";
import { addressOf, keyOf, nameOf, parsePins } from "adn-verifier/pins.js";
import { Trust } from "adn-verifier/trust.js";
import { VerifiedChain } from "adn-verifier/verified-chain.js";
import { KINDS, MAX_AGE_MILLIS } from "adn-verifier/verify.js";
import { POLL_MILLIS, pay, publicKey, receiptOf } from "./payment.mjs";

const USAGE = `Usage: node wallet.mjs COMMAND --pins FILE [--node URL] [--chain alpha|delta]
  new-key KEY_FILE
  address KEY_FILE [--passphrase-file FILE]
  balance ADDRESS
  transfer KEY_FILE ADDRESS CREDITS [--passphrase-file FILE] [--memo TEXT] [--idempotency-key TEXT]
           [--max-fee CREDITS] [--last-valid-height N] [--sequence N] [--timeout-seconds N]
  follow FIRST_HEIGHT [LAST_HEIGHT]`;
const INVISIBLE = /(?! )[\p{Cc}\p{Cf}\p{Z}\p{Default_Ignorable_Code_Point}]|^ | $/u;
const OPTIONS = ["pins", "node", "chain", "passphrase-file", "memo", "idempotency-key", "max-fee", "last-valid-height", "sequence", "timeout-seconds"];
const RETRIES = 10;

function whole(name, text) {
  if (text === undefined) return undefined;
  check(/^\d+$/.test(text) && BigInt(text) < 2n ** 63n, "usage", `${name} must be a whole number below 2^63, not '${text}'.`);
  return BigInt(text);
}

function open({ pins, node, chain = "alpha" }) {
  check(node && KINDS.includes(chain), "usage", USAGE);
  return VerifiedChain.open(node, new Trust(pins), chain, RETRIES);
}

function parseAddress({ id: { network } }, text) {
  const key = keyOf(network, text);
  check(key, "usage", `${text} is not an address of ${NETWORKS[network]}.`);
  return key;
}

function readKey(file, options) {
  const passphrase = options["passphrase-file"] && readFileSync(options["passphrase-file"], "utf8").split(/\r?\n/)[0];
  const key = createPrivateKey({ key: readFileSync(file), passphrase });
  check(key.asymmetricKeyType === "ed25519", "usage", `${file} is not an Ed25519 key.`);
  return key;
}

function newKey(options, file) {
  check(!options["passphrase-file"], "usage", "This wallet cannot encrypt a new key. Use 'openssl pkcs8' for that.");
  const { privateKey } = generateKeyPairSync("ed25519");
  writeFileSync(file, privateKey.export({ type: "pkcs8", format: "pem" }), { flag: "wx", mode: 0o600 });
  showAddress(options, file);
}

function showAddress(options, file) {
  console.log(addressOf(options.pins.network, publicKey(readKey(file, options))));
}

async function balance(options, owner) {
  const chain = await open(options);
  const { header, account, isLeft, ageMillis } = await chain.state(parseAddress(chain, owner));
  console.log(`${account?.balance ?? 0} credits, next sequence ${account?.nextSequence ?? 0}`);
  console.log(`proven in block ${header.height} of ${new Date(Number(header.timeMillis)).toISOString()}`);
  if (isLeft) console.error("Warning: an upgrade has replaced this chain. Use a node of the new chains.");
  if (ageMillis > MAX_AGE_MILLIS) console.error("Warning: that block is old, or from the future. The node may be hiding later ones.");
}

async function transfer(options, file, to, credits) {
  const { memo = "", "idempotency-key": name, "timeout-seconds": timeout = "120" } = options;
  check(name?.trim() !== "", "usage", "The idempotency key must not be empty.");
  const chain = await open(options);
  const payment = {
    recipient: parseAddress(chain, to),
    amount: whole("CREDITS", credits),
    memo: utf8(memo),
    nonce: name ? nonceOf(name) : randomBytes(NONCE_BYTES).toString("hex"),
    lastValidHeight: whole("--last-valid-height", options["last-valid-height"]) ?? 0n,
    idempotent: Boolean(name),
    maxFee: whole("--max-fee", options["max-fee"]),
  };
  const key = readKey(file, options);
  // A key that has paid with such a character must still be found, so it is never trimmed.
  const hidden = name?.match(INVISIBLE)?.[0].codePointAt(0);
  if (hidden !== undefined) {
    const character = "U+" + hidden.toString(16).toUpperCase().padStart(4, "0");
    check(await receiptOf(chain, publicKey(key), payment), "usage", `The idempotency key has the invisible character ${character}. Remove it.`);
  }
  const block = await pay(chain, key, payment, {
    sequence: whole("--sequence", options.sequence),
    timeoutMillis: 1000 * Number(whole("--timeout-seconds", timeout)),
    onSigned: ({ id, sequence, maxFee }) => console.log(`sending ${id} with sequence ${sequence} and a fee of at most ${maxFee}`),
  });
  console.log(`final in block ${block.height} of ${nameOf(block.chain)}`);
}

async function follow(options, first, last) {
  const chain = await open(options);
  const [running, pinned] = [nameOf(chain.id), nameOf(options.pins)];
  check(running === pinned, "usage", `The node runs ${running}, whose heights are not those of ${pinned}. Use its pin file.`);
  const address = (key) => addressOf(chain.id.network, key);
  const end = whole("LAST_HEIGHT", last) ?? Infinity;
  for (let height = whole("FIRST_HEIGHT", first), known = 0n; height <= end; height++) {
    while (known < height && (known = BigInt((await chain.ask("height/latest")).height)) < height) await sleep(POLL_MILLIS);
    const { header, transactions } = await chain.block(height);
    for (const { sender, transfer } of transactions.filter((one) => one.transfer)) {
      console.log(`${height} ${address(sender)} -> ${address(transfer.recipient)} ${transfer.amount}`);
    }
    if (header.upgrade) return console.log(`${height} is the last block that counts before an upgrade. Get the new pin file.`);
  }
}

/** Each command with the numbers of arguments that it takes. */
const COMMANDS = new Map([
  ["new-key", [newKey, 1]],
  ["address", [showAddress, 1]],
  ["balance", [balance, 1]],
  ["transfer", [transfer, 3]],
  ["follow", [follow, 1, 2]],
]);

try {
  // Node.js puts this character in place of bytes that it cannot decode.
  check(!process.argv.slice(2).join().includes("\uFFFD"), "usage", "An argument is not valid UTF-8. Convert it with iconv.");
  const types = Object.fromEntries(OPTIONS.map((name) => [name, { type: "string" }]));
  const { values, positionals } = parseArgs({ options: types, allowPositionals: true });
  const [name, ...words] = positionals;
  const [command, ...counts] = COMMANDS.get(name) ?? [];
  check(counts.includes(words.length) && values.pins, "usage", USAGE);
  await command({ ...values, pins: parsePins(readFileSync(values.pins, "utf8")) }, ...words);
} catch (error) {
  console.error(error.problem?.detail ? `The node says: ${JSON.stringify(error.problem.detail)}` : error.message);
  process.exitCode = 1;
}
