package org.alphadelta.storage.signing;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.protocol.consensus.engine.LogEntry;
import org.alphadelta.storage.disk.Checksum;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Reads and encodes the records of one consensus log file. {@link FileConsensusLog} describes the
 * format.
 *
 * <p>The log stores messages from peers, and a peer could craft a message whose bytes look like a
 * log record. Each file therefore has a random salt, stored in its first record. All later records
 * use the first half of the salt as their magic number, and include the second half in their
 * checksum.
 */
final class LogRecords {
  static final int SALT_BYTES = 2 * Integer.BYTES;

  /**
   * The maximum size of a record's content in bytes. It is large enough for the largest frame from
   * a peer.
   */
  static final int MAX_CONTENT = LogEntry.MAX_BYTES;

  private static final int MARK = 0xAD0106E5;
  private static final int COVERED_FROM = 2 * Integer.BYTES;
  private static final int HEADER = COVERED_FROM + Integer.BYTES + Long.BYTES + 1;
  private static final int FRAME = HEADER + Integer.BYTES;

  /** The sector size in bytes. Disks write a sector atomically. */
  private static final int SECTOR = 512;

  private static final int WINDOW = 64 * 1024;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Path path;
  private final DiskFile file;
  private final int mark;
  private final Bytes seed;
  private Bytes window = Bytes.EMPTY;
  private long windowStart;

  /**
   * A valid record. {@code synced} is the number of bytes of the file that were durable when it was
   * written.
   */
  record Found(long start, long end, int mark, long synced, byte kind, Bytes content) {}

  private LogRecords(Path path, DiskFile file, int mark, Bytes seed) {
    this.path = path;
    this.file = file;
    this.mark = mark;
    this.seed = seed;
  }

  /**
   * Returns a reader for log records that use the fixed magic number instead of a random salt.
   * These are the first record of every file, and all records of files from older versions.
   */
  static LogRecords unsalted(Path path, DiskFile file) {
    return new LogRecords(path, file, MARK, Bytes.EMPTY);
  }

  LogRecords withSalt(Bytes salt) {
    int own = ByteBuffer.wrap(salt.toArray()).getInt();
    return new LogRecords(path, file, own, salt.slice(Integer.BYTES, SALT_BYTES));
  }

  /**
   * Creates the random salt of a new log file. The first four bytes become the magic number of the
   * file's records. They are never zero, because zero would match unwritten space.
   */
  static Bytes newSalt() {
    int first = RANDOM.nextInt(1, Integer.MAX_VALUE);
    int second = RANDOM.nextInt(1, Integer.MAX_VALUE);
    return Bytes.of(ByteBuffer.allocate(SALT_BYTES).putInt(first).putInt(second).array());
  }

  boolean isSalted() {
    return !seed.isEmpty();
  }

  /** Returns the valid record that starts at this offset, if any. */
  Optional<Found> readAt(long start) {
    return readIgnoringMagic(start).filter(found -> found.mark() == mark);
  }

  Bytes encodeRecord(long synced, byte kind, Bytes content) {
    return encodeRecord(mark, seed, synced, kind, content);
  }

  /** Encodes the first record of a new file. */
  static Bytes encodeFirstRecord(byte kind, Bytes content) {
    return encodeRecord(MARK, Bytes.EMPTY, 0, kind, content);
  }

  private static Bytes encodeRecord(int mark, Bytes seed, long synced, byte kind, Bytes content) {
    if (content.length() > MAX_CONTENT) {
      throw new UnsafeState(
          lenientFormat(
              "a log record can hold at most %s bytes, but the entry has %s",
              MAX_CONTENT, content.length()));
    }
    ByteBuffer record = ByteBuffer.allocate(FRAME + content.length());
    record.putInt(mark).putInt(0).putInt(content.length()).putLong(synced).put(kind);
    record.put(content.asBuffer());
    int checksum =
        Checksum.of(seed, Bytes.copyOfRange(record.array(), COVERED_FROM, HEADER), content);
    record.putInt(Integer.BYTES, checksum).putInt(checksum);
    return Bytes.of(record.array());
  }

  /**
   * Cuts off a write that a crash interrupted, by truncating the log at the invalid record at
   * offset {@code broken}.
   *
   * @throws StoreDamage if the record was corrupted rather than interrupted: it had been written
   *     completely, or a later record shows that it had already been synced to disk
   */
  void truncateTornWrite(long broken) {
    if (broken == 0 || wasFullyWritten(broken)) { // the first record is written atomically
      throw new StoreDamage(
          path, broken, "the record was corrupted after it had been written completely");
    }
    long size = file.size();
    for (long from = broken + 1; from + FRAME <= size; from += WINDOW) {
      ByteBuffer window = ByteBuffer.wrap(file.read(from, WINDOW + Integer.BYTES - 1).toArray());
      for (int at = 0; at + Integer.BYTES <= window.capacity() && at < WINDOW; at++) {
        if (window.getInt(at) == mark) {
          requireNeverSynced(broken, from + at);
        }
      }
    }
    file.truncate(broken);
    window = Bytes.EMPTY;
  }

  private void requireNeverSynced(long broken, long later) {
    Optional<Found> found = readIgnoringMagic(later).filter(record -> record.synced() > broken);
    if (found.isPresent()) {
      throw new StoreDamage(
          path,
          broken,
          "the record is corrupt, although the record at byte "
              + later
              + " shows that the file had been synced up to byte "
              + found.get().synced());
    }
  }

  /**
   * Reads up to {@code length} bytes. Small reads are served from a buffered window of the file.
   */
  private Bytes readBuffered(long start, int length) {
    long from = start - windowStart;
    if (from < 0 || from + length > window.length()) {
      window = file.read(start, Math.max(length, WINDOW));
      windowStart = start;
      from = 0;
    }
    return window.slice((int) from, (int) Math.min(window.length(), from + length));
  }

  /** Returns the record at this offset if its checksum is valid, ignoring its magic number. */
  private Optional<Found> readIgnoringMagic(long start) {
    Bytes head = readBuffered(start, HEADER);
    if (head.length() < HEADER) {
      return Optional.empty();
    }
    ByteBuffer header = ByteBuffer.wrap(head.toArray());
    int length = header.getInt(COVERED_FROM);
    if (length < 0 || length > MAX_CONTENT) {
      return Optional.empty();
    }
    Bytes whole = readBuffered(start, FRAME + length);
    if (whole.length() < FRAME + length) {
      return Optional.empty();
    }
    Bytes covered = whole.slice(COVERED_FROM, HEADER + length);
    return Checksum.of(seed, covered) == header.getInt(Integer.BYTES)
        ? Optional.of(
            new Found(
                start,
                start + FRAME + length,
                header.getInt(),
                header.getLong(COVERED_FROM + Integer.BYTES),
                header.get(HEADER - 1),
                covered.slice(HEADER - COVERED_FROM, covered.length())))
        : Optional.empty();
  }

  /**
   * Returns whether the invalid record at this offset was written completely and corrupted later,
   * as opposed to being interrupted by a crash. It was complete if flipping one bit makes it valid.
   * It was also complete if it lies within one disk sector and its trailing checksum is present.
   * For a longer record the trailing checksum proves nothing, because a power failure can lose a
   * middle sector.
   */
  private boolean wasFullyWritten(long at) {
    Bytes start = file.read(at, (int) (SECTOR - at % SECTOR));
    if (readInt(at) != mark && start.equals(Bytes.of(new byte[start.length()]))) {
      return false; // the first sector was lost, and may have held nothing that the checksum covers
    }
    int checksum = readInt(at + Integer.BYTES);
    int length = readInt(at + COVERED_FROM);
    if (readIgnoringMagic(at).isPresent()
        || fits(at, length)
            && Checksum.of(seed, readChecksummedBytes(at, length))
                == readInt(at + HEADER + length)) {
      return true;
    }
    if (checksum == 0 || readInt(at) != mark) {
      return false; // the write stopped at or before the magic number
    }
    if (hasPlausibleEnd(at, length, checksum)) {
      return at / SECTOR == (at + FRAME + length - 1) / SECTOR
          || Checksum.findFlippedBit(readWithSeed(at, length), checksum).isPresent();
    }
    for (int bit = 0; bit < Integer.SIZE; bit++) {
      if (hasPlausibleEnd(at, length ^ (1 << bit), checksum)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the log record at offset {@code at} plausibly has this content length. The
   * checksum must then appear at the record's end, followed by another record, unwritten space or
   * the end of the file.
   */
  private boolean hasPlausibleEnd(long at, int length, int checksum) {
    if (!fits(at, length) || readInt(at + HEADER + length) != checksum) {
      return false;
    }
    long next = at + FRAME + length;
    return next + Integer.BYTES > file.size() || readInt(next) == mark || readInt(next) == 0;
  }

  private boolean fits(long at, int length) {
    return length >= 0 && length <= MAX_CONTENT && length <= file.size() - at - FRAME;
  }

  private Bytes readWithSeed(long at, int length) {
    return Bytes.join(List.of(seed, readChecksummedBytes(at, length)));
  }

  private Bytes readChecksummedBytes(long at, int length) {
    return file.read(at + COVERED_FROM, HEADER - COVERED_FROM + length);
  }

  /**
   * Reads a 32-bit number. Past the end of the file it returns 0, which is never a magic number.
   */
  private int readInt(long at) {
    Bytes read = file.read(at, Integer.BYTES);
    return read.length() < Integer.BYTES ? 0 : ByteBuffer.wrap(read.toArray()).getInt();
  }
}
