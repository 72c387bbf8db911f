package org.alphadelta.storage.chain;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.segments.SegmentRecord;
import org.alphadelta.storage.chain.segments.Segments;
import org.alphadelta.storage.chain.segments.WaitingBlocks;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.StoreDamage;
import org.iq80.leveldb.WriteBatch;

/**
 * Writes blocks to the segments, and adds what commits them to a LevelDB batch. Call it inside
 * {@code CheckedRecords.commit}, which refuses all writes after a failure.
 */
final class BlockWriter {
  private final BlockReader stored;
  private final Retention retention;

  /** The time of the last old block that was read. Later questions are about it or a newer one. */
  private long oldBlockMillis = Long.MIN_VALUE;

  BlockWriter(BlockReader stored, Retention retention) {
    this.stored = stored;
    this.retention = retention;
  }

  /**
   * Adds the next blocks, which are durable when the batch is. {@linkplain
   * Segments#makeVisibleToReaders Publish} the result after the commit.
   *
   * @param newAccounts for each block, the transfers that created an account
   * @param isSplit whether the last block is the split of an upgrade
   * @param subtrees reads the tree nodes of an earlier block
   */
  Segments.Tail append(
      WriteBatch batch,
      BlockBatch added,
      List<BitSet> newAccounts,
      boolean isSplit,
      LongFunction<List<Hash>> subtrees) {
    List<Block> blocks = added.blocks();
    List<Bytes> nodes = TreeRecords.computeRecords(blocks, subtrees);
    Bytes certificate =
        BlockRecords.packCertificate(
            added.last(), stored.records().readCommitteeKeys(blocks.getLast().header()));
    CertificateWindow window = stored.readCertificateWindow();
    Bytes previous =
        window.mustKeepHeadCertificate(added)
            ? stored.records().readRequired(BlockKeys.certificate(added.first().height() - 1))
            : Bytes.EMPTY;
    List<SegmentRecord> records = new ArrayList<>();
    for (int i = 0; i < blocks.size(); i++) {
      Bytes header = blocks.get(i).header().canonical();
      Bytes transactions = BlockRecords.encodeTransactions(blocks.get(i));
      boolean isLast = i == blocks.size() - 1;
      if (isLast) {
        window =
            window.withBatch(
                added,
                header.length() + transactions.length(),
                isSplit || retention.allCertificates());
      }
      records.add(
          new SegmentRecord(
              header,
              nodes.get(i),
              Bytes.of(newAccounts.get(i).toByteArray()),
              isLast && window.isHeadCertificatePermanent() ? certificate : Bytes.EMPTY,
              i == 0 ? previous : Bytes.EMPTY,
              transactions));
    }
    if (!window.isHeadCertificatePermanent()) {
      batch.put(BlockKeys.certificate(added.height()), certificate.toArray());
    }
    if (!retention.allCertificates()) {
      long oldMillis = blocks.getLast().header().timeMillis() - retention.certificates().toMillis();
      // Readers see the old head until the commit is over.
      window =
          window.deleteExpired(
              batch,
              added.first().height() - 1,
              stored.readNumber(BlockKeys.DROPPED),
              height -> isPrunedOrNoNewerThan(height, oldMillis));
    }
    return writeRecords(batch, records, window);
  }

  /**
   * An old block that cannot be read must not stop the new one. A damaged block counts as old
   * enough, because no later certificate would ever expire otherwise.
   */
  private boolean isPrunedOrNoNewerThan(long height, long millis) {
    try {
      if (height <= stored.readNumber(BlockKeys.PRUNED)) {
        return true;
      }
      if (oldBlockMillis <= millis) {
        oldBlockMillis =
            Header.CODEC
                .decode(stored.segments().read(height, false).header())
                .orThrow()
                .timeMillis();
      }
      return oldBlockMillis <= millis;
    } catch (StoreDamage damage) {
      return true;
    } catch (DiskFailure mayPass) {
      return false;
    }
  }

  /** Like {@link #append}, for the block with which a store begins at a snapshot. */
  Segments.Tail writeSnapshotBlock(WriteBatch batch, StateSnapshot snapshot, Committee signers) {
    Header header = snapshot.header();
    SegmentRecord record =
        new SegmentRecord(
            header.canonical(),
            TreeRecords.putSnapshotAncestors(batch, snapshot.ancestors(), header),
            Bytes.EMPTY,
            BlockRecords.packCertificate(snapshot.block(), signers.keys()),
            Bytes.EMPTY,
            BlockRecords.encodeTransactions(snapshot.block().block()));
    batch.put(BlockKeys.PRUNED, BlockKeys.encodeNumber(header.height() - 1));
    batch.put(BlockKeys.PRUNED_HEADERS, BlockKeys.encodeNumber(header.height() - 1));
    return writeRecords(batch, List.of(record), CertificateWindow.emptyAfter(header.height()));
  }

  private Segments.Tail writeRecords(
      WriteBatch batch, List<SegmentRecord> records, CertificateWindow window) {
    Segments.Tail tail =
        stored.segments().writeOrDeferSmallBlock(records, retention.segmentBlocks());
    batch.put(BlockKeys.WINDOW, window.encode());
    if (tail.waiting().isEmpty()) {
      batch.put(BlockKeys.SEGMENTS, tail.end().encode());
    } else {
      WaitingBlocks.put(batch, tail.height(), tail.waiting().getLast());
    }
    batch.put(BlockKeys.HEAD, BlockKeys.encodeNumber(tail.height()));
    return tail;
  }
}
