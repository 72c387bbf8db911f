package org.alphadelta.chaos.operations;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.NotDone;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.SignerHost;
import org.alphadelta.chaos.nodes.SupervisedNode;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Release;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Sha256;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.NodeApi.StatusJson;

/**
 * Follows docs/runbooks/new-binary.md for one {@code update} or {@code roll-back}.
 *
 * @param release the release to install, or empty for the one that each host ran before
 */
public record NewBinary(Operator operator, Arguments given, Optional<String> release) {
  static final Parameter ONLY =
      Parameter.optional(
          "only",
          Parameter.Type.WORDS,
          "Some of its machines or its signer, as in [v1b, v1-signer]. The default is all.");
  static final Parameter KILL =
      Parameter.optional("kill", Parameter.Type.FLAG, "Kills each machine instead of stopping it.");

  static Optional<String> findUnknownHost(Arguments given, Stage first) {
    List<String> hosts = first.hosts(given.node());
    return OperationType.unless(
        hosts.containsAll(given.list("only")),
        "Choose 'only' from " + String.join(", ", hosts) + ".");
  }

  /** Returns whether {@code only} is absent, or names this machine or signer. */
  public static boolean isHostSelected(Arguments given, String host) {
    return given.list("only").isEmpty() || given.list("only").contains(host);
  }

  /** Takes one machine after another, and then the signer. */
  void perform() {
    String node = given.node();

    List<NodeHome> machines =
        driver().machines(node).stream()
            .filter(one -> findTargetRelease(one.name()).isPresent())
            .toList();
    Optional<SignerHost> signer =
        driver()
            .services()
            .signer(node)
            .filter(
                any ->
                    findTargetRelease(Release.signerOf(node)).isPresent() && !hasFlag("refused"));
    if (machines.isEmpty() && signer.isEmpty()) {
      throw NotDone.mistake(
          "This would change no release of "
              + node
              + ". Check 'to', 'only', and the release's 'nodes'.");
    }
    machines.forEach(this::restartOnTargetRelease);
    signer.ifPresent(
        host -> {
          install(Release.signerOf(node));
          host.startOrRestart();
        });
  }

  private boolean hasFlag(String flag) {
    return given.flag(flag);
  }

  /** Returns the release that a host gets, or empty if it keeps its own. */
  private Optional<String> findTargetRelease(String host) {
    if (!isHostSelected(given, host)) {
      return Optional.empty();
    }
    return release
        .or(() -> run().installations().previousRelease(host))
        .filter(other -> !other.equals(run().installations().installedRelease(host)));
  }

  private void install(String host) {
    String name = findTargetRelease(host).orElseThrow();
    run().terminal().comment("Install the release '" + name + "' on " + host + ".");
    run().installations().assignRelease(host, name);
  }

  private Terminal terminal(NodeHome machine) {
    return run().terminal(machine.name()).withBuildFor(machine.requiredBuildNetwork());
  }

  private void restartOnTargetRelease(NodeHome machine) {
    if (driver().stage().isClustered(given.node())) {
      retryUntilSuccess(machine, "cluster status");
    }
    if (release.isPresent()) {
      install(machine.name());
      terminal(machine).adn("start --check --home %s", machine.path());
      stop(machine);
    } else {
      stop(machine);
      install(machine.name());
    }
    if (hasFlag("refused")) {
      checkStartRefused(machine);
      install(machine.name()); // goes back once more, to the newer release
    }
    driver().start(machine);
    awaitNewVersion(machine);
  }

  private void stop(NodeHome machine) {
    driver()
        .signalAndAwaitExit(machine, hasFlag("kill") ? SupervisedNode::kill : SupervisedNode::stop);
  }

  private void awaitNewVersion(NodeHome machine) {
    String version = terminal(machine).adn("version").path("version").asString("");
    driver()
        .await(
            given.node(),
            machine.name() + " to run version " + version,
            () -> machine.member().status().map(StatusJson::version).equals(Optional.of(version)));
    driver().awaitNewBlocksOn(List.of(given.node()));
    if (driver().isMember(given.node())) {
      retryUntilSuccess(machine, "signer status");
    }
  }

  private void retryUntilSuccess(NodeHome machine, String command) {
    driver()
        .retryUntilSuccess(
            "'adn " + command + "' to succeed on " + machine.name(),
            () -> driver().type(machine, command));
  }

  /** Starts a stopped machine, which must exit with one line and leave its home as it was. */
  private void checkStartRefused(NodeHome machine) {
    String name = machine.name() + "-refused-" + run().loop().nowMillis();
    Set<String> before = readChecksums(machine.path());
    Process process =
        terminal(machine)
            .start(run().processes(), name, run().logFile(name), "start --home %s", machine.path());
    driver().await(machine.name() + " to refuse its start", () -> !process.isAlive());
    List<String> lines = run().readLog(name).lines().toList();
    Set<String> changed = Sets.symmetricDifference(before, readChecksums(machine.path()));
    operator.check(
        machine.name(),
        "release.refused",
        process.exitValue() == ExitCode.WRONG_BUILD && lines.size() == 1 && changed.isEmpty(),
        "exit code %s, output %s, changed files %s".formatted(process.exitValue(), lines, changed));
  }

  /** Returns each file's name and checksum. Every start writes its process id into the lock. */
  private static Set<String> readChecksums(Path home) {
    try (Stream<Path> all = Files.walk(home)) {
      Set<String> files = new TreeSet<>();
      for (Path file :
          all.filter(one -> Files.isRegularFile(one) && !one.endsWith("lock")).toList()) {
        files.add(home.relativize(file) + " " + Sha256.plain(Bytes.of(Files.readAllBytes(file))));
      }
      return files;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private RunContext run() {
    return operator.run();
  }

  private OperatorDriver driver() {
    return operator.driver();
  }
}
