package org.alphadelta.core;

import java.util.List;

/**
 * A {@link Signer} whose key is at a signer, remote or built in, which has a durable signing state
 * of its own. {@link #sign} blocks until the signer answers, and may throw {@link
 * SignerUnavailable} or {@link SignerRefused}. Actors use {@link #request} instead.
 */
public interface RemoteSigner extends Signer {
  /**
   * What is known of a signer without asking it.
   *
   * @param isConnected whether a request could be sent now
   * @param recoveredMillis the date that it has reported for its last recovery, or 0
   * @param awaitingApproval its sentence for each recent request that its operator must approve
   * @param problems what is wrong with etcd or with one of several signers, by the codes of
   *     conditions
   * @param singlePointsOfFailure the parts other than machines of which the validator has only one
   */
  record Status(
      boolean isConnected,
      long recoveredMillis,
      List<String> awaitingApproval,
      List<Rejection> problems,
      List<String> singlePointsOfFailure) {}

  Status status();

  /**
   * Returns whether the signer serves no other node, so that this one has seen all it has signed.
   */
  default boolean isExclusive() {
    return false;
  }
}
