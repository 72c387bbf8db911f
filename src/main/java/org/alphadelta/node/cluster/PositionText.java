package org.alphadelta.node.cluster;

import java.util.NoSuchElementException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Digits;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.signing.SignRecord;

/**
 * Encodes the position of a signature (height, round and step) as text for the database. The texts
 * sort in the same order as the positions.
 */
public final class PositionText {
  /**
   * Marks a position whose signed message is stored with it. It sorts after the same position
   * without a message, so a recovered signature replaces a watermark that was only raised.
   */
  private static final String SIGNED = ".signed";

  private static final Pattern FORM = Pattern.compile("[0-9]{19}[.][0-9]{10}[.][0-9]([.]signed)?");

  private PositionText() {}

  static String of(SignRecord record) {
    return of(record.watermark()) + (record.last().isPresent() ? SIGNED : "");
  }

  static String of(Position position) {
    return padWithZeros(position.height(), 19)
        + "."
        + padWithZeros(position.round(), 10)
        + "."
        + position.step().number();
  }

  /** Parses the output of {@link #of}. */
  public static Position parse(String text) {
    String[] parts = text.split("\\.", 4);
    return new Position(
        Digits.toLong(parts[0]),
        Digits.toInt(parts[1]),
        Stream.of(SigningStep.values())
            .filter(step -> parts[2].equals(String.valueOf(step.number())))
            .findFirst()
            .orElseThrow());
  }

  /** Returns whether {@link #of} can have written a text. */
  static boolean isValid(String text) {
    try {
      return FORM.matcher(text).matches() && text.startsWith(of(parse(text)));
    } catch (IllegalArgumentException | NoSuchElementException outOfRange) {
      return false;
    }
  }

  private static String padWithZeros(long number, int width) {
    String digits = Long.toString(number);
    return "0".repeat(width - digits.length()) + digits;
  }
}
