package org.alphadelta.operator.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Utf8;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps text from arguments, variables and prompts as the user gave it.
 *
 * <p>The JVM decodes such text with the locale's character set, and silently puts U+FFFD in place
 * of other bytes. A memo would then be signed in a changed form, and two idempotency keys could
 * become equal.
 */
public final class ProcessText {
  private static final char REPLACEMENT = '\uFFFD';
  private static final Charset LOCALE =
      Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), UTF_8);

  private ProcessText() {}

  /**
   * Returns the arguments of {@code main}. In an ASCII locale, such as that of cron, they are read
   * again from the kernel, as UTF-8. Where that fails, {@link #findEncodingProblem} still finds the
   * damage.
   */
  public static String[] repairArguments(String[] decoded) {
    if (!LOCALE.equals(US_ASCII) || !hasEncodingLoss(String.join(" ", decoded))) {
      return decoded;
    }
    try {
      return redecodeAsUtf8(decoded, Files.readAllBytes(Path.of("/proc/self/cmdline")));
    } catch (IOException notLinux) {
      return decoded;
    }
  }

  /** Takes the end of a command line, in which a zero byte follows each word, if it matches. */
  static String[] redecodeAsUtf8(String[] decoded, byte[] commandLine) {
    String[] words = new String(commandLine, ISO_8859_1).split("\0", -1);
    int first = words.length - 1 - decoded.length;
    if (first < 0) {
      return decoded;
    }
    String[] restored = new String[decoded.length];
    for (int i = 0; i < decoded.length; i++) {
      byte[] bytes = words[first + i].getBytes(ISO_8859_1);
      if (!new String(bytes, US_ASCII).equals(decoded[i])) {
        return decoded; // as with 'java @file'
      }
      restored[i] = new String(bytes, UTF_8);
    }
    return restored;
  }

  /** Returns the bytes that another JVM in this locale would decode to a path or other argument. */
  public static byte[] encodeArgument(String text) {
    return text.getBytes(LOCALE);
  }

  /** Returns whether bytes were lost in decoding, or would be lost in encoding as UTF-8. */
  public static boolean hasEncodingLoss(String text) {
    return text.indexOf(REPLACEMENT) >= 0 || !UTF_8.newEncoder().canEncode(text);
  }

  /** Says why the text may differ from what the user meant, without repeating the text. */
  public static Optional<String> findEncodingProblem(String text) {
    return findEncodingProblem(text, LOCALE);
  }

  static Optional<String> findEncodingProblem(String text, Charset locale) {
    if (hasEncodingLoss(text)) {
      return Optional.of(
          "it has bytes that cannot be decoded, or the replacement character U+FFFD. Give it in UTF-8, with LC_ALL=C.UTF-8");
    }
    byte[] given = text.getBytes(locale);
    boolean isAmbiguous =
        !locale.equals(US_ASCII)
            && Utf8.isWellFormed(given)
            && !new String(given, UTF_8).equals(text);
    return isAmbiguous
        ? Optional.of(
            "it looks like UTF-8, but the locale says "
                + locale
                + ". Give it in UTF-8, with LC_ALL=C.UTF-8")
        : Optional.empty();
  }
}
