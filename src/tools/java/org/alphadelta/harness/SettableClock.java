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
 * The wall clock of one process, which a library answers for (Debian's package faketime).
 *
 * @param setting file with the seconds that it is ahead; read once a second
 */
public record SettableClock(Path library, Path setting) {
  private static final Path LIBRARIES = Path.of("/usr/lib");
  private static final int DEPTH = 4;

  /** A clock that is right; empty where the library is not installed. */
  public static Optional<SettableClock> at(Path setting) {
    Optional<SettableClock> clock = installed().map(found -> new SettableClock(found, setting));
    clock.ifPresent(c -> c.set(Duration.ZERO));
    return clock;
  }

  public static Optional<Path> installed() {
    try (Stream<Path> files = Files.find(LIBRARIES, DEPTH, (file, a) -> isLibrary(file))) {
      return files.findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isLibrary(Path file) {
    return file.endsWith("libfaketimeMT.so.1");
  }

  /** Environment of a process that has this clock. */
  public Map<String, String> environment() {
    return Map.of(
        "LD_PRELOAD", library.toString(),
        "FAKETIME_TIMESTAMP_FILE", setting.toString(),
        "FAKETIME_CACHE_DURATION", "1",
        "FAKETIME_DONT_FAKE_MONOTONIC", "1",
        // Otherwise waits of the JVM end at once, and its threads never rest.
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
