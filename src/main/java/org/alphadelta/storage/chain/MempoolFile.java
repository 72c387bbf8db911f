package org.alphadelta.storage.chain;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Checksum;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;

/**
 * A log of transactions and of what became of them. A mempool has one for the transactions that
 * clients submitted to this node, from which it is restored after a restart. A validator has a
 * second one for the transactions that it has signed, and one more for the orders that it keeps.
 * Every call blocks on the disk. Not thread-safe.
 *
 * <p>A record is the length and the CRC-32C of its body (4 bytes each, big endian), and the body.
 * The body is a letter, the transaction id, and then:
 *
 * <ul>
 *   <li>for {@code p} (pending), the expiry in Unix milliseconds (8 bytes) and the transaction;
 *   <li>for {@code d} (dropped), the reason's code, a space and its message, in UTF-8;
 *   <li>for {@code s} (signed again), the id of the successor;
 *   <li>for {@code i} (included), nothing.
 * </ul>
 */
public final class MempoolFile implements AutoCloseable {
  private static final int HEADER = 2 * Integer.BYTES;
  private static final int CONTENT = 1 + Hash.LENGTH;
  private static final int MAX_BODY = CONTENT + Long.BYTES + BlockLimits.MAX_TRANSACTION_BYTES;

  private final Disk disk;
  private final Path path;
  private final InstantSource clock;
  private final int slack;
  private Optional<DiskFile> open = Optional.empty();
  private long size;
  private long records;
  private long compacted;
  private boolean unsynced;

  /**
   * Creates the log. The file is created with the first record.
   *
   * @param clock the wall clock, so that the time during which the node is down counts as waiting
   * @param slack the number of records, beyond twice the last compaction's, at which to compact
   *     again
   */
  public MempoolFile(Disk disk, Path path, InstantSource clock, int slack) {
    this.slack = slack;
    this.disk = disk;
    this.path = path;
    this.clock = clock;
  }

  /**
   * Returns the newest record of each pending or dropped transaction, oldest first. Call it before
   * {@link #append}. A torn or damaged record is cut off together with all later records.
   *
   * @param warning receives one line if that happens
   */
  public List<TransactionFate> readAndRepair(Consumer<String> warning) {
    if (!disk.exists(path)) {
      return List.of();
    }
    SequencedMap<Hash, TransactionFate> newest = new LinkedHashMap<>();
    long at = 0;
    boolean isWhole;
    try (DiskFile file = disk.open(path)) {
      for (Optional<Bytes> body = readRecordBody(file, at);
          body.isPresent();
          body = readRecordBody(file, at)) {
        decode(body.get()).ifPresent(fate -> addRecord(newest, fate));
        at += HEADER + body.get().length();
        records++;
      }
      isWhole = at == file.size();
      file.sync(); // the last process may have ended before its sync
    }
    List<TransactionFate> fates =
        newest.values().stream().filter(f -> !(f instanceof TransactionFate.Included)).toList();
    if (!isWhole) {
      warning.accept(
          path
              + " is torn or damaged at byte "
              + at
              + ". The transactions after that are lost; clients must send them again.");
      replace(fates);
    }
    return fates;
  }

  /**
   * A transaction that is stored again while it is pending keeps its place, because the later ones
   * of its sender can be restored only after it.
   */
  private static void addRecord(SequencedMap<Hash, TransactionFate> newest, TransactionFate fate) {
    if (fate instanceof TransactionFate.Pending
        && newest.get(fate.id()) instanceof TransactionFate.Pending) {
      newest.put(fate.id(), fate);
    } else {
      newest.putLast(fate.id(), fate);
    }
  }

  private static Optional<Bytes> readRecordBody(DiskFile file, long at) {
    ByteBuffer header = ByteBuffer.wrap(file.read(at, HEADER).toArray());
    int length = header.remaining() == HEADER ? header.getInt() : 0;
    if (length < CONTENT || length > MAX_BODY) {
      return Optional.empty();
    }
    Bytes body = file.read(at + HEADER, length);
    return body.length() == length && Checksum.of(body) == header.getInt()
        ? Optional.of(body)
        : Optional.empty();
  }

  /** Adds records. They survive the end of the process at once, and a power cut after a sync. */
  public void append(List<TransactionFate> fates) {
    if (open.isEmpty()) {
      if (!disk.exists(path)) {
        new AtomicFile(disk, path).replace();
      }
      open = Optional.of(disk.open(path));
      size = open.get().size();
    }
    Bytes content = encode(fates);
    open.get().write(size, content);
    size += content.length();
    records += fates.size();
    unsynced = true;
  }

  /** Makes the appended records durable. Does nothing if there are no new ones. */
  public void sync() {
    if (unsynced) {
      open.ifPresent(DiskFile::sync);
      unsynced = false;
    }
  }

  /** Returns whether the file has grown so much that it should be replaced. */
  public boolean needsCompaction() {
    return records > 2 * compacted + slack;
  }

  /** Replaces all records, atomically and durably. */
  public void replace(List<TransactionFate> fates) {
    close();
    new AtomicFile(disk, path).replace(encode(fates));
    records = fates.size();
    compacted = records;
  }

  @Override
  public void close() {
    open.ifPresent(DiskFile::close);
    open = Optional.empty();
  }

  private Bytes encode(List<TransactionFate> fates) {
    List<Bytes> parts = new ArrayList<>();
    for (TransactionFate fate : fates) {
      Bytes body = Bytes.join(encode(fate));
      ByteBuffer header = ByteBuffer.allocate(HEADER);
      parts.add(Bytes.of(header.putInt(body.length()).putInt(Checksum.of(body)).array()));
      parts.add(body);
    }
    return Bytes.join(parts);
  }

  private List<Bytes> encode(TransactionFate fate) {
    return switch (fate) {
      case TransactionFate.Pending(Hash id, SignedTransaction signed, long remainingMillis) -> {
        ByteBuffer expiry = ByteBuffer.allocate(Long.BYTES).putLong(nowMillis() + remainingMillis);
        yield List.of(Bytes.utf8("p"), id.bytes(), Bytes.of(expiry.array()), signed.canonical());
      }
      case TransactionFate.Dropped(Hash id, Rejection reason) ->
          List.of(Bytes.utf8("d"), id.bytes(), Bytes.utf8(reason.code() + " " + reason.message()));
      case TransactionFate.SignedAgain(Hash id, Hash successor) ->
          List.of(Bytes.utf8("s"), id.bytes(), successor.bytes());
      case TransactionFate.Included(Hash id) -> List.of(Bytes.utf8("i"), id.bytes());
    };
  }

  /** Returns empty for a record that this version cannot read. */
  private Optional<TransactionFate> decode(Bytes body) {
    Hash id = Hash.of(body.slice(1, CONTENT).toArray());
    Bytes content = body.slice(CONTENT, body.length());
    return switch (body.slice(0, 1).toArray()[0]) {
      case 'p' -> decodePending(id, content);
      case 'd' -> decodeDropped(id, content.utf8());
      case 's' ->
          content.length() == Hash.LENGTH
              ? Optional.of(new TransactionFate.SignedAgain(id, Hash.of(content.toArray())))
              : Optional.empty();
      case 'i' -> Optional.of(new TransactionFate.Included(id));
      default -> Optional.empty();
    };
  }

  private Optional<TransactionFate> decodePending(Hash id, Bytes content) {
    if (content.length() > Long.BYTES
        && SignedTransaction.CODEC.decode(content.slice(Long.BYTES, content.length()))
            instanceof Decoded.Ok<SignedTransaction> ok) {
      long remaining = ByteBuffer.wrap(content.toArray()).getLong() - nowMillis();
      return Optional.of(new TransactionFate.Pending(id, ok.value(), Math.max(0, remaining)));
    }
    return Optional.empty();
  }

  private static Optional<TransactionFate> decodeDropped(Hash id, String text) {
    String[] parts = text.split(" ", 2);
    return parts.length == 2
        ? Optional.of(new TransactionFate.Dropped(id, Rejection.of(parts[0], parts[1])))
        : Optional.empty();
  }

  private long nowMillis() {
    return clock.millis();
  }
}
