package org.alphadelta.cli;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.operator.access.NameLookup;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Finds the validators' names for a command: in its home, or else on its node. */
public final class KnownNames {
  private KnownNames() {}

  /** A picocli mixin that selects a node. */
  public interface Node {
    /** Returns the names that the node reports, or none if it cannot be asked. */
    ValidatorNames fetchValidatorNames();
  }

  static ValidatorNames readFromHomeOrNode(CommandSpec command) {
    Optional<HomeLayout> home = findPathOption(command, "--home").map(HomeLayout::new);
    if (home.isPresent()) {
      return NameLookup.readFromHome(home.get());
    }
    // A command that verifies its answer must not believe the node about whose key it shows.
    return findPathOption(command, "--pins").isPresent()
        ? ValidatorNames.NONE
        : fetchFromNode(command);
  }

  private static Optional<Path> findPathOption(CommandSpec command, String name) {
    OptionSpec option = command.findOption(name);
    Object value = option == null ? null : option.getValue();
    Object given = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    return given instanceof Path path ? Optional.of(path) : Optional.empty();
  }

  private static ValidatorNames fetchFromNode(CommandSpec command) {
    return command.mixins().values().stream()
        .map(CommandSpec::userObject)
        .filter(Node.class::isInstance)
        .findFirst()
        .map(node -> ((Node) node).fetchValidatorNames())
        .orElse(ValidatorNames.NONE);
  }
}
