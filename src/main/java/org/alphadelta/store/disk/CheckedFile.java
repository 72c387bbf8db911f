package org.alphadelta.store.disk;

import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;

/**
 * A file of one value behind a magic number and a CRC-32C (8 bytes, big endian), replaced
 * atomically. The reader decides what a wrong checksum means.
 */
public record CheckedFile(Disk disk, Path path, int limit) {
  private static final int MARK = 0xAD01F11E;
  public static final int HEADER = 2 * Integer.BYTES;
  private static final int PIECE = 256 * 1024;

  public sealed interface Reading {}

  public record Absent() implements Reading {}

  public record Content(Bytes bytes) implements Reading {}

  public record Damaged(String reason) implements Reading {}

  /** Bytes of the file; 0 when there is none. */
  public long size() {
    if (!disk.exists(path)) {
      return 0;
    }
    try (DiskFile file = disk.open(path)) {
      return file.size();
    }
  }

  public Reading read() {
    if (!disk.exists(path)) {
      return new Absent();
    }
    try (DiskFile file = disk.open(path)) {
      long size = file.size();
      if (!fits(size)) {
        return new Damaged(damage(file).orElseThrow());
      }
      Bytes content = file.read(HEADER, (int) (size - HEADER));
      return damage(file, Checksum.of(content))
          .<Reading>map(Damaged::new)
          .orElseGet(() -> new Content(content));
    } catch (DiskFailure failure) {
      if (failure.getCause() instanceof NoSuchFileException) {
        return new Absent(); // deleted just now
      }
      throw failure;
    }
  }

  /** Why a file of any size is not as it was written; it is read piece by piece. */
  public Optional<String> damage(DiskFile file) {
    long size = file.size();
    return fits(size)
        ? damage(file, Checksum.of(pieces(file, HEADER, size)))
        : Optional.of(
            "found " + size + " bytes, expected " + HEADER + " to " + ((long) limit + HEADER));
  }

  private boolean fits(long size) {
    return size >= HEADER && size - HEADER <= limit;
  }

  private static Optional<String> damage(DiskFile file, int found) {
    ByteBuffer header = ByteBuffer.wrap(file.read(0, HEADER).toArray());
    int mark = header.getInt();
    int stored = header.getInt();
    return mark == MARK && stored == found
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "found mark %08x and checksum %08x, expected %08x and %08x",
                mark,
                found,
                MARK,
                stored));
  }

  /** The content of a whole file that is as it was written. */
  public static Optional<Bytes> content(Bytes file) {
    if (file.length() < HEADER) {
      return Optional.empty();
    }
    ByteBuffer header = ByteBuffer.wrap(file.slice(0, HEADER).toArray());
    Bytes content = file.slice(HEADER, file.length());
    return header.getInt() == MARK && header.getInt() == Checksum.of(content)
        ? Optional.of(content)
        : Optional.empty();
  }

  public void replace(Bytes content) {
    requireRoom(content.length());
    new AtomicFile(disk, path).replace(header(Checksum.of(content)), content);
  }

  /** Replaces the content by {@code head} and the bytes of another file between two places. */
  public void replace(Bytes head, DiskFile other, long from, long to) {
    requireRoom(head.length() + to - from);
    replace(() -> Stream.concat(Stream.of(head), stream(other, from, to)).iterator());
  }

  /** Replaces the content by parts that are not in memory together; it asks for them twice. */
  void replace(Supplier<Iterator<Bytes>> parts) {
    int checksum = Checksum.of(parts.get());
    new AtomicFile(disk, path)
        .replaceBy(
            file -> {
              file.append(header(checksum));
              parts.get().forEachRemaining(file::append);
            });
  }

  private void requireRoom(long length) {
    if (length > limit) {
      throw new IllegalStateException(path + " holds at most " + limit + " bytes, found " + length);
    }
  }

  private static Bytes header(int checksum) {
    return Bytes.of(ByteBuffer.allocate(HEADER).putInt(MARK).putInt(checksum).array());
  }

  /** The bytes of a file between two places, which may be too many to be in memory together. */
  public static Iterator<Bytes> pieces(DiskFile file, long from, long to) {
    return stream(file, from, to).iterator();
  }

  private static Stream<Bytes> stream(DiskFile file, long from, long to) {
    return LongStream.iterate(from, at -> at < to, at -> at + PIECE)
        .mapToObj(at -> file.read(at, (int) Math.min(PIECE, to - at)));
  }
}
