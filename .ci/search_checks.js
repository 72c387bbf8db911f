// Runs in the site's start page for test_site.py, which defines TYPED and NAMES and reads the report from the page.
(async () => {
  const waitFor = async (condition) => {
    while (!condition()) await new Promise((resolve) => setTimeout(resolve, 10));
  };
  const relative = (url) => url.replace(new URL(".", location).href, "");
  const report = { typed: {}, names: {} };

  // A few queries go through the page's own field and list.
  const field = document.querySelector("input[name=query]");
  const list = document.querySelector(".md-search-result__list");
  const summary = document.querySelector(".md-search-result__meta");
  const initializing = summary.textContent;
  await waitFor(() => summary.textContent !== initializing);
  for (const query of TYPED) {
    summary.textContent = "";
    field.value = query;
    field.dispatchEvent(new Event("input", { bubbles: true }));
    await waitFor(() => summary.textContent);
    report.typed[query] = [...list.children].map((item) => ({ page: relative(item.querySelector("a").href), text: item.textContent }));
  }

  // The many names go straight to the search, because drawing their results would take minutes.
  const worker = new Worker();
  const ask = (type, data) =>
    new Promise((resolve) => {
      worker.addEventListener("message", (reply) => resolve(reply.data.data), { once: true });
      worker.postMessage({ type, data });
    });
  await ask(0, await __search.index);
  for (const name of NAMES) {
    report.names[name] = (await ask(2, __search.transform(name))).items.map(([best]) => best.location);
  }
  document.body.textContent = "REPORT " + encodeURIComponent(JSON.stringify(report));
})();
