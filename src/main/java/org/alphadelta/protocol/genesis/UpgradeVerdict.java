package org.alphadelta.protocol.genesis;

import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.GenesisPairId;

/** The result of verifying an upgrade certificate against a set of trusted governors. */
public sealed interface UpgradeVerdict {
  /**
   * The certificate is valid: the {@code source} chains approved the upgrade that creates the
   * {@code successor} chains. {@code pins} holds the governors of the new chains.
   */
  record Verified(GenesisPairId source, GenesisPairId successor, Pins pins)
      implements UpgradeVerdict {}

  record Refused(Rejection rejection) implements UpgradeVerdict {}
}
