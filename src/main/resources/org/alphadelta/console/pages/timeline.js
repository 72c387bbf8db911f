// The upgrade timeline: #/timeline shows the upgrade that matters now, #/timeline/ID any other.
// The node chooses it, and words its steps.
import { html, nothing, repeat } from '../lit.js';
import { get, node } from '../api.js';
import * as format from '../format.js';
import * as ui from '../ui.js';
import { chainOf, diagram, list } from './timeline-diagram.js';

await ui.stylesheet(new URL('timeline.css', import.meta.url));

const TITLE = 'Upgrade timeline';
const MAX_LISTED_FAILURES = 3;
const FAILURES = ['rejected', 'withdrawn', 'lapsed'];
const TONES = {
  blocked: 'bad', swapping: 'info', open: 'info', completed: 'good', 'handed-over': 'good',
  joined: 'good', approved: 'good', stayed: 'warning', rejected: 'bad',
};

/** Opens the page. */
export default function open(view) {
  const wanted = view.params[0];
  let known = {};
  const askAgain = view.live(['status', 'journal'], async () => {
    const answer = await get('/v1/journal/timeline', { id: wanted, origin: node.origin });
    // While the node reads, it answers with what its last visitor saw, however long ago.
    if (answer.state === 'running') askAgain();
    else known = answer;
    return page(known, wanted);
  });
}

function page({ warnings, upgrades, shown }, wanted) {
  if (!upgrades) return html`${ui.heading(TITLE)} ${ui.loading('the journal')}`;
  const lead = html`From the proposal to the new chains, as
    ${node.origin ? ui.foreign(node.origin) : 'this node'} recorded it.`;
  return html`${ui.heading(TITLE, lead)}
    ${warnings.map((text) => ui.notice('warning', ui.foreign(text)))}
    ${upgrades.length > (shown ? 1 : 0) ? choices(upgrades, shown?.outline.proposal_id) : nothing}
    ${shown ? story(shown) : ui.empty(`This journal has no ${wanted ? 'such ' : ''}proposal.`)}`;
}

function story(upgrade) {
  const { proposal_id: id, stage, source, target } = upgrade.outline;
  const { network, generation } = chainOf(upgrade, 'source', 'alpha') ?? {};
  const link = ui.id(id, network && ui.href(['proposals', id], { network, generation }));
  const overview = html`
    <p class="timeline-summary" data-stage=${stage}>${ui.named(upgrade.sentence)}</p>
    ${upgrade.obstacle ? ui.notice('bad', ui.foreign(upgrade.obstacle)) : nothing}
    ${diagram(upgrade)}`;
  return html`${ui.card(`From ${source} to ${target}`, overview, html`<span class="row">
      <span class="muted">Proposal ${link}</span> ${stageBadge(stage)}</span>`)}
    ${ui.card('Step by step', list(upgrade))}`;
}

function stageBadge(stage) {
  return ui.badge(format.label(stage), TONES[stage]);
}

/** Links to every upgrade, and to the newest of the proposals that did not lead to one. */
function choices(upgrades, chosenId) {
  const omitted = upgrades.filter(({ stage }) => FAILURES.includes(stage))
    .slice(MAX_LISTED_FAILURES).filter(({ proposal_id: id }) => id !== chosenId);
  const link = ({ proposal_id: id, target, stage }) => html`<a class="button"
    href=${ui.href(['timeline', id])} aria-current=${id === chosenId ? 'true' : nothing}>
    To ${target} <span class="muted small">${ui.id(id)}</span> ${stageBadge(stage)}
  </a>`;
  const note = `and ${format.count(omitted.length, 'older closed proposal')}`;
  return html`<nav class="timeline-choices row" aria-label="Upgrades">
    ${repeat(upgrades.filter((it) => !omitted.includes(it)), (it) => it.proposal_id, link)}
    ${omitted.length ? html`<span class="muted">${note}</span>` : nothing}
  </nav>`;
}
