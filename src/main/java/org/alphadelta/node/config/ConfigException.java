package org.alphadelta.node.config;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports at once all errors in a node's configuration or in its pin file (the list of validators
 * trusted to vouch for a genesis). It leads to exit code 2.
 */
public final class ConfigException extends Exception {
  private static final long serialVersionUID = 1;

  private final transient List<ConfigProblem> problems;

  public ConfigException(List<ConfigProblem> problems) {
    this(problems, null);
  }

  /** {@code cause} is the reason why a file could not be read. */
  ConfigException(List<ConfigProblem> problems, @Nullable Throwable cause) {
    super(problems.stream().map(ConfigProblem::sentence).collect(Collectors.joining("\n")), cause);
    this.problems = List.copyOf(problems);
  }

  /** Returns one line for each error. */
  public List<String> lines() {
    return problems.stream().map(ConfigProblem::sentence).toList();
  }
}
