// The cards about a proposal's votes. All counts, thresholds and tolerances are the node's.
import { html, nothing } from '../../lit.js';
import { node } from '../../api.js';
import * as format from '../../format.js';
import { account, badge, bar, card, table } from '../../ui.js';
import { within } from '../chain/chains.js';

const TONES = { yes: 'good', no: 'bad', abstain: 'neutral' };

const RULES = {
  governors_yes: 'Governors that voted Yes',
  committed_governors: 'Committed governors',
  committed_public: 'Committed public validators',
  committed_of_new_committee: 'Committed members of the new committee',
  committed_governors_of_new_committee: 'Committed governors of the new committee',
};

/** A bar for each electorate, with its threshold. */
export function tallyCard({ tally }) {
  const { need } = tally.rules.find((rule) => rule.name === 'committed_public');
  const missing = tally.missing ? `, ${tally.missing} missing` : '';
  return card('Tally', html`<div class="stack">
    ${electorate('Governors', tally.governors, tally.needed,
      `${format.count(tally.needed, 'Yes vote')} needed${missing}`)}
    ${electorate('Public validators', tally.public, need,
      need ? `${need} must vote Yes and commit` : 'No vote needed')}
  </div>`);
}

/** Only Yes fills the bar from the left, so that other votes cannot seem to reach the mark. */
function electorate(name, votes, threshold, demand) {
  const [yes, no, abstain] = Object.entries(TONES).map(([ballot, tone]) =>
    ({ value: votes[ballot], tone, text: `${format.label(ballot)} ${votes[ballot]}` }));
  const silent = { value: votes.silent, tone: 'silent', text: `Not voted ${votes.silent}` };
  const legend = [yes, no, abstain, silent];
  const description = `${name}: ${legend.map((part) => part.text).join(', ')}. ${demand}.`;
  return html`<div class="electorate">
    <div class="row">
      <h3>${name} <span class="muted">(${votes.total})</span></h3>
      <span class="muted small">${demand}</span>
    </div>
    ${bar(description, [yes, silent, abstain, no], votes.total, threshold || undefined)}
    <ul class="legend small">
      ${legend.map(({ tone, text }) => html`<li class=${tone}>${text}</li>`)}
    </ul>
  </div>`;
}

/** The approval rules, and which of them are met. */
export function rulesCard({ proposal, tally }) {
  const state = (rule) => (rule.ok ? badge('Met', 'good') : badge('Not met', 'warning'));
  const definition = proposal.readiness_required
    ? 'voted Yes, is in the new committee and has reported that it is ready'
    : 'voted Yes and is in the new committee';
  return card('Rules for approval', html`${table('Rules for approval', [
      { title: 'Rule', cell: (rule) => RULES[rule.name] ?? format.label(rule.name) },
      { title: 'Has', class: 'numeric', cell: (rule) => rule.have },
      { title: 'Needs', class: 'numeric', cell: (rule) => rule.need },
      { title: 'State', class: 'numeric', cell: state },
    ], tally.rules)}
    <p class="muted small">A validator is committed if it ${definition}.</p>`);
}

/** Everybody who may vote. Those who have not voted come first. */
export function votersCard(review) {
  const { chain, changes, tally, votes } = review;
  const voters = changes.old_committee.members
    .map((member) => ({ ...member, vote: votes.find((vote) => vote.voter === member.address) }))
    .sort((one, other) => !other.vote - !one.vote || one.role.localeCompare(other.role));
  const silent = tally.governors.silent + tally.public.silent;
  const ready = votes.filter((vote) => vote.readiness?.matches).length;
  const fate = tally.status === 'approved' ? 'In the upgrade' : 'If approved';
  return card('Validators', table('Votes of the validators', [
    { title: 'Validator', cell: (voter) => identity(voter) },
    { title: 'Vote', cell: (voter) => ballot(chain, voter) },
    { title: 'Readiness', class: 'wide-only', cell: (voter) => readiness(review, voter) },
    { title: fate, class: 'wide-only', cell: (voter) => destination(review, voter) },
  ], voters, (voter) => voter.key), html`<span class="muted small">
    ${voters.length - silent} of ${voters.length} voted, ${ready} ready
  </span>`);
}

function identity({ address, first_key: firstKey, role }) {
  return html`${account(address)} <span class="muted small">${role}</span>
    ${firstKey === node.status.first_key ? badge('This node', 'info') : nothing}`;
}

/** Phones have no column for readiness, so there it follows the vote. */
function ballot(chain, { vote }) {
  if (!vote) return badge('Not voted', 'warning');
  const transaction = within(chain, ['transactions', 'alpha', vote.transaction]);
  return html`${badge(format.label(vote.ballot), TONES[vote.ballot])}
    <a class="small wide-only" href=${transaction}>at height ${format.number(vote.height)}</a>
    ${vote.readiness ? html`<span class="narrow-only">${report(vote.readiness)}</span>` : nothing}`;
}

function report({ matches }) {
  return matches ? badge('Ready', 'good') : badge('Other genesis', 'bad');
}

function readiness({ proposal }, { vote }) {
  if (vote?.readiness) {
    const { matches, height } = vote.readiness;
    const remark = matches ? `at height ${format.number(height)}` : 'computed, so not counted';
    return html`${report(vote.readiness)} <span class="muted small">${remark}</span>`;
  }
  const isDue = vote?.ballot === 'yes' && proposal.readiness_required;
  return isDue ? badge('Not reported', 'warning') : html`<span class="muted">–</span>`;
}

function destination({ proposal, tally }, { key }) {
  const remaining = tally.stayers.find((one) => one.key === key);
  if (remaining) {
    const isSilent = tally.status === 'open' && !remaining.last_seen;
    return `Stays on the old chains${isSilent ? ', has not signed recently' : ''}`;
  }
  const isMember = proposal.successor.members.some((member) => member.key === key);
  return isMember ? 'Moves to the new chains' : 'Leaves: not in the new committee';
}

/** How many faults each side tolerates after the split. */
export function splitCard({ tally }) {
  const { tolerates, committed, status } = tally;
  const members = (size) => format.count(size, 'member');
  const staying = tolerates.staying_members;
  const title = { open: 'After the split, with the votes so far', approved: 'After the split' };
  return card(title[status] ?? 'Had it been approved', html`<div class="columns">
    ${side('The new chains', tolerance(tolerates.new),
      `${members(tolerates.new_members)}, ${committed.length} of them committed. `
        + format.governors(tolerates.new_governor_bound, tolerates.new_members))}
    ${staying
      ? side('The old chains', tolerance(tolerates.staying),
        `${members(staying)}: everybody who has not voted Yes.`)
      : side('The old chains', ['neutral', 'Stop'], 'Everybody voted Yes, so nobody stays.')}
  </div>`);
}

function tolerance(faults) {
  return faults === 'none'
    ? ['warning', 'Tolerate no faulty validator']
    : ['good', `Tolerate ${format.count(faults, 'faulty validator')}`];
}

function side(name, [tone, verdict], sentence) {
  return html`<div class="side ${tone}">
    <h3>${name}</h3>
    <p class="verdict">${verdict}</p>
    <p class="muted">${sentence}</p>
  </div>`;
}
