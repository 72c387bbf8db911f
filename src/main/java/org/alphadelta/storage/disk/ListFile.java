package org.alphadelta.storage.disk;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;

/**
 * A {@link CheckedFile} that holds a list of values, each prefixed by its length (4 bytes, big
 * endian).
 */
public record ListFile(Disk disk, Path path) {
  private static final int LIMIT = 1 << 30;

  /** The number of list values that are joined into one disk write. */
  private static final int BATCH = 256;

  /** Replaces all values, durably. After a crash the file has either the old or the new values. */
  public void replace(List<Bytes> values) {
    checkedFile()
        .replace(
            values.stream().mapToLong(value -> Integer.BYTES + (long) value.length()).sum(),
            () ->
                IntStream.iterate(0, at -> at < values.size(), at -> at + BATCH)
                    .mapToObj(
                        at -> encodeValues(values.subList(at, Math.min(at + BATCH, values.size()))))
                    .iterator());
  }

  /** Joins the values, each preceded by its length in four bytes. */
  private static Bytes encodeValues(List<Bytes> values) {
    List<Bytes> parts = new ArrayList<>();
    for (Bytes value : values) {
      parts.add(Bytes.of(ByteBuffer.allocate(Integer.BYTES).putInt(value.length()).array()));
      parts.add(value);
    }
    return Bytes.join(parts);
  }

  /**
   * Reads and decodes the values, or returns empty if the file does not exist.
   *
   * @throws StoreDamage if the file is damaged or the decoder rejects the values
   */
  public <T> Optional<T> read(Function<List<Bytes>, T> decoder) {
    try {
      return checkedFile().readOrThrow().map(ListFile::decodeValues).map(decoder);
    } catch (IllegalArgumentException e) {
      throw new StoreDamage(path, 0, String.valueOf(e.getMessage()));
    } catch (DiskFailure failure) {
      throw StoreDamage.of(failure);
    }
  }

  private static List<Bytes> decodeValues(Bytes content) {
    List<Bytes> values = new ArrayList<>();
    int at = 0;
    while (at < content.length()) {
      int begin = at + Integer.BYTES;
      int length =
          begin > content.length()
              ? -1
              : ByteBuffer.wrap(content.slice(at, begin).toArray()).getInt();
      if (length < 0 || length > content.length() - begin) {
        throw new IllegalArgumentException("a value extends past the end of the file");
      }
      at = begin + length;
      values.add(content.slice(begin, at));
    }
    return values;
  }

  private CheckedFile checkedFile() {
    return new CheckedFile(disk, path, LIMIT);
  }
}
