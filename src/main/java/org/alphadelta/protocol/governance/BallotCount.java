package org.alphadelta.protocol.governance;

import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;

/**
 * The numbers of Yes, No and Abstain votes on one upgrade proposal from one group of voters: the
 * governors or the public validators.
 */
public record BallotCount(@Field(1) int yes, @Field(2) int no, @Field(3) int abstain)
    implements Canonical {

  public static final BallotCount NONE = new BallotCount(0, 0, 0);

  public BallotCount {
    if (yes < 0 || no < 0 || abstain < 0) {
      throw new IllegalArgumentException(
          "vote counts must not be negative, found " + yes + "/" + no + "/" + abstain);
    }
  }

  public BallotCount plus(Ballot ballot) {
    return add(ballot, 1);
  }

  public BallotCount minus(Ballot ballot) {
    return add(ballot, -1);
  }

  public int total() {
    return yes + no + abstain;
  }

  private BallotCount add(Ballot ballot, int by) {
    return switch (ballot) {
      case YES -> new BallotCount(yes + by, no, abstain);
      case NO -> new BallotCount(yes, no + by, abstain);
      case ABSTAIN -> new BallotCount(yes, no, abstain + by);
    };
  }
}
