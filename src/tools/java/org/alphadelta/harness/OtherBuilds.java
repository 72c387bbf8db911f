package org.alphadelta.harness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.config.BuildInfo;

/**
 * Builds command lines for nodes that run a different build of adn than this process, such as the
 * mainnet build. The commands use the {@code adn} launcher script, as an operator would.
 */
public record OtherBuilds(Path launcher, String javaOptions) {
  /** Returns whether this process's build cannot run a network. */
  public static boolean isNeededFor(NetworkId network) {
    return !BuildInfo.ofJar(List.of()).kind().canRun(network);
  }

  public static OtherBuilds of(Launch launch) {
    return new OtherBuilds(
        Path.of(launch.launcher()),
        launch.options().stream()
            .filter(option -> !option.startsWith("-D"))
            .collect(Collectors.joining(" ")));
  }

  /** Returns a command line for the mainnet build. */
  public List<String> mainnetCommand(String... arguments) {
    List<String> all = new ArrayList<>(List.of("env", "ADN_BUILD=mainnet"));
    all.addAll(List.of("ADN_JAVA_OPTS=" + javaOptions, launcher.toString()));
    all.addAll(List.of(arguments));
    return List.copyOf(all);
  }
}
