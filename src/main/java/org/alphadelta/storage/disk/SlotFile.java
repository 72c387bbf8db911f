package org.alphadelta.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;

/**
 * Stores one small value durably in a preallocated file with two fixed-size areas, called slots.
 * Writes alternate between the slots, so a torn write leaves the previous value intact.
 *
 * <p>A slot holds a CRC-32C (4 bytes), a sequence number starting at 1 (8), the length (4), the
 * content, and the CRC again (4). Numbers are big endian. A slot that was completely written and
 * changed later, for example by a flipped bit, is reported as {@link StoreDamage}. A slot of {@link
 * #LARGE_SLOT_BYTES} spreads these bytes over {@link StampedSectors}.
 */
public final class SlotFile implements AutoCloseable {
  private static final int CHECKSUM = Integer.BYTES;
  private static final int HEADER = CHECKSUM + Long.BYTES + Integer.BYTES;

  private static final int FRAME = HEADER + CHECKSUM;

  /** The largest value that is written to a single sector. */
  public static final int ONE_SECTOR_BYTES = StampedSectors.SECTOR - FRAME;

  /** The slot size for values of up to 184 KiB, whose sectors may reach the disk in any order. */
  public static final int LARGE_SLOT_BYTES = 192 * 1024;

  private final Path path;
  private final DiskFile file;
  private final int slotBytes;
  private Slot current;
  private Optional<RuntimeException> failure = Optional.empty();

  private record Slot(long sequence, Bytes content) {}

  private SlotFile(Path path, DiskFile file, int slotBytes, Slot current) {
    this.path = path;
    this.file = file;
    this.slotBytes = slotBytes;
    this.current = current;
  }

  /**
   * Creates the file at its full size with a first value, durably.
   *
   * @throws DiskFailure if the file exists
   */
  public static SlotFile create(Disk disk, Path path, int slotBytes, Bytes first) {
    if (disk.exists(path)) {
      throw new DiskFailure(
          "create", path, "the file already exists and must not be created again");
    }
    overwrite(disk, path, slotBytes, first);
    return new SlotFile(path, disk.open(path), slotBytes, new Slot(1, first));
  }

  /** Creates or replaces the whole file with a first value, atomically and durably. */
  public static void overwrite(Disk disk, Path path, int slotBytes, Bytes first) {
    Slot slot = new Slot(1, first);
    byte[] whole =
        slotBytes == LARGE_SLOT_BYTES
            ? StampedSectors.addStamps(0, Bytes.of(new byte[2 * capacityBytes(slotBytes)]))
                .toArray()
            : new byte[2 * slotBytes];
    byte[] written = encodeSlot(slot, slotBytes).toArray();
    System.arraycopy(written, 0, whole, offsetOf(slot, slotBytes), written.length);
    new AtomicFile(disk, path).replace(Bytes.of(whole));
  }

  /** Opens the file, or returns empty if it does not exist. */
  public static Optional<SlotFile> open(Disk disk, Path path, int slotBytes) {
    return open(disk, path, file -> slotBytes);
  }

  /**
   * Opens a file whose slot size follows from its length, or returns empty if it does not exist.
   */
  public static Optional<SlotFile> open(Disk disk, Path path, ToIntFunction<DiskFile> sizing) {
    if (!disk.exists(path)) {
      return Optional.empty();
    }
    DiskFile file = disk.open(path);
    try {
      int slotBytes = sizing.applyAsInt(file);
      Slot newest = readNewestSlot(path, file, slotBytes);
      // A killed process may have written or renamed the file without syncing. Sync before anything
      // relies on the value.
      file.sync();
      disk.syncDirectory(AtomicFile.parentOf(path));
      return Optional.of(new SlotFile(path, file, slotBytes, newest));
    } catch (RuntimeException e) {
      file.close();
      throw e;
    }
  }

  public int slotBytes() {
    return slotBytes;
  }

  public Bytes current() {
    return current.content();
  }

  /**
   * Replaces the value, durably. After a failure all later calls are refused, because the content
   * on disk is unknown.
   */
  public void replace(Bytes content) {
    if (failure.isPresent()) {
      throw new DiskFailure(
          "write",
          path,
          new IOException("an earlier write failed, so further writes are refused", failure.get()));
    }
    Slot next = new Slot(current.sequence() + 1, content);
    Bytes form = encodeSlot(next, slotBytes);
    try {
      file.write(offsetOf(next, slotBytes), form);
      file.sync();
    } catch (RuntimeException e) {
      failure = Optional.of(e);
      throw e;
    }
    current = next;
  }

  /**
   * Stores the current value again, in its own slot. After a failed sync, Linux may show a value
   * that the disk lacks, and a further sync alone does not store it.
   */
  public void rewrite() {
    file.write(offsetOf(current, slotBytes), encodeSlot(current, slotBytes));
    file.sync();
  }

  @Override
  public void close() {
    file.close();
  }

  private static Slot readNewestSlot(Path path, DiskFile file, int slotBytes) {
    if (file.size() != 2L * slotBytes) {
      throw new StoreDamage(
          path, file.size(), "found " + file.size() + " bytes, expected " + 2L * slotBytes);
    }
    Bytes even = file.read(0, slotBytes);
    Bytes odd = file.read(slotBytes, slotBytes);
    List<Slot> valid = new ArrayList<>();
    decodeSlot(path, even, 0).ifPresent(valid::add);
    decodeSlot(path, odd, slotBytes).ifPresent(valid::add);
    Slot newest =
        valid.stream()
            .max(Comparator.comparingLong(Slot::sequence))
            .orElseThrow(
                () ->
                    new StoreDamage(
                        path, 0, "neither of the file's two slots has a valid checksum"));
    requireNoCorruptNewerWrite(path, even, newest, 0);
    requireNoCorruptNewerWrite(path, odd, newest, slotBytes);
    return newest;
  }

  private static Optional<Slot> decodeSlot(Path path, Bytes stored, int at) {
    boolean stamped = stored.length() == LARGE_SLOT_BYTES;
    if (stamped && StampedSectors.isTorn(stored)) {
      return Optional.empty();
    }
    Bytes slot = stamped ? StampedSectors.stripStamps(stored) : stored;
    ByteBuffer header = header(slot);
    int checksum = header.getInt();
    long sequence = header.getLong();
    int length = header.getInt();
    if (fits(slot, length) && Checksum.of(checksummedBytes(slot, length)) == checksum) {
      Slot found = new Slot(sequence, slot.slice(HEADER, HEADER + length));
      if (offsetOf(found, stored.length()) != at) {
        throw new StoreDamage(
            path, at, "write number " + sequence + " is stored in the wrong slot");
      }
      return Optional.of(found);
    }
    if (stamped) {
      return Optional.empty();
    }
    // The flipped bit may be in the length field, so try each possible length.
    for (int bit = -1; bit < Integer.SIZE; bit++) {
      int tried = bit < 0 ? length : length ^ (1 << bit);
      if (fits(slot, tried) && trailingChecksum(slot, tried) == checksum && !isBlank(slot)) {
        throw new StoreDamage(
            path,
            at,
            "write number " + sequence + " was corrupted after it had been stored completely");
      }
    }
    return Optional.empty();
  }

  /**
   * Keeps the file from silently falling back to its previous value when the latest value is
   * corrupt. {@code newest} is the newest valid one of the file's two slots. Throws {@link
   * StoreDamage} if {@code slot} has a higher sequence number than {@code newest}, and its trailing
   * checksum shows that it was written completely.
   */
  private static void requireNoCorruptNewerWrite(Path path, Bytes slot, Slot newest, int at) {
    if (slot.length() == LARGE_SLOT_BYTES) {
      if (StampedSectors.mayHoldLaterWrite(slot, newest.sequence())) {
        throw new StoreDamage(path, at, "the slot that may hold the newest write is corrupted");
      }
      return;
    }
    ByteBuffer header = header(slot);
    long sequence = header.getLong(CHECKSUM);
    int length = header.getInt(CHECKSUM + Long.BYTES);
    if (sequence > newest.sequence()
        && fits(slot, length)
        && Checksum.of(checksummedBytes(slot, length)) == trailingChecksum(slot, length)) {
      throw new StoreDamage(
          path,
          at,
          "write number " + sequence + " was corrupted after it had been stored completely");
    }
  }

  private static boolean isBlank(Bytes slot) {
    return slot.slice(0, HEADER).equals(Bytes.of(new byte[HEADER]));
  }

  private static boolean fits(Bytes slot, int length) {
    return length >= 0 && length <= slot.length() - FRAME;
  }

  private static ByteBuffer header(Bytes slot) {
    return ByteBuffer.wrap(slot.slice(0, HEADER).toArray());
  }

  private static Bytes checksummedBytes(Bytes slot, int length) {
    return slot.slice(CHECKSUM, HEADER + length);
  }

  private static int trailingChecksum(Bytes slot, int length) {
    return ByteBuffer.wrap(slot.slice(HEADER + length, FRAME + length).toArray()).getInt();
  }

  private static int offsetOf(Slot slot, int slotBytes) {
    return (slot.sequence() & 1) == 0 ? 0 : slotBytes;
  }

  private static Bytes encodeSlot(Slot slot, int slotBytes) {
    int length = slot.content().length();
    if (length > capacityBytes(slotBytes) - FRAME) {
      throw new UnsafeState(
          "a slot can hold at most "
              + (capacityBytes(slotBytes) - FRAME)
              + " bytes, but the value has "
              + length);
    }
    ByteBuffer form = ByteBuffer.allocate(FRAME + length);
    form.putInt(0).putLong(slot.sequence()).putInt(length).put(slot.content().toArray());
    int checksum = Checksum.of(checksummedBytes(Bytes.of(form.array()), length));
    form.putInt(0, checksum).putInt(HEADER + length, checksum);
    Bytes plain = Bytes.of(form.array());
    return slotBytes == LARGE_SLOT_BYTES ? StampedSectors.addStamps(slot.sequence(), plain) : plain;
  }

  private static int capacityBytes(int slotBytes) {
    return slotBytes == LARGE_SLOT_BYTES ? StampedSectors.capacityBytes(slotBytes) : slotBytes;
  }
}
