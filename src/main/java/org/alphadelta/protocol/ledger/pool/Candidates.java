package org.alphadelta.protocol.ledger.pool;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Chooses the transactions of one block in three passes. The bounds that follow from them are in
 * docs/reference/rest.md.
 *
 * <ol>
 *   <li>Senders with governance transactions get up to half of the block, round-robin.
 *   <li>The oldest transactions get the next half. Nothing that arrives later can delay them.
 *   <li>All senders share the rest, round-robin, so a long queue does not delay a short one.
 * </ol>
 *
 * <p>One large proposal may exceed the first half. The second pass still fills two fifths of the
 * smallest block.
 */
final class Candidates {
  /** The transactions of one sender that are not chosen yet. */
  private static final class Cursor {
    final Iterator<PooledTransaction> later;
    PooledTransaction first;
    int governing;
    boolean ended;

    Cursor(SenderQueue queue) {
      later = queue.waiting().iterator();
      first = later.next();
      governing = queue.governanceCount();
    }
  }

  private final List<PooledTransaction> chosen = new ArrayList<>();
  private final List<Cursor> senders;
  private final Predicate<PooledTransaction> applies;
  private int bytes;

  private Candidates(Collection<SenderQueue> queues, Predicate<PooledTransaction> applies) {
    this.senders = queues.stream().map(Cursor::new).toList();
    this.applies = applies;
  }

  /**
   * Returns the transactions in the order in which to execute them.
   *
   * @param queues no queue is empty, and the sender that has waited longest for a block is first
   * @param applies false for a transaction to leave out, with the later ones of its sender
   */
  static List<SignedTransaction> choose(
      Collection<SenderQueue> queues, int blockBytes, Predicate<PooledTransaction> applies) {
    Candidates block = new Candidates(queues, applies);
    block.chooseRoundRobin(
        sender -> sender.governing > 0, blockBytes / 2, BlockLimits.MAX_TRANSACTIONS / 2);
    // A vote may depend on a proposal that arrived before it.
    block.chosen.sort(Comparator.comparingLong(PooledTransaction::arrival));
    block.chooseOldestFirst(Math.min(blockBytes, block.bytes + blockBytes / 2));
    block.chooseRoundRobin(sender -> true, blockBytes, BlockLimits.MAX_TRANSACTIONS);
    return block.chosen.stream().map(PooledTransaction::signed).toList();
  }

  private void chooseRoundRobin(Predicate<Cursor> takesPart, int maxBytes, int maxTransactions) {
    Deque<Cursor> turns = new ArrayDeque<>(senders);
    while (!turns.isEmpty() && chosen.size() < maxTransactions) {
      Cursor sender = turns.removeFirst();
      if (!sender.ended && takesPart.test(sender) && fits(sender, maxBytes) && takeNextOf(sender)) {
        turns.addLast(sender);
      }
    }
  }

  private void chooseOldestFirst(int maxBytes) {
    PriorityQueue<Cursor> oldest =
        new PriorityQueue<>(Comparator.comparingLong(sender -> sender.first.arrival()));
    senders.stream().filter(sender -> !sender.ended).forEach(oldest::add);
    while (!oldest.isEmpty() && chosen.size() < BlockLimits.MAX_TRANSACTIONS) {
      Cursor sender = oldest.remove();
      if (fits(sender, maxBytes)) {
        if (takeNextOf(sender)) {
          oldest.add(sender);
        }
      } else if (!sender.first.isGovernance()) {
        return;
      }
    }
  }

  /** Every transaction fits into an empty block. */
  private boolean fits(Cursor sender, int maxBytes) {
    return chosen.isEmpty() || bytes + sender.first.size() <= maxBytes;
  }

  /** Takes a sender's first transaction, and returns whether another one can follow. */
  private boolean takeNextOf(Cursor sender) {
    boolean taken = applies.test(sender.first);
    if (taken) {
      chosen.add(sender.first);
      bytes += sender.first.size();
      sender.governing -= sender.first.isGovernance() ? 1 : 0;
    }
    sender.ended = !taken || !sender.later.hasNext();
    if (!sender.ended) {
      sender.first = sender.later.next();
    }
    return !sender.ended;
  }
}
