// #/changes/ID shows one proposal to change the validators or the parameters.
import { html } from '../lit.js';
import { get, route } from '../api.js';
import * as format from '../format.js';
import { account, card, facts, heading, href, id, named, rationale } from '../ui.js';
import { pairName, selectPair, whole } from './chain/chains.js';

/**
 * Opens the page.
 * @param {{params: string[], query: Record<string, string>, live: (topics: string[], load: () => Promise<unknown>) => void}} view
 */
export default function open(view) {
  view.live(['status'], async () => {
    const { change } = await get(route`/v1/validators/changes/${view.params[0]}`, view.query);
    return html`${heading(html`Proposal ${id(change.change_id)}`, `On ${pairName(selectPair(view.query))}.`)}
      ${card('Details', html`${facts([
        ['Status', format.label(change.status)],
        ['Asks to', named(change.summary)],
        ['Proposer', account(change.proposer)],
        ['Id', whole(change.change_id)],
        change.effective_height && ['In force from Alpha height', format.number(change.effective_height)],
      ])} ${rationale(change.rationale)}`, html`<a href=${href(['validators'])}>Validators and open votes</a>`)}`;
  });
}
