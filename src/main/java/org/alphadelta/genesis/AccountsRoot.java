package org.alphadelta.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * Stands for a genesis's accounts when they are too many to list in its parameter file. It holds
 * their count and the root hash of their {@link org.alphadelta.ledger.tree.StateTree}. Nodes
 * download the accounts in chunks and verify each chunk against that root.
 */
public record AccountsRoot(@Field(1) Hash root, @Field(2) long count) implements Canonical {
  public static final Codec<AccountsRoot> CODEC =
      Codec.of(AccountsRoot.class, "accounts root", Codec.SMALL_BYTES);

  public AccountsRoot {
    checkArgument(count >= 1, "found %s accounts, expected at least one", count);
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }

  @Override
  public String toString() {
    return count + " accounts with root " + root.brief();
  }
}
