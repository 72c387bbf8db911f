package org.alphadelta.harness.standin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.harness.Memory;

/** Samples how much disk space and memory one node needs during an upgrade. */
public final class Footprint {
  private final Path home;
  private final long firstBytes;
  private long maxBytes;
  private long maxResidentMib;

  public Footprint(Path home) {
    this.home = home;
    this.firstBytes = measureBytes(home, new HashSet<>());
    this.maxBytes = firstBytes;
  }

  public void sample(long pid) {
    maxBytes = Math.max(maxBytes, measureBytes(home, new HashSet<>()));
    try {
      maxResidentMib = Math.max(maxResidentMib, Memory.of(pid).nowMib());
    } catch (IOException exited) {
      // The next sample is of the next process.
    }
  }

  public long addedDiskBytes() {
    return maxBytes - firstBytes;
  }

  long residentBytes() {
    return maxResidentMib << 20;
  }

  /** Counts a file with several hard links once. */
  private static long measureBytes(Path path, Set<Object> seen) {
    try {
      BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
      if (!file.isDirectory()) {
        return seen.add(Objects.requireNonNullElse(file.fileKey(), path)) ? file.size() : 0;
      }
      try (Stream<Path> children = Files.list(path)) {
        return children.mapToLong(child -> measureBytes(child, seen)).sum();
      }
    } catch (IOException | UncheckedIOException deletedMeanwhile) {
      return 0;
    }
  }
}
