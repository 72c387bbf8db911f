package org.alphadelta.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.alphadelta.config.Settings;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;

/**
 * Remembers a hash of each setting from one start to the next. The hashes stay in a private file
 * and out of the journal, which is public: a host or a password could be guessed from its hash.
 */
record SettingsMemory(Path file) {
  /**
   * Stores the settings, and returns the keys that have changed. Returns none if the file is
   * missing or unusable.
   */
  List<String> replace(List<Settings.Entry> settings) {
    try {
      String before = Files.exists(file) ? Bytes.of(Files.readAllBytes(file)).utf8() : "";
      Path next =
          Files.createTempFile(Files.createDirectories(file.resolveSibling("tmp")), "settings", "");
      Files.write(next, settings.stream().map(SettingsMemory::line).toList());
      Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
      return settings.stream()
          .filter(one -> before.contains(one.key() + " ") && !before.contains(line(one)))
          .map(Settings.Entry::key)
          .toList();
    } catch (IOException unusable) {
      return List.of(); // the hash of the whole configuration still shows a change
    }
  }

  private static String line(Settings.Entry setting) {
    return setting.key() + " " + Sha256.plain(Bytes.utf8(setting.shown())).hex();
  }
}
