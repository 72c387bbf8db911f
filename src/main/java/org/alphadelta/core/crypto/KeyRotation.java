package org.alphadelta.core.crypto;

import org.alphadelta.core.Signer;

/** Provides the key to which a validator rotates next. */
public interface KeyRotation {
  /**
   * Returns the validator's next key, after adding it to the node's {@link ValidatorKeys}. The key
   * is durable before this returns. Until the chain has named that key, every call returns the same
   * one. The call may block.
   *
   * @throws SignerRefused if there can be no next key until the operator acts
   * @throws SignerUnavailable if the remote signer is away
   */
  Signer prepareNextKey();
}
