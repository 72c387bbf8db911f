package org.alphadelta.actor;

import org.alphadelta.core.Labeled;

/**
 * The steps of an upgrade, in order. The legal transitions are:
 *
 * <pre>
 * (none)                 -> ANNOUNCED (a preflight failed), PREFLIGHTED or ACTIVATED
 * ANNOUNCED, PREFLIGHTED -> PREFLIGHTED or ACTIVATED
 * ACTIVATED              -> ALPHA_GENESIS_VERIFIED
 * ALPHA_GENESIS_VERIFIED -> ALPHA_STARTED
 *                        -> HANDED_OVER (the source is closed; another build runs the target)
 * ALPHA_STARTED          -> ALPHA_STABLE -> DELTA_GENESIS_VERIFIED -> DELTA_STARTED -> COMPLETED
 * </pre>
 *
 * <p>Three journal events do not advance the step. {@code Blocked} can occur before ALPHA_STARTED,
 * and {@code Resumed} lifts it just before the next step. {@code Dropped} can occur before
 * ACTIVATED and discards the upgrade. {@code SourceClosed} occurs once, at ACTIVATED or later.
 */
public enum UpgradeStep implements Labeled {
  /** A preflight check has failed, and none has passed yet. */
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

  /** Returns whether this validator has left the source's Alpha chain. */
  public boolean isActivated() {
    return compareTo(ACTIVATED) >= 0;
  }

  /** Returns whether this build has started the target chain pair. */
  public boolean isStarted() {
    return isActivated() && this != HANDED_OVER && compareTo(ALPHA_STARTED) >= 0;
  }

  @Override
  public String toString() {
    return label();
  }
}
