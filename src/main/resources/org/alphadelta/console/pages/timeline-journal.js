// Reads the journal events that the timeline is made of.
import { get, route } from '../api.js';

const STREAMS = 'governor,ratifier,succession';
const PAGE_EVENTS = 200;
const PAGES_PER_READ = 10;

/** The types that say which proposals exist, and what became of each. */
export const OUTLINE_TYPES = [
  'proposal-recorded', 'vote-cast', 'status-recorded', 'proposal-approved', 'proposal-closed',
  'preflighted', 'activated', 'blocked', 'resumed', 'dropped', 'completed', 'handed-over',
];

/** Lists omit the fields of large events. The timeline needs those of these types. */
const ESSENTIAL_TYPES = ['proposal-recorded', 'proposal-approved'];

/** The events that match a filter of /v1/journal/events, oldest first. Each is read only once. */
export class Selection {
  #filter;
  #cursor;

  events = [];
  /** Whether the last read reached the end of the journal. */
  isWhole = false;

  constructor(filter) {
    this.#filter = { ...filter, stream: STREAMS, order: 'oldest', fields: true };
  }

  /** Reads on from where the last read ended, with a bounded number of requests. */
  async read() {
    for (let pages = 0; pages < PAGES_PER_READ; pages++) {
      const query = { ...this.#filter, limit: PAGE_EVENTS, cursor: this.#cursor };
      const page = await get('/v1/journal/events', query);
      if (page.gap) {
        [this.events, this.#cursor, this.isWhole] = [[], undefined, false];
        continue;
      }
      for (const event of page.events) await addFields(event);
      this.events.push(...page.events);
      this.#cursor = page.next;
      this.isWhole = !page.more;
      if (this.isWhole) return;
    }
  }
}

async function addFields(event) {
  if (event.fields || event.reading !== 'known' || !ESSENTIAL_TYPES.includes(event.type)) return;
  const whole = await get(route`/v1/journal/streams/${event.stream}/events/${event.sequence}`);
  event.fields = whole.event.fields;
}

/** Groups events by the id of the proposal that they belong to, in order of first appearance. */
export function byProposal(events) {
  const groups = new Map();
  for (const event of events) {
    const id = event.correlation?.split(' ')[1] ?? event.fields?.proposal;
    if (typeof id !== 'string') continue;
    if (!groups.has(id)) groups.set(id, []);
    groups.get(id).push(event);
  }
  return groups;
}
