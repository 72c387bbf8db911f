package org.alphadelta.ledger;

import static com.google.common.base.Preconditions.checkArgument;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * An account's balance in credits, and the sequence number that its next transaction must carry.
 */
public record Account(long balance, long nextSequence) implements Canonical {
  public static final Codec<Account> CODEC =
      Codec.of(
          "account",
          Codec.SMALL_BYTES,
          Field.of(1, "balance", FieldType.UINT64, Account::balance),
          Field.of(2, "next_sequence", FieldType.UINT64, Account::nextSequence),
          Account::new);

  public static final Account EMPTY = new Account(0, 0);

  public Account {
    checkArgument(
        balance >= 0 && nextSequence >= 0,
        "an account's balance and sequence number must not be negative, found %s, %s",
        balance,
        nextSequence);
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
