package org.alphadelta.storage.chain;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.segments.SegmentRecord;
import org.alphadelta.storage.chain.segments.Segments;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Finds the parts of a stored block. They are in the {@link Segments}, unless {@link BlockPruning}
 * has passed them: then LevelDB has whatever is kept.
 *
 * <p>Any thread may read. An empty result means that the part is pruned or was never stored.
 *
 * @param database reads the value of a key
 * @param found receives the damage of a segment before it is thrown
 */
record BlockReader(
    Function<byte[], Optional<byte[]>> database,
    Segments segments,
    BlockRecords records,
    Consumer<StoreDamage> found) {

  Optional<Bytes> readHeader(long height) {
    return readRecordWithoutTransactions(height)
        .map(SegmentRecord::header)
        .or(() -> get(BlockKeys.header(height)));
  }

  Optional<List<Hash>> readBlockTreeNodes(long height) {
    return readRecordWithoutTransactions(height)
        .map(SegmentRecord::subtrees)
        .or(() -> get(BlockKeys.subtrees(height)))
        .map(packed -> TreeRecords.unpack(packed.toArray()));
  }

  BitSet readNewAccounts(long height) {
    return BitSet.valueOf(
        readFromSegment(height, BlockKeys.PRUNED, false)
            .map(SegmentRecord::newAccounts)
            .orElse(Bytes.EMPTY)
            .toArray());
  }

  /** Returns the canonical bytes of a {@link CommittedBlock}. It decodes no transaction. */
  Optional<Bytes> readEncodedBlock(long height, boolean withCertificate) {
    return readFromSegment(height, BlockKeys.PRUNED, true)
        .map(
            record ->
                records.assembleBlock(
                    height,
                    record.header(),
                    withCertificate ? readCertificate(height, record) : Bytes.EMPTY,
                    record.transactions()))
        .or(
            () ->
                database
                    .apply(BlockKeys.block(height))
                    .map(kept -> records.unpack(height, kept, withCertificate)));
  }

  private Bytes readCertificate(long height, SegmentRecord record) {
    if (!record.certificate().isEmpty()) {
      return record.certificate();
    }
    Optional<Bytes> recent =
        height > readCertificateWindow().expired()
            ? get(BlockKeys.certificate(height))
            : Optional.empty();
    return recent
        .or(() -> readRecordWithoutTransactions(height + 1).map(SegmentRecord::previousCertificate))
        .orElse(Bytes.EMPTY);
  }

  /**
   * Throws {@link StoreDamage} if the segments have blocks that no crash explains. Nobody may be
   * appending.
   */
  void requireNoLostCommit() {
    if (segments.isLoaded()) {
      segments.requireAtMostOneUncommittedAppend();
    } else {
      segments.requireNoneAbove(0);
    }
  }

  CertificateWindow readCertificateWindow() {
    return database
        .apply(BlockKeys.WINDOW)
        .map(CertificateWindow::decode)
        .orElse(CertificateWindow.emptyAfter(0));
  }

  /** Returns whether a block can be proven. The split that came with a snapshot cannot. */
  boolean isProvable(long height) {
    return height > readNumber(BlockKeys.PRUNED_HEADERS)
        || database.apply(BlockKeys.block(height)).isPresent();
  }

  /** Returns a block's record without its transactions, if a segment has it. */
  Optional<SegmentRecord> readRecordWithoutTransactions(long height) {
    return readFromSegment(height, BlockKeys.PRUNED_HEADERS, false);
  }

  private Optional<SegmentRecord> readFromSegment(
      long height, byte[] pruned, boolean withTransactions) {
    if (!segments.isLoaded() || height <= readNumber(pruned) || height > segments.height()) {
      return Optional.empty();
    }
    try {
      return Optional.of(segments.read(height, withTransactions));
    } catch (StoreDamage damage) {
      if (height <= readNumber(pruned)) {
        return Optional.empty(); // Pruning has overtaken this call.
      }
      found.accept(damage);
      throw damage;
    } catch (DiskFailure failure) {
      throw new UnsafeState("cannot " + failure.getMessage(), failure);
    }
  }

  /** Returns the number in a record of LevelDB, or 0 if there is none. */
  long readNumber(byte[] key) {
    return database.apply(key).map(BlockKeys::decodeNumber).orElse(0L);
  }

  private Optional<Bytes> get(byte[] key) {
    return database.apply(key).map(Bytes::of);
  }
}
