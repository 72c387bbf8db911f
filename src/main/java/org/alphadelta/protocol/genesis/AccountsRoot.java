package org.alphadelta.protocol.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;

/**
 * Stands for a genesis's accounts when they are too many to list in its parameter file. It holds
 * their count and the root hash of their {@link org.alphadelta.protocol.ledger.tree.StateTree}.
 * Nodes download the accounts in chunks and verify each chunk against that root.
 *
 * @param count the number of accounts, without receipts
 * @param restart present if this is the accounts tree of a network that has lost its quorum. Only
 *     then may it have sequence numbers and receipts.
 */
public record AccountsRoot(
    @Field(1) Hash root, @Field(2) long count, @Field(3) Optional<Restart> restart)
    implements Canonical {

  public AccountsRoot {
    checkArgument(count >= 1, "found %s accounts, expected at least one", count);
  }

  public AccountsRoot(Hash root, long count) {
    this(root, count, Optional.empty());
  }

  /**
   * The last certified block of the old chain (docs/design.md#relaunch). It gives each restart its
   * own genesis hash.
   *
   * @param receipts the number of receipts in the tree
   */
  public record Restart(@Field(1) ChainId chain, @Field(2) BlockId block, @Field(3) long receipts)
      implements Canonical {

    public Restart {
      checkArgument(receipts >= 0, "found %s receipts", receipts);
    }
  }

  public long receipts() {
    return restart.map(Restart::receipts).orElse(0L);
  }

  @Override
  public String toString() {
    return count + " accounts with root " + root.brief();
  }
}
