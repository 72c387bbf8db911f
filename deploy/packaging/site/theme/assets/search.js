// The site's search, in place of the theme's worker. That one reads "-" and ":" as operators and splits names into words,
// so it misses a pasted option, route or code. It also needs a server, whereas a page that is opened as a file may load
// only scripts. So hooks.py writes the sections of all pages as the script search/search_index.js.
{
  const [SETUP, READY, QUERY, RESULT] = [0, 1, 2, 3]; // the theme's messages
  const MAX_TERMS = 32;
  const FILLERS = new Set(["a", "an", "do", "how", "i", "is", "my", "of", "the", "to", "what"]);
  const FOLDERS = [/^project\//, /^(reference|background)\//, /^/]; // pages that say what to do rank highest

  const escapeHtml = (text) => text.replace(/[&<>]/g, (character) => `&#${character.charCodeAt(0)};`);
  const escapeRegex = (text) => text.replace(/[^\w\s]/g, "\\$&");
  const compare = (a, b) => b.rank.map((value, i) => value - a.rank[i]).find(Boolean) ?? 0;

  /** Keeps a name such as --skip-closing or /v1/events whole. Only a term that no page has is split into its words. */
  function splitQuery(query, sections) {
    return query
      .replace(/https?:\/\/[^/\s]+/g, " ")
      .split(/[\s"'`()[\]<>,;:=?&]+/)
      .map((term) => term.replace(/\.+$/, ""))
      .slice(0, MAX_TERMS)
      .flatMap((term) => (sections.some((section) => section.content.includes(term)) ? term : term.split(/\W+/)))
      .filter((term) => /\w/.test(term) && !FILLERS.has(term));
  }

  /** A term counts fully as a whole name, and half as a part of one, as in "votes" or while the user still types. */
  function weighTerm(term, sections) {
    const whole = new RegExp(`(?<![\\w-])${escapeRegex(term)}(?![\\w-]|[./][\\w{])`);
    const found = sections.filter((section) => section.content.includes(term));
    const rarity = Math.log(1 + sections.length / found.length);
    return found.map((section) => [section, whole.test(section.content) ? rarity : rarity / 2]);
  }

  /** A term counts once for a section that has it, and again for all sections of its page, which then explains more of the query. */
  function weighSections(terms, sections) {
    const weights = new Map();
    const found = terms.map((term) => weighTerm(term, sections));
    for (const [section, weight] of found.flat()) {
      weights.set(section, (weights.get(section) ?? 0) + weight);
    }
    for (const matches of found) {
      const pages = new Map(matches.sort((a, b) => a[1] - b[1]).map(([section, weight]) => [section.page, weight]));
      weights.forEach((weight, section) => weights.set(section, weight + (pages.get(section.page) ?? 0)));
    }
    return weights;
  }

  function rankSections(query, terms, sections) {
    const weights = weighSections(terms, sections);
    const best = Math.max(...weights.values());
    const headingPatterns = terms.map((term) => new RegExp(`(?<![\\w-])${escapeRegex(term)}`, "i"));
    return [...weights]
      .filter(([, weight]) => weight >= best / 2)
      .map(([section, weight]) => {
        const hasPhrase = section.content.includes(query);
        const inHeading = headingPatterns.every((pattern) => pattern.test(section.title));
        const folder = FOLDERS.findIndex((pattern) => pattern.test(section.location));
        const mentions = section.content.split(terms[0]).length;
        const headingRank = [1, folder, section.title.toLowerCase().includes(query), -section.title.length];
        return { section, rank: [weight, ...(inHeading ? headingRank : [0, hasPhrase, folder]), mentions] };
      })
      .sort(compare)
      .map(({ section }) => section);
  }

  /** Returns what the theme shows of a section: its title, and its text from shortly before the longest term. */
  function describeSection({ location, title, text }, terms, score) {
    const longestFirst = [...terms].sort((a, b) => b.length - a.length);
    const marks = new RegExp(`(${longestFirst.map(escapeRegex).join("|")})`, "i");
    const mark = (plain) => plain.split(marks).map((part, i) => (i % 2 ? `<mark>${escapeHtml(part)}</mark>` : escapeHtml(part))).join("");
    const start = text.lastIndexOf(" ", text.toLowerCase().indexOf(longestFirst[0]) - 40) + 1;
    const excerpt = (start ? "... " : "") + text.slice(start, start + 200) + (start + 200 < text.length ? " ..." : "");
    return { location, title: mark(title), text: mark(excerpt), score, terms: {} };
  }

  /** Returns a list for each page, the best first. The theme needs the page itself in it, and unfolds the highest score. */
  function search(input, sections) {
    const query = input.toLowerCase().replace(/\s+/g, " ").trim();
    const terms = splitQuery(query, sections);
    const pages = new Map();
    for (const section of rankSections(query, terms, sections)) {
      pages.set(section.page, (pages.get(section.page) ?? new Set()).add(section));
    }
    return [...pages].map(([page, found]) => {
      found.add(sections.find((section) => section.location === page));
      return [...found].map((section, i) => describeSection(section, terms, i ? 0 : 1));
    });
  }

  const script = document.createElement("script");
  script.src = new URL("../search/search_index.js", document.currentScript.src);
  window.__search = { index: new Promise((resolve) => (script.onload = () => resolve(__index))), transform: (query) => query };
  document.head.append(script);

  window.Worker = class extends EventTarget {
    #sections = [];

    postMessage({ type, data }) {
      if (type === SETUP) {
        this.#sections = data.docs.map((each) => ({
          ...each,
          page: each.location.split("#")[0],
          content: `${each.title} ${each.text}`.toLowerCase(),
        }));
      }
      const reply = type === QUERY ? { type: RESULT, data: { items: search(data, this.#sections) } } : { type: READY };
      setTimeout(() => this.dispatchEvent(new MessageEvent("message", { data: reply })));
    }
  };

  // The theme listens only for keys, and so would miss a paste with the mouse.
  document.addEventListener("input", ({ target }) => target.name === "query" && target.dispatchEvent(new Event("keyup")));
}
