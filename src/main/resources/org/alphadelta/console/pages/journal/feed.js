// The events that one address of the journal page shows. This module does not touch the DOM.

/** The number of events on a page. */
const PAGE_EVENTS = 50;

/** A page that follows the journal drops its oldest events when it has more than this. */
const MAX_EVENTS = 200;

/** One search ends after this many requests. The reader can then continue it on the next page. */
const MAX_REQUESTS = 100;

/**
 * Consecutive events of the journal that match a filter.
 *
 * @typedef {object} Run
 * @property {object[]} events the events, in the order in which they were read
 * @property {string} start the cursor where the reading began
 * @property {string} next the cursor where it ended
 * @property {boolean} more whether the journal continues after `next`
 * @property {boolean} [gap] whether a cursor was of another history, which voids the run
 */

/** One page of matching events, newest first, which can grow at its newest end. */
export class Feed {
  /** How many events the search has passed over so far. */
  searched = 0n;

  /** Whether the journal has events before and after those of this page. */
  hasOlder = false;
  hasNewer = false;

  /** Whether the page began again, because the history of the journal had changed. */
  hadGap = false;

  /** The cursor after the newest event that was read. */
  newer = null;

  #get;
  #filter;
  #signal;

  /** The shown and the waiting events, as `{events, older}`, where `older` is a cursor. */
  #shown = [];
  #waiting = [];

  /**
   * @param {(query: object) => Promise<object>} get requests `/v1/journal/events`
   * @param {object} filter that route's filter parameters
   * @param {AbortSignal} signal ends a search early
   */
  constructor(get, filter, signal) {
    this.#get = get;
    this.#filter = filter;
    this.#signal = signal;
  }

  /** Whether the first search has ended. */
  get loaded() {
    return this.newer !== null;
  }

  /** The events to show, newest first. */
  get events() {
    return this.#shown.flatMap((part) => part.events);
  }

  /** The number of events that `follow` has found and `reveal` has not yet shown. */
  get waiting() {
    return count(this.#waiting);
  }

  /** The cursor before the oldest event that is shown. */
  get older() {
    return this.#shown.at(-1).older;
  }

  /**
   * Reads the page.
   *
   * @param {'newest' | 'oldest'} order `newest` reads back in time, `oldest` forwards
   * @param {string | null} cursor where to begin, or null for that end of the journal
   * @param {() => void} progress called after each request
   */
  async load(order, cursor, progress) {
    this.searched = 0n;
    const run = await this.#read(order, cursor, progress);
    if (run.gap) return this.#beginAgain(progress);
    const back = order === 'newest';
    const events = back ? run.events : run.events.reverse();
    this.#shown = [{ events, older: back ? run.next : run.start }];
    this.newer = back ? run.start : run.next;
    this.hasOlder = back ? run.more : Boolean(cursor);
    this.hasNewer = back ? Boolean(cursor) : run.more;
  }

  /** Reads the events that are new since the last call. They wait for `reveal`. */
  async follow() {
    while (!this.hasNewer && !this.#signal.aborted) {
      const run = await this.#read('oldest', this.newer, () => {});
      if (run.gap) return this.#beginAgain(() => {});
      this.newer = run.next;
      if (run.events.length > 0) {
        this.#waiting.unshift({ events: run.events.reverse(), older: run.start });
      }
      this.hasNewer = this.waiting >= MAX_EVENTS;
      if (!run.more) return;
    }
  }

  #beginAgain(progress) {
    this.hadGap = true;
    this.#waiting = [];
    return this.load('newest', null, progress);
  }

  /** Shows the waiting events. */
  reveal() {
    this.#shown.unshift(...this.#waiting.splice(0));
    while (count(this.#shown) > MAX_EVENTS) {
      this.#shown.pop();
      this.hasOlder = true;
    }
  }

  /**
   * Fills a page. The node limits its work for each request, so an answer may be short or empty.
   *
   * @returns {Promise<Run>}
   */
  async #read(order, cursor, progress) {
    const run = { events: [], start: null, next: cursor, more: true };
    for (let asked = 0; asked < MAX_REQUESTS && !this.#signal.aborted; asked++) {
      const limit = PAGE_EVENTS - run.events.length;
      const page = await this.#get({ ...this.#filter, order, cursor: run.next, limit });
      if (page.gap) return { ...run, gap: true };
      run.events.push(...page.events);
      run.start ??= page.start;
      run.next = page.next;
      run.more = page.more;
      this.searched += BigInt(page.searched);
      if (!run.more || run.events.length >= PAGE_EVENTS) break;
      progress();
    }
    return run;
  }
}

function count(parts) {
  return parts.reduce((sum, part) => sum + part.events.length, 0);
}
