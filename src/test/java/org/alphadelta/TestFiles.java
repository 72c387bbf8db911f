package org.alphadelta;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.storage.leveldb.LevelFiles;

/** Reads, compares and damages files on a real disk. */
public final class TestFiles {
  private TestFiles() {}

  /** Returns the hash of every file under a directory, by its relative path. */
  public static Map<String, Hash> contents(Path root) {
    Map<String, Hash> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(
            root.relativize(file).toString(), Sha256.plain(Bytes.of(Files.readAllBytes(file))));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return contents;
  }

  /** Returns the first file of a directory whose name has this suffix. */
  public static Path first(Path directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(suffix))
          .sorted()
          .findFirst()
          .orElseThrow();
    }
  }

  /** Returns the first table that a LevelDB uses. A compaction may leave others behind. */
  public static Path firstLiveTable(Path database) {
    SortedSet<Path> used = new TreeSet<>();
    var unused = LevelFiles.checkAll(database, (file, at, sequence, key, value) -> used.add(file));
    return used.stream().filter(file -> file.toString().endsWith(".sst")).findFirst().orElseThrow();
  }

  /** Flips the lowest bit of the byte at this offset. */
  public static void flipBit(Path file, long offset) throws IOException {
    byte[] content = Files.readAllBytes(file);
    content[Math.toIntExact(offset)] ^= 1;
    Files.write(file, content);
  }

  /**
   * Gives a file this content, for tests that do so in a loop. Emptying it first would make ext4
   * write it to the disk each time.
   */
  public static void overwrite(Path file, byte[] content) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      open.write(content);
      open.setLength(content.length);
    }
  }
}
