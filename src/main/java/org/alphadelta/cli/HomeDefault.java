package org.alphadelta.cli;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Makes the variable {@code ADN_HOME} the default of every {@code --home} option. The packages set
 * it to the service's home.
 */
public record HomeDefault(Map<String, String> environment) implements IDefaultValueProvider {
  /** Options that name something else to read, in place of a home. */
  private static final List<String> ALTERNATIVES = List.of("--node", "--file", "--source");

  @Override
  public @Nullable String defaultValue(ArgSpec argument) {
    String home = environment.getOrDefault("ADN_HOME", "");
    boolean applies =
        !home.isEmpty()
            && argument instanceof OptionSpec option
            && option.longestName().equals("--home")
            && !isOtherSourceOptionGiven(option);
    return applies ? home : null;
  }

  /** A command that requires a home may take {@code --node} as well, to compare the two. */
  private static boolean isOtherSourceOptionGiven(OptionSpec home) {
    return (home.type().equals(Optional.class) || home.isMultiValue())
        && ALTERNATIVES.stream()
            .map(name -> home.command().findOption(name))
            .filter(Objects::nonNull)
            .anyMatch(other -> !other.originalStringValues().isEmpty());
  }
}
