package org.alphadelta.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shifts the wall clock of one process with libfaketime (Debian package faketime).
 *
 * @param setting the file that holds the offset in seconds, which the process reads once a second
 */
public record SettableClock(Path library, Path setting) {
  /** The longest time until a process sees a new setting. */
  public static final Duration LAG = Duration.ofSeconds(2);

  private static final Path LIBRARIES = Path.of("/usr/lib");
  private static final int DEPTH = 3;

  /**
   * Returns a clock that initially shows the true time, or empty if libfaketime is not installed.
   *
   * @param setting the file in which the clock's offset is kept
   */
  public static Optional<SettableClock> at(Path setting) {
    Optional<SettableClock> clock = findLibrary().map(found -> new SettableClock(found, setting));
    clock.ifPresent(c -> c.set(Duration.ZERO));
    return clock;
  }

  public static Optional<Path> findLibrary() {
    try (Stream<Path> files = Files.find(LIBRARIES, DEPTH, (file, a) -> isLibrary(file))) {
      return files.findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isLibrary(Path file) {
    return file.endsWith("libfaketimeMT.so.1");
  }

  /** Returns the environment variables that make a process use this clock. */
  public Map<String, String> environment() {
    return Map.of(
        "LD_PRELOAD", library.toString(),
        "FAKETIME_TIMESTAMP_FILE", setting.toString(),
        "FAKETIME_CACHE_DURATION", "1",
        "FAKETIME_DONT_FAKE_MONOTONIC", "1",
        // Otherwise the JVM's timed waits return at once, and its threads spin.
        "FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  public void set(Duration ahead) {
    long seconds = ahead.toSeconds();
    try {
      Files.writeString(setting, (seconds < 0 ? "" : "+") + seconds + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
