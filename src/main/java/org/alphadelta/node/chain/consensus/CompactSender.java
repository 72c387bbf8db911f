package org.alphadelta.node.chain.consensus;

import java.security.SecureRandom;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.node.chain.mempool.RecentEntries;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Abbreviates this validator's proposed blocks, in a committee of any size
 * (docs/design.md#compact-proposals).
 */
public final class CompactSender {
  /**
   * A block is sent whole unless short ids save this many bytes for all receivers together, because
   * a receiver that lacks a transaction pays a round trip.
   */
  private static final int MIN_SAVED_BYTES = 16 * 1024;

  private final SecureRandom random = new SecureRandom();
  private Set<Hash> recent = Set.of();

  /** Names the transactions to send in full; see {@link RecentEntries}. */
  public void setAttachedTransactions(Set<Hash> ids) {
    recent = ids;
  }

  public void onHeightEnded() {
    recent = Set.of();
  }

  /** Returns the compact form of a block that is sent now, or empty to send it whole. */
  public Optional<CompactBlock> compactIfWorthwhile(Block block, int members) {
    Predicate<SignedTransaction> attached = signed -> recent.contains(signed.id());
    long saved =
        block.transactions().stream()
            .filter(attached.negate())
            .mapToLong(SignedTransaction::size)
            .sum();
    if (saved * (members - 1) < MIN_SAVED_BYTES) {
      return Optional.empty();
    }
    byte[] salt = new byte[CompactBlock.SALT_BYTES];
    random.nextBytes(salt);
    return Optional.of(CompactBlock.of(block, Bytes.of(salt), attached));
  }
}
