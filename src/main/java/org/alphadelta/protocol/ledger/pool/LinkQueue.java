package org.alphadelta.protocol.ledger.pool;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.alphadelta.protocol.ledger.pool.RoundRobin.Turn;
import org.alphadelta.protocol.ledger.pool.TransactionTracker.Entry;
import org.alphadelta.protocol.ledger.pool.TransactionTracker.Repeat;
import org.alphadelta.protocol.ledger.pool.TransactionTracker.Sender;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * The transactions that wait to be sent to one peer. They take turns by the share of their sender's
 * first pending transaction, which keeps a sender's transactions in order.
 *
 * <p>A pending transaction is here at most twice: as a new one, and in a repeat. All links refer to
 * the same objects, so a peer that takes nothing costs little memory. Not thread-safe.
 */
public final class LinkQueue {
  /** A transaction, the end of a sender's repeat, or a frame that a sentry passes on. */
  sealed interface Item permits Entry, Sender, WaitingFrame {
    /** Returns whether there is nothing left to send, for good. */
    boolean isGone();
  }

  private final RoundRobin<Item> items = new RoundRobin<>();

  /** The senders whose repeat has not been sent to its end. */
  private final Set<Sender> repeating = Collections.newSetFromMap(new IdentityHashMap<>(2));

  /** Returns the number of items, which is about that of the transactions. */
  public int size() {
    return items.size();
  }

  public void addNew(Entry entry) {
    items.add(entry.sender().share(), entry);
  }

  /** Queues all transactions of a sender, unless an earlier repeat of them still waits here. */
  public void addRepeat(Repeat repeat) {
    if (repeating.add(repeat.sender())) {
      Share share = repeat.sender().share();
      repeat.entries().forEach(entry -> items.add(share, entry));
      items.add(share, repeat.sender());
    }
  }

  public void addPiped(WaitingFrame frame) {
    items.add(frame.source().share(), frame);
  }

  /**
   * Removes the transactions for one frame. The first may exceed {@code maxBytes}. The result is
   * empty only if the queue now is.
   */
  public List<SignedTransaction> take(int maxTransactions, int maxBytes) {
    Frame frame = new Frame(maxTransactions, maxBytes);
    items.serve(
        item ->
            switch (item) {
              case WaitingFrame piped -> piped.offerNext(frame::tryAdd);
              case Entry entry ->
                  entry.isGone() || frame.tryAdd(entry.signed()) ? Turn.FINISHED : Turn.BLOCKED;
              case Sender sender -> {
                repeating.remove(sender);
                yield Turn.FINISHED;
              }
            });
    return frame.transactions;
  }

  /** Forgets the transactions that have left the mempool. */
  public void removeGone() {
    items.removeIf(Item::isGone);
    repeating.removeIf(Sender::isGone);
  }

  /** Ends the frames of other peers, because this link has closed. */
  public void abandonPiped() {
    for (Item item : items.items()) {
      if (item instanceof WaitingFrame piped) {
        piped.abandon();
      }
    }
  }

  private static final class Frame {
    final List<SignedTransaction> transactions = new ArrayList<>();
    private int free;
    private int freeBytes;

    Frame(int maxTransactions, int maxBytes) {
      free = maxTransactions;
      freeBytes = maxBytes;
    }

    boolean tryAdd(SignedTransaction signed) {
      if (!transactions.isEmpty() && (free == 0 || signed.size() > freeBytes)) {
        return false;
      }
      free--;
      freeBytes -= signed.size();
      return transactions.add(signed);
    }
  }
}
