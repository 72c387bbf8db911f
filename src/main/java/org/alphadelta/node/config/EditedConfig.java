package org.alphadelta.node.config;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Maps;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.text.Hocon;
import org.alphadelta.core.text.UserText;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/** Edits keys in a home's configuration file and leaves all other lines unchanged. */
public final class EditedConfig {
  private EditedConfig() {}

  /**
   * Sets keys in the configuration file, durably. A file that needs no change may be read-only.
   *
   * @throws OperatorError with exit code 2 if the file cannot be written; it lists the edits
   */
  public static void write(HomeLayout home, Map<String, String> values) throws IOException {
    Config now = ConfigFile.parse(home.config());
    Map<String, String> changed =
        Maps.filterEntries(
            values,
            one ->
                !now.hasPath(one.getKey())
                    || !ValueFormat.splitElements(now.getAnyRef(one.getKey()))
                        .equals(ValueFormat.splitElements(one.getValue())));
    if (changed.isEmpty()) {
      return;
    }
    try {
      new AtomicFile(new FileDisk(), home.config()).replace(Bytes.utf8(readWith(home, changed)));
    } catch (DiskFailure failure) {
      throw editError(home, failure.reason(), changed);
    }
  }

  /**
   * Returns the text of the configuration file with these keys at its end, where they also override
   * included files.
   */
  public static String readWith(HomeLayout home, Map<String, String> values) throws IOException {
    String text = UserText.read(home.config(), Hocon.MAX_BYTES);
    for (String key : values.keySet()) {
      text = ConfigFile.edit(text, document -> document.withoutPath(key));
    }
    text = text.stripTrailing() + "\n" + formatLines(values, "\n") + "\n";
    try {
      var unused = ConfigFile.parseWithoutIncludes(text);
      return text;
    } catch (com.typesafe.config.ConfigException inBraces) {
      throw editError(home, "its whole content is in braces", values);
    }
  }

  private static OperatorError editError(HomeLayout home, String why, Map<String, String> values) {
    return OperatorError.usage(
        lenientFormat(
            "Cannot write %s (%s). Change these lines yourself, and run the command again: %s",
            home.config(), why, formatLines(values, "; ")));
  }

  private static String formatLines(Map<String, String> values, String separator) {
    return values.entrySet().stream()
        .map(one -> one.getKey() + " = " + ConfigUtil.quoteString(one.getValue()))
        .collect(Collectors.joining(separator));
  }
}
