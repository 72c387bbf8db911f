package org.alphadelta.core.crypto;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import org.alphadelta.core.Secrets;

/**
 * The secret that decrypts key files: text of 1 to 1024 characters. {@code toString} does not show
 * it.
 */
public final class Passphrase {
  public static final int MAX_LENGTH = 1024;
  private static final long MAX_FILE_BYTES = 8192;

  private static final int RANDOM_BYTES = 32;

  private final char[] characters;
  private final boolean guessable;

  private Passphrase(String text, boolean guessable) {
    this.characters = Secrets.register(text).toCharArray();
    this.guessable = guessable;
  }

  /** A generated passphrase with 256 random bits, and the line to write to its file. */
  public record Generated(Passphrase passphrase, String line) {
    @Override
    public String toString() {
      return passphrase.toString();
    }
  }

  public static Generated generate(SecureRandom random) {
    byte[] bits = new byte[RANDOM_BYTES];
    random.nextBytes(bits);
    String text = Base64.getUrlEncoder().withoutPadding().encodeToString(bits);
    return new Generated(new Passphrase(text, false), text + "\n");
  }

  /**
   * Returns a passphrase with the given text.
   *
   * @throws IllegalArgumentException if the text is empty, too long or contains a line break
   */
  public static Passphrase of(String text) {
    if (!hasValidLength(text) || text.lines().count() != 1) {
      throw new IllegalArgumentException(
          "a passphrase is one line of 1 to " + MAX_LENGTH + " characters, found " + text.length());
    }
    return new Passphrase(text, true);
  }

  /**
   * Reads the passphrase from the first line of a UTF-8 file, like OpenSSL's {@code -passin file:}.
   */
  public static Passphrase read(Path file) throws KeyFileException {
    String text;
    try {
      if (Files.size(file) > MAX_FILE_BYTES) {
        throw KeyFileException.badPassphrase(file, "a file of " + Files.size(file) + " bytes");
      }
      SecretFile.requirePrivate(file);
      text = Files.readString(file, StandardCharsets.UTF_8);

    } catch (CharacterCodingException e) {
      throw KeyFileException.badPassphrase(file, "bytes that are not UTF-8");
    } catch (IOException e) {
      throw KeyFileException.unreadable(file, e, "a readable passphrase file");
    }
    // Skip the byte order mark that some editors add, since it is not part of the passphrase.
    String line =
        (text.startsWith("\uFEFF") ? text.substring(1) : text).lines().findFirst().orElse("");
    if (!hasValidLength(line)) {
      throw KeyFileException.badPassphrase(
          file, line.isEmpty() ? "an empty first line" : line.length() + " characters");
    }
    return new Passphrase(line, true);
  }

  private static boolean hasValidLength(String text) {
    return !text.isEmpty() && text.length() <= MAX_LENGTH;
  }

  /**
   * Returns whether a person may have chosen this passphrase, which would make it guessable. Only a
   * passphrase from {@link #generate} is known to be random.
   */
  boolean mayBeHumanChosen() {
    return guessable;
  }

  char[] characters() {
    return characters.clone();
  }

  @Override
  public String toString() {
    return "passphrase (not shown)";
  }
}
