// The verifier's feed against a node that serves FeedStory, and then lies. AccountHistoryTest runs it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { readFeed } from "adn-verifier/feed.js";
import { parsePins } from "adn-verifier/pins.js";
import { Trust } from "adn-verifier/trust.js";

const [node, pinFile, owner, alpha, delta, counting] = process.argv.slice(2);
const trust = new Trust(parsePins(readFileSync(pinFile, "utf8")));
const start = (genesis) => ({ network: "testnet", generation: 0, genesis, height: "0" });
const honest = fetch;

test("lists each transfer once, through both kinds of upgrade", async () => {
  const ids = [];
  for (const [kind, genesis] of Object.entries({ alpha, delta })) {
    let place = start(genesis);
    for (const upgrade of [{ inherits: true }, { inherits: false }, null]) {
      const read = await readFeed(node, trust, kind, owner, place);
      assert.deepEqual(read.upgrade, upgrade);
      ids.push(...read.transfers.map((one) => one.id));
      place = JSON.parse(JSON.stringify(read.place));
    }
    assert.deepEqual((await readFeed(node, trust, kind, owner)).place, place);
  }
  assert.deepEqual(ids.sort(), counting.split(",").sort());
});

// Alpha begins with 60 deposits of 5 credits, and withdrawals of 115 and 15.
const lies = [
  ["hides a deposit", "incomplete", (all) => all.slice(1)],
  ["hides deposits behind a withdrawal", "incomplete", (all) => all.toSpliced(61, 1).slice(3)],
  ["hides deposits behind a fee", "false-fee", (all) => all.with(60, { ...all[60], fee: "10" }).slice(20)],
  ["invents a fee", "false-entry", (all) => all.with(61, { ...all[61], fee: "5" }).slice(1)],
  ["repeats a deposit in place of another", "out-of-order", (all) => all.with(1, all[0])],
  ["swaps two deposits", "out-of-order", (all) => all.with(0, all[1]).with(1, all[0])],
  ["starts anew with a balance", "out-of-order", () => [{ type: "balance", height: "22" }]],
];
for (const [name, code, lie] of lies) {
  test(`refuses a node that ${name}`, async () => {
    let told = 0;
    globalThis.fetch = async (url, options) => {
      const response = await honest(url, options);
      if (!url.pathname.endsWith("/transfers")) return response;
      told++;
      return Response.json({ entries: lie((await response.json()).entries), more: false });
    };
    await assert.rejects(readFeed(node, trust, "alpha", owner, start(alpha)), { code });
    assert.equal(told, 1);
  });
}
