package org.alphadelta.node.config;

import com.google.common.base.CharMatcher;
import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/** Edits keys in a home's configuration file and leaves all other lines unchanged. */
public final class EditedConfig {
  private EditedConfig() {}

  /**
   * Applies a change to the configuration file, durably. A file that needs no change may be
   * read-only.
   *
   * @throws OperatorError with exit code 2 if the file cannot be written; it lists the edits
   */
  public static void write(HomeLayout home, UnaryOperator<String> change) throws IOException {
    String text = Files.readString(home.config());
    String changed = change.apply(text);
    Set<String> before = Set.copyOf(text.lines().toList());
    if (changed.lines().toList().equals(text.lines().toList())) {
      return;
    }
    try {
      new AtomicFile(new FileDisk(), home.config()).replace(Bytes.utf8(changed));
    } catch (DiskFailure failure) {
      throw OperatorError.usage(
          "Cannot write "
              + home.config()
              + " ("
              + failure.reason()
              + "). Change these lines yourself, and run the command again: "
              + String.join("; ", changed.lines().filter(line -> !before.contains(line)).toList()));
    }
  }

  /**
   * Returns the text with these keys set. Existing keys are replaced in place, and new ones are
   * appended.
   */
  public static String withValues(String text, Map<String, String> values) {
    Map<String, String> missing = new LinkedHashMap<>(values);
    List<String> lines = new ArrayList<>();
    int openLists = 0;
    for (String line : text.lines().toList()) {
      String key = parseKey(line);
      if (openLists == 0 && !values.containsKey(key)) {
        lines.add(line);
        continue;
      }
      if (missing.containsKey(key)) {
        lines.add(formatLine(key, missing.remove(key)));
      }
      // A replaced list may go on for several lines.
      String code = line.split("#|//", 2)[0];
      openLists += CharMatcher.is('[').countIn(code) - CharMatcher.is(']').countIn(code);
      openLists = Math.max(0, openLists);
    }
    missing.forEach((key, value) -> lines.add(formatLine(key, value)));
    return String.join("\n", lines) + "\n";
  }

  /**
   * Like {@link #withValues}, but puts the keys at the end, where they also override nested blocks
   * and included files.
   */
  public static String withValuesAtEnd(String text, Map<String, String> values) {
    List<String> others =
        withValues(text, values)
            .lines()
            .filter(line -> !values.containsKey(parseKey(line)))
            .toList();
    return withValues(String.join("\n", others), values);
  }

  private static String formatLine(String key, String value) {
    return key + " = " + ConfigUtil.quoteString(value);
  }

  /**
   * Returns the key that a line of the configuration file sets, even if the line is commented out
   * as in {@code #key = value}. Returns the empty string for other lines. A line that starts with
   * "# " (with a space) is an explanatory comment.
   */
  private static String parseKey(String line) {
    int end = line.indexOf('=');
    return end < 0 || line.startsWith("# ")
        ? ""
        : line.substring(line.startsWith("#") ? 1 : 0, end).strip();
  }
}
