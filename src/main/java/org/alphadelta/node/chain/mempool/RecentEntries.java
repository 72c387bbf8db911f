package org.alphadelta.node.chain.mempool;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * The transactions that have entered the committee through this node so recently that gossip may
 * not have delivered them. A compact proposal carries them in full.
 */
public final class RecentEntries {
  /** The time that a member gets to verify gossip, in milliseconds. */
  static final long MARGIN_MILLIS = 30;

  private record Entry(List<SignedTransaction> transactions, long untilMillis) {}

  private final Deque<Entry> entries = new ArrayDeque<>();

  public void add(List<SignedTransaction> transactions, Duration gossipInterval, long nowMillis) {
    dropExpired(nowMillis);
    entries.add(new Entry(transactions, nowMillis + gossipInterval.toMillis() + MARGIN_MILLIS));
  }

  public Set<Hash> ids(long nowMillis) {
    dropExpired(nowMillis);
    Set<Hash> ids = new HashSet<>();
    entries.forEach(entry -> entry.transactions().forEach(signed -> ids.add(signed.id())));
    return ids;
  }

  private void dropExpired(long nowMillis) {
    while (!entries.isEmpty() && entries.getFirst().untilMillis() < nowMillis) {
      entries.removeFirst();
    }
  }
}
