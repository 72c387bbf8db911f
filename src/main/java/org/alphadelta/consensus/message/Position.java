package org.alphadelta.consensus.message;

import java.util.Comparator;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;

/**
 * A position in a validator's signing order: height, then round, then step. {@link #NONE} is before
 * all other positions.
 */
public record Position(
    @Field(1) long height, @Field(2) int round, @Field(value = 3, name = "phase") SigningStep step)
    implements Comparable<Position>, Canonical {

  public static final Position NONE = new Position(0, 0, SigningStep.NONE);

  private static final Comparator<Position> ORDER =
      Comparator.comparingLong(Position::height)
          .thenComparingInt(Position::round)
          .thenComparing(Position::step);

  public Position {
    if (height < 0 || round < 0) {
      throw new IllegalArgumentException(
          "a signing position must not have a negative height or round, found "
              + height
              + "/"
              + round);
    }
  }

  @Override
  public int compareTo(Position other) {
    return ORDER.compare(this, other);
  }

  /** Returns height, round and step for display, such as "12/0/prevote". */
  @Override
  public String toString() {
    return height + "/" + round + "/" + (step == SigningStep.NONE ? "-" : step);
  }
}
