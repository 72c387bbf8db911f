package org.alphadelta.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Chooses the directory into which LevelDB unpacks its native library. */
final class NativeLibrary {
  private NativeLibrary() {}

  /**
   * Makes LevelDB unpack its native library into {@code scratch}. The directory is emptied first,
   * because a killed process leaves its copy of the library behind. If {@code used} is false, the
   * native library is turned off.
   */
  static void unpackInto(Path scratch, boolean used) throws IOException {
    Files.createDirectories(scratch);
    try (var entries = Files.list(scratch)) {
      for (Path entry : entries.toList()) {
        Files.deleteIfExists(entry);
      }
    }
    System.setProperty("java.io.tmpdir", scratch.toString());
    System.setProperty("library.leveldbjni.path", scratch.toString());
    if (!used) {
      System.setProperty("adn.leveldb.native", "off");
    }
  }
}
