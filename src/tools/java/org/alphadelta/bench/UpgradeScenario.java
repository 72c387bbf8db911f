package org.alphadelta.bench;

import org.alphadelta.core.Labeled;

/** The situations in which an upgrade is measured. */
enum UpgradeScenario implements Labeled {
  ALL_PRESENT,
  /** One validator is killed after its Yes, and before the activation. */
  ONE_DEAD,
  ONE_NO,
  ALONE;

  int validators() {
    return this == ALONE ? 1 : 4;
  }

  @Override
  public String toString() {
    return label();
  }
}
