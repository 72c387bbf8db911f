#!/usr/bin/env node
// A wallet that believes nothing but a file of genesis hashes. See README.md.
import { createPrivateKey, generateKeyPairSync } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { NETWORKS, address, check, hex, parseAddress } from "./encoding.mjs";
import { checkpoint, followChange, publicKey, signTransfer, verifyAccount, verifyBlock, verifyGenesis } from "./protocol.mjs";

const USAGE = `Usage: node wallet.mjs COMMAND --chains FILE [--node URL] [--chain alpha|delta]
  new-key KEY_FILE
  address KEY_FILE [--passphrase-file FILE]
  balance ADDRESS
  transfer KEY_FILE ADDRESS CREDITS [--passphrase-file FILE] [--memo TEXT] [--sequence N]
  follow FIRST_HEIGHT [LAST_HEIGHT]`;
const OPTIONS = ["chains", "node", "chain", "passphrase-file", "memo", "sequence"];
const POLL_MILLIS = 250;
const MAX_RACES = 3;
const REQUEST_MILLIS = 30_000;
const INCLUSION_MILLIS = 120_000;

function whole(name, text) {
  check(/^\d+$/.test(text), "usage", `${name} must be a whole number, not '${text}'.`);
  return BigInt(text);
}

/** One chain as a node serves it. Its methods return only verified data, unless they say otherwise. */
class Client {
  static async open({ trusted, node, chain: kind = "alpha" }) {
    check(node && ["alpha", "delta"].includes(kind), "usage", USAGE);
    const client = Object.assign(new Client(), { trusted, node, kind, hashes: new Map() });
    const running = await client.json("/network/genesis/hash");
    check(
      running[kind] === trusted[kind],
      "other-chain",
      `The node runs ${running.name}, which is not in the chains file. After an upgrade, get the new genesis hashes.`,
    );
    const genesis = await client.json(`/network/genesis?chain=${kind}`);
    return Object.assign(client, { chain: verifyGenesis(trusted, kind, genesis), prices: genesis.parameters });
  }

  async request(path, options) {
    const response = await fetch(new URL(path, this.node), { ...options, signal: AbortSignal.timeout(REQUEST_MILLIS) });
    if (response.ok) return response;
    const problem = await response.json().catch(() => ({}));
    return check(false, problem.code ?? "http", problem.detail ?? `The node answered with status ${response.status}.`);
  }

  async json(path) {
    return (await this.request(path)).json();
  }

  /** Names the trusted chain in a request, so that the request means the same after the node has upgraded. */
  path(route, query = "") {
    return `/${this.trusted.network}/${route}?generation=${this.trusted.generation}${query}`;
  }

  /** Returns the node's latest height, unverified. */
  async height() {
    return BigInt((await this.json(this.path(`${this.kind}/height/latest`))).height);
  }

  /** Returns the node's proof of an account, unverified. */
  async proof(owner) {
    const route = `program/credits.${this.kind}/mapping/account/${address(this.trusted.network, owner)}`;
    const { proof } = await this.json(this.path(route, "&proof=true"));
    await this.followChanges(proof.changes ?? 0);
    if (proof.split) this.chain = followChange(this.chain, hex(proof.split));
    return proof;
  }

  /** Verifies the node's validator changes until `count` of them are known. */
  async followChanges(count) {
    while (this.chain.changes.length < count) {
      const known = this.chain.changes.length;
      const { changes } = await this.json(this.path(`${this.kind}/committee-changes`, `&from=${known}`));
      this.chain = changes.map(hex).reduce(followChange, this.chain);
      check(this.chain.changes.length > known, "bad-change", "The node withholds validator changes. Try another node.");
    }
  }

  async block(height, linked) {
    const response = await this.request(this.path(`${this.kind}/block/${height}`, "&canonical=true"));
    return verifyBlock(this.chain, height, Buffer.from(await response.arrayBuffer()), linked);
  }

  /** Returns a block of any age. Below a checkpoint, it first collects the hashes that lead down to that block. */
  async linkedBlock(height) {
    for (let at = checkpoint(this.chain, height)?.height ?? height; at > height && !this.hashes.has(height); at--) {
      this.hashes.set(at - 1n, (await this.block(at, this.hashes.get(at))).header.previous);
    }
    return this.block(height, this.hashes.get(height));
  }

  async account(owner) {
    let proof = await this.proof(owner);
    // A change can take effect between the request for the proof and that for the changes.
    for (let i = 0; i < MAX_RACES && checkpoint(this.chain, BigInt(proof.height) + 1n); i++) proof = await this.proof(owner);
    check(proof.height !== "0", "no-block", "The chain has no block yet. Try again in a few seconds.");
    const { header } = await this.block(BigInt(proof.height));
    if (header.afterSplit) console.error("Warning: an upgrade has left this chain to a smaller committee.");
    return { header, ...verifyAccount(this.chain, header, owner, hex(proof.canonical)) };
  }

  /** Waits until a transfer is in a block, and returns the block's height. */
  async included(id) {
    const path = this.path(`${this.kind}/transaction/${id.toString("hex")}`);
    const unlessUnknown = (error) => (error.code === "unknown-transaction" ? {} : Promise.reject(error));
    for (const deadline = Date.now() + INCLUSION_MILLIS; Date.now() < deadline; await sleep(POLL_MILLIS)) {
      const { status, height, dropped } = await this.json(path).catch(unlessUnknown);
      check(status !== "dropped", "dropped", `The node dropped the transfer: ${dropped?.detail}`);
      if (status === "included") {
        await this.proof(Buffer.alloc(32)); // The validators may have changed meanwhile.
        const { transfers } = await this.linkedBlock(BigInt(height));
        check(transfers.some((one) => one.id.equals(id)), "not-included", `Block ${height} lacks the transfer.`);
        return height;
      }
    }
    return check(false, "pending", "The transfer is still pending. Use the same --sequence to send it again.");
  }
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
  console.log(address(options.trusted.network, publicKey(readKey(file, options))));
}

async function balance(options, owner) {
  const key = parseAddress(options.trusted.network, owner);
  const { header, balance, nextSequence } = await (await Client.open(options)).account(key);
  console.log(`${balance} credits, next sequence ${nextSequence}`);
  console.log(`proven in block ${header.height} of ${header.time.toISOString()}`);
}

async function transfer(options, file, to, credits) {
  const key = readKey(file, options);
  const recipient = parseAddress(options.trusted.network, to);
  const amount = whole("CREDITS", credits);
  const memo = Buffer.from(options.memo ?? "");
  const client = await Client.open(options);
  const [sender, receiver] = [await client.account(publicKey(key)), await client.account(recipient)];
  const { transfer_fee, memo_byte_fee, new_account_fee } = client.prices;
  const fee =
    BigInt(transfer_fee) + BigInt(memo_byte_fee) * BigInt(memo.length) + (receiver.exists ? 0n : BigInt(new_account_fee));
  check(amount + fee <= sender.balance, "usage", `${sender.balance} credits do not cover ${amount} and a fee of ${fee}.`);
  const sequence = options.sequence ? whole("--sequence", options.sequence) : sender.nextSequence;
  const { id, signed } = signTransfer(client.chain.id, key, { sequence, recipient, amount, memo });
  console.log(`sending ${id.toString("hex")} with sequence ${sequence} and a fee of ${fee}`);
  const headers = { "Content-Type": "application/octet-stream" };
  await client.request("/network/transaction/broadcast", { method: "POST", headers, body: signed });
  console.log(`final in block ${await client.included(id)}`);
}

async function follow(options, first, last) {
  const client = await Client.open(options);
  const end = last === undefined ? Infinity : whole("LAST_HEIGHT", last);
  await client.proof(Buffer.alloc(32)); // Every state proof brings the validator changes and the split.
  for (let height = whole("FIRST_HEIGHT", first), known = 0n; height <= end; height++) {
    while (known < height && (known = await client.height()) < height) await sleep(POLL_MILLIS);
    const { header, transfers } = await client.linkedBlock(height);
    for (const { sender, recipient, amount } of transfers) console.log(`${height} ${sender} -> ${recipient} ${amount}`);
    if (header.isChange) await client.proof(Buffer.alloc(32));
    if (header.isSplit) return console.log(`${height} is the last block before an upgrade. Get the new genesis hashes.`);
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
  const types = Object.fromEntries(OPTIONS.map((name) => [name, { type: "string" }]));
  const { values, positionals } = parseArgs({ options: types, allowPositionals: true });
  const [name, ...words] = positionals;
  const [command, ...counts] = COMMANDS.get(name) ?? [];
  check(counts.includes(words.length) && values.chains, "usage", USAGE);
  const trusted = JSON.parse(readFileSync(values.chains, "utf8"));
  check(trusted.network in NETWORKS && trusted.alpha && trusted.delta, "usage", `${values.chains} is not a chains file.`);
  await command({ ...values, trusted }, ...words);
} catch (error) {
  console.error(error.cause ? `${error.message}: ${error.cause.message}` : error.message);
  process.exitCode = 1;
}
