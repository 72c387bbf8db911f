// The upgrade timeline: #/timeline shows the upgrade that matters now, #/timeline/ID any other.
// It is built from the journal, which outlasts the swap and can be read without a node.
import { html, nothing, repeat } from '../lit.js';
import { currentChain, get, keepFresh, node, on } from '../api.js';
import * as format from '../format.js';
import * as ui from '../ui.js';
import { distance, readSteadyPace } from './chain/pace.js';
import { diagram, list } from './timeline-diagram.js';
import { OUTLINE_TYPES, Selection, byProposal } from './timeline-journal.js';
import { lanesOf, stepsOf } from './timeline-steps.js';
import { Upgrade } from './timeline-upgrade.js';

await ui.stylesheet(new URL('timeline.css', import.meta.url));

const TITLE = 'Upgrade timeline';
const MAX_LISTED_FAILURES = 3;

/** Each stage of an Upgrade. Without an id, the page shows the newest of the lowest `rank`. */
const STAGES = {
  blocked: { label: 'Blocked', tone: 'bad', rank: 0 },
  swapping: { label: 'Swapping', tone: 'info', rank: 0 },
  open: { label: 'Open', tone: 'info', rank: 1 },
  completed: { label: 'Complete', tone: 'good', rank: 2 },
  'handed-over': { label: 'Handed over', tone: 'good', rank: 2 },
  stayed: { label: 'Approved', tone: 'good', rank: 2 },
  joined: { label: 'Approved', tone: 'good', rank: 2 },
  rejected: { label: 'Rejected', tone: 'bad', rank: 3 },
  withdrawn: { label: 'Withdrawn', tone: 'neutral', rank: 3 },
  lapsed: { label: 'Lapsed', tone: 'neutral', rank: 3 },
};

/** Opens the page. It reads the journal only when that grows; heights come with the status. */
export default function open(view) {
  const wanted = view.params[0]?.toLowerCase();
  let pace;
  let history = new History(wanted);
  let shown;
  let hasFailed = false;
  const show = () => view.show(page(shown, wanted, pace));
  // After a restart, the node may have another journal.
  on(['position'], () => (history = new History(wanted)), view.signal);
  const follow = keepFresh(['status'], async () => {
    const isWaiting = shown?.upgrades?.some((upgrade) => upgrade.stage === 'open');
    pace = isWaiting ? await readSteadyPace(currentChain('alpha'), pace) : null;
    if (shown && !hasFailed) show();
  }, view.signal);
  const refresh = keepFresh(['journal', 'upgrade'], async () => {
    try {
      const read = await history.read();
      if (!read.isWhole) refresh();
      if (read.isWhole || !shown?.isWhole) shown = read;
      hasFailed = false;
      show();
      follow();
    } catch (error) {
      hasFailed = true;
      view.fail(error);
    }
  }, view.signal);
}

/** The outline of every upgrade that the node knows, and all events of the chosen one. */
class History {
  #outline = new Selection({ type: OUTLINE_TYPES.join(',') });
  #stories = new Map();
  #certificates;
  #wanted;

  constructor(wanted) {
    this.#wanted = wanted;
  }

  /** Returns {isWhole, warnings, upgrades, chosen}, with the newest upgrade first. */
  async read() {
    await this.#outline.read();
    if (!this.#outline.isWhole) return { isWhole: false };
    if (!this.#certificates && node.status?.phase === 'running') {
      // Only a node that joined later needs them, so a failure just waits for the next read.
      this.#certificates = (await get('/network/genesis/certificate').catch(() => null))?.upgrades;
    }
    const unreadable = this.#outline.events.filter((it) => it.reading === 'unreadable').length;
    const damage = `${format.count(unreadable, 'event')} cannot be read, so steps may be missing.`;
    const warnings = [...(unreadable ? [damage] : []), ...await readMissingEvents()];
    const upgrades = this.#upgrades();
    const outline = choose(upgrades, this.#wanted);
    if (!outline) return { isWhole: true, warnings, upgrades };
    const { id, certificate } = outline;
    if (!this.#stories.has(id)) this.#stories.set(id, new Selection({ subject: id }));
    const story = this.#stories.get(id);
    await story.read();
    const events = story.events.filter((event) => event.reading !== 'unreadable');
    return { isWhole: story.isWhole, warnings, upgrades, chosen: { id, events, certificate } };
  }

  #upgrades() {
    const proven = new Map((this.#certificates ?? []).map((it) => [it.proposal_id, it]));
    const groups = byProposal(this.#outline.events);
    const earlier = [...proven.keys()].filter((id) => !groups.has(id));
    return [...earlier, ...groups.keys()]
      .map((id) => new Upgrade(id, groups.get(id) ?? [], proven.get(id), node.status))
      .reverse();
  }
}

/** Returns the journal's own words if it lacks the events from before a handover. */
async function readMissingEvents() {
  const prefix = 'unchecked node 1: ';
  return (await get('/v1/journal')).problems
    .filter((text) => text.startsWith(prefix))
    .map((text) => `Steps are not shown, because ${text.slice(prefix.length)}.`);
}

function choose(upgrades, wanted) {
  if (wanted) return upgrades.find((upgrade) => upgrade.id.startsWith(wanted));
  return upgrades.toSorted((a, b) => STAGES[a.stage].rank - STAGES[b.stage].rank)[0];
}

function page({ isWhole, warnings, upgrades, chosen }, wanted, pace) {
  if (!isWhole) return html`${ui.heading(TITLE)} ${ui.loading('the journal')}`;
  return html`${ui.heading(TITLE, 'From the proposal to the new chains, as this node recorded it.')}
    ${warnings.map((text) => ui.notice('warning', ui.foreign(text)))}
    ${upgrades.length > (chosen ? 1 : 0) ? choices(upgrades, chosen?.id) : nothing}
    ${chosen
      ? story(new Upgrade(chosen.id, chosen.events, chosen.certificate, node.status), pace)
      : ui.empty(whyEmpty(wanted))}`;
}

function whyEmpty(wanted) {
  const { status } = node;
  if (wanted) return 'This node has no record of that proposal.';
  if (!status) return 'This journal has no record of an upgrade or a proposal.';
  if (!status.pair) return 'This node has no genesis yet, so it knows of no upgrade.';
  if (status.pair.network === 'mainnet') return 'Mainnet cannot be upgraded.';
  return 'This node has seen no proposal yet. The timeline starts as soon as a block holds one.';
}

function story(upgrade, pace) {
  const steps = stepsOf(upgrade);
  const lanes = lanesOf(upgrade, steps);
  const obstacle = upgrade.stage === 'blocked' && upgrade.obstacle;
  const aside = html`<span class="row">${proposalLink(upgrade)} ${stageBadge(upgrade)}</span>`;
  const overview = html`
    <p class="timeline-summary" data-stage=${upgrade.stage}>${summary(upgrade, pace)}</p>
    ${obstacle ? ui.notice('bad', ui.foreign(obstacle.sentence)) : nothing}
    ${diagram(upgrade, steps, lanes)}`;
  return html`${ui.card(`From ${upgrade.sourceName} to ${upgrade.targetName}`, overview, aside)}
    ${ui.card('Step by step', list(upgrade, steps, lanes))}`;
}

/** The proposal's id. It is a link if this node stores the chain that has the proposal. */
function proposalLink(upgrade) {
  const { network, generation } = upgrade.chain('source', 'alpha') ?? {};
  const address = network && ui.href(['proposals', upgrade.id], { network, generation });
  return html`<span class="muted">Proposal ${ui.id(upgrade.id, address)}</span>`;
}

function stageBadge({ stage }) {
  return ui.badge(STAGES[stage].label, STAGES[stage].tone);
}

/** Says where the upgrade stands, and what happens next. */
function summary(upgrade, pace) {
  const { sourceName, targetName } = upgrade;
  switch (upgrade.stage) {
    case 'open': return countdown(upgrade, pace);
    case 'blocked': return 'This node cannot go on with the upgrade. It keeps trying.';
    case 'swapping': return `The upgrade is approved, and this node is moving to ${targetName}.`;
    case 'completed': return `This node moved to ${targetName}.${swapTime(upgrade)}`;
    case 'handed-over': return 'This node handed its home over to the mainnet build.';
    case 'stayed': return `The upgrade was approved, and this node stayed on ${sourceName}.`;
    case 'joined': return `This journal begins on ${targetName}, so it has no events of the swap.`;
    default: return `The proposal closed without an upgrade, so nobody moved to ${targetName}.`;
  }
}

function swapTime(upgrade) {
  const start = upgrade.last('activated');
  if (!start) return '';
  const millis = upgrade.last('completed').occurred_millis - start.occurred_millis;
  return ` The swap took ${millis < 1000 ? 'less than a second' : format.duration(millis)}.`;
}

function countdown(upgrade, pace) {
  const chain = upgrade.chain('source', 'alpha');
  if (!chain || !upgrade.proposal) return 'The journal has no decision on this proposal.';
  const left = (height) => BigInt(height) - upgrade.height;
  const wait = (blocks) => distance(blocks, pace?.paceMillis);
  const toVotingEnd = left(upgrade.proposal.voting_ends_height);
  const toActivation = left(upgrade.activationHeight);
  if (toActivation <= 0n) return 'The chain is deciding.';
  return (toVotingEnd > 0n ? `Voting ends in ${wait(toVotingEnd)}.` : 'Voting has ended.') +
    ` If the chain approves, the upgrade activates in ${wait(toActivation)}.`;
}

/** Links to every upgrade, and to the newest of the proposals that did not lead to one. */
function choices(upgrades, chosenId) {
  const failures = upgrades.filter((upgrade) => STAGES[upgrade.stage].rank === STAGES.lapsed.rank);
  const omitted = failures.slice(MAX_LISTED_FAILURES).filter(({ id }) => id !== chosenId);
  const link = (upgrade) => html`<a class="button" href=${ui.href(['timeline', upgrade.id])}
    aria-current=${upgrade.id === chosenId ? 'true' : nothing}>
    To ${upgrade.targetName} <span class="muted small">${ui.id(upgrade.id)}</span>
    ${stageBadge(upgrade)}
  </a>`;
  const note = `and ${format.count(omitted.length, 'older closed proposal')}`;
  return html`<nav class="timeline-choices row" aria-label="Upgrades">
    ${repeat(upgrades.filter((it) => !omitted.includes(it)), (it) => it.id, link)}
    ${omitted.length ? html`<span class="muted">${note}</span>` : nothing}
  </nav>`;
}
