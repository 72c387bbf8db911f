// The parts of lit-html that the console uses. The version is also in pom.xml.
export { html, svg, nothing, render } from './webjars/lit-html/3.3.2/lit-html.js';
export { repeat } from './webjars/lit-html/3.3.2/directives/repeat.js';
