import { html } from '../lit.js';
import { empty, heading } from '../ui.js';

/** Opens the page. */
export default function open(view) {
  view.show(html`${heading('Verify')} ${empty('There is nothing here yet.')}`);
}
