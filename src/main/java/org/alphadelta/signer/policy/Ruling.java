package org.alphadelta.signer.policy;

import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.genesis.Attestation;

/** What the {@link SigningPolicy} requires before a request is signed. */
public sealed interface Ruling {
  /** The request is never signed. */
  record Never(Rejection reason) implements Ruling {}

  /** A handshake or an endpoint. Outsiders can cause these, so they have a queue of their own. */
  record Introduction() implements Ruling {}

  /** A transaction that can do no harm. */
  record Unattended() implements Ruling {}

  /** The successor of an idempotent transfer, which the approval of that transfer covers. */
  record Successor() implements Ruling {}

  /** A transaction or application that the operator must approve. */
  record Attended(Permission permission) implements Ruling {}

  /** A genesis attestation, of which a validator signs one per network and generation. */
  record Attest(Attestation attestation) implements Ruling {}

  /**
   * One of the two signatures of a rotation. It needs an approval, and the signer must hold the new
   * key.
   */
  record Rotation(ChainId chain, PublicKey from, PublicKey to) implements Ruling {}
}
