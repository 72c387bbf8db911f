package org.alphadelta.core.chain;

import java.util.Optional;
import org.alphadelta.core.Quorum;

/**
 * How many governors control a committee. This bound holds beside {@link
 * Committee#toleratedFaults}: governors decide who the validators are, however many honest public
 * validators there are.
 *
 * @param takeOver the fewest governors that can approve any change or upgrade (67 %)
 * @param block the fewest governors that can prevent every approval (more than 33 %)
 */
public record GovernorBound(int governors, int takeOver, int block) {
  /** Returns the bound for this number of governors. Without governors, all numbers are 0. */
  public static GovernorBound of(int governors) {
    int needed = Math.toIntExact(Quorum.governanceThreshold(governors));
    return new GovernorBound(governors, needed, governors == 0 ? 0 : governors - needed + 1);
  }

  /** Describes the bound after the label "governors". It must not read like a tally of votes. */
  public String summary() {
    return switch (governors) {
      case 0 -> "none";
      case 1 -> "1, which decides alone";
      default ->
          governors
              + "; any "
              + takeOver
              + " can approve a change, and any "
              + block
              + " can prevent it";
    };
  }

  /** Returns a warning if one governor owns a committee that has other validators too. */
  public Optional<String> singleGovernorWarning(int validators) {
    return takeOver == 1 && validators > 1
        ? Optional.of(
            "one governor owns the committee: its key alone can remove every other validator")
        : Optional.empty();
  }
}
