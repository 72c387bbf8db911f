package org.alphadelta.testnet;

import java.util.Locale;

/** The steps after which {@code --until} can stop a run. The final checks always follow. */
enum ScenarioStep {
  AGREEMENT,
  TRANSFER,
  VOTES,
  SPLIT,
  SWAP,
  JOINER;

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return label();
  }
}
