// Who may certify what, as in the Java classes Trust, History, BlockPin and LightClient. A history
// is {chain, ends}: a chain's id, and the verified headers that changed its committee, with `hash`.
import { check, tagged } from './encoding.js';
import { ALPHA, DELTA, blockHash } from './messages.js';
import { nameOf } from './pins.js';

const ADVICE = "Run 'adn genesis pin' on a node that you trust, and use its file.";

const labelOf = (kind) => (kind === ALPHA ? 'alpha' : 'delta');
const placeOf = (chain) => `${nameOf(chain)} ${labelOf(chain.kind)}`;
const isSplit = (header) => header.upgrade !== null;
const endsEpoch = (header) => header.nextCommittee !== header.committee;
const epochAfter = (ends, height) => ends.filter((end) => end.height <= height).length;
const leadsTo = (one, other) => one.chain.genesis === other.chain.genesis
  && one.ends.every((end, i) => end.hash === other.ends[i]?.hash);

/** Returns the history of a claim. The header `last` counts if it ends the claim's newest epoch. */
export function historyOf({ chain, changes = [] }, last) {
  const headers = changes.map((one) => one.header);
  if (last && endsEpoch(last) && Number(last.epoch) === headers.length) headers.push(last);
  return { chain, ends: headers.map((header) => ({ ...header, hash: blockHash(header) })) };
}

function difference(one, other) {
  if (one.chain.genesis !== other.chain.genesis) {
    return `the genesis ${one.chain.genesis.slice(0, 8)}`;
  }
  const end = one.ends.find(({ hash }, i) => hash !== other.ends[i].hash);
  return `${isSplit(end) ? 'an upgrade' : 'a validator change'} in ${labelOf(end.chain.kind)} `
    + `block ${end.height} (${end.hash.slice(0, 8)})`;
}

function refuseRivals(one, other) {
  check(false, 'histories-differ', `Two histories of ${nameOf(one.chain)} are validly signed, one `
    + `with ${difference(one, other)} and one with ${difference(other, one)}. ${ADVICE}`);
}

/** Everything that has been verified from one pin file, whichever node sent it. */
export class Trust {
  /** The longest history of each chain, and at most one rival. */
  #histories = new Map();
  /** The upgrade of each generation, and at most one rival. */
  #upgrades = new Map();

  constructor(pins) {
    this.pins = pins;
  }

  #pin(chain) {
    return nameOf(chain) === nameOf(this.pins) ? this.pins.blocks?.[labelOf(chain.kind)] : undefined;
  }

  #known(pair, kind) {
    return this.#histories.get(placeOf({ ...pair, kind })) ?? [];
  }

  #ends(pair, kind) {
    return this.#known(pair, kind)[0]?.ends ?? [];
  }

  /** Returns whether a history leads to the pinned block, if there is one. */
  admits({ chain, ends }) {
    const pin = this.#pin(chain);
    if (!pin) return true;
    const before = ends.filter((end) => end.height <= pin.height);
    const changes = before.filter((end) => !isSplit(end)).map((end) => end.hash);
    return tagged('adn/committee-history', chain.genesis + changes.join('')) === pin.history
      && before.find(isSplit)?.hash === pin.split;
  }

  /** Adds a verified history, unless the pins rule it out. */
  show(history) {
    const known = this.#known(history.chain, history.chain.kind);
    if (known.length < 2 && this.admits(history) && !known.some((one) => leadsTo(history, one))) {
      this.#histories.set(placeOf(history.chain),
        [...known.filter((one) => !leadsTo(one, history)), history]);
    }
  }

  /** Adds the id of a genesis pair that 67 % of its governors attest. */
  attested(pair) {
    for (const kind of [ALPHA, DELTA]) {
      this.show(historyOf({ chain: { ...pair, kind, genesis: pair[labelOf(kind)] } }));
    }
  }

  /** Adds a result of verifyUpgrade whose history the pins admit. */
  certified(upgrade, history) {
    const known = this.#upgrades.get(nameOf(upgrade.from)) ?? [];
    if (known.length < 2 && !known.some((one) => leadsTo(history, one.history))) {
      this.#upgrades.set(nameOf(upgrade.from), [...known, { ...upgrade, history }]);
    }
    this.attested(upgrade.from);
    this.show(history);
  }

  /** Returns the known upgrade of a generation, if any. Throws a Refusal if it is disputed. */
  upgradeOf(pair) {
    const [upgrade, rival] = this.#upgrades.get(nameOf(pair)) ?? [];
    check(!rival, 'contradiction',
      `Two valid upgrade certificates of ${nameOf(pair)} contradict each other. ${ADVICE}`);
    this.checkUndisputed(pair);
    return upgrade;
  }

  /** Refuses a generation with two histories of a chain, or other committees on Delta than Alpha. */
  checkUndisputed(pair) {
    for (const [one, rival] of [ALPHA, DELTA].map((kind) => this.#known(pair, kind))) {
      if (rival) refuseRivals(one, rival);
    }
    const [alpha, delta] = [this.#ends(pair, ALPHA), this.#ends(pair, DELTA)];
    const at = alpha.findIndex((end, i) => i < delta.length
      && (end.nextCommittee !== delta[i].nextCommittee || isSplit(end) !== isSplit(delta[i])));
    if (at >= 0) refuseRivals(...[alpha, delta].map((ends) => ({ chain: pair, ends: [ends[at]] })));
  }

  /** Returns the first {height, hash} at or above a height that is pinned or ends an epoch. */
  checkpoint(chain, height) {
    this.checkUndisputed(chain);
    return [this.#pin(chain), ...this.#ends(chain, chain.kind)]
      .filter((one) => one?.height >= height)
      .sort((one, other) => Number(one.height - other.height))[0];
  }

  /** Returns whether a height comes after the known split of a chain, and so does not count. */
  isAfterSplit(chain, height) {
    return this.#ends(chain, chain.kind).some((end) => isSplit(end) && end.height < height);
  }

  /** Refuses a certified header unless it is true and current. `history` must have been shown. */
  check(history, header) {
    const { chain, height } = header;
    const [block, pin] = [`Block ${height}`, this.#pin(chain)];
    this.checkUndisputed(chain);
    check(this.#known(chain, chain.kind).some((one) => leadsTo(history, one)), 'pin-contradicted',
      `The node's history does not contain the pinned block ${pin?.height}.`);
    const ends = this.#ends(chain, chain.kind);
    check(Number(header.epoch) === epochAfter(ends, height - 1n), 'committee-replaced',
      `${block} is signed by a committee that block ${ends[header.epoch]?.height} has replaced.`);
    if (header.anchor) this.#checkAnchor(header);
    const next = this.checkpoint(chain, height);
    check(!next || next.height === height, 'before-checkpoint', `${block} comes before block `
      + `${next?.height}, which is pinned or changes the committee. Ask a node that has reached it.`);
    check(!next || next.hash === blockHash(header), 'checkpoint-contradicted',
      `${block} is not the block of that height that is pinned or changes the committee.`);
    check(ends.length >= this.#ends(chain, chain.kind === ALPHA ? DELTA : ALPHA).length,
      'chain-behind', `${block} lacks a change of the committee that the other chain has made. `
      + 'Keys that have left may have signed it. Try again later, or try another node.');
  }

  #checkAnchor(header) {
    const { anchor, chain, epoch, height } = header;
    const alpha = this.#ends(chain, ALPHA);
    check(Number(epoch) + (endsEpoch(header) ? 1 : 0) >= epochAfter(alpha, anchor.height)
      && alpha.every((end) => end.height !== anchor.height || end.hash === anchor.hash),
    'chains-differ', `Block ${height} refers to Alpha block ${anchor.height}, but has not followed `
      + "Alpha's committee up to there.");
  }
}
