package org.alphadelta.consensus.signing;

import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;

/** The signing state's decision on a signing request. */
public sealed interface SigningVerdict {
  /**
   * The message is new. Sign it, store the new record durably, and only then release the signature.
   */
  record Fresh() implements SigningVerdict {}

  /** The same bytes were signed before. Reuse this signature. */
  record Repeat(Signature signature) implements SigningVerdict {}

  record Refused(Rejection reason) implements SigningVerdict {}
}
