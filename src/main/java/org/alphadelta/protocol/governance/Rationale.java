package org.alphadelta.protocol.governance;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;

/**
 * What a proposer says about an upgrade or a validator change. The proposal's id covers it, but
 * nobody checks that it is true.
 *
 * @param title one line of 1 to 80 bytes in UTF-8
 * @param reason one line of at most 500 bytes; may be empty
 */
public record Rationale(@Field(1) String title, @Field(2) String reason) implements Canonical {
  public static final int MAX_TITLE_BYTES = 80;
  public static final int MAX_REASON_BYTES = 500;

  /**
   * Controls, invisible and direction-changing characters, and the padding that would make a
   * terminal start a new line. This is a consensus rule, so it must not use Unicode categories,
   * which differ between Java versions.
   */
  private static final Pattern MISLEADING =
      Pattern.compile(
          "^ | $|  |[\\x00-\\x1f\\x7f-\\xa0\\xad\\x{34f}\\x{61c}\\x{115f}\\x{1160}\\x{1680}"
              + "\\x{17b4}\\x{17b5}\\x{180b}-\\x{180f}\\x{2000}-\\x{200f}\\x{2028}-\\x{202f}"
              + "\\x{205f}-\\x{206f}\\x{2800}\\x{3000}\\x{3164}\\x{d800}-\\x{f8ff}\\x{fe00}-\\x{fe0f}"
              + "\\x{feff}\\x{ffa0}\\x{fff0}-\\x{ffff}\\x{e0000}-\\x{10ffff}]");

  /**
   * Checks both texts.
   *
   * @throws IllegalArgumentException with a sentence for the user, which does not repeat the text
   */
  public Rationale {
    checkArgument(!title.isEmpty(), "the title must not be empty");
    requireValidText("title", title, MAX_TITLE_BYTES);
    requireValidText("reason", reason, MAX_REASON_BYTES);
  }

  private static void requireValidText(String what, String text, int maxBytes) {
    checkArgument(
        !MISLEADING.matcher(text).find(),
        "the %s must be one line of visible characters, with single spaces between words",
        what);
    int bytes = Bytes.utf8(text).length();
    checkArgument(
        bytes <= maxBytes, "the %s has %s bytes, and the limit is %s", what, bytes, maxBytes);
  }

  /** Returns the title in quotation marks, which it cannot close. */
  public String quotedTitle() {
    return quote(title);
  }

  /** Returns both texts as a quotation. Show it after the facts, which it may contradict. */
  public String sentence() {
    return "The proposer says " + quotedTitle() + (reason.isEmpty() ? "" : ": " + quote(reason));
  }

  private static String quote(String text) {
    return "\"" + text.replace("\"", "'") + "\"";
  }
}
