package org.alphadelta.storage.leveldb;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.Checksum;
import org.iq80.snappy.Snappy;

/**
 * Reads one LevelDB table, block by block, and verifies what it reads. If it reads all blocks, it
 * has checked every checksum, and that the blocks and the footer cover the whole file. Source:
 * LevelDB's doc/table_format.md.
 */
final class LevelTable {
  private static final int FOOTER = 48;
  private static final int TRAILER = 5;
  private static final long MAGIC = 0xdb4775248b80fb57L;
  private static final byte SNAPPY = 1;

  private final Path path;
  private final LevelInputFile file;
  private final long footer;
  private final LevelFindings found;
  private final Index index;
  private int nextBlock;
  private long covered;
  private boolean faulty;

  /**
   * Reads the footer and the index.
   *
   * @param from blocks that hold only smaller keys are skipped
   * @param found receives the table's first fault
   */
  LevelTable(Path path, LevelInputFile file, byte[] from, LevelFindings found) {
    this(path, file, from, found, new HashMap<>());
  }

  /** Takes the index from {@code indexes}, or adds it there. A table never changes. */
  LevelTable(
      Path path, LevelInputFile file, byte[] from, LevelFindings found, Map<Path, Index> indexes) {
    this.path = path;
    this.file = file;
    this.footer = file.size() - FOOTER;
    this.found = found;
    Index known = indexes.get(path);
    index = known == null ? readIndex() : known;
    if (!faulty) {
      indexes.put(path, index);
    }
    skipBlocksBefore(from);
  }

  /** Where the blocks of a table are. */
  record Index(List<DataBlock> blocks, Optional<Handle> metaindex) {}

  private record Handle(long offset, long size) {
    static Handle of(LevelInput in) {
      return new Handle(in.readVarint(), in.readVarint());
    }

    long end() {
      return offset + size + TRAILER;
    }
  }

  /** No key of the block is greater than {@code limit}, which has LevelDB's trailer. */
  private record DataBlock(byte[] limit, Handle handle) {
    boolean endsBefore(byte[] key) {
      int length = limit.length - LevelManifest.KEY_TRAILER;
      return length >= 0 && Arrays.compareUnsigned(limit, 0, length, key, 0, key.length) < 0;
    }
  }

  /** After a fault, it has the blocks that were found before it. */
  private Index readIndex() {
    List<DataBlock> blocks = new ArrayList<>();
    try {
      return new Index(blocks, readIndexInto(blocks));
    } catch (IllegalArgumentException e) {
      reportFirstFault(footer, String.valueOf(e.getMessage()));
      return new Index(blocks, Optional.empty());
    }
  }

  /** Returns the place of the metaindex. */
  private Optional<Handle> readIndexInto(List<DataBlock> blocks) {
    if (footer < 0
        || littleEndian(file.readBytes(footer, FOOTER)).getLong(FOOTER - Long.BYTES) != MAGIC) {
      reportFirstFault(
          Math.max(0, file.size() - Long.BYTES),
          "the table's footer is missing or corrupt; the file has " + file.size() + " bytes");
      return Optional.empty();
    }
    byte[] end = file.readBytes(footer, FOOTER);
    LevelInput in = new LevelInput(end, 0);
    Handle meta = Handle.of(in);
    Handle index = Handle.of(in);
    checkArgument(
        meta.end() == index.offset()
            && index.end() == footer
            && end[in.position() - 1] != 0 // otherwise the last varint ran into the padding
            && file.isZero(footer + in.position(), file.size() - Long.BYTES),
        "the table's footer is corrupt");
    forEachEntry(
        index,
        (limit, value) -> blocks.add(new DataBlock(limit, Handle.of(new LevelInput(value, 0)))));
    return Optional.of(meta);
  }

  /** Skips the next data blocks, as far as they hold only smaller keys. */
  void skipBlocksBefore(byte[] key) {
    List<DataBlock> blocks = index.blocks();
    while (nextBlock < blocks.size() && blocks.get(nextBlock).endsBefore(key)) {
      covered = blocks.get(nextBlock++).handle().end();
    }
  }

  /**
   * Passes on the entries of the next data block, in key order. A damaged block has none.
   *
   * @return false if no block was left
   */
  boolean readNextBlock(Consumer<LevelEntries.Entry> entries) {
    DataBlock next = nextBlock < index.blocks().size() ? index.blocks().get(nextBlock++) : null;
    try {
      if (next == null) {
        index.metaindex().ifPresent(this::checkMetaBlocks);
      } else {
        Handle data = next.handle();
        checkContiguous(data);
        forEachEntry(data, (key, value) -> entries.accept(decodeEntry(data, key, value)));
      }
    } catch (IllegalArgumentException e) {
      reportFirstFault(footer, String.valueOf(e.getMessage()));
    }
    return next != null;
  }

  /** LevelDB appends a sequence number of 7 bytes and a type to each key. Type 0 is a deletion. */
  private LevelEntries.Entry decodeEntry(Handle block, byte[] key, byte[] value) {
    int end = key.length - LevelManifest.KEY_TRAILER;
    checkArgument(end >= 0, "a LevelDB key is too short: %s bytes", key.length);
    long trailer = littleEndian(key).getLong(end);
    return new LevelEntries.Entry(
        path,
        block.offset(),
        trailer >>> Byte.SIZE,
        Arrays.copyOf(key, end),
        (trailer & 0xff) == 0 ? Optional.empty() : Optional.of(value));
  }

  /** The metaindex lists the blocks between the data and itself, such as a Bloom filter. */
  private void checkMetaBlocks(Handle meta) {
    forEachEntry(
        meta,
        (name, value) -> {
          Handle other = Handle.of(new LevelInput(value, 0));
          checkContiguous(other);
          readBlock(other);
        });
    checkContiguous(meta);
  }

  /** Each block must start where the previous one ended, so that no byte goes unchecked. */
  private void checkContiguous(Handle block) {
    if (block.offset() != covered) {
      reportFirstFault(covered, "the table has bytes that belong to no block");
    }
    covered = block.end();
  }

  /** Visits the entries of a block and expands their prefix-compressed keys. */
  private void forEachEntry(Handle block, BiConsumer<byte[], byte[]> visitor) {
    byte[] content = readBlock(block);
    if (content.length == 0) {
      return;
    }
    checkArgument(content.length >= Integer.BYTES, "a table block is too short");
    int restarts = littleEndian(content).getInt(content.length - Integer.BYTES);
    long entriesEnd = content.length - Integer.BYTES * (1L + restarts);
    checkArgument(
        restarts >= 0 && entriesEnd >= 0,
        "a table block has an invalid number of restart points: %s",
        restarts);
    LevelInput in = new LevelInput(content, 0);
    byte[] key = new byte[0];
    while (in.position() < entriesEnd) {
      long shared = in.readVarint();
      long unshared = in.readVarint();
      long valueLength = in.readVarint();
      byte[] rest = in.readBytes(unshared);
      checkArgument(
          shared >= 0 && shared <= key.length,
          "a key claims to share %s bytes with the previous key, which is shorter",
          shared);
      key = Arrays.copyOf(key, (int) shared + rest.length);
      System.arraycopy(rest, 0, key, (int) shared, rest.length);
      visitor.accept(key, in.readBytes(valueLength));
    }
  }

  /** Returns the uncompressed content of a block, or no bytes if its checksum is wrong. */
  private byte[] readBlock(Handle block) {
    if (block.offset() < 0 || block.size() < 0 || block.end() > footer || block.end() < 0) {
      reportFirstFault(covered, "the table's index points outside the file");
      return new byte[0];
    }
    int size = Math.toIntExact(block.size());
    byte[] content = file.readBytes(block.offset(), size);
    byte[] trailer = file.readBytes(block.offset() + size, TRAILER);
    CRC32C crc = new CRC32C();
    crc.update(content);
    crc.update(trailer, 0, 1);
    int masked = littleEndian(trailer).getInt(1);
    if ((int) crc.getValue() != LevelLog.unmaskChecksum(masked)) {
      reportBadChecksum(block, masked, (int) crc.getValue());
      return new byte[0];
    }
    return trailer[0] == SNAPPY ? Snappy.uncompress(content, 0, size) : content;
  }

  private void reportBadChecksum(Handle block, int masked, int computed) {
    Bytes content = Bytes.of(file.readBytes(block.offset(), Math.toIntExact(block.size() + 1)));
    LevelLog.findFlippedChecksumByte(masked, computed)
        .ifPresent(at -> reportFirstFault(block.end() - Integer.BYTES + at, "one bit is flipped"));
    if (!faulty) {
      Checksum.findFlippedBit(content, LevelLog.unmaskChecksum(masked))
          .ifPresent(
              bit -> reportFirstFault(block.offset() + bit / Byte.SIZE, "one bit is flipped"));
    }
    reportFirstFault(
        block.offset(), "a table block of " + content.length() + " bytes has a wrong checksum");
  }

  private void reportFirstFault(long offset, String what) {
    if (!faulty) {
      found.addDamage(path, offset, what);
    }
    faulty = true;
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
