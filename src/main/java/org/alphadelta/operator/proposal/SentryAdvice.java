package org.alphadelta.operator.proposal;

import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.NodeConfig;

/** Tells a validator behind sentries where they will not go with it in an upgrade. */
public final class SentryAdvice {
  private SentryAdvice() {}

  /**
   * Returns the warning for a validator that would move to {@code target}, if it needs one. Its
   * sentries follow only if this build {@code runs} that network.
   */
  public static Optional<String> findYesVoteWarning(
      NodeConfig config, NetworkId target, Predicate<NetworkId> runs) {
    return hasSentries(config) && !runs.test(target)
        ? Optional.of(
            "warning: sentries do not follow a handover. Before a Yes, adn.p2p.sentries must also list a sentry that runs "
                + target
                + "; see docs/tasks/sentries.md#upgrades.")
        : Optional.empty();
  }

  /** Returns the warning for a validator that follows an upgrade late, if it needs one. */
  public static Optional<String> findLateFollowWarning(
      NodeConfig config, NetworkId target, Predicate<NetworkId> runs) {
    return hasSentries(config)
        ? Optional.of(
            "warning: this validator's sentries must "
                + (runs.test(target) ? "follow too" : "be replaced by sentries that run " + target)
                + "; see docs/runbooks/blocked-upgrade.md#the-node-was-left-behind.")
        : Optional.empty();
  }

  /** Returns the warning for a validator that would stay on its chains, if it needs one. */
  public static Optional<String> findStayBehindWarning(NodeConfig config) {
    return hasSentries(config)
        ? Optional.of(
            "warning: if the proposal is approved, this validator's sentries leave its chains, unless they set adn.genesis.follow = chain; see docs/tasks/sentries.md#upgrades.")
        : Optional.empty();
  }

  private static boolean hasSentries(NodeConfig config) {
    return !config.settings().get(ConfigKeys.P2P_SENTRIES).isEmpty();
  }
}
