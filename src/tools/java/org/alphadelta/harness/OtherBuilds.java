package org.alphadelta.harness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.alphadelta.config.BuildInfo;
import org.alphadelta.core.chain.NetworkId;

/**
 * Builds command lines for nodes that run a different build of adn than this process, such as the
 * mainnet build. The commands use the {@code adn} launcher script, as an operator would.
 */
public record OtherBuilds(Path launcher, String javaOptions) {
  /** Returns whether this process's build cannot run a network. */
  public static boolean isNeededFor(NetworkId network) {
    return !BuildInfo.ofJar(List.of()).kind().runs(network);
  }

  public static OtherBuilds of(Launch launch) {
    return new OtherBuilds(
        Path.of(launch.launcher()),
        launch.options().stream()
            .filter(option -> !option.startsWith("-D"))
            .collect(Collectors.joining(" ")));
  }

  /**
   * Returns a command that runs a node under the supervisor script {@code deploy/adn-run}. After an
   * upgrade to mainnet, the script starts the mainnet build, and also an archive node that serves
   * the old chains.
   */
  public List<String> supervised(Path home, Participant archive) {
    Path supervisor = launcher.resolveSibling("deploy").resolve("adn-run");
    return environment(
        List.of("ADN=" + launcher, "ADN_ARCHIVE=" + archive.p2pPort() + " " + archive.restPort()),
        List.of("sh", supervisor.toString(), home.toString()));
  }

  /** Returns a command line for the mainnet build. */
  public List<String> mainnet(String... arguments) {
    List<String> command = new ArrayList<>(List.of(launcher.toString()));
    command.addAll(Arrays.asList(arguments));
    return environment(List.of("ADN_BUILD=mainnet"), command);
  }

  private List<String> environment(List<String> variables, List<String> command) {
    List<String> all = new ArrayList<>(List.of("env"));
    all.addAll(variables);
    all.add("ADN_JAVA_OPTS=" + javaOptions);
    all.addAll(command);
    return List.copyOf(all);
  }
}
