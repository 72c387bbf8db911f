package org.alphadelta.swap;

import org.alphadelta.genesis.GenesisPair;

/** The result of rebuilding both genesis blocks from their parameter files. */
public sealed interface RebuiltPair {
  /** Both genesis blocks match the proposal. */
  record Ready(GenesisPair pair) implements RebuiltPair {}

  record Obstructed(Obstacle obstacle) implements RebuiltPair {}
}
