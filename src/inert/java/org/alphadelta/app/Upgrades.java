package org.alphadelta.app;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.cli.VotePreflight;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.inspect.verify.SemanticCheck;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.UpgradeProtocol;

/** The mainnet build's version of this class. That build has no upgrade code to connect. */
public final class Upgrades {
  private Upgrades() {}

  public static boolean present() {
    return false;
  }

  public static List<Supplier<SemanticCheck>> journalChecks() {
    return List.of();
  }

  public static List<Journaled<?, ?>> initialActorStates() {
    return List.of();
  }

  public static VotePreflight votePreflight() {
    return VotePreflight.NONE;
  }

  public static List<Object> commands() {
    return List.of();
  }

  public static UpgradeProtocol.Upgrades upgradeActorFactory(
      Journaling journaling, Predicate<NetworkId> runs) {
    return (node, machine) -> Optional.empty();
  }
}
