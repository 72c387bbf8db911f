package org.alphadelta.storage.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;

/**
 * The layout of a large slot of a {@link SlotFile}. A power loss may keep any sectors of a write,
 * so its first and last bytes do not show that it was completed.
 *
 * <p>Each sector therefore ends with a stamp: the write's sequence number (8 bytes), its checksum
 * (4), its number of sectors (4), and a CRC-32C of these (4). A sector that a write has not reached
 * still has the intact stamp of another write, which corruption does not produce.
 */
final class StampedSectors {
  static final int SECTOR = 512;
  private static final int FIELDS = Long.BYTES + 2 * Integer.BYTES;
  private static final int PAYLOAD = SECTOR - FIELDS - Integer.BYTES;

  /** With two stamps, one damaged sector cannot hide a write. */
  private static final int FEWEST_SECTORS = 2;

  private record Stamp(long sequence, int checksum, int sectors) {}

  private StampedSectors() {}

  /** Returns the bytes of a slot that the stamps leave. */
  static int capacityBytes(int slotBytes) {
    return slotBytes / SECTOR * PAYLOAD;
  }

  /** Returns whole sectors with this content. */
  static Bytes addStamps(long sequence, Bytes content) {
    int sectors = Math.max(FEWEST_SECTORS, Math.ceilDiv(content.length(), PAYLOAD));
    byte[] padded = Arrays.copyOf(content.toArray(), sectors * PAYLOAD);
    byte[] stamp =
        ByteBuffer.allocate(FIELDS)
            .putLong(sequence)
            .putInt(Checksum.of(content))
            .putInt(sectors)
            .array();
    int check = Checksum.of(Bytes.of(stamp));
    ByteBuffer all = ByteBuffer.allocate(sectors * SECTOR);
    for (int i = 0; i < sectors; i++) {
      all.put(padded, i * PAYLOAD, PAYLOAD).put(stamp).putInt(check);
    }
    return Bytes.of(all.array());
  }

  /** Returns a slot without its stamps. */
  static Bytes stripStamps(Bytes slot) {
    byte[] sectors = slot.toArray();
    ByteBuffer content = ByteBuffer.allocate(capacityBytes(sectors.length));
    for (int at = 0; at < sectors.length; at += SECTOR) {
      content.put(sectors, at, PAYLOAD);
    }
    return Bytes.of(content.array());
  }

  /**
   * Returns false if the stamps prove that no write after {@code sequence} was completed in this
   * slot.
   */
  static boolean mayHoldLaterWrite(Bytes slot, long sequence) {
    List<Optional<Stamp>> stamps = parseStamps(slot);
    return stamps.stream().limit(FEWEST_SECTORS).allMatch(Optional::isEmpty)
        || stamps.stream()
            .flatMap(Optional::stream)
            .distinct()
            .anyMatch(write -> write.sequence() > sequence && !wasInterrupted(write, stamps));
  }

  /**
   * Returns whether the write in the first sector lacks another sector, even one with unchanged
   * content.
   */
  static boolean isTorn(Bytes slot) {
    return parseStamp(slot, 0)
        .filter(write -> wasInterrupted(write, parseStamps(slot)))
        .isPresent();
  }

  private static List<Optional<Stamp>> parseStamps(Bytes slot) {
    return IntStream.range(0, slot.length() / SECTOR)
        .mapToObj(sector -> parseStamp(slot, sector))
        .toList();
  }

  private static boolean wasInterrupted(Stamp write, List<Optional<Stamp>> stamps) {
    return stamps.stream()
        .limit(write.sectors())
        .flatMap(Optional::stream)
        .anyMatch(other -> !other.equals(write));
  }

  private static Optional<Stamp> parseStamp(Bytes slot, int sector) {
    Bytes bytes = slot.slice(sector * SECTOR + PAYLOAD, (sector + 1) * SECTOR);
    ByteBuffer fields = ByteBuffer.wrap(bytes.toArray());
    Stamp stamp = new Stamp(fields.getLong(), fields.getInt(), fields.getInt());
    return fields.getInt() == Checksum.of(bytes.slice(0, FIELDS))
        ? Optional.of(stamp)
        : Optional.empty();
  }
}
