package org.alphadelta.storage.leveldb;

import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.Checksum;

/**
 * Reads the records of one LevelDB log (write-ahead log or manifest). LevelDB itself skips an
 * invalid record silently; this class reports it as torn or damaged. Source: LevelDB's
 * doc/log_format.md.
 *
 * <p>An invalid record is <em>torn</em> if a crash can explain it: it is the last write, and part
 * of it never reached the disk. It is <em>damaged</em> if one flipped bit explains it, if a valid
 * record follows it, or if no part of it is missing.
 */
public final class LevelLog {
  private static final int BLOCK = 32 * 1024;
  private static final int HEADER = 7;
  private static final int TYPE_AT = 6;
  private static final int FULL = 1;
  private static final int FIRST = 2;
  private static final int MIDDLE = 3;
  private static final int LAST = 4;

  /** The sector size in bytes. Disks write a sector atomically. */
  private static final int SECTOR = 512;

  /**
   * An invalid log record that ends with this many zero bytes is assumed to be a write that a crash
   * interrupted.
   */
  private static final int NEVER_WRITTEN = 8;

  /**
   * An invalid record or byte in a LevelDB log. {@code torn} is true for a write that a crash
   * interrupted, and false for corruption. {@code what} describes the problem.
   */
  record Fault(boolean torn, long offset, String what) {}

  /** Receives a log's content in order. */
  interface Records {
    /**
     * Receives a valid log record and its byte offset. {@code content} is truncated to the maximum
     * length that was passed to {@link LevelLog#read}.
     */
    void onRecord(long offset, byte[] content);

    void onFault(Fault fault);
  }

  /**
   * Says whether a LevelDB log may contain bytes chosen by peers. A valid record after an invalid
   * one normally proves corruption, because a crash affects only the last write. But a peer can
   * craft a transaction whose bytes look like a valid log record, and these bytes reach the log
   * when the chain's block is stored.
   */
  public enum Content {
    /**
     * This node produced all the content of the log. A valid record anywhere after an invalid one
     * therefore proves corruption.
     */
    OWN,
    /**
     * The log contains bytes from peers, which could imitate a log record. The reader therefore
     * looks for records only at real record boundaries.
     */
    OF_PEERS
  }

  private final LevelInputFile file;
  private final Content content;
  private final int wanted;
  private final Records records;
  private final ByteArrayOutputStream record = new ByteArrayOutputStream();
  private boolean open;
  private long recordStart;
  private long at;

  private LevelLog(LevelInputFile file, Content content, int wanted, Records records) {
    this.file = file;
    this.content = content;
    this.wanted = wanted;
    this.records = records;
  }

  /**
   * Reads a whole log. After damage it resumes at the next valid record.
   *
   * @param wanted the maximum number of bytes to keep of each record
   */
  static void read(LevelInputFile file, Content content, int wanted, Records records) {
    new LevelLog(file, content, wanted, records).read();
  }

  /**
   * Recovers a CRC-32C from the masked form in which LevelDB stores it. LevelDB rotates the CRC and
   * adds a constant.
   */
  static int unmaskChecksum(int masked) {
    return Integer.rotateLeft(masked - 0xa282ead8, 15);
  }

  /**
   * Checks whether a checksum mismatch is due to one flipped bit in the stored checksum itself. If
   * so, returns the index (0 to 3) of the byte with that bit.
   *
   * @param masked the stored checksum, in LevelDB's masked form
   * @param found the checksum computed from the data
   */
  static OptionalLong findFlippedChecksumByte(int masked, int found) {
    for (int k = 0; k < Integer.SIZE; k++) {
      if (unmaskChecksum(masked ^ (1 << k)) == found) {
        return OptionalLong.of(k / Byte.SIZE);
      }
    }
    return OptionalLong.empty();
  }

  private void read() {
    while (at < file.size()) {
      long blockLeft = BLOCK - at % BLOCK;
      if (blockLeft < HEADER) {
        checkPadding(Math.min(at + blockLeft, file.size()));
      } else if (isBlank(at) && file.isZero(at, file.size())) {
        at = file.size(); // preallocated and never written
      } else if (isValid(at) && isExpectedType(typeAt(at))) {
        consumeFragment();
      } else {
        reportAndSkip(diagnoseFault());
      }
    }
    if (open) {
      records.onFault(new Fault(true, recordStart, "the last record is incomplete"));
    }
  }

  private void checkPadding(long end) {
    file.findNonZero(at, end)
        .ifPresent(
            byteAt ->
                records.onFault(
                    new Fault(false, byteAt, "the padding of a log block is not zero")));
    at = end;
  }

  private void consumeFragment() {
    int type = typeAt(at);
    if (type == FULL || type == FIRST) {
      recordStart = at;
      open = true;
      record.reset();
    }
    int keep = Math.min(lengthAt(at), wanted - record.size());
    record.writeBytes(file.readBytes(at + HEADER, keep));
    at += HEADER + lengthAt(at);
    if (type == FULL || type == LAST) {
      open = false;
      records.onRecord(recordStart, record.toByteArray());
    }
  }

  private boolean isExpectedType(int type) {
    return open ? type == MIDDLE || type == LAST : type == FULL || type == FIRST;
  }

  private void reportAndSkip(Fault fault) {
    records.onFault(fault);
    at = fault.torn() ? file.size() : findNextRecord(Content.OWN).orElse(file.size());
    open = false;
  }

  private Fault diagnoseFault() {
    OptionalLong bit = findFlippedByte();
    if (bit.isPresent()) {
      return new Fault(false, bit.getAsLong(), "one bit is flipped");
    }
    OptionalLong later = findNextRecord(content);
    if (later.isPresent()) {
      return new Fault(
          false,
          at,
          "the record is corrupt, although a valid record follows at byte " + later.getAsLong());
    }
    return isPartlyUnwritten()
        ? new Fault(true, open ? recordStart : at, "the last record is incomplete")
        : new Fault(false, at, "the record was corrupted after it had been written completely");
  }

  /**
   * Returns whether part of the invalid log record at offset {@code at} never reached the disk.
   * That is the case if the file ends inside the record, or if the record's last bytes or one of
   * its disk sectors are all zero.
   */
  private boolean isPartlyUnwritten() {
    if (file.size() - at < HEADER || lengthAt(at) > file.size() - at - HEADER) {
      return true;
    }
    long end = Math.min(at + HEADER + lengthAt(at), (at / BLOCK + 1) * BLOCK);
    if (end - at > NEVER_WRITTEN && file.isZero(end - NEVER_WRITTEN, end)) {
      return true;
    }
    for (long from = at; from < end; from = (from / SECTOR + 1) * SECTOR) {
      if (file.isZero(from, Math.min(end, (from / SECTOR + 1) * SECTOR))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the offset of the corrupted byte, if flipping a single bit would make the invalid
   * record valid.
   */
  private OptionalLong findFlippedByte() {
    Optional<OptionalLong> blank = findLoneSetBit();
    if (blank.isPresent()) {
      return blank.get();
    }
    if (file.size() - at < HEADER) {
      return OptionalLong.empty();
    }
    int stored = file.readInt(at);
    for (int k = 0; k < Short.SIZE; k++) {
      int length = lengthAt(at) ^ (1 << k);
      if (fits(at, length) && checksum(at, length) == unmaskChecksum(stored)) {
        return OptionalLong.of(at + Integer.BYTES + k / Byte.SIZE);
      }
    }
    if (!fits(at, lengthAt(at))) {
      return OptionalLong.empty();
    }
    OptionalLong inChecksum = findFlippedChecksumByte(stored, checksum(at, lengthAt(at)));
    if (inChecksum.isPresent()) {
      return OptionalLong.of(at + inChecksum.getAsLong());
    }
    Bytes covered = Bytes.of(file.readBytes(at + TYPE_AT, 1 + lengthAt(at)));
    OptionalLong bit = Checksum.findFlippedBit(covered, unmaskChecksum(stored));
    return bit.isPresent()
        ? OptionalLong.of(at + TYPE_AT + bit.getAsLong() / Byte.SIZE)
        : OptionalLong.empty();
  }

  /**
   * Checks whether the rest of the log is unwritten (all zero) except for one flipped bit. If so,
   * returns the offset of the byte with that bit.
   */
  private Optional<OptionalLong> findLoneSetBit() {
    OptionalLong place = file.findNonZero(at, file.size());
    boolean alone =
        place.isPresent()
            && Integer.bitCount(file.readUnsignedByte(place.getAsLong())) == 1
            && file.size() - at >= HEADER
            && file.isZero(place.getAsLong() + 1, file.size());
    return alone ? Optional.of(place) : Optional.empty();
  }

  /**
   * Returns the offset of the next valid log record after the current, invalid one. If there is
   * such a record, the invalid one was not the last write, so a crash cannot explain it.
   */
  private OptionalLong findNextRecord(Content origin) {
    return switch (origin) {
      case OWN -> findRecordAtAnyOffset();
      case OF_PEERS -> findRecordAtBoundary();
    };
  }

  /**
   * Searches for the next valid log record by trying every byte offset. This also finds records
   * that have shifted because a byte was removed from the file.
   */
  private OptionalLong findRecordAtAnyOffset() {
    for (long place = at + 1; place + HEADER < file.size(); place++) {
      int type = typeAt(place);
      if ((type == FULL || type == FIRST)
          && lengthAt(place) > 0
          && lengthAt(place) <= Math.min(BLOCK - HEADER, file.size() - place - HEADER)
          && checksum(place, lengthAt(place)) == unmaskChecksum(file.readInt(place))) {
        return OptionalLong.of(place);
      }
    }
    return OptionalLong.empty();
  }

  /**
   * Searches for the next valid log record only where a record can really begin: directly after the
   * current, invalid record, and from the start of each 32 KiB log block.
   */
  private OptionalLong findRecordAtBoundary() {
    if (file.size() - at >= HEADER && fits(at, lengthAt(at))) {
      OptionalLong sameBlock = findRecordStart(at + HEADER + lengthAt(at));
      if (sameBlock.isPresent()) {
        return sameBlock;
      }
    }
    for (long block = (at / BLOCK + 1) * BLOCK; block < file.size(); block += BLOCK) {
      OptionalLong found = findRecordStart(block);
      if (found.isPresent()) {
        return found;
      }
    }
    return OptionalLong.empty();
  }

  private OptionalLong findRecordStart(long from) {
    long place = from;
    while (place < file.size() && BLOCK - place % BLOCK >= HEADER && isValid(place)) {
      if (typeAt(place) == FULL || typeAt(place) == FIRST) {
        return OptionalLong.of(place);
      }
      place += HEADER + lengthAt(place);
    }
    return OptionalLong.empty();
  }

  private boolean isBlank(long place) {
    return file.isZero(place, Math.min(file.size(), place + HEADER));
  }

  private boolean isValid(long place) {
    return file.size() - place >= HEADER
        && fits(place, lengthAt(place))
        && typeAt(place) >= FULL
        && typeAt(place) <= LAST
        && checksum(place, lengthAt(place)) == unmaskChecksum(file.readInt(place));
  }

  private boolean fits(long place, int length) {
    return length <= BLOCK - place % BLOCK - HEADER && length <= file.size() - place - HEADER;
  }

  private int lengthAt(long place) {
    return file.readUnsignedByte(place + 4) | file.readUnsignedByte(place + 5) << Byte.SIZE;
  }

  private int typeAt(long place) {
    return file.readUnsignedByte(place + TYPE_AT);
  }

  private int checksum(long place, int length) {
    return file.checksum(place + TYPE_AT, 1L + length);
  }
}
