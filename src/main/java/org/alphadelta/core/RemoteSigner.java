package org.alphadelta.core;

import java.util.List;

/**
 * A {@link Signer} whose key is at a signer, remote or built in, which has a durable signing state
 * of its own. {@link #sign} blocks until the signer answers, and may throw {@link
 * SignerUnavailable} or {@link SignerRefused}. Actors use {@link #request} instead.
 */
public interface RemoteSigner extends Signer {
  /** Returns whether a request could be sent now. */
  boolean isConnected();

  /**
   * Returns whether the signer serves no other node, so that this one has seen all it has signed.
   */
  default boolean isExclusive() {
    return false;
  }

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
}
