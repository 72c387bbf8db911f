import { html } from '../lit.js';
import { empty, heading } from '../ui.js';

/** Opens the page. */
export default function open(view) {
  view.show(html`${heading('Transactions')} ${empty('There is nothing here yet.')}`);
}
