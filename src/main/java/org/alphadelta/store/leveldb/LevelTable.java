package org.alphadelta.store.leveldb;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.core.Bytes;
import org.alphadelta.store.disk.Checksum;
import org.iq80.snappy.Snappy;

/**
 * Verifies one LevelDB table, block by block. It checks every checksum, and that the blocks and the
 * footer cover the whole file. Source: LevelDB's doc/table_format.md.
 */
final class LevelTable {
  private static final int FOOTER = 48;
  private static final int TRAILER = 5;
  private static final long MAGIC = 0xdb4775248b80fb57L;
  private static final byte SNAPPY = 1;

  private final LevelInputFile file;
  private final long footer;
  private long covered;

  private LevelTable(LevelInputFile file) {
    this.file = file;
    this.footer = file.size() - FOOTER;
  }

  /** A position at which the table differs from what was written. */
  record Fault(long offset, String what) {}

  /**
   * Receives one entry of a LevelDB table file, with the file offset of the data block that holds
   * it. {@code key} still ends with the sequence number and type that LevelDB appends to each key.
   */
  interface Entries {
    void take(long block, byte[] key, byte[] value);
  }

  private record Handle(long offset, long size) {
    static Handle of(LevelInput in) {
      return new Handle(in.varint(), in.varint());
    }

    long end() {
      return offset + size + TRAILER;
    }
  }

  /**
   * Verifies only the footer and the index block of a LevelDB table, and returns the first fault.
   *
   * @param expectedSize the file size according to the manifest; used only in the error message
   */
  static Optional<Fault> checkIndex(LevelInputFile file, long expectedSize) {
    return guarded(file, expectedSize, table -> table.index().fault());
  }

  /** Verifies every byte, and visits the entries of each block with a valid checksum. */
  static Optional<Fault> check(LevelInputFile file, long expectedSize, Entries entries) {
    return guarded(file, expectedSize, table -> table.whole(entries));
  }

  /**
   * One entry of a LevelDB table file, from the data block at file offset {@code block}. {@code
   * key} still ends with the sequence number and type that LevelDB appends to each key.
   */
  record Entry(long block, byte[] key, byte[] value) {}

  /**
   * Returns the entries block by block in key order, starting with the first block that can hold
   * {@code from}. Unreadable blocks are skipped; {@link #check} reports them.
   */
  static Iterator<List<Entry>> blocks(LevelInputFile file, byte[] from) {
    List<Handle> wanted = new ArrayList<>();
    LevelTable table = new LevelTable(file);
    if (file.size() >= FOOTER && endsWithMagic(file)) {
      try {
        Index found = table.index();
        if (found.fault().isEmpty()) {
          visit(
              table.content(found.index()),
              (last, handle) -> {
                int end = last.length - LevelManifest.KEY_TRAILER;
                if (end < 0 || Arrays.compareUnsigned(last, 0, end, from, 0, from.length) >= 0) {
                  wanted.add(Handle.of(new LevelInput(handle, 0)));
                }
              });
        }
      } catch (IllegalArgumentException unreadable) {
        wanted.clear();
      }
    }
    return wanted.stream().map(table::entries).iterator();
  }

  private List<Entry> entries(Handle data) {
    List<Entry> entries = new ArrayList<>();
    try {
      if (block(data, false).isEmpty()) {
        visit(content(data), (key, value) -> entries.add(new Entry(data.offset(), key, value)));
      }
    } catch (IllegalArgumentException unreadable) {
      // Return the entries before the invalid one.
    }
    return entries;
  }

  private interface Check {
    Optional<Fault> of(LevelTable table);
  }

  private static Optional<Fault> guarded(LevelInputFile file, long expectedSize, Check check) {
    if (file.size() < FOOTER || !endsWithMagic(file)) {
      return Optional.of(
          new Fault(
              Math.max(0, file.size() - Long.BYTES),
              "the table's footer is missing or corrupt; the file has "
                  + file.size()
                  + " bytes, and about "
                  + expectedSize
                  + " were written"));
    }
    try {
      return check.of(new LevelTable(file));
    } catch (IllegalArgumentException e) {
      return Optional.of(new Fault(file.size() - FOOTER, String.valueOf(e.getMessage())));
    }
  }

  private static boolean endsWithMagic(LevelInputFile file) {
    return ByteBuffer.wrap(file.bytes(file.size() - Long.BYTES, Long.BYTES))
            .order(ByteOrder.LITTLE_ENDIAN)
            .getLong()
        == MAGIC;
  }

  /**
   * The locations of a LevelDB table's metaindex and index blocks, as read from its footer. {@code
   * fault} is present if the footer or the index block is corrupt.
   */
  private record Index(Handle meta, Handle index, Optional<Fault> fault) {}

  private Index index() {
    byte[] end = file.bytes(footer, FOOTER);
    LevelInput in = new LevelInput(end, 0);
    Handle meta = Handle.of(in);
    Handle index = Handle.of(in);
    boolean asWritten =
        meta.end() == index.offset()
            && index.end() == footer
            && end[in.position() - 1] != 0 // otherwise the last varint ran into the padding
            && file.isZero(footer + in.position(), file.size() - Long.BYTES);
    return new Index(
        meta,
        index,
        asWritten
            ? block(index, false)
            : Optional.of(new Fault(footer, "the table's footer is corrupt")));
  }

  private Optional<Fault> whole(Entries entries) {
    Index found = index();
    if (found.fault().isPresent()) {
      return found.fault();
    }
    Faults first = new Faults();
    visit(
        content(found.index()),
        (key, handle) -> {
          Handle data = Handle.of(new LevelInput(handle, 0));
          if (first.add(block(data, true))) {
            visit(content(data), (name, value) -> entries.take(data.offset(), name, value));
          }
        });
    if (first.fault.isEmpty() && first.add(block(found.meta(), false))) {
      // The metaindex lists the blocks between the data and itself, such as a Bloom filter.
      visit(
          content(found.meta()),
          (name, handle) -> first.add(block(Handle.of(new LevelInput(handle, 0)), true)));
      first.add(block(found.meta(), true));
      first.add(block(found.index(), true));
    }
    return first.fault.or(
        () ->
            covered == footer
                ? Optional.empty()
                : Optional.of(new Fault(covered, "the table has bytes that belong to no block")));
  }

  /**
   * Remembers the first fault found in a table, so that the check can continue with the remaining
   * blocks.
   */
  private static final class Faults {
    private Optional<Fault> fault = Optional.empty();

    boolean add(Optional<Fault> found) {
      fault = fault.or(() -> found);
      return found.isEmpty();
    }
  }

  private interface Visitor {
    void take(byte[] key, byte[] value);
  }

  private byte[] content(Handle handle) {
    byte[] content = file.bytes(handle.offset(), Math.toIntExact(handle.size()));
    return file.unsigned(handle.offset() + handle.size()) == SNAPPY
        ? Snappy.uncompress(content, 0, content.length)
        : content;
  }

  /** Visits the entries of a block and expands their prefix-compressed keys. */
  private static void visit(byte[] content, Visitor visitor) {
    int restarts =
        ByteBuffer.wrap(content)
            .order(ByteOrder.LITTLE_ENDIAN)
            .getInt(content.length - Integer.BYTES);
    long entriesEnd = content.length - Integer.BYTES * (1L + restarts);
    if (restarts < 0 || entriesEnd < 0) {
      throw new IllegalArgumentException(
          "a table block has an invalid number of restart points: " + restarts);
    }
    LevelInput in = new LevelInput(content, 0);
    byte[] key = new byte[0];
    while (in.position() < entriesEnd) {
      int shared = Math.toIntExact(in.varint());
      long unshared = in.varint();
      long valueLength = in.varint();
      byte[] rest = in.take(unshared);
      if (shared < 0 || shared > key.length) {
        throw new IllegalArgumentException(
            "a key claims to share " + shared + " bytes with the previous key, which is shorter");
      }
      byte[] next = Arrays.copyOf(key, shared + rest.length);
      System.arraycopy(rest, 0, next, shared, rest.length);
      key = next;
      visitor.take(key, in.take(valueLength));
    }
  }

  /**
   * Verifies the checksum of one block of a LevelDB table file. If {@code next} is true, the block
   * must also start exactly where the previous one ended, so that no byte of the file goes
   * unchecked.
   */
  private Optional<Fault> block(Handle handle, boolean next) {
    if (handle.offset() < 0 || handle.size() < 0 || handle.end() > footer || handle.end() < 0) {
      return Optional.of(new Fault(covered, "the table's index points outside the file"));
    }
    if (next && handle.offset() != covered) {
      return Optional.of(new Fault(covered, "the table has bytes that belong to no block"));
    }
    covered = next ? handle.end() : covered;
    long from = handle.offset();
    int masked = file.number(handle.end() - Integer.BYTES);
    int found = file.checksum(from, handle.size() + 1);
    return found == LevelLog.unmask(masked)
        ? Optional.empty()
        : Optional.of(changed(handle, masked, found));
  }

  private Fault changed(Handle handle, int masked, int found) {
    OptionalLong inChecksum = LevelLog.changedByte(masked, found);
    if (inChecksum.isPresent()) {
      return new Fault(handle.end() - Integer.BYTES + inChecksum.getAsLong(), "one bit is flipped");
    }
    Bytes content = Bytes.of(file.bytes(handle.offset(), Math.toIntExact(handle.size() + 1)));
    OptionalLong bit = Checksum.flippedBit(content, LevelLog.unmask(masked));
    return bit.isPresent()
        ? new Fault(handle.offset() + bit.getAsLong() / Byte.SIZE, "one bit is flipped")
        : new Fault(
            handle.offset(),
            "a table block of " + content.length() + " bytes has a wrong checksum");
  }
}
