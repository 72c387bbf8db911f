package org.alphadelta.cluster;

import java.util.stream.Stream;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.core.Digits;

/** The position of a signature as the database has it: a text that rises with it. */
public final class PositionText {
  private PositionText() {}

  static String of(Position position) {
    return padded(position.height(), 19)
        + "."
        + padded(position.round(), 10)
        + "."
        + position.step().number();
  }

  /** Of a text that {@link #of} has made. */
  public static Position parse(String text) {
    String[] parts = text.split("\\.", 3);
    return new Position(
        Digits.toLong(parts[0]),
        Digits.toInt(parts[1]),
        Stream.of(SigningStep.values())
            .filter(step -> parts[2].equals(String.valueOf(step.number())))
            .findFirst()
            .orElseThrow());
  }

  private static String padded(long number, int width) {
    String digits = Long.toString(number);
    return "0".repeat(width - digits.length()) + digits;
  }
}
