package org.alphadelta.core;

import java.util.List;
import java.util.Optional;

/**
 * A {@link Signer} whose key is at a signer, remote or built in, which has a durable signing state
 * of its own. {@link #sign} blocks until the signer answers, and may throw {@link
 * SignerUnavailable} or {@link SignerRefused}. Actors use {@link #request} instead.
 */
public interface RemoteSigner extends Signer {
  /** Returns whether a request could be sent now. */
  boolean isConnected();

  /** Returns the date that the signer has reported for its last recovery, or 0. */
  default long lastRecoveryTimeMillis() {
    return 0;
  }

  /** Returns the signer's sentence for each recent request that its operator must approve. */
  List<String> describeRequestsAwaitingApproval();

  /** Returns what is wrong with etcd or with one of several signers, by the codes of conditions. */
  default List<Rejection> problems() {
    return List.of();
  }

  /** Returns the parts other than machines of which the validator has only one. */
  default List<String> singlePointsOfFailure() {
    return List.of();
  }

  /**
   * Sends a request without waiting for the answer.
   *
   * @param context shows the signer what the message means; empty if it needs no explanation
   * @throws SignerUnavailable if the request was not sent
   */
  Request request(Bytes message, Optional<Bytes> context);

  /** A request that was sent. The signer may have signed even if no answer ever arrives. */
  interface Request {
    /**
     * Returns the verified signature, or empty if it is still on its way. All calls together block
     * for a few milliseconds at most.
     *
     * @throws SignerUnavailable if no answer will arrive; the request may be sent again
     * @throws SignerRefused if the signer has refused
     */
    Optional<Signature> poll();
  }
}
