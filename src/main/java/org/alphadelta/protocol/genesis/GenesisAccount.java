package org.alphadelta.protocol.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import org.alphadelta.core.PublicKey;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;

/** The initial balance of an account, in credits. */
public record GenesisAccount(@Field(1) PublicKey owner, @Field(2) long balance)
    implements Canonical {

  public GenesisAccount {
    checkArgument(balance >= 0, "a balance must not be negative, found %s", balance);
  }
}
