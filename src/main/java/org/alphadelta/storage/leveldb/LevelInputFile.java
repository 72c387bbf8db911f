package org.alphadelta.storage.leveldb;

import static com.google.common.base.Preconditions.checkArgument;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.alphadelta.storage.disk.DiskFailure;

/**
 * Reads a LevelDB file through a small buffer, so that memory use does not depend on the file size.
 * Numbers are little endian. The file is not memory-mapped, because a disk error under a mapped
 * page would kill the process.
 */
final class LevelInputFile implements AutoCloseable {
  private static final int BUFFER = 128 * 1024;

  /**
   * The number of extra bytes that are buffered before a requested file position. Callers often
   * step back to reread a record's header, and this saves them a disk read.
   */
  private static final int BEHIND = 64;

  private static final int PIECE = BUFFER / 2;

  private final Path path;
  private final FileChannel channel;
  private final long size;
  private final byte[] buffer = new byte[BUFFER];
  private long start;
  private int filled;

  private LevelInputFile(Path path, FileChannel channel, long size) {
    this.path = path;
    this.channel = channel;
    this.size = size;
  }

  static LevelInputFile open(Path path) {
    try {
      FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
      return new LevelInputFile(path, channel, channel.size());
    } catch (IOException e) {
      throw new DiskFailure("read", path, e);
    }
  }

  long size() {
    return size;
  }

  int readUnsignedByte(long at) {
    return buffer[ensureBuffered(at, 1)] & 0xff;
  }

  int readInt(long at) {
    return ByteBuffer.wrap(buffer)
        .order(ByteOrder.LITTLE_ENDIAN)
        .getInt(ensureBuffered(at, Integer.BYTES));
  }

  byte[] readBytes(long from, int length) {
    byte[] taken = new byte[length];
    if (length <= PIECE) {
      System.arraycopy(buffer, ensureBuffered(from, length), taken, 0, length);
    } else {
      read(from, ByteBuffer.wrap(taken));
    }
    return taken;
  }

  /** Returns the CRC-32C of a range. */
  int checksum(long from, long length) {
    CRC32C crc = new CRC32C();
    long at = from;
    while (at < from + length) {
      int piece = (int) Math.min(from + length - at, PIECE);
      crc.update(buffer, ensureBuffered(at, piece), piece);
      at += piece;
    }
    return (int) crc.getValue();
  }

  /** Returns the offset of the first non-zero byte in a range. */
  OptionalLong findNonZero(long from, long to) {
    long at = from;
    while (at < to) {
      int piece = (int) Math.min(to - at, PIECE);
      int place = ensureBuffered(at, piece);
      for (int i = 0; i < piece; i++) {
        if (buffer[place + i] != 0) {
          return OptionalLong.of(at + i);
        }
      }
      at += piece;
    }
    return OptionalLong.empty();
  }

  boolean isZero(long from, long to) {
    return findNonZero(from, to).isEmpty();
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new DiskFailure("close", path, e);
    }
  }

  /**
   * Loads a range of the file into the buffer if necessary, and returns the buffer index at which
   * it starts. The range must not be longer than the buffer.
   */
  private int ensureBuffered(long from, int length) {
    if (from < start || from + length > start + filled) {
      checkArgument(
          from >= 0 && from + length <= size,
          "the file has only %s bytes, too few to read %s bytes from offset %s",
          size,
          length,
          from);
      long begin = Math.max(0, from - BEHIND);
      int wanted = (int) Math.min(BUFFER, size - begin);
      filled = 0;
      read(begin, ByteBuffer.wrap(buffer, 0, wanted));
      start = begin;
      filled = wanted;
    }
    return (int) (from - start);
  }

  private void read(long from, ByteBuffer into) {
    try {
      long at = from;
      while (into.hasRemaining()) {
        int read = channel.read(into, at);
        if (read < 0) {
          throw new DiskFailure("read", path, "the file shrank while it was being read");
        }
        at += read;
      }
    } catch (IOException e) {
      throw new DiskFailure("read", path, e);
    }
  }
}
