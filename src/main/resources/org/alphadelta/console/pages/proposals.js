// #/proposals lists the proposals of all stored generations, and #/proposals/ID shows an upgrade.
// ?network= and ?generation= limit both to one generation, and ?skip= lists older proposals.
import { html, nothing } from '../lit.js';
import * as format from '../format.js';
import {
  account, card, empty, facts, foreign, heading, href, id, notice, rationale, stylesheet, table,
} from '../ui.js';
import { get, node } from '../api.js';
import { blockLink, pairName, whole, within } from './chain/chains.js';
import { parameterCard } from './chain/committee.js';
import { changesCard } from './proposals/changes.js';
import { ProposalReader } from './proposals/reader.js';
import { rulesCard, splitCard, tallyCard, votersCard } from './proposals/votes.js';
import { balancesBadge, dropsBalances, statusBadge, targetName } from './proposals/terms.js';

await stylesheet(new URL('proposals/proposals.css', import.meta.url));

/** Opens the page. */
export default function open(view) {
  const reader = new ProposalReader(view);
  const proposalId = view.params[0]?.toLowerCase();
  view.live(['status', 'proposal', 'vote'], () => {
    if (node.error) throw node.error;
    return proposalId ? showOne(reader, proposalId) : showAll(reader, view.query.skip);
  });
}

async function showAll(reader, skip) {
  const [pages, parameters, upgrades, changes] = await Promise.all(
    [reader.pages(skip), reader.parameterPages(), reader.unstoredUpgrades(), openChanges()]);
  const lead = 'Validators vote on proposals to replace both chains, or to change their parameters.';
  return html`${heading('Proposals', lead)}
    ${changes} ${parameters.map(parameterCard)}
    ${pages.length ? pages.map(generationCard) : empty(whyNoChain())}
    ${upgrades.length ? unstoredCard(upgrades) : nothing}`;
}

async function openChanges() {
  const { open } = node.status.chains.length ? await get('/v1/validators') : { open: [] };
  const count = open.filter((change) => change.voting_ends_height && !change.parameters).length;
  if (count === 0) return nothing;
  return notice('info', html`The governors are voting on
    <a href=${href(['validators'])}>${format.count(count, 'validator change')}</a>.`);
}

function whyNoChain() {
  if (!node.status.pair) return 'This node has no genesis yet, so it knows no proposals.';
  return node.status.chains.some((chain) => chain.chain === 'alpha')
    ? 'This node does not store that generation.'
    : 'This node has not opened Alpha yet. Its proposals will appear here by themselves.';
}

function generationCard({ chain, proposals, next_skip: skip }) {
  const name = format.label(pairName(chain));
  const none = chain.network === 'mainnet'
    ? 'Mainnet cannot be upgraded. The page of the validators shows its votes on members.'
    : 'There are no proposals to upgrade. A new one appears here as soon as a block includes it.';
  const state = chain.activity === 'archived' ? 'Archived' : 'Alpha is';
  const rows = proposals.toSorted(openThenNewest);
  const older = html`<p>
    <a class="button" href=${within(chain, ['proposals'], { skip })}>Older proposals</a>
  </p>`;
  return card(
    name,
    html`${rows.length ? table(name, columns(chain), rows, (row) => row.proposal_id) : empty(none)}
      ${skip ? older : nothing}`,
    html`<span class="muted small">${state} at height ${format.number(chain.height)}</span>`,
  );
}

function openThenNewest(one, other) {
  return (other.status === 'open') - (one.status === 'open')
    || Number(BigInt(other.created_at_height) - BigInt(one.created_at_height));
}

function columns(chain) {
  const link = (row) => id(row.proposal_id, within(chain, ['proposals', row.proposal_id]));
  const votes = (row) =>
    `${format.count(row.governor_yes, 'governor')}, ${row.public_yes} public`;
  return [
    { title: 'Proposal', cell: link },
    { title: 'Status', cell: (row) => html`${statusBadge(row, chain)} ${balancesBadge(row)}` },
    { title: 'Title', class: 'wide-only', cell: (row) => foreign(row.rationale?.title ?? '') },
    { title: 'Upgrade to', class: 'wide-only', cell: targetName },
    { title: 'Proposer', class: 'wide-only', cell: (row) => account(row.proposer) },
    { title: 'Yes votes', class: 'wide-only', cell: votes },
    { ...heightColumn('Voting ends', 'voting_ends_height'), class: 'numeric wide-only' },
    heightColumn('Activation', 'activation_height'),
  ];
}

function heightColumn(title, field) {
  return { title, class: 'numeric', cell: (row) => format.number(row[field]) };
}

function unstoredCard(upgrades) {
  const link = (row) => id(row.proposal_id, href(['proposals', row.proposal_id]));
  return card('Earlier upgrades', html`
    <p class="muted">This node has their certificates, but not the chains with their votes.</p>
    ${table('Earlier upgrades', [
      { title: 'Proposal', cell: link },
      { title: 'From', class: 'wide-only', cell: (row) => pairName(row.source) },
      { title: 'To', cell: (row) => pairName(row.target) },
      heightColumn('Activation', 'activation_height'),
    ], upgrades.toReversed())}`);
}

async function showOne(reader, proposalId) {
  if (!/^[0-9a-f]{64}$/.test(proposalId)) return absent('A proposal id has 64 hexadecimal digits.');
  const review = await reader.review(proposalId);
  if (!review) return showUnstored(await reader.unstoredUpgrades(), proposalId);
  const { chain, proposal, tally } = review;
  const lead = `From ${pairName(chain)}, to ${targetName(proposal)}.`;
  return html`<div class="proposal-head">
      ${heading(`Proposal ${format.short(proposalId)}`, lead)}
      <div class="row">${statusBadge(tally, tally)} ${timelineLink(proposalId)}</div>
    </div>
    ${dropsBalances(proposal) ? balancesWarning() : nothing}
    ${tally.rivals.map(rivalNotice)}
    ${outlook(review)} ${changesCard(review)} ${rationale(proposal.rationale)}
    <div class="columns">${tallyCard(review)} ${rulesCard(review)}</div>
    ${votersCard(review)} ${splitCard(review)} ${termsCard(review)}`;
}

function rivalNotice({ proposal_id: rival, decided_first: isFirst, would_win: wins, sentence }) {
  return notice(isFirst || wins ? 'warning' : 'info',
    html`${sentence} <a href=${href(['proposals', rival])}>Show it.</a>`);
}

function balancesWarning() {
  return notice('bad', html`<strong>This proposal drops all balances.</strong>
    The new chains have only the accounts that their genesis lists.`);
}

function showUnstored(upgrades, proposalId) {
  const upgrade = upgrades.find((one) => one.proposal_id === proposalId);
  if (!upgrade) {
    return absent(node.status.chains.length
      ? 'This node has no such proposal. A new one appears with the next block.'
      : whyNoChain());
  }
  return html`${heading(`Proposal ${format.short(proposalId)}`)}
    ${notice('good', `Approved, and activated at height ${format.number(upgrade.activation_height)}
      of ${pairName(upgrade.source)}. This node does not store that chain with its votes. Ask an
      archive node.`)}
    <p>${timelineLink(proposalId)}</p>`;
}

function absent(reason) {
  return html`${heading('No such proposal')}
    ${empty(html`${reason} <a href=${href(['proposals'])}>See all proposals.</a>`)}`;
}

function timelineLink(proposalId) {
  return html`<a class="button" href=${href(['timeline', proposalId])}>Show the timeline</a>`;
}

/** An open proposal is one of the node's conditions. The timeline tells how it has ended. */
function outlook({ tally }) {
  const open = node.status.conditions.find(({ code, subject }) =>
    subject === tally.proposal_id && ['vote-needed', 'proposal-open'].includes(code));
  const tone = tally.can_still_pass ? 'info' : 'warning';
  return open ? html`<div id="outlook">${notice(tone, html`The ${foreign(open.sentence)}.`)}</div>` : nothing;
}

function termsCard(review) {
  const { chain, proposal, tally } = review;
  const deadline = (height) => `Height ${format.number(height)}`;
  return card('Terms', facts([
    ['Id', whole(proposal.proposal_id)],
    ['Proposer', account(proposal.proposer)],
    ['Proposed', html`Height ${blockLink(chain, proposal.created_at_height)}`],
    ['Voting ends', deadline(tally.voting_ends_height)],
    ['Readiness due', proposal.readiness_required ? deadline(tally.freeze_height) : 'Not needed'],
    ['Activation', deadline(tally.activation_height)],
    ['New Alpha genesis', whole(proposal.alpha_expected_hash)],
    ['New Delta genesis', whole(proposal.delta_expected_hash)],
    ['Alpha parameter file', whole(proposal.alpha_params_hash)],
    ['Delta parameter file', whole(proposal.delta_params_hash)],
  ]));
}
