package org.alphadelta.store.signing;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.alphadelta.consensus.engine.LogEntry;
import org.alphadelta.core.Bytes;
import org.alphadelta.store.disk.Checksum;
import org.alphadelta.store.disk.DiskFile;
import org.alphadelta.store.disk.StoreDamage;

/**
 * The records of one log file, read one at a time. {@link FileConsensusLog} defines the record and
 * the difference between torn and damaged.
 *
 * <p>Peers choose the bytes of bodies, so a body may look like records. Each file therefore has a
 * random salt: its first half is the magic number of every record but the first, its second half
 * goes into every checksum.
 */
final class LogRecords {
  static final int SALT_BYTES = 2 * Integer.BYTES;

  /** A record holds at most what one frame of a peer brings. */
  static final int MAX_CONTENT = LogEntry.MAX_BYTES;

  private static final int MARK = 0xAD0106E5;
  private static final int COVERED_FROM = 2 * Integer.BYTES;
  private static final int HEADER = COVERED_FROM + Integer.BYTES + Long.BYTES + 1;
  private static final int FRAME = HEADER + Integer.BYTES;

  /** Disks write a sector whole or not at all. */
  private static final int SECTOR = 512;

  private static final int WINDOW = 64 * 1024;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Path path;
  private final DiskFile file;
  private final int mark;
  private final Bytes seed;
  private Bytes window = Bytes.EMPTY;
  private long windowStart;

  /** {@code synced} is how much of the file was durable when the record was written. */
  record Found(long start, long end, int mark, long synced, byte kind, Bytes content) {}

  private LogRecords(Path path, DiskFile file, int mark, Bytes seed) {
    this.path = path;
    this.file = file;
    this.mark = mark;
    this.seed = seed;
  }

  /** The first record of a file, and every record of a file without salt. */
  static LogRecords unsalted(Path path, DiskFile file) {
    return new LogRecords(path, file, MARK, Bytes.EMPTY);
  }

  LogRecords salted(Bytes salt) {
    int own = ByteBuffer.wrap(salt.toArray()).getInt();
    return new LogRecords(path, file, own, salt.slice(Integer.BYTES, SALT_BYTES));
  }

  /** No half is zero: a magic number of zeros would be found wherever nothing was written. */
  static Bytes newSalt() {
    int first = RANDOM.nextInt(1, Integer.MAX_VALUE);
    int second = RANDOM.nextInt(1, Integer.MAX_VALUE);
    return Bytes.of(ByteBuffer.allocate(SALT_BYTES).putInt(first).putInt(second).array());
  }

  boolean isSalted() {
    return !seed.isEmpty();
  }

  /** The whole record that begins here, if one does. */
  Optional<Found> at(long start) {
    return covered(start).filter(found -> found.mark() == mark);
  }

  Bytes form(long synced, byte kind, Bytes content) {
    return form(mark, seed, synced, kind, content);
  }

  /** The first record of a new file. */
  static Bytes first(byte kind, Bytes content) {
    return form(MARK, Bytes.EMPTY, 0, kind, content);
  }

  private static Bytes form(int mark, Bytes seed, long synced, byte kind, Bytes content) {
    if (content.length() > MAX_CONTENT) {
      throw new IllegalStateException(
          "a record holds at most " + MAX_CONTENT + " bytes, found " + content.length());
    }
    ByteBuffer record = ByteBuffer.allocate(FRAME + content.length());
    record.putInt(mark).putInt(0).putInt(content.length()).putLong(synced).put(kind);
    record.put(content.toArray());
    Bytes covered = Bytes.of(record.array()).slice(COVERED_FROM, HEADER + content.length());
    int checksum = Checksum.of(seed, covered);
    record.putInt(Integer.BYTES, checksum).putInt(checksum);
    return Bytes.of(record.array());
  }

  /**
   * Cuts off what follows the last whole record, after checking that it was never synced.
   *
   * @throws StoreDamage when the broken record was whole once, or a later one proves that this
   *     offset was synced
   */
  void cutTorn(long broken) {
    if (broken == 0 || wasWhole(broken)) { // the first record is written with its file
      throw new StoreDamage(path, broken, "the record changed after it was written whole");
    }
    long size = file.size();
    for (long from = broken + 1; from + FRAME <= size; from += WINDOW) {
      ByteBuffer window = ByteBuffer.wrap(file.read(from, WINDOW + Integer.BYTES - 1).toArray());
      for (int at = 0; at + Integer.BYTES <= window.capacity() && at < WINDOW; at++) {
        if (window.getInt(at) == mark) {
          requireNoProof(broken, from + at);
        }
      }
    }
    file.truncate(broken);
    window = Bytes.EMPTY;
  }

  private void requireNoProof(long broken, long later) {
    Optional<Found> found = covered(later).filter(record -> record.synced() > broken);
    if (found.isPresent()) {
      throw new StoreDamage(
          path,
          broken,
          "the record at "
              + later
              + " says that everything before "
              + found.get().synced()
              + " was durable");
    }
  }

  /** Up to so many bytes from here on; small reads are served from a window of the file. */
  private Bytes near(long start, int length) {
    long from = start - windowStart;
    if (from < 0 || from + length > window.length()) {
      window = file.read(start, Math.max(length, WINDOW));
      windowStart = start;
      from = 0;
    }
    return window.slice((int) from, (int) Math.min(window.length(), from + length));
  }

  /** The record that its checksum covers, whatever its magic number. */
  private Optional<Found> covered(long start) {
    Bytes head = near(start, HEADER);
    if (head.length() < HEADER) {
      return Optional.empty();
    }
    ByteBuffer header = ByteBuffer.wrap(head.toArray());
    int length = header.getInt(COVERED_FROM);
    if (length < 0 || length > MAX_CONTENT) {
      return Optional.empty();
    }
    Bytes whole = near(start, FRAME + length);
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
   * Whether the broken record was written to its end: one flipped bit explains it, or it lies
   * within one sector and its end is there. In a longer one a sector in the middle may be missing
   * after a power loss.
   */
  private boolean wasWhole(long at) {
    int checksum = number(at + Integer.BYTES);
    int length = number(at + COVERED_FROM);
    if (covered(at).isPresent()
        || fits(at, length)
            && Checksum.of(seed, covered(at, length)) == number(at + HEADER + length)) {
      return true;
    }
    if (checksum == 0 || number(at) != mark) {
      return false; // only the mark was written, or not even that: both checksums are zeros
    }
    if (endsHere(at, length, checksum)) {
      return at / SECTOR == (at + FRAME + length - 1) / SECTOR
          || Checksum.flippedBit(seeded(at, length), checksum).isPresent();
    }
    for (int bit = 0; bit < Integer.SIZE; bit++) {
      if (endsHere(at, length ^ (1 << bit), checksum)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a record of this length ends with its checksum and the next one begins behind it: the
   * same checksum elsewhere may belong to an equal record.
   */
  private boolean endsHere(long at, int length, int checksum) {
    if (!fits(at, length) || number(at + HEADER + length) != checksum) {
      return false;
    }
    long next = at + FRAME + length;
    return next + Integer.BYTES > file.size() || number(next) == mark || number(next) == 0;
  }

  private boolean fits(long at, int length) {
    return length >= 0 && length <= MAX_CONTENT && length <= file.size() - at - FRAME;
  }

  private Bytes seeded(long at, int length) {
    Bytes covered = covered(at, length);
    ByteBuffer both = ByteBuffer.allocate(seed.length() + covered.length());
    return Bytes.of(both.put(seed.toArray()).put(covered.toArray()).array());
  }

  private Bytes covered(long at, int length) {
    return file.read(at + COVERED_FROM, HEADER - COVERED_FROM + length);
  }

  /** Bytes past the end of the file count as zero, which no record begins with. */
  private int number(long at) {
    Bytes read = file.read(at, Integer.BYTES);
    return read.length() < Integer.BYTES ? 0 : ByteBuffer.wrap(read.toArray()).getInt();
  }
}
