package org.alphadelta.storage.disk;

import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.codec.Codec;

/**
 * An atomically replaced file that holds one value after an 8-byte header: a magic number and a
 * CRC-32C, both big endian. The caller decides how to handle a checksum mismatch.
 */
public record CheckedFile(Disk disk, Path path, int limit) {
  private static final int MARK = 0xAD01F11E;
  public static final int HEADER = 2 * Integer.BYTES;

  public sealed interface Reading {}

  public record Absent() implements Reading {}

  public record Content(Bytes bytes) implements Reading {}

  public record Damaged(String reason) implements Reading {}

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
      if (size < HEADER || size - HEADER > limit) {
        return new Damaged(
            "found " + size + " bytes, expected " + HEADER + " to " + ((long) limit + HEADER));
      }
      Bytes content = file.read(HEADER, (int) (size - HEADER));
      return checkHeader(file, Checksum.of(content))
          .<Reading>map(Damaged::new)
          .orElseGet(() -> new Content(content));
    } catch (DiskFailure failure) {
      if (failure.getCause() instanceof NoSuchFileException) {
        return new Absent(); // deleted since the check above
      }
      throw failure;
    }
  }

  /**
   * Returns the content of a file that cannot be restored, or empty if the file does not exist.
   *
   * @throws StoreDamage if it is damaged
   */
  public Optional<Bytes> readOrThrow() {
    return switch (read()) {
      case Absent() -> Optional.empty();
      case Damaged(String reason) -> throw new StoreDamage(path, 0, reason);
      case Content(Bytes bytes) -> Optional.of(bytes);
    };
  }

  /** Like {@link #readOrThrow()}, and decodes the content. A malformed value is damage too. */
  public <T> Optional<T> readOrThrow(Codec<T> codec) {
    return readOrThrow()
        .map(bytes -> codec.decode(bytes).orThrow(why -> new StoreDamage(path, 0, why.sentence())));
  }

  /** Returns the content, or empty if the file is missing or damaged. */
  public Optional<Bytes> readIfIntact() {
    return read() instanceof Content(Bytes bytes) ? Optional.of(bytes) : Optional.empty();
  }

  /** Like {@link #readIfIntact()}, and decodes the content. A malformed value is damage too. */
  public <T> Optional<T> readIfIntact(Codec<T> codec) {
    return readIfIntact().flatMap(bytes -> codec.decode(bytes).toOptional());
  }

  private static Optional<String> checkHeader(DiskFile file, int found) {
    ByteBuffer header = ByteBuffer.wrap(file.read(0, HEADER).toArray());
    int mark = header.getInt();
    int stored = header.getInt();
    return mark == MARK && stored == found
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "checksum mismatch: found magic number %08x and checksum %08x, expected %08x "
                    + "and %08x",
                mark,
                found,
                MARK,
                stored));
  }

  /**
   * Takes the bytes of a whole file and returns the value after the header. Returns empty if the
   * magic number or the checksum in the header is wrong.
   */
  public static Optional<Bytes> verifyAndStripHeader(Bytes file) {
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
    requireWithinLimit(content.length());
    new AtomicFile(disk, path).replace(encodeHeader(Checksum.of(content)), content);
  }

  /**
   * Like {@link #replace(Bytes)} with only one sync, but a crash can leave an existing file
   * damaged.
   */
  public void overwrite(Bytes content) {
    if (!disk.exists(path)) {
      replace(content);
      return;
    }
    requireWithinLimit(content.length());
    try (DiskFile file = disk.open(path)) {
      file.write(0, Bytes.join(List.of(encodeHeader(Checksum.of(content)), content)));
      file.truncate(HEADER + content.length());
      file.sync();
    }
  }

  /**
   * Replaces the file's content without holding it all in memory. {@code parts} is called twice:
   * once to compute the checksum, and once to write the bytes.
   */
  void replace(long length, Supplier<Iterator<Bytes>> parts) {
    requireWithinLimit(length);
    int checksum = Checksum.of(parts.get());
    new AtomicFile(disk, path)
        .replaceBy(
            file -> {
              file.append(encodeHeader(checksum));
              parts.get().forEachRemaining(file::append);
            });
  }

  private void requireWithinLimit(long length) {
    if (length > limit) {
      throw new UnsafeState(
          path + " can hold at most " + limit + " bytes, but the content has " + length);
    }
  }

  private static Bytes encodeHeader(int checksum) {
    return Bytes.of(ByteBuffer.allocate(HEADER).putInt(MARK).putInt(checksum).array());
  }
}
