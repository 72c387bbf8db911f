package org.alphadelta.app;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.node.config.Settings;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.DiskFailure;

/**
 * Remembers a hash of each setting from one start to the next. The hashes stay in a private file
 * and out of the journal, which is public: a host or a password could be guessed from its hash.
 */
record SettingsMemory(Path file) {
  private static final int MAX_BYTES = 1 << 20;

  /**
   * Stores the settings, and returns the keys that have changed. Returns none if the file is
   * missing or unusable.
   */
  List<String> storeAndListChanges(List<Settings.Entry> settings) {
    try {
      AtomicFile memory = AtomicFile.ownerOnly(file);
      String before = memory.read(MAX_BYTES).orElse(Bytes.EMPTY).utf8();
      memory.replace(
          Bytes.utf8(
              settings.stream()
                  .map(SettingsMemory::formatHashLine)
                  .collect(Collectors.joining("\n"))));
      return settings.stream()
          .filter(one -> before.contains(one.key() + " ") && !before.contains(formatHashLine(one)))
          .map(Settings.Entry::key)
          .toList();
    } catch (DiskFailure unusable) {
      return List.of(); // the hash of the whole configuration still shows a change
    }
  }

  private static String formatHashLine(Settings.Entry setting) {
    return setting.key() + " " + Sha256.plain(Bytes.utf8(setting.shown())).hex();
  }
}
