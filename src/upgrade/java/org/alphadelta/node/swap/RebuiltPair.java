package org.alphadelta.node.swap;

import org.alphadelta.journal.Obstacle;
import org.alphadelta.protocol.genesis.GenesisPair;

/**
 * The result of rebuilding the Alpha and Delta genesis blocks of an upgrade proposal from its
 * parameter files. It is either the matching genesis or the reason why the upgrade is blocked.
 */
public sealed interface RebuiltPair {
  /** The rebuilt Alpha and Delta genesis blocks both match the upgrade proposal. */
  record Ready(GenesisPair pair) implements RebuiltPair {}

  record Obstructed(Obstacle obstacle) implements RebuiltPair {}
}
