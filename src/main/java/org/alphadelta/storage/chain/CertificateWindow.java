package org.alphadelta.storage.chain;

import java.nio.ByteBuffer;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.iq80.leveldb.WriteBatch;

/**
 * Decides which commit certificates stay for as long as their blocks. Those go into the segments.
 * The others wait in LevelDB for the time that {@code Retention} says, while their state is kept,
 * and for at least {@link BlockStore#RECENT_BLOCKS}. The blocks up to each lasting certificate
 * always make a legal {@link BlockBatch}, so that block sync can serve every height.
 *
 * @param expired the height up to which LevelDB has no certificates
 * @param blocks the number of blocks after the newest lasting certificate
 * @param bytes at least their size in a block sync response
 */
public record CertificateWindow(long expired, int blocks, int bytes) {
  /** At least the bytes that a block's encoding adds to its header and transactions. */
  private static final int FRAMING = 12;

  /** More than an append adds, so that a backlog shrinks. */
  private static final int EXPIRED_AT_ONCE = 2 * BlockBatch.MAX_BLOCKS;

  /** Returns the window of a store whose certificates up to a height all last. */
  public static CertificateWindow emptyAfter(long height) {
    return new CertificateWindow(height, 0, 0);
  }

  static CertificateWindow decode(byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value);
    return new CertificateWindow(in.getLong(), in.getInt(), in.getInt());
  }

  public byte[] encode() {
    return ByteBuffer.allocate(Long.BYTES + 2 * Integer.BYTES)
        .putLong(expired)
        .putInt(blocks)
        .putInt(bytes)
        .array();
  }

  /**
   * Returns whether the head's certificate must last after all. A fetched batch may be full, so its
   * own certificate cannot also serve the blocks before it.
   */
  boolean mustKeepHeadCertificate(BlockBatch added) {
    return blocks > 0 && !added.linked().isEmpty();
  }

  /**
   * Returns the window after an append.
   *
   * @param lastBytes the size of the last block's header and transactions
   * @param mustLast whether the caller has a reason of its own to keep the certificate
   */
  CertificateWindow withBatch(BlockBatch added, int lastBytes, boolean mustLast) {
    int total = bytes + lastBytes + FRAMING;
    boolean lasts =
        mustLast
            || added.height() == 1
            // All nodes choose the same heights, because blame for a fork needs rival certificates.
            || added.height() % BlockBatch.MAX_BLOCKS == 0
            || added.last().block().header().changesCommittee()
            || !added.linked().isEmpty()
            || !BlockBatch.hasRoom(blocks + 1, total);
    return lasts ? emptyAfter(expired) : new CertificateWindow(expired, blocks + 1, total);
  }

  boolean isHeadCertificatePermanent() {
    return blocks == 0;
  }

  /**
   * Adds the deletion of the certificates that are due to a batch, and returns the new window.
   *
   * @param isOldEnough whether the time of a height's certificate is over
   */
  CertificateWindow deleteExpired(
      WriteBatch batch, long height, long oldestState, LongPredicate isOldEnough) {
    long due = Math.min(height - BlockStore.RECENT_BLOCKS, oldestState - 1);
    long last = Math.clamp(due, expired, expired + EXPIRED_AT_ONCE);
    if (last == expired || !isOldEnough.test(last)) {
      return this;
    }
    LongStream.rangeClosed(expired + 1, last)
        .forEach(at -> batch.delete(BlockKeys.certificate(at)));
    return new CertificateWindow(last, blocks, bytes);
  }
}
