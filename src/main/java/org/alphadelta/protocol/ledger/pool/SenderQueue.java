package org.alphadelta.protocol.ledger.pool;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.alphadelta.protocol.ledger.state.Account;

/**
 * The pending transactions of one sender. Their sequence numbers are consecutive, starting at the
 * account's next number, and the account's balance covers them all.
 */
final class SenderQueue {
  private final ArrayList<PooledTransaction> waiting = new ArrayList<>(0);
  private int peak;
  private long reserved;
  private int governing;

  int size() {
    return waiting.size();
  }

  /** Returns the number of pending governance transactions. */
  int governanceCount() {
    return governing;
  }

  List<PooledTransaction> waiting() {
    return Collections.unmodifiableList(waiting);
  }

  Optional<PooledTransaction> at(long sequence) {
    int index = countBelow(sequence);
    return index < size() && waiting.get(index).sequence() == sequence
        ? Optional.of(waiting.get(index))
        : Optional.empty();
  }

  private int countBelow(long sequence) {
    return waiting.isEmpty() ? 0 : Math.clamp(sequence - waiting.getFirst().sequence(), 0, size());
  }

  Optional<PooledTransaction> last() {
    return waiting.isEmpty() ? Optional.empty() : Optional.of(waiting.getLast());
  }

  /** Returns the account as it will be after all pending transactions. */
  Account accountAfterPending(Account account) {
    return waiting.isEmpty()
        ? account
        : new Account(account.balance() - reserved, waiting.getLast().sequence() + 1);
  }

  void add(PooledTransaction last) {
    waiting.add(last);
    peak = Math.max(peak, size());
    reserved += last.cost();
    governing += last.isGovernance() ? 1 : 0;
  }

  /** Replaces a transfer with the same transfer at another cost. */
  void replace(PooledTransaction old, PooledTransaction priced) {
    waiting.set(countBelow(old.sequence()), priced);
    reserved += priced.cost() - old.cost();
  }

  /**
   * Updates this sender's queue after a new block. Removes and returns the transactions whose
   * sequence numbers are now used, and those that the account's balance no longer covers.
   */
  List<PooledTransaction> removeUsedAndUnfunded(Account account) {
    List<PooledTransaction> removed = remove(0, countBelow(account.nextSequence()));
    while (reserved > account.balance()) {
      removed.addAll(remove(size() - 1, size()));
    }
    return removed;
  }

  /** Removes and returns a transaction and all later ones, which would be invalid without it. */
  List<PooledTransaction> removeFrom(long sequence) {
    return remove(countBelow(sequence), size());
  }

  private List<PooledTransaction> remove(int from, int to) {
    List<PooledTransaction> part = waiting.subList(from, to);
    List<PooledTransaction> removed = new ArrayList<>(part);
    part.clear();
    if (size() < peak / 2) {
      // Many senders with one transfer must not each keep room for a thousand.
      waiting.trimToSize();
      peak = size();
    }
    for (PooledTransaction gone : removed) {
      reserved -= gone.cost();
      governing -= gone.isGovernance() ? 1 : 0;
    }
    return removed;
  }
}
