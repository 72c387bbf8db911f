package org.alphadelta.storage.chain.segments;

import com.google.common.primitives.ImmutableIntArray;
import com.google.common.primitives.Ints;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.disk.Checksum;
import org.alphadelta.storage.disk.ClosedFile;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The format of a file with the blocks from the height {@code first} on. Numbers are big endian.
 *
 * <pre>
 * for each block  its frame: the lengths of the next two pieces (4 bytes each), and one byte
 *                   that is 1 if the block is the first of an append
 *                 its {@linkplain SegmentRecord#encodeSummary summary}
 *                 its transactions
 * once closed     for each block, the position of its frame (4 bytes)
 *                 the number of blocks (4 bytes)
 *                 the footer of a {@link ClosedFile}
 * </pre>
 *
 * <p>Each piece but the footer is followed by the CRC-32C of the chain's genesis hash, the height
 * and the piece, so that a misplaced record or file is damage too. Reads throw {@link StoreDamage}
 * with the position of the piece, or with the size of a file that ends too early.
 */
public record SegmentFile(Path path, DiskFile file, Hash genesis, long first) {
  private static final int CHECKSUM = Integer.BYTES;
  private static final int FRAME = 2 * Integer.BYTES + 1 + CHECKSUM;
  private static final int NUMBER = Integer.BYTES + CHECKSUM;
  private static final int READ_AHEAD = 1 << 15;

  /** The lengths are in bytes, and include the checksums. */
  private record Frame(int summary, int transactions, boolean beginsAppend) {
    static Frame of(Bytes content) {
      ByteBuffer in = ByteBuffer.wrap(content.toArray());
      return new Frame(in.getInt(), in.getInt(), in.get() == 1);
    }

    Bytes encode() {
      return Bytes.of(
          ByteBuffer.allocate(FRAME - CHECKSUM)
              .putInt(summary)
              .putInt(transactions)
              .put((byte) (beginsAppend ? 1 : 0))
              .array());
    }

    int recordBytes() {
      return FRAME + summary + transactions;
    }
  }

  /** Returns the number of bytes that {@link #encode} returns. */
  static int sizeOf(SegmentRecord record) {
    return FRAME + 2 * CHECKSUM + record.summaryBytes() + record.transactions().length();
  }

  Bytes encode(long height, SegmentRecord record, boolean beginsAppend) {
    Bytes summary = record.encodeSummary();
    Bytes transactions = record.transactions();
    Frame frame =
        new Frame(summary.length() + CHECKSUM, transactions.length() + CHECKSUM, beginsAppend);
    return withChecksums(height, frame.encode(), summary, transactions);
  }

  /** Closes the segment, given the positions of its records. The caller syncs it. */
  void appendOffsetTableAndFooter(ImmutableIntArray positions) {
    List<Bytes> table = new ArrayList<>();
    for (int i = 0; i < positions.length(); i++) {
      table.add(withChecksums(first + i, encodeInt(positions.get(i))));
    }
    table.add(withChecksums(first, encodeInt(positions.length())));
    file.append(Bytes.join(table));
    ClosedFile.appendFooter(file);
  }

  SegmentRecord read(long height, long position, boolean withTransactions) {
    Frame frame = Frame.of(readPiece(height, position, FRAME));
    return SegmentRecord.decode(
        readPiece(height, position + FRAME, frame.summary()),
        withTransactions
            ? readPiece(height, position + FRAME + frame.summary(), frame.transactions())
            : Bytes.EMPTY);
  }

  /**
   * Returns the positions of the records up to {@code last}, which must take {@code length} bytes.
   */
  ImmutableIntArray scanRecordPositions(long last, int length) {
    if (file.size() < length) {
      throw damageError(path, file.size(), "the file ends here, but it had " + length + " bytes");
    }
    ImmutableIntArray.Builder positions = ImmutableIntArray.builder();
    Bytes buffer = Bytes.EMPTY;
    int bufferStart = 0;
    int at = 0;
    for (long height = first; height <= last; height++) {
      if (at + FRAME > bufferStart + buffer.length()) {
        bufferStart = at;
        buffer = file.read(at, READ_AHEAD);
      }
      positions.add(at);
      Bytes frame =
          buffer.slice(at - bufferStart, Math.min(buffer.length(), at - bufferStart + FRAME));
      at += Frame.of(requirePiece(height, at, frame, FRAME)).recordBytes();
    }
    if (at != length) {
      throw damageError(path, at, "block " + last + " ends here, but it ended at byte " + length);
    }
    return positions.build();
  }

  /**
   * Returns whether an append begins above {@code limit}, reading on from this height and position.
   */
  boolean hasBatchStartingAbove(long limit, long height, long position) {
    long at = position;
    for (long next = height; ; next++) {
      Optional<Frame> frame =
          verifyAndStripChecksum(next, file.read(at, FRAME), FRAME).map(Frame::of);
      if (frame.isEmpty() || (next > limit && frame.get().beginsAppend())) {
        return frame.isPresent();
      }
      at += frame.get().recordBytes();
    }
  }

  /** Returns the height of the last block in a closed segment. */
  long readLastHeight() {
    return first + readNumber(first, readFooter().length() - NUMBER) - 1;
  }

  /** Returns the position of a record in a closed segment that ends with the block {@code last}. */
  int readRecordPosition(long height, long last) {
    return readNumber(height, file.size() - ClosedFile.FOOTER_BYTES - NUMBER * (last - height + 2));
  }

  /** Like {@link #readLastHeight}, but verifies every byte. */
  long verifyClosed() {
    long last = readLastHeight();
    for (long height = first; height <= last; height++) {
      read(height, readRecordPosition(height, last), true);
    }
    if (!readFooter().matches(file)) {
      throw damageError(path, 0, "the file does not match its digest");
    }
    return last;
  }

  private ClosedFile readFooter() {
    return ClosedFile.readFooter(file)
        .orElseThrow(
            () ->
                damageError(
                    path,
                    Math.max(0, file.size() - ClosedFile.FOOTER_BYTES),
                    "the file is cut short, or its footer has changed"));
  }

  private int readNumber(long height, long position) {
    return Ints.fromByteArray(readPiece(height, position, NUMBER).toArray());
  }

  private Bytes readPiece(long height, long position, int length) {
    return requirePiece(height, position, file.read(position, length), length);
  }

  private Bytes requirePiece(long height, long position, Bytes piece, int length) {
    if (piece.length() < length) {
      throw damageError(path, file.size(), "the file ends before the end of block " + height);
    }
    return verifyAndStripChecksum(height, piece, length)
        .orElseThrow(
            () -> damageError(path, position, "block " + height + " does not match its checksum"));
  }

  private Optional<Bytes> verifyAndStripChecksum(long height, Bytes piece, int length) {
    return piece.length() < length
        ? Optional.empty()
        : Optional.of(piece.slice(0, length - CHECKSUM))
            .filter(
                content ->
                    checksum(height, content).equals(piece.slice(length - CHECKSUM, length)));
  }

  private Bytes withChecksums(long height, Bytes... pieces) {
    List<Bytes> all = new ArrayList<>();
    for (Bytes piece : pieces) {
      all.add(piece);
      all.add(checksum(height, piece));
    }
    return Bytes.join(all);
  }

  private Bytes checksum(long height, Bytes content) {
    return encodeInt(
        Checksum.of(genesis.bytes(), Bytes.of(BlockKeys.encodeNumber(height)), content));
  }

  private static Bytes encodeInt(int value) {
    return Bytes.of(Ints.toByteArray(value));
  }

  public static StoreDamage damageError(Path path, long position, String what) {
    return new StoreDamage(path, position, what + "; see docs/monitoring/damage.md");
  }
}
