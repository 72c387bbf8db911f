// The verifier's form and its findings, for the console's page and for the saved file.
import * as format from '../format.js';
import { html, nothing } from '../lit.js';
import { badge, card, facts, heading, id, notice } from '../ui.js';
import { GOVERNOR, blockHash, keysOf } from './messages.js';
import { nameOf } from './pins.js';
import { MAX_AGE_MILLIS, UNDECIDED, verifyNode } from './verify.js';

const RETRIES = 10;
/** What this page has verified since it was loaded. */
const memory = new Map();
const EXAMPLE = '{\n  "network": "testnet",\n  "generation": 0,\n  "governors": ["axtest1…"]\n}';
const VERDICTS = {
  refused: { tone: 'bad', title: 'Refused' },
  undecided: { tone: 'warning', title: 'Not verified' },
  outdated: { tone: 'warning', title: 'Signed, but may be out of date' },
  verified: { tone: 'good', title: 'Verified' },
};

/** Returns why a verified block may not show the present, or null. */
function doubt({ isLeft, ageMillis }) {
  if (isLeft) {
    return ['left', 'An upgrade has replaced this chain. Only the validators that stayed behind '
      + 'continue it, and their transfers do not count on the new chain.'];
  }
  if (ageMillis <= MAX_AGE_MILLIS) return null;
  const when = ageMillis === Infinity ? 'from the future' : `${format.duration(ageMillis)} old`;
  return ['old-block', `The node's newest block is ${when} by this computer's clock. The node may `
    + 'be hiding later blocks or an upgrade, the chain may have stopped, or a clock is wrong.'];
}

/** Returns the {verdict, code, sentence} of a chain's finding or of a refusal. */
function judge(finding) {
  if (finding.refusal) {
    const { code, message } = finding.refusal;
    return { verdict: UNDECIDED.includes(code) ? 'undecided' : 'refused', code, sentence: message };
  }
  const [code, sentence] = doubt(finding) ?? ['ok', 'The pinned governors vouch for this genesis, '
    + 'and its validators have signed everything below.'];
  return { verdict: code === 'ok' ? 'verified' : 'outdated', code, sentence };
}

function summary(result) {
  const all = (result.refusal ? [result] : [result.alpha, result.delta]).map(judge);
  const { verdict, code, sentence } = Object.keys(VERDICTS)
    .flatMap((worst) => all.filter((one) => one.verdict === worst))[0];
  const { tone, title } = VERDICTS[verdict];
  return html`<div id="verdict" data-verdict=${verdict} data-code=${code}>
    ${notice(tone, html`<strong>${title}.</strong> ${sentence}`)}
  </div>`;
}

const verdictBadge = (verdict) => badge(VERDICTS[verdict].title, VERDICTS[verdict].tone);
const wholeHash = (hash) => html`<code>${hash}</code>`;

function upgradeFact({ from, to, certificate }) {
  const { proposal, yesVotes, founders, changes, activation, commit } = certificate;
  const committee = changes.at(-1)?.next ?? founders;
  const governors = keysOf(committee, GOVERNOR);
  const yes = yesVotes.filter((vote) => governors.includes(vote.transaction.sender));
  return [`Upgrade to ${nameOf(to)}`, html`${yes.length} of ${governors.length} governors of
    ${nameOf(from)} voted for proposal ${id(proposal)}. ${commit.signatures.length} of
    ${committee.members.length} validators signed its activation in block
    ${format.number(activation.height)}.`];
}

function genesisCard({ pins, genesis: { pair, upgrades, attested, unchecked } }) {
  const governors = format.count(pins.governors.length, 'governor');
  return card('Genesis and upgrades', facts([
    ['You trust', `${governors} of ${nameOf(pins)}`],
    attested > 0 && ['Attestations', `${attested} of them signed this genesis.`],
    ...upgrades.map(upgradeFact),
    unchecked > 0 && ['Not checked', `${format.count(unchecked, 'certificate')} that your pin file `
      + 'does not lead to. Earlier upgrades need an earlier pin file.'],
    ['The node runs', nameOf(pair)],
    ['Alpha genesis', wholeHash(pair.alpha)],
    ['Delta genesis', wholeHash(pair.delta)],
  ]), verdictBadge('verified'));
}

function chainCard(name, finding, address) {
  const { verdict, code, sentence } = judge(finding);
  const { header, signers, members, transactions, account } = finding;
  const balance = html`<strong data-balance=${name}>
    ${account ? format.count(account.balance, 'credit') : 'No such account'}</strong>`;
  return card(name, html`<div data-chain=${name} data-code=${code}>
    ${verdict === 'verified' ? nothing : html`<p>${sentence}</p>`}
    ${finding.refusal ? nothing : facts([
      ['Newest block', html`${format.number(header.height)} · ${id(blockHash(header))}`],
      ['Time', format.time(Number(header.timeMillis))],
      ['Signed by', `${signers} of ${format.count(members, 'validator')}`],
      ['Transactions', format.number(transactions)],
      address && ['Balance', balance],
      address && account && ['Next sequence', format.number(account.nextSequence)],
    ])}
  </div>`, verdictBadge(verdict));
}

function findings(result) {
  return result.refusal ? nothing : html`${genesisCard(result)}
    <div class="columns">
      ${chainCard('Alpha', result.alpha, result.address)}
      ${chainCard('Delta', result.delta, result.address)}
    </div>`;
}

function field(label, hint, control) {
  return html`<label>
    <strong>${label}</strong> <span class="muted">${hint}</span>${control}
  </label>`;
}

function fields(asksForNode) {
  return html`
    ${asksForNode ? field('Node', 'The address of its public port.', html`<input name="node"
      required inputmode="url" spellcheck="false" placeholder="https://node.example">`) : nothing}
    ${field('Pin file', 'The governors that you trust. Get it from them, not from the node.',
      html`<textarea name="pins" rows="7" required spellcheck="false" placeholder=${EXAMPLE}
        ></textarea>`)}
    ${field('Account', 'Optional: an address whose balance you want proven.',
      html`<input name="address" spellcheck="false" autocomplete="off" autocapitalize="off">`)}
    <button class="primary">Verify</button>`;
}

/**
 * Runs the verifier. `show` renders a template, and `aside` stands beside the form. Without the
 * address of a `node`, the form asks for one.
 */
export function openVerifier({ show, aside, node }) {
  let run = null;
  /** Findings are shown only while the form still holds the text that they are about. */
  function forget() {
    run = null;
    update(nothing);
  }
  async function submit(event) {
    event.preventDefault();
    const typed = [...new FormData(event.target)].map(([name, text]) => [name, text.trim()]);
    const started = (run = verifyNode({ node, ...Object.fromEntries(typed) }, memory, RETRIES));
    update(notice('info', 'Asking the node and checking signatures…'));
    const result = await started;
    if (run !== started) return;
    update(summary(result), findings(result));
    document.getElementById('verdict')?.scrollIntoView({ block: 'nearest' });
  }
  function update(status, details = nothing) {
    const form = html`<form class="stack" @submit=${submit} @input=${forget}>
      ${fields(!node)}
    </form>`;
    show(html`
      ${heading('Verify', 'Check upgrades, the newest blocks and a balance in your own browser.')}
      <div class="verifier">${card('What you trust', form)}${aside}</div>
      <div role="status">${status}</div>
      ${details}`);
  }
  forget();
}
