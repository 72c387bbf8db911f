package org.alphadelta.node.chain.orders;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.storage.chain.MempoolFile;

/**
 * The open orders of a node, and what became of their attempts. Only {@link #findFate} is
 * thread-safe. The other methods may block on the disk, and throw if that fails.
 */
public final class OrderBook {
  /** The most open orders. A mempool has room for far fewer, but a pause has no mempool. */
  static final int MAX_OPEN = 10_000;

  /** The number of earlier attempts and unpaid orders that are remembered. */
  private static final int MAX_REMEMBERED = 10_000;

  /** See {@link MempoolFile#MempoolFile}. */
  private static final int SLACK_RECORDS = 1_000;

  private final MempoolFile file;
  private final long lifetimeMillis;
  private final SequencedMap<KeptOrder.Name, KeptOrder> open = new LinkedHashMap<>();
  private final SequencedSet<Hash> remembered = new LinkedHashSet<>();
  private final Map<Hash, TransactionFate> fates = new ConcurrentHashMap<>();

  /** Creates an empty book. It reads nothing yet. */
  public OrderBook(ChainEnvironment environment) {
    NodeEnvironment node = environment.node();
    this.file =
        new MempoolFile(node.disk(), node.home().orders(), environment.clock(), SLACK_RECORDS);
    this.lifetimeMillis = environment.settings().mempoolLifetime().toMillis();
  }

  /** Reads what earlier runs have left. Call it first. */
  void restore() {
    List<TransactionFate> torn = new ArrayList<>();
    for (TransactionFate fate : file.readAndRepair(LogCode.STORAGE_MEMPOOL_DAMAGED::log)) {
      if (fate instanceof TransactionFate.Pending pending) {
        KeptOrder order = new KeptOrder(pending.transaction());
        KeptOrder earlier = open.put(order.name(), order);
        index(toPending(order));
        if (earlier != null) {
          torn.add(new TransactionFate.SignedAgain(earlier.id(), order.id()));
        }
      } else {
        index(fate);
      }
    }
    // Otherwise the earlier attempt would reopen its order once the later one has ended.
    torn.forEach(this::write);
  }

  /** Returns the open orders, oldest first. */
  List<KeptOrder> listOpen() {
    return List.copyOf(open.values());
  }

  int countOpen() {
    return open.size();
  }

  Optional<KeptOrder> findOpen(KeptOrder.Name name) {
    return Optional.ofNullable(open.get(name));
  }

  /**
   * Returns the fate of an attempt, unless it is unknown or a block holds it. An attempt that was
   * signed again names the newest one.
   */
  public Optional<TransactionFate> findFate(Hash id) {
    Hash newest = id;
    // The bound only matters if the keeper changes the links meanwhile.
    for (int links = 0;
        links < MAX_REMEMBERED && fates.get(newest) instanceof TransactionFate.SignedAgain again;
        links++) {
      newest = again.successor();
    }
    return newest.equals(id)
        ? Optional.ofNullable(fates.get(id))
        : Optional.of(new TransactionFate.SignedAgain(id, newest));
  }

  /** Opens an order, or records its successor. */
  void put(KeptOrder order) {
    KeptOrder earlier = open.put(order.name(), order);
    if (earlier == null) {
      write(toPending(order));
    } else if (!earlier.equals(order)) {
      // In this order, a torn write leaves the order open.
      write(toPending(order), new TransactionFate.SignedAgain(earlier.id(), order.id()));
    }
  }

  /**
   * Ends an order whose nonce has a receipt. Any of the validator's machines may have signed it.
   */
  void closeByReceipt(KeptOrder order, Receipt receipt) {
    open.remove(order.name());
    var paid = new TransactionFate.Included(receipt.transaction());
    if (paid.id().equals(order.id())) {
      write(paid);
    } else if (receipt.matches(order.terms())) {
      write(paid, new TransactionFate.SignedAgain(order.id(), paid.id()));
    } else {
      write(new TransactionFate.Dropped(order.id(), LedgerRejections.nonceUsed(receipt)));
    }
  }

  void closeUnpaid(KeptOrder order, Rejection reason) {
    LogCode.CHAIN_ORDER_DROPPED.log(
        "giving up the order with transaction {} on {}: {}",
        order.id(),
        order.chain(),
        reason.code());
    open.remove(order.name());
    write(new TransactionFate.Dropped(order.id(), reason));
  }

  /** Makes all changes durable. */
  void sync() {
    file.sync();
  }

  void close() {
    file.close();
  }

  private TransactionFate toPending(KeptOrder order) {
    return new TransactionFate.Pending(order.id(), order.signed(), lifetimeMillis);
  }

  private void write(TransactionFate... changes) {
    List.of(changes).forEach(this::index);
    if (file.needsCompaction()) {
      file.replace(
          Stream.concat(
                  remembered.stream().map(fates::get), open.values().stream().map(this::toPending))
              .toList());
    } else {
      file.append(List.of(changes));
    }
  }

  private void index(TransactionFate fate) {
    remembered.remove(fate.id());
    if (fate instanceof TransactionFate.Included) {
      fates.remove(fate.id());
      return;
    }
    fates.put(fate.id(), fate);
    if (!(fate instanceof TransactionFate.Pending)) {
      remembered.add(fate.id());
    }
    if (remembered.size() > MAX_REMEMBERED) {
      fates.remove(remembered.removeFirst());
    }
  }
}
