// The entry point of the saved file.
import { html, render } from '../lit.js';
import { card } from '../ui.js';
import { openVerifier } from './form.js';

const main = document.getElementById('main');
const aside = card('This is a saved copy', html`
  <p>This file holds all of its code. It loads none from the node, and believes only what follows
    from your pin file.</p>
  <p>It is as trustworthy as the place where you got it. Every node of one version serves the same
    bytes, so you can compare its SHA-256 hash with that of a copy from elsewhere.</p>`);

main.replaceChildren();
openVerifier({ show: (content) => render(content, main), aside });
