package org.alphadelta.core.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Tells systemd's journal the level of a line, so that {@code journalctl -p warning} finds it. The
 * journal reads the level from a prefix such as {@code <4>}, which it removes; see sd-daemon(3).
 */
public final class SystemdJournal {
  private SystemdJournal() {}

  /**
   * Returns whether this process's standard error leads to the journal. Children inherit {@code
   * JOURNAL_STREAM} even if their output is redirected, so the variable must name the device and
   * inode of the stream; see systemd.exec(5).
   */
  public static boolean receivesStandardError() {
    String announced = System.getenv("JOURNAL_STREAM");
    if (announced == null) {
      return false;
    }
    try {
      Map<String, Object> stream = Files.readAttributes(Path.of("/proc/self/fd/2"), "unix:dev,ino");
      return announced.equals(stream.get("dev") + ":" + stream.get("ino"));
    } catch (IOException unknown) {
      return false;
    }
  }

  /** Returns the prefix of a level, given by its name in the log. */
  public static String prefixOf(String level) {
    return switch (level) {
      case "ERROR" -> "<3>";
      case "WARN" -> "<4>";
      case "INFO" -> "<6>";
      default -> "<7>";
    };
  }

  /** Prefixes every line, because the journal makes an entry of each. */
  static String prefixLines(String level, String lines) {
    return lines.lines().map(line -> prefixOf(level) + line + "\n").collect(Collectors.joining());
  }
}
