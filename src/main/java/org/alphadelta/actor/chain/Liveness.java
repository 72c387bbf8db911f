package org.alphadelta.actor.chain;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/**
 * This node's view of whether a chain is making progress.
 *
 * @param idleMillis the time since the last block
 * @param stalled whether the next block is overdue. Missing members alone are no stall, because a
 *     node may receive the blocks without a connection to the validators.
 * @param committee the size of the next height's committee; 0 if no block is expected
 * @param missing the committee members from which this node receives no messages
 */
public record Liveness(long idleMillis, boolean stalled, int committee, List<Missing> missing) {
  /**
   * An absent validator. {@code silentMillis} is the time since its last message, or empty if it
   * has sent none since this node started.
   */
  public record Missing(PublicKey validator, Optional<Long> silentMillis) {}

  /**
   * The liveness of a chain on which this node expects no block: the chain has not started, it has
   * ended, or this validator has left it.
   */
  public static final Liveness IDLE = new Liveness(0, false, 0, List.of());

  /** The maximum number of missing validators in a sentence. The status lists them all. */
  static final int MAX_NAMED = 5;

  public Liveness {
    missing = List.copyOf(missing);
  }

  /** Returns the number of active committee members, including this validator. */
  public int inSight() {
    return committee - missing.size();
  }

  private boolean lacksQuorum() {
    return committee > 0 && !Quorum.agreement(inSight(), committee);
  }

  /** Returns whether the chain is stalled, and the stall or a lack of quorum is new. */
  boolean isWorseThan(Liveness before) {
    return stalled && (!before.stalled || (lacksQuorum() && !before.lacksQuorum()));
  }

  /** Returns the warning that the chain is stalled, for the node's status and log. */
  public String warning(GenesisPairId pair, ChainKind kind, long height) {
    return lenientFormat(
        "%s g%s is stalled at height %s: %s",
        kind, pair.generation(), height, sentence(pair.network()));
  }

  /**
   * Describes a stalled chain for the operator: how many validators are online, which validators
   * are missing, and when each was last seen.
   */
  public String sentence(NetworkId network) {
    StringBuilder text = new StringBuilder();
    if (stalled) {
      text.append("no block for ").append(seconds(idleMillis)).append(", ");
    }
    if (inSight() == 0 && missing.stream().allMatch(one -> one.silentMillis().isEmpty())) {
      return text + "and this node has not heard from any validator directly; check its peers";
    }
    text.append(inSight()).append(" of ").append(committee).append(" validators online, ");
    text.append(Quorum.agreementNeeded(committee)).append(" needed");
    for (Missing one : missing.stream().limit(MAX_NAMED).toList()) {
      text.append(one.equals(missing.getFirst()) ? "; missing: " : ", ")
          .append(new Address(network, one.validator()))
          .append(
              one.silentMillis()
                  .map(silent -> " (last seen " + seconds(silent) + " ago)")
                  .orElse(" (not seen since this node started)"));
    }
    if (missing.size() > MAX_NAMED) {
      text.append(" and ").append(missing.size() - MAX_NAMED).append(" more");
    }
    return text.toString();
  }

  private static String seconds(long millis) {
    return millis / 1000 + " s";
  }
}
