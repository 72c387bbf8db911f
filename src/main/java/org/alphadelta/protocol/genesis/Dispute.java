package org.alphadelta.protocol.genesis;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.ledger.proof.History;

/** Two verified histories of which only one can be true. Only a newer pin file can decide. */
public record Dispute(History one, History other) implements Rejection {
  public static final String CODE = "histories-differ";

  @Override
  public String code() {
    return CODE;
  }

  @Override
  public String found() {
    ChainId chain = one.chain();
    return lenientFormat(
        "two histories of %s g%s %s are validly signed, one with %s and one with %s",
        chain.network(),
        chain.generation(),
        chain.kind(),
        one.describeDifferenceFrom(other),
        other.describeDifferenceFrom(one));
  }
}
