package org.alphadelta.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.ValidatorApi.NamesJson;
import org.alphadelta.client.AdminFile;
import org.alphadelta.client.NodeHttpClient;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.store.chain.StoredBlocks;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.genesis.GenesisSummary;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Finds the validators' names for a command: in its home, or else on its node. */
public final class KnownNames {
  private static final String PATH = "/v1/validators/names";
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private KnownNames() {}

  /** A picocli mixin that selects a node. */
  public interface Node {
    /** Returns the names that the node reports, or none if it cannot be asked. */
    ValidatorNames names();
  }

  static ValidatorNames of(CommandSpec command) {
    Optional<HomeLayout> home = path(command, "--home").map(HomeLayout::new);
    if (home.isPresent()) {
      return stored(home.get());
    }
    // A command that verifies its answer must not believe the node about whose key it shows.
    return path(command, "--pins").isPresent() ? ValidatorNames.NONE : reported(command);
  }

  private static Optional<Path> path(CommandSpec command, String name) {
    OptionSpec option = command.findOption(name);
    Object value = option == null ? null : option.getValue();
    Object given = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    return given instanceof Path path ? Optional.of(path) : Optional.empty();
  }

  private static ValidatorNames reported(CommandSpec command) {
    return command.mixins().values().stream()
        .map(CommandSpec::userObject)
        .filter(Node.class::isInstance)
        .findFirst()
        .map(node -> ((Node) node).names())
        .orElse(ValidatorNames.NONE);
  }

  /** Returns the names that a node reports, or none if it cannot be asked. */
  public static ValidatorNames reported(NodeHttpClient node) {
    try {
      return node.get(PATH, NamesJson.class).toNames();
    } catch (OperatorError unusable) {
      return ValidatorNames.NONE;
    }
  }

  /**
   * Returns the names of a home whose node is running. Asking its public port is cheaper than
   * decoding its stores, unless that port needs TLS or is flooded. A starting node knows no names,
   * and after a key rotation, only the stores tell which keys belong together.
   */
  public static ValidatorNames ofRunning(HomeLayout home) {
    try {
      Optional<NodeHttpClient> node =
          AdminFile.of(home)
              .filter(admin -> admin.certificate().isEmpty())
              .flatMap(AdminFile::publicPort);
      try {
        return node.map(
                port -> port.get(PATH, NamesJson.class, PATIENCE).toNames().withOwn(ownKeys(home)))
            .filter(names -> !names.names().isEmpty() && names.replaced().isEmpty())
            .orElseGet(() -> stored(home));
      } finally {
        node.ifPresent(NodeHttpClient::shutdown);
      }
    } catch (IOException | OperatorError unusable) {
      return stored(home);
    }
  }

  /** Damage is ignored, so that a command can still inspect a broken home. */
  public static ValidatorNames stored(HomeLayout home) {
    ValidatorNames names = ValidatorNames.NONE.withOwn(ownKeys(home));
    try {
      for (GenesisSummary pair : GenesisFiles.read(new ReadOnlyDisk(), home).pairs()) {
        names = names.following(List.of(pair.committee()));
        Path blocks = home.blocks(pair.pair(), ChainKind.ALPHA);
        if (Files.isDirectory(blocks)) {
          names = names.following(StoredBlocks.committees(blocks, pair.committee()).from(0));
        }
      }
      return names;
    } catch (StoreDamage | OperatorError | UncheckedIOException unreadable) {
      return names;
    }
  }

  private static List<PublicKey> ownKeys(HomeLayout home) {
    try {
      return home.validatorKeyFiles().publicKeys();
    } catch (UncheckedIOException unreadable) {
      return List.of();
    }
  }
}
