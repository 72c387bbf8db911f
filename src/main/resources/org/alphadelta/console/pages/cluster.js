// #/cluster shows the machines of a clustered validator, and any database with its takeovers.
import { html, nothing } from '../lit.js';
import { get } from '../api.js';
import * as format from '../format.js';
import { age, badge, card, empty, facts, foreign, heading, href, notice, table } from '../ui.js';

/** A machine can fail while no block or event arrives. */
const REFRESH_MILLIS = 2000;

const UNKNOWN = 'Unknown without the database';

/** Opens the page. */
export default function open(view) {
  const refresh = view.live(['status'], async () => {
    const { health, seat, database, takeovers } = await get('/v1/cluster');
    if (health) return activeMachines(health);
    if (!seat) return html`${heading('Cluster')} ${empty('This node is not part of a cluster.')}`;
    const known = (content) => (seat.members.length ? content : empty(`${UNKNOWN}.`));
    const events = href(['journal'], { type: 'seat-taken,seat-lost' });
    return html`${heading('Cluster', 'One machine holds the seat and signs. The others stand by.')}
      ${database.in_order ? nothing : notice('bad', foreign(seat.sentence))}
      <div class="columns">${seatCard(seat, database)} ${databaseCard(seat, database)}</div>
      ${card('Machines', known(machineTable(seat)))}
      ${card('Takeovers', known(takeoverTable(takeovers)), html`<a href=${events}>Journal</a>`)}`;
  });
  const timer = setInterval(() => document.hidden || refresh(), REFRESH_MILLIS);
  view.signal.addEventListener('abort', () => clearInterval(timer));
}

function verdict(answer) {
  if (answer === 'yes') return badge('Yes', 'good');
  return answer === 'no' ? badge('No', 'bad') : badge('Unknown', 'warning');
}

function activeMachines(health) {
  const title = ({ name }) => html`${foreign(name)}
    ${name === health.machine ? badge('This machine') : nothing}`;
  const state = (machine) => (machine.state === 'ready' ? badge('Ready', 'good') : html`
    ${machine.state === 'unknown' ? badge('Unknown', 'warning') : badge('Not ready', 'bad')}
    <div class="muted small">${foreign(machine.sentence)}</div>`);
  const chains = ({ pair }) => (pair ? foreign(`${pair.network} g${pair.generation}`) : '–');
  const height = (machine) => (machine.pair ? format.number(machine.alpha_height) : '–');
  return html`${heading('Cluster', 'All machines run the validator at the same time.')}
    ${card('Validator', facts([
      ['Signs', verdict(health.signs)],
      ['Survives any one machine', verdict(health.redundant)],
      ...health.single_points_of_failure.map((part) =>
        ['Single point of failure', html`The ${foreign(part)}. Without it, no machine signs.`]),
    ]))}
    ${card('Machines', table('Machines', [
      { title: 'Machine', cell: title },
      { title: 'State', cell: state },
      { title: 'Signs without it', cell: (machine) => verdict(machine.survives_loss) },
      { title: 'Chains', cell: chains, class: 'wide-only' },
      { title: 'Alpha height', cell: height, class: 'numeric wide-only' },
    ], health.machines, (machine) => machine.name))}`;
}

function seatCard({ holder, epoch, members, signed_millis_ago: signed }, database) {
  const never = members.length ? 'None yet' : UNKNOWN;
  const state = holder && database.in_order ? badge('Held', 'good') : badge('Not signing', 'bad');
  return card('Seat', facts([
    [members.length ? 'Holder' : 'Last known holder', holder ? foreign(holder) : 'None'],
    ['Epoch', format.number(epoch)],
    ['Last signature', signed === null ? never : format.ago(Date.now() - signed)],
  ]), members.length ? state : badge('Unknown', 'warning'));
}

function databaseCard({ machines, members }, database) {
  return card('Database', facts([
    ['Response time', members.length ? `${format.number(database.answer_millis)} ms` : 'None'],
    members.length && ['Heartbeats', `${machines} of ${format.count(members.length, 'machine')}`],
    database.asynchronous && ['Replication', html`${badge('Asynchronous', 'warning')}
      A failover may lose signatures.`],
  ]), database.in_order ? badge('In order', 'good') : badge('Not usable', 'bad'));
}

function machineTable(seat) {
  const title = ({ name }) => html`${foreign(name)}
    ${name === seat.machine ? badge('This machine') : nothing}`;
  const state = ({ name, running, ready }) => {
    if (!running) return badge('Not running', 'bad');
    if (name === seat.holder) return badge('Holds the seat', ready ? 'good' : 'warning');
    return ready ? badge('Ready', 'info') : badge('Not ready', 'warning');
  };
  const reason = ({ running, why_not_ready: why }) =>
    (running && why ? foreign(why) : nothing);
  return table('Machines', [
    { title: 'Machine', cell: title },
    { title: 'State', cell: (machine) => html`${state(machine)} ${reason(machine)}` },
    { title: 'Blocks behind', cell: (one) => format.number(one.blocks_behind), class: 'numeric' },
  ], seat.members, (machine) => machine.name);
}

function takeoverTable(takeovers) {
  if (!takeovers.length) return empty('The database has recorded no takeover.');
  const move = ({ previous, machine, reason }) => html`
    ${previous ? html`${foreign(previous)} → ` : nothing}${foreign(machine)}
    <div class="muted small">${foreign(reason)}</div>`;
  const cost = ({ missed_heights: heights }) =>
    (heights === null ? html`<span class="muted">Unknown</span>` : format.number(heights));
  return table('Takeovers', [
    { title: 'Epoch', cell: ({ epoch }) => format.number(epoch), class: 'wide-only' },
    { title: 'When', cell: (takeover) => age(takeover.time_millis) },
    { title: 'Takeover', cell: move },
    { title: 'Alpha heights missed', cell: cost, class: 'numeric' },
  ], takeovers, (takeover) => takeover.epoch);
}
