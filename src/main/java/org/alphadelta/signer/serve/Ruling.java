package org.alphadelta.signer.serve;

import org.alphadelta.core.Rejection;
import org.alphadelta.genesis.Attestation;

/** What the {@link SigningPolicy} requires before a request is signed. */
sealed interface Ruling {
  /** The request is never signed. */
  record Never(Rejection reason) implements Ruling {}

  /** A handshake or an endpoint. Outsiders can cause these, so they have a queue of their own. */
  record Introduction() implements Ruling {}

  /** A transaction that can do no harm. */
  record Unattended() implements Ruling {}

  /** A transaction or application that the operator must approve. */
  record Attended(Permission permission) implements Ruling {}

  /** A genesis attestation. The operator must approve it, and its slot must hold no other. */
  record Attest(Permission permission, Attestation attestation) implements Ruling {}
}
