package org.alphadelta.cluster;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.alphadelta.config.Home;
import org.alphadelta.core.Bytes;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.FileDisk;

/** The text of a home's configuration with some keys changed; every other line stays as it is. */
public final class EditedConfig {
  private EditedConfig() {}

  /** Changes the file; durable on return. */
  public static void write(Home home, UnaryOperator<String> change) throws IOException {
    String text = Files.readString(home.configFile());
    new AtomicFile(new FileDisk(), home.configFile()).replace(Bytes.utf8(change.apply(text)));
  }

  /** The text with these keys set, each where the file has it, or at its end. */
  public static String with(String text, Map<String, String> values) {
    Map<String, String> missing = new LinkedHashMap<>(values);
    List<String> lines = new ArrayList<>();
    for (String line : text.lines().toList()) {
      String key = key(line);
      if (!values.containsKey(key)) {
        lines.add(line);
      } else if (missing.containsKey(key)) {
        lines.add(line(key, missing.remove(key)));
      }
    }
    missing.forEach((key, value) -> lines.add(line(key, value)));
    return String.join("\n", lines) + "\n";
  }

  /** The text with a key at its default. */
  static String without(String text, String unset) {
    return text.lines()
        .map(line -> key(line).equals(unset) && !line.startsWith("#") ? "#" + line : line)
        .reduce("", (before, line) -> before + line + "\n");
  }

  private static String line(String key, String value) {
    return key + " = " + ConfigUtil.quoteString(value);
  }

  /** The key that a line sets, or would set without its '#'; a comment has a blank after that. */
  private static String key(String line) {
    int end = line.indexOf('=');
    return end < 0 || line.startsWith("# ")
        ? ""
        : line.substring(line.startsWith("#") ? 1 : 0, end).strip();
  }
}
