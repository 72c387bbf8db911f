package org.alphadelta.actor.chain;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/**
 * Whether a chain can go on, as one node sees it. {@code idleMillis}: since its newest block came;
 * {@code late}: that is too long; {@code committee}: size of the committee of the next height, 0
 * when no block is due; {@code missing}: its members that this node does not hear.
 */
public record Liveness(long idleMillis, boolean late, int committee, List<Missing> missing) {
  /** {@code silentMillis}: since it was last heard; empty when it was not since this node began. */
  public record Missing(PublicKey validator, Optional<Long> silentMillis) {}

  /** No block is due: the chain is concluded, closed, or has not begun. */
  public static final Liveness IDLE = new Liveness(0, false, 0, List.of());

  public Liveness {
    missing = List.copyOf(missing);
  }

  /** Members that this node hears, itself included. */
  public int inSight() {
    return committee - missing.size();
  }

  /** Whether blocks are overdue, or too few members are there to make one. */
  public boolean stalled() {
    return late || lacksQuorum();
  }

  private boolean lacksQuorum() {
    return committee > 0 && !Quorum.agreement(inSight(), committee);
  }

  /** Whether a standstill has begun since then, or has turned out to be for want of a quorum. */
  boolean isWorseThan(Liveness before) {
    return (stalled() && !before.stalled()) || (lacksQuorum() && !before.lacksQuorum());
  }

  /** The warning to operators, in status and log. */
  public String warning(GenesisPairId pair, ChainKind kind, long height) {
    return kind
        + " g"
        + pair.generation()
        + " stands still at height "
        + height
        + ": "
        + sentence(pair.network());
  }

  /** For people: what is wrong, and which validators are missing since when. */
  public String sentence(NetworkId network) {
    StringBuilder text = new StringBuilder();
    if (late) {
      text.append("no block for ").append(seconds(idleMillis)).append(", ");
    }
    text.append(inSight()).append(" of ").append(committee).append(" validators in sight, ");
    text.append(Quorum.agreementNeeded(committee)).append(" needed");
    for (Missing one : missing) {
      text.append(one.equals(missing.getFirst()) ? "; missing: " : ", ")
          .append(new Address(network, one.validator()))
          .append(
              one.silentMillis()
                  .map(silent -> " (last seen " + seconds(silent) + " ago)")
                  .orElse(" (not seen since this node began)"));
    }
    return text.toString();
  }

  private static String seconds(long millis) {
    return millis / 1000 + " s";
  }
}
