package org.alphadelta.storage.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.text.UserText;

/** Reads a file that adn writes into a home, and that its operator may edit. */
public final class SettingsFile {
  private SettingsFile() {}

  /**
   * Fails with exit code 2 if the file is too large, and like any file of a home if it is
   * unreadable.
   */
  public static Optional<String> readIfPresent(Path file, int maxBytes) {
    try {
      return FileStatus.exists(file)
          ? Optional.of(UserText.read(file, maxBytes))
          : Optional.empty();
    } catch (UserText.TooLarge large) {
      throw OperatorError.usage(String.valueOf(large.getMessage()));
    } catch (IOException e) {
      throw new DiskFailure("open", file, e);
    }
  }
}
