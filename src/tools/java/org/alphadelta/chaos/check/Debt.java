package org.alphadelta.chaos.check;

import java.util.Optional;
import org.alphadelta.chaos.scenario.ChainName;

/**
 * Something that a node has yet to do for a liveness property.
 *
 * @param sinceMillis when the debt arose, on the history's clock, or 0. Its deadline counts from
 *     this moment or from the end of the faults, whichever is later.
 * @param clause follows the node's name in the finding, such as "has stored no block"
 * @param place the block that is missing, around which the report draws the messages
 */
public record Debt(String node, long sinceMillis, String clause, Optional<Place> place) {
  public record Place(ChainName chain, long height) {}

  public Debt(String node, long sinceMillis, String clause) {
    this(node, sinceMillis, clause, Optional.empty());
  }

  public Debt withChainAndHeight(ChainName chain, long height) {
    return new Debt(node, sinceMillis, clause, Optional.of(new Place(chain, height)));
  }
}
