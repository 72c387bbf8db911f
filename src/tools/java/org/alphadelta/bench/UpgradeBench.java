package org.alphadelta.bench;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.Json.Numeric;
import org.alphadelta.cli.HelpOptions;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OutputOption;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Waiting;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The {@code adn bench upgrade} command. It measures the time from an upgrade's activation height
 * to the first blocks of the new chains that the upgrade creates.
 */
@Command(
    name = "upgrade",
    description =
        "Measures how long the Alpha and Delta chains pause during an upgrade of four "
            + "real validators. Runs three scenarios: all validators take part, one has "
            + "crashed, and one votes No.",
    footer = {"  adn bench upgrade --situation one-dead"})
final class UpgradeBench extends HelpOptions implements Callable<Integer> {
  private static final Duration PAUSE = Duration.ofMillis(100);

  /**
   * The voting period of the upgrade proposal, in blocks. To save time, the benchmark makes the
   * validators produce most of these blocks without waiting for the block interval.
   */
  private static final long VOTING_PERIOD = 200;

  /**
   * The benchmark speeds up block production until this many blocks before the upgrade's activation
   * height. The remaining blocks come at the normal rate.
   */
  private static final long UNHURRIED_BLOCKS = 15;

  private record Report(
      @Numeric long blockIntervalMillis,
      @Numeric long deltaMinAlphaBlocks,
      List<UpgradeTimes> upgrades) {}

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--situation",
      description = "Run only this scenario: all-present, one-dead or one-no. May be repeated.")
  private List<String> only = List.of();

  @Option(
      names = "--block-interval-ms",
      description =
          "Milliseconds that a proposer waits before it proposes an empty block "
              + "(default ${DEFAULT-VALUE}).")
  private long blockInterval = 400;

  @Option(
      names = "--patience",
      description = "Timeout in seconds for each awaited block (default ${DEFAULT-VALUE}).")
  private int patienceSeconds = 180;

  @Option(
      names = "--dir",
      description =
          "New directory for the nodes' home directories and logs (default: a temporary "
              + "directory, which is kept).")
  private Optional<Path> directory = Optional.empty();

  @Mixin private final OutputOption output = new OutputOption();

  @Override
  public Integer call() throws IOException {
    List<UpgradeScenario> situations = new ArrayList<>(List.of(UpgradeScenario.values()));
    List<String> labels = situations.stream().map(UpgradeScenario::label).toList();
    for (String wanted : only) {
      if (!labels.contains(wanted)) {
        throw OperatorError.usage(
            "--situation: found '" + wanted + "', expected one of " + String.join(", ", labels));
      }
    }
    situations.removeIf(situation -> !only.isEmpty() && !only.contains(situation.label()));
    Path base = directory.isPresent() ? directory.get() : Files.createTempDirectory("adn-bench");
    log("homes and logs: " + base);

    PrintWriter out = spec.commandLine().getOut();
    List<UpgradeTimes> measured = new ArrayList<>();
    for (UpgradeScenario situation : situations) {
      UpgradeTimes times = measure(situation, base.toAbsolutePath().resolve(situation.label()));
      measured.add(times);
      (output.json() ? spec.commandLine().getErr() : out).println(times.line());
    }
    if (output.json()) {
      out.println(
          Json.tree(new Report(blockInterval, ChainTiming.DELTA_GATE, measured)).toPrettyString());
    }
    out.flush();
    return ExitCode.DONE;
  }

  private UpgradeTimes measure(UpgradeScenario situation, Path where) throws IOException {
    ChainTiming timing = new ChainTiming(blockInterval, VOTING_PERIOD);
    try (LiveNetwork network = LiveNetwork.found(where, UpgradeScenario.VALIDATORS, timing)) {
      List<LiveMember> nodes = network.members();
      nodes.forEach(network::start);
      List<LiveMember> leavers = situation.leavers(nodes);
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(
              network, network.pair(), timing, leavers, timing.options(NetworkId.DEVNET));
      nodes.stream()
          .filter(node -> !leavers.contains(node))
          .forEach(node -> upgrade.vote(node, "no"));
      upgrade.approve(leavers);
      upgrade.pacemaker().advanceTo(upgrade.activation() - UNHURRIED_BLOCKS);
      if (situation.oneDies()) {
        network.kill(nodes.getLast());
      }
      return times(situation, nodes.getFirst(), upgrade.activation());
    }
  }

  /** Returns a block's timestamp, or empty if the node does not have the block yet. */
  private static Optional<Long> blockTime(
      LiveMember node, String chain, long height, int generation) {
    return node.ask("/network/" + chain + "/block/" + height + "?generation=" + generation)
        .map(block -> Json.read(block, BlockJson.class).header().timeMillis());
  }

  private UpgradeTimes times(UpgradeScenario situation, LiveMember leaver, long activation) {
    long began = until("the activation block", () -> blockTime(leaver, "alpha", activation, 0));
    long alpha = until("the target Alpha's first block", () -> blockTime(leaver, "alpha", 1, 1));
    long gate =
        until(
            "the Alpha block that lets Delta start",
            () -> blockTime(leaver, "alpha", ChainTiming.DELTA_GATE, 1));
    long delta = until("the target Delta's first block", () -> blockTime(leaver, "delta", 1, 1));
    return new UpgradeTimes(situation, alpha - began, delta - began, delta - gate);
  }

  private <T> T until(String what, Supplier<Optional<T>> query) {
    Waiting.until(Duration.ofSeconds(patienceSeconds), PAUSE, () -> query.get().isPresent());
    return query
        .get()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    lenientFormat(
                        "timed out after %s s while waiting for %s. Use --patience to wait longer.",
                        patienceSeconds, what)));
  }

  private void log(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }
}
