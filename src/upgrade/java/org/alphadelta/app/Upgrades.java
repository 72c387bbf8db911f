package org.alphadelta.app;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.cli.VotePreflight;
import org.alphadelta.cli.swap.HomePreflight;
import org.alphadelta.cli.swap.UpgradeCommand;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.inspect.verify.SemanticCheck;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.swap.ChainSwap;
import org.alphadelta.node.swap.SuccessionCheck;

/**
 * The entry points through which the node uses the code that carries out network upgrades. The
 * mainnet build does not contain that code, and replaces this class with an empty version.
 */
public final class Upgrades {
  private Upgrades() {}

  public static boolean present() {
    return true;
  }

  /** Returns the checks that the journal verifier applies to upgrade events. */
  public static List<Supplier<SemanticCheck>> journalChecks() {
    return List.of(() -> new SuccessionCheck(Ed25519.verifier()));
  }

  /** Returns the initial state of the event-sourced upgrade actor, for replaying its journal. */
  public static List<Journaled<?, ?>> initialActorStates() {
    return List.of(ChainSwap.initialState());
  }

  /** Returns the checks that precede a Yes vote. */
  public static VotePreflight votePreflight() {
    return HomePreflight::runForVote;
  }

  /** Returns the {@code adn upgrade} commands. */
  public static List<Object> commands() {
    return List.of(new UpgradeCommand());
  }

  /**
   * Returns the factory of the upgrade actor, which does blocking file I/O.
   *
   * @param runs tests whether this build can run a given network
   */
  public static UpgradeProtocol.Upgrades upgradeActorFactory(
      Journaling journaling, Predicate<NetworkId> runs) {
    return (node, environment) ->
        Optional.of(ChainSwap.create(node, environment, journaling, runs));
  }
}
