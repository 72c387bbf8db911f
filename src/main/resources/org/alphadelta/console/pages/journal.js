// The journal's views:
//   #/journal?stream=&type=&subject=&text=&since=&until=   the events, newest first
//            &severity=&origin=
//   #/journal/STREAM/SEQUENCE                              one event
//   #/journal/missed?hours=&until=                         `adn journal explain`
//   #/journal/explain/TOPIC?id=                            `adn journal explain TOPIC`
//   #/journal/verify                                       `adn journal verify`
import { stylesheet } from '../ui.js';
import { openEvent } from './journal/event.js';
import { openList } from './journal/list.js';
import { openMissed } from './journal/missed.js';
import { openExplanation, openVerification } from './journal/reports.js';

await stylesheet(new URL('journal/journal.css', import.meta.url));

/** Opens the page. */
export default function open(view) {
  const [first, second] = view.params;
  if (first === 'explain') openExplanation(view, second ?? 'upgrade');
  else if (first === 'verify') openVerification(view);
  else if (first === 'missed') openMissed(view);
  else if (second) openEvent(view, first, second);
  else openList(view, first ? { stream: first, ...view.query } : view.query);
}
