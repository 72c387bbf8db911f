package org.alphadelta.protocol.consensus.message;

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

  /**
   * How a signing state stores that a recovery has disabled signing on its chain. It is above all
   * positions that a chain reaches, so every release refuses to sign. Its height is no number to
   * show or count with.
   */
  public static final Position SIGNING_DISABLED =
      new Position(Long.MAX_VALUE - 1, Integer.MAX_VALUE, SigningStep.PRECOMMIT);

  /** Like {@link #SIGNING_DISABLED}, for a node's file while a remote signer owns the state. */
  public static final Position AT_SIGNER = new Position(Long.MAX_VALUE, 0, SigningStep.NONE);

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
    if (height != other.height) {
      return Long.compare(height, other.height);
    }
    return round != other.round ? Integer.compare(round, other.round) : step.compareTo(other.step);
  }

  /** Returns height, round and step for display, such as "12/0/prevote". */
  @Override
  public String toString() {
    if (equals(SIGNING_DISABLED) || equals(AT_SIGNER)) {
      return equals(SIGNING_DISABLED)
          ? "every height (signing disabled)"
          : "every height (left to a remote signer)";
    }
    return height
        + "/"
        + (round == Integer.MAX_VALUE ? "every round" : round)
        + "/"
        + (step == SigningStep.NONE ? "-" : step);
  }

  /** Returns this position in words, for an operator. */
  public String describe() {
    if (step == SigningStep.NONE && height > 0) {
      return "the start of height " + height;
    }
    return round == Integer.MAX_VALUE
        ? "height " + height + ", every round"
        : "height " + height + ", round " + round + ", " + step;
  }
}
