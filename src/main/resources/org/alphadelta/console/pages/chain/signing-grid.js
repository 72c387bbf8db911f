// The grid of who signed each recent block: one row per validator, the newest block on the right.
import { html, nothing, repeat, svg } from '../../lit.js';
import { node } from '../../api.js';
import * as format from '../../format.js';
import { account, badge } from '../../ui.js';
import { blockLink, within } from './chains.js';

/** The number of blocks in the grid. */
export const COLUMNS = 60;

const ROW_HEIGHT = 10;

/** The marks of the route 'signatures', and 'p' for a proposer. Shape tells them apart too. */
const MARKS = {
  p: { name: 'proposed', text: 'Proposed and signed', bars: [[0, 10]] },
  s: { name: 'signed', text: 'Signed', bars: [[0, 7]] },
  v: { name: 'voted', text: 'Voted, but not in the certificate', bars: [[0, 5]] },
  m: { name: 'missed', text: 'Missed', bars: [[0, 2], [4, 6]] },
  '?': { name: 'unknown', text: 'Not in the certificate, and no vote seen', bars: [[0, 2]] },
};

/** Counts the marks of a validator that are among `wanted`, such as 'sv'. */
export function tally(validator, wanted) {
  return [...validator.marks].filter((mark) => wanted.includes(mark)).length;
}

/** Shows a response of the route 'signatures' that has at least one block. */
export function signingGrid(signatures) {
  const { chain, blocks, validators } = signatures;
  return html`<div class="signing">
      <div class="signer axis muted small">
        <span class="range">
          <span>${blocks.length < COLUMNS ? '' : blockLink(chain, blocks.at(-1).height)}</span>
          <span>${blockLink(chain, blocks[0].height)}</span>
        </span>
      </div>
      <ul aria-label="Validators">
        ${repeat(validators, ({ address }) => address, (validator) => row(signatures, validator))}
      </ul>
    </div>
    <p class="row legend muted small">${Object.values(MARKS).map(legend)}</p>`;
}

function row(signatures, validator) {
  const { address, role, member } = validator;
  const missed = tally(validator, 'm');
  const isUnknown = tally(validator, '?') && !tally(validator, 'svm');
  return html`<li class="signer">
    <span class="row who">
      ${account(address)}
      <span class="muted small">${member ? format.label(role) : 'Has left'}</span>
      ${validator.first_key === node.status.first_key ? badge('This node', 'info') : nothing}
      ${node.status.offenders.includes(address) ? badge('Evidence', 'bad') : nothing}
    </span>
    ${cells(signatures, validator)}
    <span class="score small">
      ${missed ? badge(`${missed} missed`, 'bad') : nothing}
      ${isUnknown ? 'Unknown' : `${tally(validator, 'sv')} of ${tally(validator, 'svm?')}`}
    </span>
  </li>`;
}

/** One path for each kind of mark, so that 200 validators need 1,000 elements and not 12,000. */
function cells({ chain, blocks }, validator) {
  const marks = [...validator.marks].map((mark, age) =>
    (mark === 's' && blocks[age].proposer === validator.address ? 'p' : mark));
  const path = ([mark, { name, bars }]) => {
    const shapes = marks.map((one, age) => (one === mark ? cell(COLUMNS - 1 - age, bars) : ''));
    return svg`<path class=${name} d=${shapes.join('')}></path>`;
  };
  const ageAt = ({ clientX, currentTarget }) => {
    const { right, width } = currentTarget.getBoundingClientRect();
    return Math.floor((COLUMNS * (right - clientX)) / width);
  };
  const explain = (event) => {
    const age = ageAt(event);
    event.currentTarget.title = blocks[age]
      ? `Block ${format.number(blocks[age].height)}: ${MARKS[marks[age]]?.text ?? 'Not a member'}`
      : '';
  };
  const openBlock = (event) => {
    const block = blocks[ageAt(event)];
    if (block) location.hash = within(chain, ['blocks', chain.chain, block.height]);
  };
  return html`<span class="cells" @pointermove=${explain} @click=${openBlock}>
    <svg viewBox="0 0 ${COLUMNS} ${ROW_HEIGHT}" preserveAspectRatio="none" role="img"
      aria-label=${describe(validator)}>${Object.entries(MARKS).map(path)}</svg>
  </span>`;
}

function cell(column, bars) {
  const bar = ([bottom, height]) =>
    `M${column + 0.12} ${ROW_HEIGHT - bottom}v-${height}h0.76v${height}z`;
  return bars.map(bar).join('');
}

function describe(validator) {
  const [signed, voted, missed, unknown] = [...'svm?'].map((mark) => tally(validator, mark));
  return `Signed ${signed}, voted outside the certificate ${voted}, missed ${missed}, `
    + `unknown ${unknown}`;
}

function legend({ name, text, bars }) {
  return html`<span>
    <svg viewBox="0 0 1 ${ROW_HEIGHT}" preserveAspectRatio="none" aria-hidden="true">
      <path class=${name} d=${cell(0, bars)}></path>
    </svg>
    ${text}
  </span>`;
}
