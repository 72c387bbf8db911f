package org.alphadelta.app;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.actor.Journaled;
import org.alphadelta.actor.Journaling;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.cli.CliContext;
import org.alphadelta.config.Setting;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.inspect.verify.SemanticCheck;
import org.alphadelta.journal.EventCodec;
import org.alphadelta.swap.ChainSwap;
import org.alphadelta.swap.SuccessionCheck;
import org.alphadelta.swap.SwapCodecs;
import org.alphadelta.swap.cli.UpgradeCommand;

/** Additions of a build that can carry out upgrades. */
public final class Upgrades {
  private Upgrades() {}

  public static boolean present() {
    return true;
  }

  /** Additional configuration keys. */
  public static List<Setting<?>> settings() {
    return List.of(UpgradeCommand.FREE_SPACE);
  }

  /** Codecs of additional events. */
  public static List<EventCodec<?>> codecs() {
    return SwapCodecs.ALL;
  }

  /** Additional checks of what events mean. */
  public static List<Supplier<SemanticCheck>> rules() {
    return List.of(() -> new SuccessionCheck(Ed25519.verifier()));
  }

  /** Additional event-sourced actors before their first event. */
  public static List<Journaled<?, ?>> actors() {
    return List.of(ChainSwap.start());
  }

  /** Additional commands. */
  public static List<Object> commands(CliContext context) {
    return List.of(UpgradeCommand.tree(context));
  }

  /** The actor behind the port; {@code runs}: what this build does. Its file work blocks. */
  public static UpgradeProtocol.Upgrades succession(
      Journaling journaling, Predicate<NetworkId> runs) {
    return (node, environment) ->
        Optional.of(ChainSwap.create(node, environment, journaling, runs));
  }
}
