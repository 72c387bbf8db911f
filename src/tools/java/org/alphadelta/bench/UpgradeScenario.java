package org.alphadelta.bench;

import java.util.List;
import org.alphadelta.core.Labeled;

/** The scenarios in which an upgrade of four validators is measured. */
enum UpgradeScenario implements Labeled {
  ALL_PRESENT(4, false),
  ONE_DEAD(4, true),
  ONE_NO(3, false);

  static final int VALIDATORS = 4;

  private final int leaving;
  private final boolean oneDies;

  UpgradeScenario(int leaving, boolean oneDies) {
    this.leaving = leaving;
    this.oneDies = oneDies;
  }

  /**
   * Returns the validators that vote Yes on the upgrade and move to the new chains. All other
   * validators vote No.
   */
  <T> List<T> leavers(List<T> validators) {
    return validators.subList(0, leaving);
  }

  /**
   * Returns whether this scenario kills one validator after it has voted Yes and before the upgrade
   * activates.
   */
  boolean oneDies() {
    return oneDies;
  }

  @Override
  public String toString() {
    return label();
  }
}
