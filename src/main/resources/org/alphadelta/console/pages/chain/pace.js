// How fast a chain makes blocks.
import { node } from '../../api.js';
import { ask } from './chains.js';

/** The number of recent blocks that are measured. */
export const INTERVALS = 30;

/**
 * Returns {head, newestMillis, intervals, paceMillis} for a chain of the status, or null if it has
 * no block. `paceMillis` is the time per block, and is null after only one block. `known` is the
 * previous result, which is returned again if the chain has no new block or cannot be read.
 */
export async function readPace(chain, known) {
  if (!chain || chain.height === '0') return null;
  if (known?.head === chain.head_hash || node.connection === 'lost') return known;
  const page = await ask(chain, 'blocks', { limit: INTERVALS + 1 }).catch(() => null);
  if (!page) return known;
  const times = page.blocks.map((block) => block.time_millis).reverse();
  const intervals = times.slice(1).map((time, index) => time - times[index]);
  // The median ignores a pause, such as a restart.
  const paceMillis = intervals.toSorted((a, b) => a - b)[intervals.length >> 1] ?? null;
  return { head: chain.head_hash, newestMillis: times.at(-1), intervals, paceMillis };
}
