// Verify in the browser. The checks are in ../verifier/; read its verify.js first.
import { url } from '../api.js';
import { html } from '../lit.js';
import { card, stylesheet } from '../ui.js';
import { openVerifier } from '../verifier/form.js';

await stylesheet(new URL('../verifier/verifier.css', import.meta.url));

const aside = card('Do not take our word for it', html`
  <p>This page came from the node that it checks. A dishonest node could send a page that always
    says "Verified".</p>
  <p>Save the verifier from a node that you trust, such as your own. It is one file that opens from
    your disk and checks any node.</p>
  <a class="button" href=${url('/console/adn-verifier.html')} download>Save the verifier</a>`);

/** Opens the page. */
export default function open(view) {
  openVerifier({ show: (content) => view.show(content), aside, node: url('/').href });
}
