// The console's only way to the node: GET requests and one event stream.
import { setNames } from './names.js';

const ROOT = new URL('..', import.meta.url);
const TOPICS = ['head', 'proposal', 'vote', 'upgrade', 'peer', 'condition', 'journal'];
const TIMEOUT_MILLIS = 15_000;
const REFRESH_MILLIS = 1000;
const IDLE_REFRESH_MILLIS = 10_000;
const MAX_RECONNECT_MILLIS = 5000;

/** All tabs of a browser share six connections to a node. Tabs beyond this number poll. */
const MAX_STREAMS = 3;
const POLL_MILLIS = 2000;

const NAMES_MILLIS = 10_000;

/** A failed request. Its message is a sentence. `status` is 0 if the node did not answer. */
export class ApiError extends Error {
  constructor(status, problem) {
    super(problem.detail);
    this.status = status;
    this.code = problem.code;
    this.hint = problem.hint;
  }
}

/** Returns the address of a route, also behind a proxy. Empty query values are left out. */
export function url(path, query = {}) {
  const address = new URL(`./${path.replace(/^\/+/, '')}`, ROOT);
  Object.entries(query)
    .filter(([, value]) => (value ?? '') !== '')
    .forEach(([name, value]) => address.searchParams.set(name, value));
  return address;
}

/** A template tag that keeps each value within its path segment: route`/v1/proposals/${id}`. */
export function route(parts, ...values) {
  return String.raw(parts, ...values.map(encodeURIComponent));
}

/** Returns the JSON of a route, or throws an ApiError. */
export async function get(path, query) {
  const origin = path.startsWith('/v1/journal') ? node.origin : null;
  const address = url(path, { origin, ...query });
  let response;
  let body;
  try {
    response = await fetch(address, { signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
    body = await response.json();
  } catch {
    // A proxy's error page is not JSON, and also means that the node is out of reach.
    throw new ApiError(0, { code: 'unreachable', detail: 'The node does not answer.' });
  }
  if (!response.ok) {
    throw new ApiError(response.status, { detail: 'The node refused the request.', ...body });
  }
  return body;
}

/** Like get, but returns null if the item does not exist. */
export function find(path, query) {
  return get(path, query).catch((error) => (error.status === 404 ? null : Promise.reject(error)));
}

/**
 * What the console knows about its server. `mode` is 'node', or 'journal' under `adn journal
 * serve`. `status` is the latest /v1/node/status or null, read at `statusMillis`. `error` says why
 * the last attempt to read it failed. `connection` is 'connecting', 'live' or 'lost'.
 * If several journals are served, `origins` has their names, `origin` is the one that the pages
 * read, and `sources` sums them up.
 */
export const node = {
  mode: 'node', status: null, statusMillis: 0, error: null, connection: 'connecting',
  origins: [], origin: null, sources: null,
};

const events = new EventTarget();

function announce(topic, detail) {
  events.dispatchEvent(new CustomEvent(topic, { detail }));
}

/**
 * Calls `listener(data, topic)` for each event until `signal` aborts. Besides the topics of
 * /v1/events (except 'transaction'), there are 'status' (`node` has changed) and 'position' (the
 * stream has started afresh or has a gap, or the tab has none, so events may have been missed).
 */
export function on(topics, listener, signal) {
  for (const topic of topics) {
    events.addEventListener(topic, (event) => listener(event.detail, topic), { signal });
  }
}

/**
 * Runs `task` now, after events of `topics`, after a reconnection and every ten seconds. Runs never
 * overlap, are a second apart, and pause in a hidden tab. Returns a function that asks for a run.
 */
export function keepFresh(topics, task, signal) {
  let isWanted = false;
  let isBusy = false;
  let idleTimer;
  async function request() {
    isWanted = true;
    while (isWanted && !isBusy && !signal?.aborted) {
      [isWanted, isBusy] = [false, true];
      clearTimeout(idleTimer);
      await Promise.resolve().then(task).catch(reportError);
      await new Promise((resume) => setTimeout(resume, REFRESH_MILLIS));
      isBusy = false;
      if (node.mode === 'node') idleTimer = setTimeout(requestIfSeen, IDLE_REFRESH_MILLIS);
    }
  }
  const requestIfSeen = () => document.hidden || request();
  on([...topics, 'position', 'visibility'], requestIfSeen, signal);
  request();
  return request;
}

let stream;
let reconnectTimer;
let failures = 0;

/** The visible tabs of this node that became visible after this one. */
const newerTabs = new Set();
const mayStream = () => newerTabs.size < MAX_STREAMS;

/** Opens the event stream afresh. Only the newest visible tabs have one. */
function connect() {
  stream?.close();
  clearTimeout(reconnectTimer);
  if (document.hidden) return;
  if (!mayStream()) {
    reconnectTimer = setTimeout(connect, POLL_MILLIS);
    announce('position');
    return;
  }
  stream = new EventSource(url('/v1/events', { topics: TOPICS.join(',') }));
  for (const topic of TOPICS) {
    stream.addEventListener(topic, (event) => announce(topic, JSON.parse(event.data)));
  }
  stream.addEventListener('position', () => {
    failures = 0;
    announce('position');
  });
  stream.addEventListener('gap', () => announce('position'));
  stream.addEventListener('error', reconnectLater);
}

/** EventSource would give up after an error status, such as a proxy's 502. */
function reconnectLater() {
  stream.close();
  reconnectTimer = setTimeout(connect, Math.min(500 * 2 ** failures++, MAX_RECONNECT_MILLIS));
  announce('interrupted');
}

/** Follows the node while this tab is visible, and tells the other tabs when that is. */
function followWhileVisible() {
  const tabs = new BroadcastChannel('visibility');
  let shownAt = 0; // Also names this tab.
  tabs.addEventListener('message', ({ data: other }) => {
    const couldStream = mayStream();
    if (other.isVisible && other.shownAt > shownAt) newerTabs.add(other.shownAt);
    else newerTabs.delete(other.shownAt);
    if (mayStream() !== couldStream) connect();
  });
  function update() {
    if (!document.hidden) shownAt = Date.now() + Math.random();
    tabs.postMessage({ shownAt, isVisible: !document.hidden });
    newerTabs.clear();
    connect();
    announce('visibility'); // Pages resume even if the stream cannot be opened.
  }
  document.addEventListener('visibilitychange', update);
  update();
}

/** When the names were last read, and for which chains and sizes of their committees. */
let names = { millis: 0, chains: '' };

async function readNames(status) {
  const chains = status.chains.map((chain) => chain.genesis_hash + chain.committee_size).join();
  if (chains === names.chains && (!chains || Date.now() - names.millis < NAMES_MILLIS)) return;
  setNames((await get('/v1/validators/names')).names);
  names = { millis: Date.now(), chains };
}

async function readStatus() {
  try {
    const status = await get('/v1/node/status');
    await readNames(status).catch(() => {}); // Pages then show addresses.
    // A stream can die without an error, as when a laptop sleeps.
    if (node.connection === 'lost' && failures === 0) connect();
    Object.assign(node, { status, statusMillis: Date.now(), error: null, connection: 'live' });
  } catch (error) {
    Object.assign(node, { error, connection: 'lost' });
  }
  announce('status');
}

/** Learns the mode, starts to follow the node, and resolves after the first status. */
export async function start() {
  node.mode = (await get('/console/mode.json').catch(() => node)).mode;
  if (node.mode !== 'node') {
    const sources = await get('/console/sources');
    const { origins } = sources;
    const chosen = new URLSearchParams(location.search).get('origin');
    const origin = origins.includes(chosen) ? chosen : origins[0];
    Object.assign(node, { origins, origin, sources });
    setNames(sources.names);
    return;
  }
  followWhileVisible();
  const first = new Promise((resolve) => on(['status'], resolve));
  keepFresh(['head', 'proposal', 'upgrade', 'peer', 'condition', 'interrupted'], readStatus);
  await first;
}

/** Returns the status of the node's current 'alpha' or 'delta' chain, if it runs that chain. */
export function currentChain(kind, status = node.status) {
  return status?.chains.find((chain) => chain.genesis_hash === status.pair?.[kind]);
}
