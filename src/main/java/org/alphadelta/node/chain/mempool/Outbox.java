package org.alphadelta.node.chain.mempool;

import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.storage.chain.MempoolFile;

/**
 * The durable record of the transactions that the validator has signed on one chain. A transaction
 * is stored here before any client or peer learns of it, and the next start continues from these
 * records. So it neither forgets a payment, nor uses its sequence number again
 * (docs/design.md#outbox).
 *
 * <p>A record ends when a block holds its transaction, or when the mempool drops it. The drop stays
 * in the file, so that the next run can report it too.
 *
 * <p>Every call blocks on the disk, and throws if that fails. Not thread-safe.
 */
final class Outbox implements AutoCloseable {

  /** Keeps the file small, because each start reads it. See {@link MempoolFile#MempoolFile}. */
  private static final int SLACK_RECORDS = 1_000;

  private final MempoolFile file;
  private final Supplier<List<TransactionFate>> localFates;

  /** The transactions that the file has a record of. */
  private final Set<Hash> ids = new LinkedHashSet<>();

  /**
   * Creates the outbox of a chain.
   *
   * @param localFates returns the mempool's pending and dropped local transactions, from which a
   *     file that has grown is rewritten
   */
  Outbox(
      NodeEnvironment node,
      ChainId chain,
      InstantSource clock,
      Supplier<List<TransactionFate>> localFates) {
    this.file = new MempoolFile(node.disk(), node.home().outbox(chain), clock, SLACK_RECORDS);
    this.localFates = localFates;
  }

  /** Returns what earlier runs have left pending or dropped, oldest first. Call it first. */
  List<TransactionFate> read() {
    List<TransactionFate> fates = file.readAndRepair(LogCode.STORAGE_MEMPOOL_DAMAGED::log);
    fates.forEach(fate -> ids.add(fate.id()));
    return fates;
  }

  /** Durably stores a transaction that has just been signed. */
  void store(TransactionFate.Pending signed) {
    ids.add(signed.id());
    file.append(List.of(signed));
    file.sync();
  }

  /** Ends the records of the validator's transactions among these changes of the mempool. */
  void writeIncludedAndDropped(List<TransactionFate> changes) {
    List<TransactionFate> ended =
        changes.stream()
            .filter(fate -> !(fate instanceof TransactionFate.Pending) && ids.contains(fate.id()))
            .toList();
    if (ended.isEmpty()) {
      return;
    }
    if (file.needsCompaction()) {
      compact();
    } else {
      file.append(ended);
    }
    file.sync();
  }

  private void compact() {
    List<TransactionFate> kept =
        localFates.get().stream().filter(fate -> ids.contains(fate.id())).toList();
    file.replace(kept);
    ids.clear();
    kept.forEach(fate -> ids.add(fate.id()));
  }

  @Override
  public void close() {
    file.close();
  }
}
