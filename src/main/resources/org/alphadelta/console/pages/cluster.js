// #/cluster shows the machines of a clustered validator.
import { html, nothing } from '../lit.js';
import { get } from '../api.js';
import * as format from '../format.js';
import { badge, card, empty, facts, foreign, heading, table, verdict } from '../ui.js';

/** A machine can fail while no block or event arrives. */
const REFRESH_MILLIS = 2000;

/** Opens the page. */
export default function open(view) {
  const refresh = view.live(['status'], async () => {
    const { health } = await get('/v1/cluster');
    if (health) return machinesPage(health);
    return html`${heading('Cluster')} ${empty('This node is not part of a cluster.')}`;
  });
  const timer = setInterval(() => document.hidden || refresh(), REFRESH_MILLIS);
  view.signal.addEventListener('abort', () => clearInterval(timer));
}

function machinesPage(health) {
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
