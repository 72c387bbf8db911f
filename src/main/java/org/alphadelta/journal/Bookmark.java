package org.alphadelta.journal;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.regex.Pattern;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;

/**
 * A reader's place in a stream, written as {@code 7~1f0c9a44d2e07b35}. A record's hash covers all
 * earlier records, so its first digits tell one history from another that reuses the numbers.
 *
 * @param history the first digits of the record's hash; empty if the reader has given only a number
 */
public record Bookmark(long sequence, String history) {
  private static final int DIGITS = 16;
  private static final Pattern HISTORY = Pattern.compile("[0-9a-f]{" + DIGITS + "}");

  public static Bookmark of(long sequence) {
    return new Bookmark(sequence, "");
  }

  public static Bookmark of(long sequence, Hash link) {
    return new Bookmark(sequence, sequence == 0 ? "" : link.hex().substring(0, DIGITS));
  }

  /**
   * Parses the output of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text has any other form
   */
  public static Bookmark parse(String text) {
    int tilde = text.indexOf('~');
    long sequence = Digits.toLong(tilde < 0 ? text : text.substring(0, tilde));
    checkArgument(sequence >= 0 && sequence < Long.MAX_VALUE, "the number is out of range");
    if (tilde < 0) {
      return of(sequence);
    }
    String history = text.substring(tilde + 1);
    checkArgument(
        sequence > 0 && HISTORY.matcher(history).matches(), "not of the form NUMBER~HASH");
    return new Bookmark(sequence, history);
  }

  /** Returns whether a reader with this bookmark is at the place {@code actual}. */
  public boolean isAt(Bookmark actual) {
    return equals(actual) || (history.isEmpty() && sequence == actual.sequence);
  }

  /** Returns the sentence for a reader whose bookmarks in these streams are of another history. */
  public static String describeHistoryChange(List<String> streams) {
    return "The journal has a different history than the one read so far, as after a restore. These streams begin again: "
        + String.join(", ", streams)
        + ".";
  }

  @Override
  public String toString() {
    return sequence + (history.isEmpty() ? "" : "~" + history);
  }
}
