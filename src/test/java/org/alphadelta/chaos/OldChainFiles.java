package org.alphadelta.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;

/**
 * The hashes of the data files of the Alpha and Delta chains that a node has left in an upgrade.
 * Tests use them to check that these files no longer change. The keys are paths relative to {@code
 * directory}.
 */
record OldChainFiles(Path directory, SortedMap<Path, Hash> hashes) {
  static OldChainFiles of(Path directory) {
    SortedMap<Path, Hash> hashes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).filter(one -> !isIndex(one)).toList()) {
        hashes.put(directory.relativize(file), Sha256.plain(content(file)));
      }
    } catch (NoSuchFileException merged) {
      if (!Files.isDirectory(directory)) {
        throw new UncheckedIOException(merged);
      }
      return of(directory); // LevelDB has deleted a table meanwhile
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new OldChainFiles(directory, hashes);
  }

  /**
   * An index follows from the blocks, and an open store may save, merge or rebuild it at any time
   * (docs/design.md#indexes). {@code adn journal verify} checks that it belongs to these blocks.
   */
  private static boolean isIndex(Path file) {
    return file.toString().contains("/blocks/index/");
  }

  /**
   * Reads a file. For LevelDB's manifest and log, trailing zeros are dropped. LevelDB preallocates
   * those zeros and trims them on close, which must not count as a change.
   */
  private static Bytes content(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    boolean reserves = String.valueOf(file.getFileName()).matches("MANIFEST-[0-9]+|[0-9]+\\.log");
    int end = content.length;
    while (reserves && end > 0 && content[end - 1] == 0) {
      end--;
    }
    return Bytes.copyOfRange(content, 0, end);
  }

  /** Returns the files that were changed, added or removed since this snapshot. */
  List<Path> changed() {
    SortedMap<Path, Hash> now = of(directory).hashes();
    return Stream.concat(hashes.keySet().stream(), now.keySet().stream())
        .distinct()
        .filter(file -> !Objects.equals(hashes.get(file), now.get(file)))
        .filter(file -> !wasCompacted(file.resolveSibling("LOG"), now))
        .toList();
  }

  /**
   * Returns whether LevelDB has logged a compaction since the file hashes were taken. Even reads
   * can trigger a compaction, so it does not count as a change to the chain. A separate check
   * compares the stored blocks.
   */
  private boolean wasCompacted(Path notes, SortedMap<Path, Hash> now) {
    try {
      return now.containsKey(notes)
          && !Objects.equals(hashes.get(notes), now.get(notes))
          && Files.readString(directory.resolve(notes), StandardCharsets.ISO_8859_1)
              .contains("Compacting");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
