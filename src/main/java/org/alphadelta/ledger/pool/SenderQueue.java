package org.alphadelta.ledger.pool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.ledger.Account;

/**
 * The pending transactions of one sender. Their sequence numbers are consecutive, starting at the
 * account's next number, and the account's balance covers them all.
 */
final class SenderQueue {
  private final TreeMap<Long, PooledTransaction> waiting = new TreeMap<>();
  private long reserved;
  private int governing;

  int size() {
    return waiting.size();
  }

  /** Returns the number of pending governance transactions. */
  int governing() {
    return governing;
  }

  Collection<PooledTransaction> waiting() {
    return Collections.unmodifiableCollection(waiting.values());
  }

  Optional<PooledTransaction> at(long sequence) {
    return Optional.ofNullable(waiting.get(sequence));
  }

  Optional<PooledTransaction> last() {
    return Optional.ofNullable(waiting.lastEntry()).map(Map.Entry::getValue);
  }

  /**
   * Returns the transfers up to a sequence number that are charged to peers, in order. None of them
   * precedes a client's transfer.
   */
  List<PooledTransaction> ofPeersUpTo(long sequence) {
    List<PooledTransaction> found = new ArrayList<>();
    for (PooledTransaction one : waiting.headMap(sequence, true).descendingMap().values()) {
      if (!one.governs()) {
        if (one.source().isClient()) {
          break;
        }
        found.add(one);
      }
    }
    return found.reversed();
  }

  /** Returns the account as it will be after all pending transactions. */
  Account after(Account account) {
    return waiting.isEmpty()
        ? account
        : new Account(account.balance() - reserved, waiting.lastKey() + 1);
  }

  void add(PooledTransaction last) {
    waiting.put(last.sequence(), last);
    reserved += last.cost();
    governing += last.governs() ? 1 : 0;
  }

  /** Replaces a transfer with the same transfer at another cost or from another source. */
  void replace(PooledTransaction old, PooledTransaction priced) {
    waiting.put(old.sequence(), priced);
    reserved += priced.cost() - old.cost();
  }

  /**
   * Updates this sender's queue after a new block. Removes and returns the transactions whose
   * sequence numbers are now used, and those that the account's balance no longer covers.
   */
  List<PooledTransaction> settle(Account account) {
    List<PooledTransaction> removed = remove(waiting.headMap(account.nextSequence()));
    while (reserved > account.balance()) {
      removed.addAll(cut(waiting.lastKey()));
    }
    return removed;
  }

  /** Removes and returns a transaction and all later ones, which would be invalid without it. */
  List<PooledTransaction> cut(long sequence) {
    return remove(waiting.tailMap(sequence));
  }

  private List<PooledTransaction> remove(SortedMap<Long, PooledTransaction> part) {
    List<PooledTransaction> removed = new ArrayList<>(part.values());
    part.clear();
    for (PooledTransaction gone : removed) {
      reserved -= gone.cost();
      governing -= gone.governs() ? 1 : 0;
    }
    return removed;
  }
}
