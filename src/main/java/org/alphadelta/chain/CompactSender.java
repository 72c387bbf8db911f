package org.alphadelta.chain;

import java.security.SecureRandom;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.pool.CompactBlock;

/** Abbreviates this validator's proposed blocks where {@link CompactPolicy} says that it pays. */
public final class CompactSender {
  private final CompactPolicy policy = new CompactPolicy();
  private final SecureRandom random = new SecureRandom();
  private final MonotonicClock clock;
  private Set<Hash> recent = Set.of();

  public CompactSender(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Names the transactions to send in full; see {@link RecentEntries}. */
  public void attach(Set<Hash> ids) {
    recent = ids;
  }

  public void heightEnded() {
    recent = Set.of();
    policy.settle(clock.millis());
  }

  /** Returns the compact form of a block that is sent now, or empty to send it whole. */
  public Optional<CompactBlock> abbreviate(Block block, int members) {
    Predicate<SignedTransaction> attached = signed -> recent.contains(signed.id());
    long saved =
        block.transactions().stream()
            .filter(attached.negate())
            .mapToLong(SignedTransaction::size)
            .sum();
    if (!policy.compacts(saved, members, clock.millis())) {
      return Optional.empty();
    }
    byte[] salt = new byte[CompactBlock.SALT_BYTES];
    random.nextBytes(salt);
    return Optional.of(CompactBlock.of(block, Bytes.of(salt), attached));
  }
}
