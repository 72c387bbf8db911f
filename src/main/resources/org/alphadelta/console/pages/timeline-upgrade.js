// What one node knows about one upgrade. Nothing here makes a request or reads a clock.

/**
 * An upgrade, from its journal events. A node that joined later has only `certificate`, an item of
 * /network/genesis/certificate. Any event may be missing, because a journal can be retired, and a
 * large event may lack its fields.
 */
export class Upgrade {
  /** `status` is /v1/node/status, or null if no node is running. */
  constructor(id, events, certificate, status) {
    Object.assign(this, { id, events, certificate, status });
    const recorded = this.last('proposal-recorded')?.fields;
    const swap = this.last('preflighted', 'blocked')?.fields;
    this.proposal = recorded?.proposal;
    this.terms = this.proposal?.terms;
    /** The fields of the event that closed the proposal. */
    this.decision = (this.last('proposal-approved', 'proposal-closed') ??
      this.last('status-recorded'))?.fields;
    this.activationHeight = this.terms?.activation_height ?? certificate?.activation_height ??
      swap?.activation_height ?? this.last('activated', 'proposal-approved')?.fields?.height;
    /** The Alpha genesis hashes of the source and the target chains. */
    this.sourceHash = recorded?.chain ?? certificate?.source.genesis_hash ?? swap?.source.alpha;
    this.targetHash =
      this.terms?.alpha_expected_hash ?? certificate?.target.genesis_hash ?? swap?.target.alpha;
    const target = this.terms?.alpha_header ?? certificate?.target ?? swap?.target;
    const source = swap?.source ?? certificate?.source ?? this.chain('source', 'alpha');
    this.isToMainnet = target?.network === 'mainnet';
    this.targetName = target ? pairName(target) : 'the new chains';
    this.sourceName = source ? pairName(source) : sourceNameIn(this.terms);
  }

  /** Returns the events of these types, oldest first. */
  all(...types) {
    return this.events.filter((event) => types.includes(event.type));
  }

  /** Returns the newest event of these types, if there is one. */
  last(...types) {
    return this.events.findLast((event) => types.includes(event.type));
  }

  /** 'open', 'approved', 'rejected', 'withdrawn' or 'lapsed'. */
  get outcome() {
    const isApproved = this.last('proposal-approved', 'activated', 'completed', 'handed-over');
    return isApproved || this.certificate ? 'approved' : (this.decision?.status ?? 'open');
  }

  /**
   * The outcome, with 'approved' divided by what this node did: 'swapping', 'completed',
   * 'handed-over', 'stayed' or 'joined'. 'blocked' replaces 'open' and 'swapping'.
   */
  get stage() {
    if (!['open', 'approved'].includes(this.outcome)) return this.outcome;
    const end = this.last('completed', 'handed-over');
    if (end) return end.type;
    if (this.obstacle) return 'blocked';
    if (this.outcome === 'open') return 'open';
    if (this.#isMoving()) return 'swapping';
    const current = this.status?.pair?.alpha;
    if (!current || current === this.sourceHash) return 'stayed';
    return current === this.targetHash || this.events.length === 0 ? 'joined' : 'stayed';
  }

  /** The event that says why the upgrade cannot continue, while that is so. */
  get obstacle() {
    const event = this.last('blocked', 'resumed', 'dropped', 'preflighted', 'activated');
    return event?.type === 'blocked' ? event : undefined;
  }

  /** How many validators continue the source chains, once the upgrade is approved. */
  get stayers() {
    return this.decision?.stayers?.members.length ?? this.certificate?.stayers;
  }

  /** The votes of both electorates together: {yes, no, abstain}. */
  get votes() {
    const tally = this.last('tally-recorded', 'proposal-approved', 'proposal-closed')?.fields;
    const sum = (ballot) => (tally ? tally.governors[ballot] + tally.publics[ballot] : 0);
    return { yes: sum('yes'), no: sum('no'), abstain: sum('abstain') };
  }

  /**
   * This validator's ballots: {counted, uncounted}. The second is the last one that it cast, if no
   * block holds it. The oldest journals do not name the voter, and then the cast ballot counts.
   */
  get ownVote() {
    const last = this.last('vote-cast', 'vote-abandoned', 'yes-dismissed');
    const cast = last?.type === 'vote-cast' ? last.fields?.ballot : undefined;
    const key = this.#ownKey;
    if (!key) return { counted: cast };
    // A node that catches up may know the decision without the blocks of the votes.
    const hasLeft = this.last('activated')?.fields?.chosen === false ||
      (cast === 'yes' && this.decision?.stayers?.members.every((member) => member.key !== key));
    const recorded = this.all('vote-recorded').findLast((event) => event.fields?.voter === key);
    const counted = hasLeft ? 'yes' : recorded?.fields.cast.ballot;
    return { counted, uncounted: cast === counted ? undefined : cast };
  }

  get #ownKey() {
    return this.last('vote-cast')?.fields?.voter || this.status?.validator?.key;
  }

  /** How many validators have reported the genesis hashes that the proposal expects. */
  get ready() {
    const reports = this.all('readiness-recorded').filter((event) => event.fields);
    const latest = new Map(reports.map(({ fields }) => [fields.voter, fields.readiness]));
    const isExpected = ({ alpha, delta }) =>
      !this.terms || (alpha === this.targetHash && delta === this.terms.delta_expected_hash);
    return [...latest.values()].filter(isExpected).length;
  }

  /** The highest height of the source Alpha that the node, or else its journal, knows. */
  get height() {
    const heights = this.events
      .filter((event) => !isSwapEvent(event))
      .map(({ fields }) => (fields?.readiness ?? fields)?.height)
      .concat(this.proposal?.created_at_height, this.chain('source', 'alpha')?.height);
    return heights.map((height) => BigInt(height ?? 0)).reduce((a, b) => (a > b ? a : b));
  }

  /** Returns the status of the 'source' or 'target' chain of a kind, if the node stores it. */
  chain(side, kind) {
    const chains = this.status?.chains ?? [];
    const hash = side === 'source' ? this.sourceHash : this.targetHash;
    const alpha = chains.find((chain) => chain.genesis_hash === hash);
    return alpha && chains.find((it) => it.chain === kind && pairName(it) === pairName(alpha));
  }

  #isMoving() {
    if (this.last('activated')) return true;
    const isOwn = (member) => member.id === this.status?.first_key || member.key === this.#ownKey;
    if (this.last('dropped') || this.decision?.stayers?.members.some(isOwn)) {
      return false;
    }
    return Boolean(this.last('preflighted')) || this.last('vote-cast')?.fields?.ballot === 'yes';
  }
}

/** The streams from before a handover to mainnet have a prefix. */
export function isSwapEvent({ stream }) {
  return stream.endsWith('succession');
}

function sourceNameIn(terms) {
  if (!terms) return 'the old chains';
  const { source_network: network, target_network: target, target_generation: next } = terms;
  return network === target ? pairName({ network, generation: next - 1 }) : network;
}

function pairName({ network, generation }) {
  return `${network} g${generation}`;
}
