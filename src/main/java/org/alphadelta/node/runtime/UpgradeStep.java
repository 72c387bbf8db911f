package org.alphadelta.node.runtime;

import org.alphadelta.core.Labeled;

/**
 * The steps with which a node switches from its old chains to the new chains of an upgrade, in
 * order. A preflight is a trial run of the upgrade's checks before activation. The legal
 * transitions are:
 *
 * <pre>
 * (none)                 -> ANNOUNCED (a preflight failed), PREFLIGHTED or ACTIVATED
 * ANNOUNCED, PREFLIGHTED -> PREFLIGHTED or ACTIVATED
 * ACTIVATED              -> ALPHA_GENESIS_VERIFIED
 * ALPHA_GENESIS_VERIFIED -> ALPHA_STARTED -> HANDED_OVER (another build runs the new chains)
 * ALPHA_STARTED          -> ALPHA_STABLE -> DELTA_GENESIS_VERIFIED -> DELTA_STARTED -> COMPLETED
 * </pre>
 *
 * <p>HANDED_OVER requires that the old chains are closed. Some journal events are not steps. {@code
 * Blocked} records a failure before ALPHA_STARTED, and {@code Resumed} clears that failure. {@code
 * Dropped} discards an upgrade before ACTIVATED. {@code SourceClosed} records that the old chains
 * are closed, at ACTIVATED or later.
 */
public enum UpgradeStep implements Labeled {
  /**
   * The node has checked in advance whether the upgrade would succeed, and every check so far has
   * failed.
   */
  ANNOUNCED,
  PREFLIGHTED,
  ACTIVATED,
  ALPHA_GENESIS_VERIFIED,
  ALPHA_STARTED,
  ALPHA_STABLE,
  DELTA_GENESIS_VERIFIED,
  DELTA_STARTED,
  COMPLETED,
  HANDED_OVER;

  /**
   * Returns whether the upgrade has taken effect, which means that this validator has left the old
   * Alpha chain.
   */
  public boolean isActivated() {
    return compareTo(ACTIVATED) >= 0;
  }

  /**
   * Returns whether this build has started the upgrade's new Alpha chain. Returns false if the
   * upgrade was handed over to another build.
   */
  public boolean hasStartedTargetAlpha() {
    return isActivated() && this != HANDED_OVER && compareTo(ALPHA_STARTED) >= 0;
  }

  @Override
  public String toString() {
    return label();
  }
}
