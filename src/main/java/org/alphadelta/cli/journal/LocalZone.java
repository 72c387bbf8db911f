package org.alphadelta.cli.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Optional;

/**
 * Finds the zone in which {@code date} shows the time. Java's default zone is not enough: it
 * silently falls back to a fixed offset if it does not understand {@code TZ}, and it reads {@code
 * GMT+3} with the opposite sign.
 */
final class LocalZone {
  private static final Path ZONE_FILES = Path.of("/usr/share/zoneinfo");

  private LocalZone() {}

  /**
   * Returns the zone, or empty if it is not certain.
   *
   * @param variable the value of {@code TZ}: a zone's name, a file, or a POSIX rule
   * @param localtime the file that applies without that variable
   */
  static Optional<ZoneId> find(Optional<String> variable, Path localtime) {
    String name =
        variable
            .orElse(Files.notExists(localtime) ? "" : localtime.toString())
            .replaceFirst("^:", "");
    if (name.isEmpty() || name.equals("UTC0")) {
      return findByName("UTC");
    }
    try {
      return name.startsWith("/") ? findByFile(Path.of(name)) : findByName(name);
    } catch (IOException | InvalidPathException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the zone with this name in the IANA database, ignoring case. */
  static Optional<ZoneId> findByName(String name) {
    return ZoneId.getAvailableZoneIds().stream()
        .filter(name::equalsIgnoreCase)
        .findAny()
        .map(ZoneId::of);
  }

  /** A link names its zone. A copy does not, so it must equal the file of Java's default zone. */
  private static Optional<ZoneId> findByFile(Path file) throws IOException {
    Optional<ZoneId> linked =
        findByName(file.toRealPath().toString().replaceFirst(".*/zoneinfo[^/]*/(posix/)?", ""));
    if (linked.isPresent()) {
      return linked;
    }
    ZoneId guess = ZoneId.systemDefault();
    return Files.mismatch(file, ZONE_FILES.resolve(guess.getId())) < 0
        ? Optional.of(guess)
        : Optional.empty();
  }
}
