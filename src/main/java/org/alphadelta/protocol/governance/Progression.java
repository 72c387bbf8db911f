package org.alphadelta.protocol.governance;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.alphadelta.core.chain.NetworkId;

/**
 * Defines where an upgrade may lead ({@code docs/reference/governance.md}). It may start generation
 * 0 of a network closer to production, such as testnet to mainnet, or the next generation of the
 * same network. Mainnet cannot be upgraded.
 */
public final class Progression {
  private Progression() {}

  public static boolean allowsUpgrade(
      NetworkId source, int generation, NetworkId target, int targetGeneration) {
    if (target.number() < source.number()) {
      return targetGeneration == 0;
    }
    return target == source
        && !isNeverUpgraded(source)
        && (long) targetGeneration == generation + 1L;
  }

  /** Returns whether no upgrade leads away from this network. */
  public static boolean isNeverUpgraded(NetworkId network) {
    return network == NetworkId.MAINNET;
  }

  /**
   * Lists the networks and generations to which the given network and generation may be upgraded,
   * for error messages.
   */
  public static String describeAllowedTargets(NetworkId source, int generation) {
    if (isNeverUpgraded(source)) {
      return "none, because mainnet cannot be upgraded";
    }
    String lower =
        Arrays.stream(NetworkId.values())
            .filter(n -> n.number() < source.number())
            .map(n -> n + " g0")
            .collect(Collectors.joining(", "));
    return lower + " or " + source + " g" + (generation + 1L);
  }
}
