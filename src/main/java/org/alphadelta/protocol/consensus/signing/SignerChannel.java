package org.alphadelta.protocol.consensus.signing;

import java.util.Optional;
import org.alphadelta.core.Signature;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * The connection of one chain to its signer, which handles the requests in order. No call waits for
 * a signer in another process. Every request may safely be repeated.
 */
public interface SignerChannel {

  /** The answer to a request. The signer may have signed even if it never arrives. */
  interface Reply<T> {
    /**
     * Returns the answer, or empty if it is still on its way.
     *
     * @throws SignerUnavailable if no answer will arrive
     * @throws SignerRefused if the signer has refused
     */
    Optional<T> poll();
  }

  /**
   * Asks for the signing state. This must come first, and again after every exception.
   *
   * @param seen a signed message of this validator that the signer may not know
   * @throws SignerUnavailable if the request was not sent
   */
  Reply<SignRecord> requestSigningState(Optional<OwnMessage> seen);

  /**
   * Asks how far the validator has signed. This does not count as a request for the signing state.
   *
   * @throws SignerUnavailable if the request was not sent
   */
  Reply<Position> requestWatermark();

  /**
   * Asks for a signature. The block before the request's height must be stored.
   *
   * @throws SignerUnavailable if the request was not sent
   */
  Reply<Signature> requestSignature(SignRequest request);

  /**
   * Returns whether only this node can have asked for the signatures, and its own code made them.
   */
  default boolean vouchesForSignatures() {
    return false;
  }

  /**
   * Shows the signer, now or when it is back, the block with which the validator left the chain.
   */
  void reportChainLeft();
}
