package org.alphadelta.protocol.consensus.signing;

import java.io.IOException;
import java.util.Optional;

/**
 * Durable storage for the signing state of one validator on one chain: the record of its last
 * signature, which prevents double signing. The record is stored outside the chain directories and
 * is never deleted.
 *
 * <p>Calls may block on the disk and must not be concurrent. After any {@link IOException} the
 * engine stops signing (consensus rule 20).
 */
public interface SignState {
  /**
   * Returns the stored record of the last signature, or empty if there is none. If the node has
   * already run this chain, empty means that the disk was lost or restored from a backup.
   */
  Optional<SignRecord> load() throws IOException;

  /**
   * Replaces the record atomically and durably. A crash during the call leaves either the old or
   * the new record.
   */
  void store(SignRecord record) throws IOException;

  /** Releases any open file. */
  default void close() {}
}
