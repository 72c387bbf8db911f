package org.alphadelta.protocol.ledger.state;

import static com.google.common.base.Preconditions.checkArgument;

import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * An account's balance in credits, and the sequence number that its next transaction must carry.
 */
public record Account(@Field(1) long balance, @Field(2) long nextSequence) implements Canonical {
  public static final Codec<Account> CODEC = Codec.of(Account.class);

  public static final Account EMPTY = new Account(0, 0);

  public Account {
    checkArgument(
        balance >= 0 && nextSequence >= 0,
        "an account's balance and sequence number must not be negative, found %s, %s",
        balance,
        nextSequence);
  }
}
