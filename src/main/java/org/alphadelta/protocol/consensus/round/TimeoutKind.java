package org.alphadelta.protocol.consensus.round;

import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * The kinds of consensus timer: Tendermint's propose, prevote and precommit timeouts, and others.
 * While a round is stalled, REPAIR makes the node resend its own messages and ask peers for theirs.
 * PAUSE ends the minimum block interval with which a height begins (consensus rule 30).
 */
public enum TimeoutKind implements Numbered {
  PROPOSE,
  PREVOTE,
  PRECOMMIT,
  REPAIR,
  PAUSE,
  /** Ends the wait for one holder of a block body. Its "round" numbers the missing block. */
  FETCH,
  /** Renews the quotas of validators whose height queries are waiting. Its round is 0. */
  QUOTA;

  public static final FieldType<TimeoutKind> TYPE =
      Numbered.type("timeout kind", TimeoutKind.class);
}
