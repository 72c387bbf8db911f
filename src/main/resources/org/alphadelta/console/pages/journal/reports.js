// The results of `adn journal explain` and `adn journal verify`. The node works them out in the
// background, so these views ask again while it answers 'running'.
import { html, nothing } from '../../lit.js';
import { get, node, route } from '../../api.js';
import * as format from '../../format.js';
import {
  badge, card, empty, failure, foreign, href, id as shortId, loading, named, notice,
} from '../../ui.js';
import { eventLink, frame, problems, resetForm, submitTo } from './parts.js';

/** For each topic: its question, what its id means, and what to say if there are no sentences. */
const TOPICS = new Map(Object.entries({
  upgrade: ['How did the upgrade go?', 'Proposal id', 'The journal records no such upgrade.'],
  proposal: ['How was a proposal decided?', 'Proposal id', 'The journal records no such proposal.'],
  join: ['Why is the genesis trusted?', 'Alpha genesis hash', 'The node accepted no such genesis.'],
  height: ['What happened at a height?', 'Alpha height', 'No event concerns this height.'],
  evidence: ['Has anybody signed twice?', null, 'The journal records no evidence.'],
}));

const MAX_CITATIONS = 6;
const RECENT_PROPOSALS = { stream: 'governor', type: 'proposal-recorded', limit: 6 };

const VERDICTS = {
  ok: ['good', 'The journal is intact.', 'All journals are intact.'],
  unknown: ['warning', 'Part of the journal could not be checked.', 'Not all could be checked.'],
  wrong: ['bad', 'The journal is damaged, or has been changed.', 'A journal is damaged, or has been changed.'],
};

/** Shows the sentences about `topic`, each with the events that support it. */
export function openExplanation(view, topic) {
  const { id } = view.query;
  const page = (content) => explanationPage(topic, id, content);
  if (!TOPICS.has(topic)) return view.show(page(empty('Choose a question, or see Incidents.')));
  const needsId = topic === 'height' && !id;
  view.show(page(needsId ? empty('Enter a height of Alpha.') : loading('the explanation')));
  resetForm();
  if (needsId) return;
  let known = { state: 'running', sentences: [] };
  let recorded = topic === 'upgrade' || topic === 'proposal' ? null : [];
  const askAgain = view.live(['journal'], async () => {
    try {
      const answer = await get(route`/v1/journal/explain/${topic}`, { id, origin: null });
      if (answer.state === 'running') askAgain();
      else known = answer;
      recorded ??= (await get('/v1/journal/events', RECENT_PROPOSALS)).events;
      const opened = node.origins.length ? node.sources : node.mode === 'journal' && await get('/v1/journal');
      const damage = opened ? problems(opened) : nothing;
      return page(html`${damage} ${otherProposals(topic, recorded)} ${story(topic, known)}`);
    } catch (error) {
      if (error.status !== 400 && error.status !== 404) throw error;
      return page(failure(error));
    }
  });
}

function explanationPage(topic, id, content) {
  const link = ([name, [question]]) => html`<a href=${href(['journal', 'explain', name])}
    aria-current=${name === topic ? 'true' : nothing}>${question}</a>`;
  const [question, idName] = TOPICS.get(topic) ?? ['No such question'];
  const usual = topic === 'height' ? '' : 'The newest';
  const form = html`<form class="row small journal-form"
      @submit=${submitTo(['journal', 'explain', topic])}>
    <label for="journal-subject" class="muted">${idName}</label>
    <input id="journal-subject" name="id" size="10" spellcheck="false" placeholder=${usual}
      value=${id ?? ''}>
    <button>Explain</button>
  </form>`;
  return frame('Explain', html`<div class="journal-explain">
    <nav class="journal-topics" aria-label="Questions">${[...TOPICS].map(link)}</nav>
    ${card(question, content, idName ? form : nothing)}
  </div>`);
}

/** Links to the explanations of the newest proposals, so that nobody has to look up an id. */
function otherProposals(topic, recorded) {
  const ids = new Set(recorded.flatMap(({ correlation }) => correlation?.split(' ')[1] ?? []));
  if (ids.size < 2) return nothing;
  return html`<p class="row small">
    <span class="muted">Recent proposals</span>
    ${[...ids].map((id) => shortId(id, href(['journal', 'explain', topic], { id })))}
  </p>`;
}

function story(topic, { state, sentences, omitted }) {
  if (sentences.length === 0) {
    return state === 'running' ? loading('the whole journal') : empty(TOPICS.get(topic)[2]);
  }
  const line = ({ text, events, origin }) =>
    html`<li>${source(origin)} ${named(text)} ${citations(events, origin)}</li>`;
  return html`${omitted > 0
      ? html`<p class="muted"><code>adn journal explain</code> also prints
          ${format.count(omitted, 'older sentence')}.</p>`
      : nothing}
    <ol class="journal-story">${sentences.map(line)}</ol>`;
}

/** Names the journal that says something, if several are served. */
function source(origin) {
  return origin ? html`<strong>${foreign(origin)}:</strong>` : nothing;
}

/** A sentence about the votes of a large committee cites one event for each member. */
function citations(events, origin) {
  const links = events.map((event) => html`${eventLink(event, origin)} `);
  if (events.length <= MAX_CITATIONS) return links;
  return html`<details>
    <summary class="small muted">${format.count(events.length, 'event')}</summary>${links}
  </details>`;
}

/** Shows the result of checking the journal. An open page does not make the node check again. */
export function openVerification(view) {
  let answer = null;
  let isWanted = true;
  const checkAgain = () => {
    isWanted = true;
    askAgain();
  };
  view.show(frame('Integrity', loading('the result')));
  const askAgain = view.live([], async () => {
    if (isWanted) answer = await get('/v1/journal/verification', { origin: null });
    isWanted = answer.state === 'running';
    if (isWanted) askAgain();
    return frame('Integrity', verification(answer, checkAgain));
  });
}

function verification({ state, read, result }, checkAgain) {
  const progress = html`<span class="muted" role="status">
    ${state === 'running' ? `Checking: ${format.count(read, 'event')} read so far…` : ''}</span>`;
  const controls = html`<div class="row small">
    ${progress} <button @click=${checkAgain}>Refresh</button></div>`;
  const content = result ? verdict(result) : empty('The first check of the journal is running.');
  return html`${card('Result of the check', content, controls)}
    ${result?.findings.length > 0 ? card('Findings', findings(result.findings)) : nothing}
    ${result ? card('What is checked', scope(result)) : nothing}`;
}

function verdict(result) {
  const [tone, ofOne, ofAll] = VERDICTS[result.verdict] ?? VERDICTS.unknown;
  return notice(tone, html`
    <strong class="journal-lead" data-verdict=${result.verdict}>${node.origins.length ? ofAll : ofOne}</strong>
    <div>Checked ${format.count(result.events, 'event')}
      in ${node.origins.length ? foreign(node.origins.join(', ')) : format.count(result.streams, 'stream')} at ${format.time(result.time_millis)}.</div>`);
}

function findings(list) {
  const line = ({ kind, sentence: text, event, origin }) => html`<li>
    ${badge(format.label(kind), kind === 'unknown' ? 'warning' : 'bad')}
    ${source(origin)} ${event ? eventLink(event, origin) : nothing}
    ${foreign(text.replace(event ? `${kind} ${event}: ` : `${kind} `, ''))}</li>`;
  return html`<ol class="journal-story">${list.map(line)}</ol>
    <p class="muted">Copy the home directory before you change anything in it.
      <code>docs/monitoring/damage.md</code> says how to recover from each kind of finding.</p>`;
}

function scope(result) {
  return html`<p>No event may be missing. Each must include the hash of the event before it, have
      valid signatures, and be consistent with the earlier events.</p>
    ${result.scope === 'home'
      ? html`<p>The journal is also compared with the other files of the home directory.</p>`
      : html`<p>The node checks itself, and reuses a recent result. To compare the journal with the
          node's other files too, run <code>adn journal verify --home DIR</code>.</p>`}
    <p>Somebody with access to the machine could rewrite the events together with their hashes.
      To detect that, keep the output of <code>adn journal checkpoint</code> on another
      machine.</p>`;
}
