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
import org.alphadelta.inspect.verify.SemanticCheck;
import org.alphadelta.journal.EventCodec;

/** This build follows the chain it runs and has nothing to offer here. */
public final class Upgrades {
  private Upgrades() {}

  public static boolean present() {
    return false;
  }

  /** Further configuration keys. */
  public static List<Setting<?>> settings() {
    return List.of();
  }

  /** Codecs of further events. */
  public static List<EventCodec<?>> codecs() {
    return List.of();
  }

  /** Further rules about what events mean. */
  public static List<Supplier<SemanticCheck>> rules() {
    return List.of();
  }

  /** Additional event-sourced actors before their first event. */
  public static List<Journaled<?, ?>> actors() {
    return List.of();
  }

  /** Further commands. */
  public static List<Object> commands(CliContext context) {
    return List.of();
  }

  /** The actor behind the port. */
  public static UpgradeProtocol.Upgrades succession(
      Journaling journaling, Predicate<NetworkId> runs) {
    return (node, machine) -> Optional.empty();
  }
}
