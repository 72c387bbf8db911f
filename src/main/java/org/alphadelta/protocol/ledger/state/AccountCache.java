package org.alphadelta.protocol.ledger.state;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.PublicKey;
import org.jspecify.annotations.Nullable;

/**
 * The recently read or changed accounts of one {@link ChainState}. The accounts of a transfer are
 * read about ten times between its arrival in the mempool and its block.
 *
 * <p>A state never changes, so an entry never becomes wrong. The next state starts with a copy of
 * the slots, into which its changes are written. Rival blocks therefore never see each other's
 * accounts. The cache is thread-safe without locks: entries are immutable, and a thread that does
 * not see another thread's entry only reads the tree again.
 */
final class AccountCache {
  /** The number of slots, a power of two. An entry takes 64 bytes. */
  static final int SLOTS = 8_192;

  /** Caches nothing. It is for states that are in memory, or that answer a single query. */
  static final AccountCache NONE = new AccountCache(new Entry[0]);

  /**
   * An account, or the fact that a key has none. It refers to no other object, because the garbage
   * collector would copy five more for each slot.
   */
  private record Entry(
      long key0, long key1, long key2, long key3, boolean exists, long balance, long nextSequence) {
    static Entry of(PublicKey owner, Optional<Account> account) {
      Account values = account.orElse(Account.EMPTY);
      return new Entry(
          word(owner, 0),
          word(owner, 1),
          word(owner, 2),
          word(owner, 3),
          account.isPresent(),
          values.balance(),
          values.nextSequence());
    }

    boolean isOf(PublicKey owner) {
      return key0 == word(owner, 0)
          && key1 == word(owner, 1)
          && key2 == word(owner, 2)
          && key3 == word(owner, 3);
    }

    Optional<Account> account() {
      return exists ? Optional.of(new Account(balance, nextSequence)) : Optional.empty();
    }

    private static long word(PublicKey owner, int index) {
      return owner.bytes().longAt(index * Long.BYTES);
    }
  }

  private final @Nullable Entry[] slots;

  private AccountCache(@Nullable Entry[] slots) {
    this.slots = slots;
  }

  /** Returns this cache, or a new and empty cache in place of {@link #NONE}. */
  AccountCache orNewIfDisabled() {
    return slots.length == 0 ? new AccountCache(new Entry[SLOTS]) : this;
  }

  /** Returns the cached account of a key, or else reads it from {@code tree} and caches it. */
  Optional<Account> get(PublicKey owner, Function<PublicKey, Optional<Account>> tree) {
    if (slots.length == 0) {
      return tree.apply(owner);
    }
    int slot = slot(owner);
    Entry entry = slots[slot];
    if (entry == null || !entry.isOf(owner)) {
      entry = Entry.of(owner, tree.apply(owner));
      slots[slot] = entry;
    }
    return entry.account();
  }

  /** Returns the cache of the state that differs from this cache's state in these accounts. */
  AccountCache with(Map<PublicKey, Account> changed) {
    if (slots.length == 0 || changed.isEmpty()) {
      return this;
    }
    @Nullable Entry[] next = slots.clone();
    changed.forEach((owner, account) -> next[slot(owner)] = Entry.of(owner, Optional.of(account)));
    return new AccountCache(next);
  }

  private static int slot(PublicKey owner) {
    return owner.bytes().hashCode() & SLOTS - 1;
  }
}
