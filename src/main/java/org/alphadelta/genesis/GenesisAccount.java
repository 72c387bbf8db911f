package org.alphadelta.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/** The initial balance of an account, in credits. */
public record GenesisAccount(PublicKey owner, long balance) implements Canonical {
  public static final Codec<GenesisAccount> CODEC =
      Codec.of(
          "genesis account",
          Codec.SMALL_BYTES,
          Field.of(1, "owner", FieldType.PUBLIC_KEY, GenesisAccount::owner),
          Field.of(2, "balance", FieldType.UINT64, GenesisAccount::balance),
          GenesisAccount::new);

  public GenesisAccount {
    checkArgument(balance >= 0, "a balance must not be negative, found %s", balance);
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
