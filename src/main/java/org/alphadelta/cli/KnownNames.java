package org.alphadelta.cli;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.config.ConfigLoader;
import org.alphadelta.config.Home;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.store.chain.StoredBlocks;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.genesis.GenesisSummary;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Finds the operator's names for a command, and the keys to which they have passed. */
public final class KnownNames {
  private KnownNames() {}

  /** A picocli mixin that selects a node. */
  public interface Node {
    /** Returns Alpha's committee as the node reports it, or empty if it cannot be asked. */
    Optional<Committee> committee();
  }

  static ValidatorNames of(CommandSpec command, Map<String, String> environment) {
    Optional<Home> home = path(command, "--home").map(Home::new);
    ValidatorNames configured = ConfigLoader.validatorNames(home, environment);
    if (configured.names().isEmpty()) {
      return configured;
    }
    if (home.isPresent()) {
      return withStored(configured, home.get());
    }
    // A command that verifies its answer must not believe the node about whose key it shows.
    return path(command, "--pins").isPresent()
        ? configured
        : configured.following(reported(command));
  }

  private static Optional<Path> path(CommandSpec command, String name) {
    OptionSpec option = command.findOption(name);
    Object value = option == null ? null : option.getValue();
    Object given = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    return given instanceof Path path ? Optional.of(path) : Optional.empty();
  }

  private static List<Committee> reported(CommandSpec command) {
    return command.mixins().values().stream()
        .map(CommandSpec::userObject)
        .filter(Node.class::isInstance)
        .flatMap(node -> ((Node) node).committee().stream())
        .toList();
  }

  /** Damage is ignored, so that a command can still inspect a broken home. */
  private static ValidatorNames withStored(ValidatorNames configured, Home home) {
    ValidatorNames names = configured;
    try {
      HomeLayout layout = HomeFiles.layout(home);
      for (GenesisSummary pair : GenesisFiles.read(new ReadOnlyDisk(), layout).pairs()) {
        Path blocks = layout.blocks(pair.pair(), ChainKind.ALPHA);
        CommitteeHistory history =
            Files.isDirectory(blocks)
                ? StoredBlocks.committees(blocks, pair.committee())
                : CommitteeHistory.of(pair.committee());
        names = names.following(history.from(0));
      }
      return names;
    } catch (StoreDamage | UncheckedIOException unreadable) {
      return names;
    }
  }
}
