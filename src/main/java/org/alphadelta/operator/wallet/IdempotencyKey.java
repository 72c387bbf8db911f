package org.alphadelta.operator.wallet;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.protocol.ledger.state.Receipt;

/** The name that a payer has given to a payment, exactly as it was typed. It is never trimmed. */
public record IdempotencyKey(String text) {
  /**
   * A character without a glyph, a space that is not U+0020, or a space at either end. The ranges
   * are those of Unicode's Default_Ignorable_Code_Point that the categories do not cover, and the
   * blank Braille pattern.
   */
  private static final Pattern INVISIBLE =
      Pattern.compile(
          "[\\p{Cc}\\p{Cf}\\p{Z}\\x{34F}\\x{115F}\\x{1160}\\x{17B4}\\x{17B5}\\x{180B}-\\x{180F}\\x{2065}\\x{2800}\\x{3164}\\x{FE00}-\\x{FE0F}\\x{FFA0}\\x{FFF0}-\\x{FFF8}\\x{E0000}-\\x{E0FFF}&&[^ ]]|^ | \\z");

  /** Fails with exit code 2 for a blank key, such as an unset variable. */
  public IdempotencyKey {
    if (text.isBlank()) {
      throw OperatorError.usage(
          "--idempotency-key is empty. Give a name that only this payment has.");
    }
  }

  public Bytes nonce() {
    return Receipt.nonceOf(text);
  }

  /**
   * Returns the nonces of this key as it was in a list with Windows line ends, a byte order mark,
   * or a space beside each separator. Release 0.5.0 has paid those, and a list that is saved again
   * or cleaned loses the character. Some programs also store an accent apart from its letter.
   */
  List<Bytes> listNoncesFromUncleanFiles() {
    return Stream.of(
            text + "\r",
            "\uFEFF" + text,
            "\uFEFF" + text + "\r",
            text + " ",
            " " + text,
            Normalizer.normalize(text, Normalizer.Form.NFC),
            Normalizer.normalize(text, Normalizer.Form.NFD))
        .filter(variant -> !variant.equals(text))
        .map(Receipt::nonceOf)
        .toList();
  }

  /** Fails with exit code 2 if two keys that look alike could name two payments. */
  void requireVisible() {
    Matcher found = INVISIBLE.matcher(text);
    if (found.find()) {
      int character = text.codePointAt(found.start());
      String name = Objects.requireNonNullElse(Character.getName(character), "unassigned");
      throw OperatorError.usage(
          String.format(
              Locale.ROOT,
              "Nothing was signed: character %d of --idempotency-key '%s' is the invisible U+%04X %s. Remove it, but not from a key that has paid.%s",
              text.codePointCount(0, found.start()) + 1,
              text,
              character,
              name,
              character == '\r' ? " It usually comes from a file with Windows line ends." : ""));
    }
  }
}
