package org.alphadelta.core.crypto;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.text.UserText;

/**
 * The file that stands in for a key file whose private keys are at a remote signer, or may be
 * destroyed after a rotation: {@code validator.pub} for {@code validator.key}. It lists public
 * keys, oldest first. Each line has the form of a {@link KeyFile}'s first line.
 */
public final class PublicKeyFile {
  /** The most keys in a file. A validator gains one with each rotation. */
  public static final int MAX_KEYS = 256;

  private static final int MAX_BYTES = 256 * MAX_KEYS;
  private static final String EXPECTED =
      "lines of '" + KeyFile.PUBLIC_KEY_LINE + "<64 hex digits>'";

  private PublicKeyFile() {}

  /** Returns the path of the file that stands in for this key file. */
  public static Path pathFor(Path keyFile) {
    String name = String.valueOf(keyFile.getFileName());
    return keyFile.resolveSibling(name.replaceFirst("\\.key$", "") + ".pub");
  }

  public static String format(List<PublicKey> keys) {
    if (keys.size() > MAX_KEYS) {
      throw new UnsafeState(lenientFormat("a file can list at most %s keys", MAX_KEYS));
    }
    return keys.stream()
        .map(key -> KeyFile.PUBLIC_KEY_LINE + key.hex() + "\n")
        .collect(Collectors.joining());
  }

  /**
   * Returns the keys of a file, at least one.
   *
   * @throws KeyFileException if the file is missing, unreadable or malformed
   */
  public static List<PublicKey> read(Path file) throws KeyFileException {
    try {
      List<String> lines =
          UserText.read(file, MAX_BYTES)
              .lines()
              .map(String::strip)
              .filter(line -> !line.isEmpty())
              .toList();
      if (lines.isEmpty()
          || !lines.stream().allMatch(line -> line.startsWith(KeyFile.PUBLIC_KEY_LINE))) {
        throw KeyFileException.unusable(file, "other text", EXPECTED);
      }
      return lines.stream()
          .map(line -> PublicKey.ofHex(line.substring(KeyFile.PUBLIC_KEY_LINE.length()).strip()))
          .distinct()
          .toList();
    } catch (IllegalArgumentException e) {
      throw KeyFileException.unusable(file, "a malformed key", EXPECTED);

    } catch (UserText.TooLarge e) {
      throw KeyFileException.unusable(file, "more than " + MAX_BYTES + " bytes", EXPECTED);
    } catch (IOException e) {
      throw KeyFileException.unreadable(file, e, EXPECTED);
    }
  }
}
