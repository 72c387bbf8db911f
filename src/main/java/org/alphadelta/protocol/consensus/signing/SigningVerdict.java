package org.alphadelta.protocol.consensus.signing;

import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;

/** The double-signing protection's decision on a request to sign a vote or proposal. */
public sealed interface SigningVerdict {
  /**
   * The message is later than anything signed before. The caller must sign it, durably record the
   * signature, and only then send the message.
   */
  record Fresh() implements SigningVerdict {}

  /** Exactly this message was signed before. The caller must reuse the stored signature. */
  record Repeat(Signature signature) implements SigningVerdict {}

  record Refused(Rejection reason) implements SigningVerdict {}
}
