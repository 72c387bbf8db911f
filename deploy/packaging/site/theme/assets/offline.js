// A page that is opened as a file may load scripts, but may neither fetch the search index nor start a worker from a file.
// So hooks.py writes both as scripts, and this file hands them to the theme.
if (location.protocol === "file:") {
  const script = document.createElement("script");
  script.src = new URL("../search/search_index.js", document.currentScript.src);
  window.__search = { index: new Promise((resolve) => (script.onload = () => resolve(__index))) };
  document.head.append(script);

  window.Worker = class extends Worker {
    constructor() {
      super(URL.createObjectURL(new Blob([__workerSource], { type: "text/javascript" })));
    }
  };
}
