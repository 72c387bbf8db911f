package org.alphadelta.chaos.nodes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Release;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.Terminal;

/**
 * Knows which release is installed on each host, which is a machine or a signer. Another release
 * than this one runs through its own launcher. Only the operators' thread may install one.
 */
public final class Installations {
  private final Scenario scenario;
  private final Computers computers;
  private final Map<String, Path> launchers = new HashMap<>();
  private final Map<String, String> installed = new ConcurrentHashMap<>();
  private final Map<String, String> previous = new HashMap<>();

  public Installations(Scenario scenario, Computers computers) {
    this.scenario = scenario;
    this.computers = computers;
  }

  /**
   * Checks that the scenario's releases exist, and writes nothing.
   *
   * @throws OperatorError with exit code 2 for the first missing commit or installation
   */
  public static void requireReleases(Scenario scenario) {
    scenario
        .deployment()
        .releases()
        .forEach(
            (name, release) -> {
              if (release.isCommit()) {
                requireCommit(release.source());
              } else {
                requireLauncher(name, Path.of(release.source()));
              }
            });
  }

  /** Finds the scenario's releases, and builds them for these networks if need be. */
  public void findAndBuildReleases(
      Terminal terminal, List<NetworkId> networks, Consumer<String> progress) {
    scenario
        .deployment()
        .releases()
        .forEach(
            (name, release) -> {
              Path folder =
                  release.isCommit()
                      ? checkOut(release.source(), terminal, progress)
                      : Path.of(release.source());
              Path launcher = requireLauncher(name, folder);
              launchers.put(name, launcher);
              release.nodes().forEach(host -> installed.put(host, name));
              networks.forEach(
                  network ->
                      terminal
                          .withLaunchers(words -> Optional.of(launcher))
                          .withBuildFor(network)
                          .type("version")
                          .orThrow());
            });
  }

  private static Path requireLauncher(String name, Path folder) {
    Path launcher = folder.toAbsolutePath().resolve("adn");
    if (!Files.isRegularFile(launcher) || !Files.isExecutable(launcher)) {
      throw OperatorError.usage(
          "The release '%s' has no launcher %s. Name the folder of an unpacked package or of a checkout."
              .formatted(name, launcher));
    }
    return launcher;
  }

  private static Path repository() {
    return Path.of(Launch.ofBuiltJar().launcher()).toAbsolutePath().resolveSibling("");
  }

  private static String requireCommit(String revision) {
    try {
      return SystemCommand.run(
          Terminal.words(
              "git -C %s rev-parse -q --verify --end-of-options %s",
              repository(), revision + "^{commit}"));
    } catch (IllegalStateException unknown) {
      throw OperatorError.usage(
          "Git finds no commit '%s' in %s. Fetch it, or name an 'installation'."
              .formatted(revision, repository()));
    }
  }

  private static Path checkOut(String revision, Terminal terminal, Consumer<String> progress) {
    String commit = requireCommit(revision);
    Path folder = repository().resolve("target/releases").resolve(commit);
    if (Files.notExists(folder)) {
      progress.accept("building " + revision + " in " + folder);
      // The folder appears whole, even if two runs want it at once.
      terminal.shell(
          "mkdir -p %1$s.$$; git -C %2$s archive %3$s | tar -xC %1$s.$$; mv -T %1$s.$$ %1$s || rm -r %1$s.$$",
          folder, repository(), commit);
    }
    return folder;
  }

  public String installedRelease(String host) {
    return installed.getOrDefault(host, Release.THIS);
  }

  /** Returns the release that the last installation on a host has replaced. */
  public Optional<String> previousRelease(String host) {
    return Optional.ofNullable(previous.get(host));
  }

  /** Makes a host's later commands and starts use a release. A running process goes on. */
  public void assignRelease(String host, String release) {
    previous.put(host, installedRelease(host));
    installed.put(host, release);
  }

  /** Returns a host's launcher, or empty if it has this release. */
  Optional<Path> launcher(String host) {
    return Optional.ofNullable(launchers.get(installedRelease(host)));
  }

  /**
   * Returns the launcher of the host whose home, or else whose file, a command names. The first
   * governor creates the first genesis.
   */
  public Optional<Path> launcherFor(List<String> command) {
    return Stream.concat(
            computers.hostsNamedIn(command.subList(command.indexOf("--home") + 1, command.size())),
            scenario.network().governors().stream()
                .filter(any -> command.getFirst().equals("genesis")))
        .findFirst()
        .flatMap(this::launcher);
  }
}
