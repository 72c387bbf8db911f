package org.alphadelta.node.voting;

import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.protocol.ledger.transaction.Payload;

/**
 * Remembers the height at which this validator last sent each governance transaction, so that the
 * transaction can be resent if no block includes it. The number of remembered transactions is
 * limited. A forgotten transaction may be resent too early, which is safe because the chain rejects
 * duplicates.
 */
final class SentTransactions {
  /** The maximum number of remembered transactions. */
  static final int MAX = 1_024;

  /** A transaction that is not in the chain after this many blocks is sent again. */
  static final long RESEND_BLOCKS = 4;

  private final BoundedMap<Payload, Long> heights = new BoundedMap<>(MAX);

  void recordSent(Payload payload, long height) {
    heights.put(payload, height);
  }

  boolean isSendDue(Payload payload, long height) {
    return heights.get(payload).filter(last -> height - last < RESEND_BLOCKS).isEmpty();
  }
}
