// Turns an Upgrade into steps and lanes, for the diagram and for the list.
//
// A step is {name, lane, column, state, title, note, text, events}. Its state is 'done', 'active'
// (under way), 'pending', 'failed', or 'unseen' (this node has no record of it and expects none).
import { count, label, number } from '../format.js';
import { isSwapEvent } from './timeline-upgrade.js';

/** The columns that divide the timeline. Columns give the order of steps, not their times. */
export const COLUMN = { ready: 3, votingEnds: 4, activation: 5, closing: 6, end: 10.5 };

/** Returns the steps of an upgrade, in order. */
export function stepsOf(upgrade) {
  const steps = [proposed, checked, votes, ready, votingEnds, decided].map((step, column) => ({
    lane: 'governance', column, events: [], ...step(upgrade),
  }));
  if (['open', 'approved'].includes(upgrade.outcome)) steps.push(...swapSteps(upgrade));
  return withObstacles(upgrade, steps);
}

/** A long height has no room for the word. */
function atHeight(height) {
  if (height === undefined) return '';
  return `${height.length > 5 ? '#' : 'height '}${number(height)}`;
}

/** The state of a step that can happen for as long as the proposal is open. */
function stateOf(upgrade, hasHappened) {
  if (hasHappened) return 'done';
  return upgrade.outcome === 'open' ? 'pending' : 'unseen';
}

function isVoting({ outcome, height, proposal }) {
  return outcome === 'open' && proposal && height < BigInt(proposal.voting_ends_height);
}

function proposed(upgrade) {
  const events = upgrade.all('proposal-recorded');
  return {
    name: 'proposed', title: 'Proposed', events,
    state: events.length ? 'done' : 'unseen',
    note: atHeight(upgrade.proposal?.created_at_height),
    text: `A validator proposed to move from ${upgrade.sourceName} to ${upgrade.targetName}.`,
  };
}

function checked(upgrade) {
  const events = upgrade.all('genesis-rebuilt', 'preflighted');
  const step = { name: 'checked', title: 'Genesis', events };
  if (upgrade.events.length === 0) {
    const text = 'This journal does not say whether the node rebuilt the genesis.';
    return { ...step, state: 'unseen', note: '', text };
  }
  if (events.length === 0) {
    const text = 'This node has not rebuilt the two new genesis blocks.';
    return { ...step, state: stateOf(upgrade, false), note: 'not rebuilt', text };
  }
  const rebuilt = 'This node rebuilt the two new genesis blocks. They';
  return events.at(-1).fields?.matches === false
    ? { ...step, state: 'failed', note: 'differs', text: `${rebuilt} differ from the proposal.` }
    : { ...step, state: 'done', note: 'matches', text: `${rebuilt} match the proposal.` };
}

function votes(upgrade) {
  const events = upgrade.all('vote-cast', 'vote-abandoned', 'vote-recorded', 'tally-recorded');
  const { yes, no, abstain } = upgrade.votes;
  const step = { name: 'votes', title: 'Votes', events };
  if (upgrade.events.length === 0) {
    const proven = upgrade.certificate.yes_votes;
    const text = `The upgrade certificate holds ${count(proven, 'Yes vote')}.`;
    return { ...step, state: 'done', note: `${proven} yes`, text };
  }
  return {
    ...step,
    state: isVoting(upgrade) ? 'active' : 'done',
    note: `${yes} yes, ${no} no`,
    text: `Votes on the chain: ${yes} Yes, ${no} No, ${abstain} Abstain.` +
      ownVoteSentences(upgrade),
  };
}

function ownVoteSentences({ ownVote: { counted, uncounted }, outcome }) {
  const ballot = { yes: 'a Yes', no: 'a No', abstain: 'an Abstain' }[uncounted];
  const soFar = outcome === 'open' ? ' so far' : '';
  return (counted ? ` This validator voted ${label(counted)}.` : '') +
    (ballot ? ` This validator cast ${ballot} that no block counted${soFar}.` : '');
}

function ready(upgrade) {
  const events = upgrade.all('readiness-attested', 'readiness-recorded');
  const validators = count(upgrade.ready, 'validator');
  const state = isVoting(upgrade) ? 'active' : stateOf(upgrade, events.length > 0);
  return {
    name: 'ready', title: 'Ready', events, state,
    note: state === 'unseen' ? '' : validators,
    text: events.length
      ? `${validators} reported the same genesis hashes as the proposal.`
      : 'This journal has no report that a validator is ready.',
  };
}

function votingEnds(upgrade) {
  const height = upgrade.proposal?.voting_ends_height;
  const reached = BigInt(upgrade.decision?.height ?? upgrade.height);
  const hasEnded = height !== undefined && reached >= BigInt(height);
  return {
    name: 'voting-ends', title: 'Deadline',
    state: stateOf(upgrade, hasEnded), note: atHeight(height),
    text: hasEnded ? 'Voting has ended.' : 'Voting ends with this block.',
  };
}

const OUTCOMES = {
  open: 'The chain decides from the votes and the readiness reports.',
  approved: 'The chain approved the upgrade.',
  rejected: 'The chain rejected the proposal.',
  withdrawn: 'The proposer withdrew the proposal.',
  lapsed: 'The proposal lapsed, because another upgrade or a validator change was approved first.',
};

function decided(upgrade) {
  const { outcome, decision } = upgrade;
  const unmet = (decision?.decision?.rules ?? [])
    .filter((rule) => outcome === 'rejected' && BigInt(rule.have) < BigInt(rule.need))
    .map((rule) => ` The rule “${rule.name}” needed ${rule.need} and had ${rule.have}.`);
  return {
    name: 'decided', title: outcome === 'open' ? 'Decision' : label(outcome),
    state: { open: 'pending', approved: 'done' }[outcome] ?? 'failed',
    note: atHeight(decision?.height ?? upgrade.activationHeight),
    text: OUTCOMES[outcome] + unmet.join(''),
    events: upgrade.all('status-recorded', 'proposal-approved', 'proposal-closed', 'dropped'),
  };
}

/** The steps of the swap. Each is done by the event that it is named after, and `also` leads up. */
const CLOSING = {
  name: 'source-closed', lane: 'delta', column: COLUMN.closing, title: 'Closing block',
  text: 'The last block of the old Delta that the departing validators sign.',
};
const SWAP = [CLOSING, {
  name: 'alpha-started', also: 'alpha-genesis-verified', lane: 'alpha', column: 6,
  title: 'Start', text: 'The node checks the new Alpha’s genesis and starts that chain.',
}, {
  name: 'alpha-stable', lane: 'alpha', column: 7, title: 'Stable',
  text: 'The new Alpha has enough final blocks for Delta to start.',
}, {
  name: 'delta-started', also: 'delta-genesis-verified', lane: 'delta', column: 8,
  title: 'Start', text: 'The node checks the new Delta’s genesis and starts that chain.',
}, {
  name: 'completed', lane: 'delta', column: 9, title: 'Complete',
  text: 'The new Delta executes its first block, which completes the swap.',
}];
const HANDOVER = [CLOSING, {
  name: 'handed-over', also: 'alpha-genesis-verified', lane: 'alpha', column: 7,
  title: 'Handover', text: 'The node writes the files of mainnet and exits, for the mainnet build.',
}];

function swapSteps(upgrade) {
  const isApproved = upgrade.outcome === 'approved';
  const activation = {
    name: 'activated', lane: 'alpha', column: COLUMN.activation, title: 'Activation',
    state: isApproved ? 'done' : 'pending', note: atHeight(upgrade.activationHeight),
    text: 'The last block of the old Alpha that the departing validators sign.',
    events: upgrade.all(upgrade.last('activated') ? 'activated' : 'proposal-approved'),
  };
  const missing = ['stayed', 'joined', 'handed-over'].includes(upgrade.stage)
    ? 'unseen' : 'pending';
  const steps = (upgrade.isToMainnet ? HANDOVER : SWAP).map((step) => ({
    ...step,
    state: upgrade.last(step.name) ? 'done' : missing,
    note: atHeight(upgrade.last(step.name)?.fields?.height),
    events: upgrade.all(step.also, step.name),
  }));
  // The old Delta closes in its own time, while the new chains start.
  const next = steps.slice(1).find((step) => step.state === 'pending');
  if (isApproved) [steps[0], next].filter((step) => step?.state === 'pending').forEach(activate);
  return [activation, ...steps];
}

function activate(step) {
  step.state = 'active';
}

/** Adds the events 'blocked' and 'resumed' to the steps that they held up. */
function withObstacles(upgrade, steps) {
  const own = steps.filter((step) => step.name !== CLOSING.name);
  const swapEvents = upgrade.events.filter(isSwapEvent);
  const stepOf = (event) => own.find((step) => step.events.includes(event));
  const current = upgrade.outcome === 'approved'
    ? own.find((step) => step.state === 'active')
    : own.find((step) => step.name === 'checked');
  const heldUp = upgrade.all('blocked', 'resumed').map((event) => {
    const later = swapEvents.slice(swapEvents.indexOf(event));
    return [event, later.map(stepOf).find(Boolean) ?? current];
  });
  for (const [event, step] of heldUp) step?.events.push(event);
  for (const step of steps) step.events.sort((a, b) => a.occurred_millis - b.occurred_millis);
  if (upgrade.stage === 'blocked' && current) {
    Object.assign(current, { state: 'failed', note: 'blocked' });
  }
  return steps;
}

/** Returns the column that an open proposal has reached. It advances with every block. */
function progress(upgrade) {
  if (!upgrade.proposal) return 0;
  const [start, votingEnd, activation, now] = [upgrade.proposal.created_at_height,
    upgrade.proposal.voting_ends_height, upgrade.activationHeight, upgrade.height].map(BigInt);
  const part = (from, to) => (now >= to ? 1 : Math.max(0, Number(now - from) / Number(to - from)));
  return now < votingEnd
    ? COLUMN.ready + part(start, votingEnd)
    : COLUMN.votingEnds + part(votingEnd, activation);
}

/**
 * Returns the three lanes as {name, end, reached, fork, branch}. A lane runs to the column `end`,
 * and has come as far as `reached`. At `fork`, a chain's lane changes from the source chain to the
 * target chain, and the source chain branches off. `branch` is 'pending', 'done' or 'none'.
 */
export function lanesOf(upgrade, steps) {
  const { outcome, stage } = upgrade;
  const now = outcome === 'open' ? progress(upgrade) : COLUMN.activation;
  const chain = (name, fork) => {
    if (!['open', 'approved'].includes(outcome)) {
      return { name, end: COLUMN.end, reached: COLUMN.end };
    }
    const done = steps.filter((step) => step.lane === name && step.state === 'done');
    const isRunning = ['completed', 'joined'].includes(stage) ||
      (stage === 'handed-over' && upgrade.chain('target', name));
    const hasForked = stage === 'stayed' || isRunning || done.length > 0;
    const columns = done.map((step) => step.column);
    const reached = isRunning ? COLUMN.end : Math.max(hasForked ? fork : now, ...columns);
    const branch = upgrade.stayers === 0 ? 'none' : hasForked ? 'done' : 'pending';
    return { name, end: COLUMN.end, reached, fork, branch };
  };
  return [
    { name: 'governance', end: COLUMN.activation, reached: now },
    chain('alpha', COLUMN.activation),
    chain('delta', COLUMN.closing),
  ];
}

/** Says who continues the source chains. */
export function remainingSentence({ stayers, sourceName }) {
  if (stayers === undefined) return `Whoever does not vote Yes stays on ${sourceName}`;
  if (stayers === 0) return `No validator stays on ${sourceName}`;
  return `${count(stayers, 'validator stays', 'validators stay')} on ${sourceName}`;
}
