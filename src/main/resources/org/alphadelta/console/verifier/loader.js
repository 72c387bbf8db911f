// Starts the saved file. Browsers do not let a local file import other files, so each module is a
// block of text in the page, and this script gives it an address.
const addresses = new Map();

/** Returns the address of a module, with the addresses of its imports filled in. */
function link(name) {
  if (!addresses.has(name)) {
    const resolve = (relative) => new URL(relative, `file:///${name}`).pathname.slice(1);
    const source = document.getElementById(name).textContent
      .replace(/(\bfrom\s*["'])(\.[\w./-]+\.js)/g, (_, from, path) => from + link(resolve(path)));
    addresses.set(name, URL.createObjectURL(new Blob([source], { type: 'text/javascript' })));
  }
  return addresses.get(name);
}

import(link('verifier/saved.js'));
