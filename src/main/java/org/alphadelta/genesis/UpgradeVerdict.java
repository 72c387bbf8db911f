package org.alphadelta.genesis;

import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.GenesisPairId;

/** The result of verifying an upgrade certificate against a set of trusted governors. */
public sealed interface UpgradeVerdict {
  /**
   * The {@code source} chain pair approved the upgrade to {@code successor}. {@code pins} holds the
   * governors of the new generation.
   */
  record Verified(GenesisPairId source, GenesisPairId successor, Pins pins)
      implements UpgradeVerdict {}

  record Refused(Rejection rejection) implements UpgradeVerdict {}
}
