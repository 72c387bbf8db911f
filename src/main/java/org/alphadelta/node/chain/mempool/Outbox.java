package org.alphadelta.node.chain.mempool;

import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.Term;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.storage.chain.MempoolFile;

/**
 * The durable record of the transactions that the validator has signed on one chain. A transaction
 * is stored here before any client or peer learns of it, and the next term continues from these
 * records. So it neither forgets a payment, nor uses its sequence number again (ADR 169).
 *
 * <p>The file is on the term's disk, like the signing state. In a cluster, a write therefore goes
 * to the database, which refuses it if another machine has taken the seat. That makes the record
 * the fence for transactions.
 *
 * <p>A record ends when a block holds its transaction, or when the mempool drops it. The drop stays
 * in the file, so that the next term can report it too.
 *
 * <p>Every call blocks on the disk. A failure ends the term, and no later write succeeds. Not
 * thread-safe.
 */
final class Outbox implements AutoCloseable {

  /** Keeps the file small, because each takeover reads it. See {@link MempoolFile#MempoolFile}. */
  private static final int SLACK_RECORDS = 1_000;

  private final MempoolFile file;
  private final Consumer<Stop> failed;
  private final Supplier<List<TransactionFate>> localFates;

  /** The transactions that the file has a record of. */
  private final Set<Hash> ids = new LinkedHashSet<>();

  private boolean hasFailed;

  /**
   * Creates the outbox of a term that signs.
   *
   * @param localFates returns the mempool's pending and dropped local transactions, from which a
   *     file that has grown is rewritten
   */
  Outbox(
      Term term, ChainId chain, InstantSource clock, Supplier<List<TransactionFate>> localFates) {
    this.file =
        new MempoolFile(
            term.environment().disk(),
            term.environment().home().outbox(chain),
            clock,
            SLACK_RECORDS);
    this.failed = term.failed();
    this.localFates = localFates;
  }

  /** Returns what earlier terms have left pending or dropped, oldest first. Call it first. */
  List<TransactionFate> read() {
    try {
      List<TransactionFate> fates = file.readAndRepair(LogCode.STORAGE_MEMPOOL_DAMAGED::log);
      fates.forEach(fate -> ids.add(fate.id()));
      return fates;
    } catch (RuntimeException failure) {
      failTerm(failure);
      return List.of();
    }
  }

  /**
   * Stores a transaction that has just been signed.
   *
   * @return false if the write has failed. The transaction must then not be sent. The next term may
   *     still find it, because a database can commit a write whose confirmation is lost.
   */
  boolean tryStore(TransactionFate.Pending signed) {
    ids.add(signed.id());
    return tryWriteAndSync(() -> file.append(List.of(signed)));
  }

  /** Ends the records of the validator's transactions among these changes of the mempool. */
  void writeIncludedAndDropped(List<TransactionFate> changes) {
    List<TransactionFate> ended =
        changes.stream()
            .filter(fate -> !(fate instanceof TransactionFate.Pending) && ids.contains(fate.id()))
            .toList();
    if (!ended.isEmpty()) {
      tryWriteAndSync(file.needsCompaction() ? this::compact : () -> file.append(ended));
    }
  }

  private void compact() {
    List<TransactionFate> kept =
        localFates.get().stream().filter(fate -> ids.contains(fate.id())).toList();
    file.replace(kept);
    ids.clear();
    kept.forEach(fate -> ids.add(fate.id()));
  }

  private boolean tryWriteAndSync(Runnable change) {
    if (!hasFailed) {
      try {
        change.run();
        file.sync();
      } catch (RuntimeException failure) {
        failTerm(failure);
      }
    }
    return !hasFailed;
  }

  private void failTerm(RuntimeException failure) {
    hasFailed = true;
    failed.accept(Stop.of("outbox", failure));
  }

  @Override
  public void close() {
    file.close();
  }
}
