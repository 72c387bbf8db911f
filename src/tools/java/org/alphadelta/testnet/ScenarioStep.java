package org.alphadelta.testnet;

import org.alphadelta.core.Labeled;

/** The steps after which {@code --until} can stop a run. The final checks always follow. */
enum ScenarioStep implements Labeled {
  AGREEMENT,
  TRANSFER,
  VOTES,
  SPLIT,
  SWAP,
  JOINER;

  @Override
  public String toString() {
    return label();
  }
}
