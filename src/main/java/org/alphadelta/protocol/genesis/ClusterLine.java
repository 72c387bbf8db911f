package org.alphadelta.protocol.genesis;

import java.util.List;
import org.alphadelta.core.chain.GenesisPairId;

/**
 * Says where a clustered validator's holders have taken it, as far as this machine has read the
 * database. No method blocks.
 */
public interface ClusterLine {
  /** Returns whether the validator has accepted a pair, or has completed an upgrade to it. */
  boolean hasMovedTo(GenesisPairId pair);

  /** Returns whether the governors have given the validator's place to somebody else's key. */
  boolean isReplaced();

  /** Returns the certificates that the holders have stored, unverified. */
  List<UpgradeCertificate> certificates();
}
