// Turns values into plain text. Heights and amounts stay strings or BigInt, never floats.

/** Groups the digits of a whole number: '1234567' becomes '1,234,567'. */
export function number(value) {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** Counts things: '1 block', '2,000 blocks'. */
export function count(value, singular, plural = `${singular}s`) {
  return `${number(value)} ${String(value) === '1' ? singular : plural}`;
}

/** Says how many governors control a committee of `size` validators. The numbers are the node's. */
export function governors({ governors: all, take_over: takeOver, block }, size) {
  if (all === 0) return 'No governor is left.';
  if (takeOver === 1 && size > 1) {
    return 'One governor owns the committee: its key alone can remove every other validator.';
  }
  if (all === 1) return 'Its one governor decides alone.';
  return `Any ${takeOver} of the ${count(all, 'governor')} can approve a change, and any ${block} can prevent it.`;
}

/** Shortens a hash or key to its first eight digits, and an address to both its ends. */
export function short(id) {
  if (/^[0-9a-f]{16,}$/.test(id)) return id.slice(0, 8);
  return id.length > 20 ? `${id.slice(0, 12)}…${id.slice(-4)}` : id;
}

/** Rounds a time span to its largest useful unit: '7 minutes'. */
export function duration(millis) {
  const seconds = Math.max(0, Math.round(millis / 1000));
  if (seconds < 90) return count(seconds, 'second');
  if (seconds < 90 * 60) return count(Math.round(seconds / 60), 'minute');
  if (seconds < 48 * 3600) return count(Math.round(seconds / 3600), 'hour');
  return count(Math.round(seconds / 86_400), 'day');
}

/** How far a block may be ahead of a good clock, as in the Java class BlockAge. */
const MAX_LEAD_MILLIS = 20_000;

/** Says how long ago a time was, by the browser's clock: '3 minutes ago'. */
export function ago(millis) {
  const age = Date.now() - millis;
  if (age < -MAX_LEAD_MILLIS) return 'at an unknown time (dated in the future)';
  return age < 1500 ? 'just now' : `${duration(age)} ago`;
}

/** Formats a time as '2026-12-26 19:07:03 UTC'. */
export function time(millis) {
  const date = new Date(millis);
  if (Number.isNaN(date.getTime())) return 'an invalid time';
  return date.toISOString().replace('T', ' ').replace(/\.\d+Z$/, ' UTC');
}

/** Turns a label of the API into words: 'catching-up' becomes 'Catching up'. */
export function label(text) {
  return text.charAt(0).toUpperCase() + text.slice(1).replace(/[-_]/g, ' ');
}

/** Replaces characters that could hide or reorder text by their code points, such as '‹U+202E›'. */
export function visible(text) {
  const codePoint = (character) =>
    `‹U+${character.codePointAt(0).toString(16).toUpperCase().padStart(4, '0')}›`;
  return String(text).replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, codePoint);
}
