// Signs and sends a transfer, as docs/tasks/write-a-wallet.md describes. As in the verifier, bytes are hexadecimal and numbers are BigInts.
import { createPublicKey, sign } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { check } from "adn-verifier/encoding.js";
import { MAX_MEMO_BYTES, SignedTransaction, Transaction, feeOf, signingBytes, termsOf, transactionId } from "adn-verifier/messages.js";
import { nameOf } from "adn-verifier/pins.js";
import { UNDECIDED, request } from "adn-verifier/verify.js";

export const POLL_MILLIS = 250;

/** The longest wait for a block in one request. The verifier gives up on a response after 15 s. */
const MAX_WAIT_SECONDS = 10;

export const publicKey = (key) => Buffer.from(createPublicKey(key).export({ format: "jwk" }).x, "base64url").toString("hex");

/** Signs a transfer: {recipient, amount, memo, nonce, lastValidHeight, idempotent, maxFee}. Returns its id and the bytes to broadcast. */
export function signTransfer(chain, key, sequence, transfer) {
  check(transfer.amount >= 1n, "usage", "The amount must be at least 1 credit.");
  check(transfer.memo.length <= 2 * MAX_MEMO_BYTES, "usage", `The memo may have at most ${MAX_MEMO_BYTES} bytes.`);
  const transaction = { chain, sender: publicKey(key), sequence, transfer };
  const text = Buffer.from(signingBytes("transaction", chain, Transaction.encode(transaction)), "hex");
  const signature = sign(null, text, key).toString("hex");
  return { id: transactionId(transaction), signed: SignedTransaction.encode({ transaction, signature }) };
}

/**
 * Pays through a VerifiedChain. Returns the {chain, height} of the block, but only after proof that a transfer with this nonce
 * is final and counts. It never signs a second time. `onSigned` gets {id, sequence, maxFee} before anything is sent.
 * Without a `maxFee`, the transfer accepts only the present fee.
 */
export async function pay(chain, key, transfer, { sequence, timeoutMillis, onSigned }) {
  const sender = publicKey(key);
  const earlier = await receiptOf(chain, sender, transfer);
  if (earlier) return earlier;
  if (transfer.idempotent || sequence !== undefined) checkInherited(chain.genesis);
  const { header, account, isLeft } = await chain.state(sender);
  check(!isLeft, "after-split", "An upgrade has replaced this chain. Use a node of the new chains.");
  const fee = feeOf(await chain.pricesAt(header.height + 1n), transfer, !(await chain.state(transfer.recipient)).account);
  const [balance, maxFee] = [account?.balance ?? 0n, transfer.maxFee ?? fee];
  check(fee <= maxFee, "fee-above-limit", `The fee is ${fee}, but --max-fee is ${maxFee}.`);
  check(transfer.amount + fee <= balance, "usage", `${balance} credits do not cover ${transfer.amount} and a fee of ${fee}.`);
  const next = account?.nextSequence ?? 0n;
  sequence ??= next;
  check(sequence >= next, "sequence-used", `Sequence ${sequence} is used. Check in the account's history whether it made this payment.`);
  const { id, signed } = signTransfer(chain.id, key, sequence, { ...transfer, maxFee });
  onSigned({ id, sequence, maxFee });
  try {
    const deadline = performance.now() + timeoutMillis;
    await broadcast(chain, signed, Math.min(MAX_WAIT_SECONDS, Math.floor(timeoutMillis / 1000)));
    return await poll(deadline, timeoutMillis, async () => (await receiptOf(chain, sender, transfer)) ?? blockOf(chain, id));
  } catch (error) {
    const same = transfer.idempotent ? "the same --idempotency-key" : `--sequence ${sequence}`;
    error.message += ` The payment is not proven, but may still count. Repeat it only with ${same}.`;
    throw error;
  }
}

/** A chain that does not inherit its accounts has lost receipts and sequence numbers, so it would execute a repeat. */
function checkInherited({ upgrades, pair }) {
  const advice = `If this payment is new, use the pin file of ${nameOf(pair)}.`;
  check(upgrades.every((one) => one.inherits), "receipts-lost", `An upgrade has dropped the records of earlier payments. ${advice}`);
}

export async function receiptOf(chain, sender, transfer) {
  if (!transfer.idempotent) return null;
  const { receipt } = await chain.state(sender, transfer.nonce);
  check(!receipt || receipt.terms === termsOf(transfer), "other-terms", "The idempotency key has paid another recipient, amount or memo.");
  return receipt;
}

/** Asks the node to respond once the transfer is final. It may respond sooner, and its word proves nothing. */
async function broadcast(chain, signed, waitSeconds) {
  const headers = { "Content-Type": "application/octet-stream", Prefer: `wait=${waitSeconds}` };
  const options = { method: "POST", headers, body: Buffer.from(signed, "hex") };
  await request(chain.node, "network/transaction/broadcast", options).catch(({ problem }) => {
    // Without an answer, the transfer may have arrived. With these codes, a receipt will show who has used the key.
    const mayBePaid = !problem || ["nonce-used", "nonce-pending"].includes(problem.code);
    check(mayBePaid, "refused", `The node refused the transfer: ${JSON.stringify(problem?.detail)}`);
  });
}

/** Returns the proven header of a transaction's block, or null while it is pending. The node's status proves nothing. */
async function blockOf(chain, id) {
  const status = await chain.ask(`transaction/${id}`, { proof: true });
  check(!status.dropped, "dropped", `The node dropped the transfer: ${JSON.stringify(status.dropped?.detail)}`);
  if (!status.height) return null;
  const proven = await chain.proven(status);
  check(proven.id === id, "other-transaction", "The node has proven another transaction.");
  return proven.header;
}

/** Repeats a question until it has an answer. It outlasts a node that restarts or lags. */
async function poll(deadline, timeoutMillis, question) {
  for (; ; await sleep(POLL_MILLIS)) {
    const answer = await question().catch((error) => (UNDECIDED.includes(error.code) ? null : Promise.reject(error)));
    if (answer) return answer;
    check(performance.now() < deadline, "timeout", `The transfer is in no block after ${timeoutMillis / 1000} s.`);
  }
}
