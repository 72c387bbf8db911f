package org.alphadelta.bench;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.Json.Numeric;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.ToolCommand;
import org.alphadelta.harness.Waiting;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code adn bench upgrade} command. It measures the time from an upgrade's activation height
 * to the first blocks of the new chains that the upgrade creates.
 */
@Command(
    name = "upgrade",
    description =
        "Measure how long the Alpha and Delta chains pause during an upgrade of four "
            + "real validators. Runs three scenarios: all validators take part, one has "
            + "crashed, and one votes No. The new chains inherit their accounts, and the first "
            + "scenario shows how much the pause depends on their number.",
    footer = {
      "  adn bench upgrade --situation one-dead",
      "  adn bench upgrade --situation all-present --accounts 1000,100000"
    })
final class UpgradeBench extends ToolCommand {
  private static final Duration PAUSE = Duration.ofMillis(100);

  /**
   * The voting period of the upgrade proposal, in blocks. To save time, the benchmark makes the
   * validators produce most of these blocks without waiting for the block interval.
   */
  private static final long VOTING_PERIOD = 200;

  /** The voting period is one block longer for this many accounts, so that nodes can copy them. */
  private static final int ACCOUNTS_PER_BLOCK = 2_500;

  private static final int MAX_ACCOUNTS = 5_000_000;

  /** The time that nodes get to load their genesis accounts. */
  private static final Duration FIRST_START = Duration.ofMinutes(10);

  /**
   * The benchmark speeds up block production until this many blocks before the upgrade's activation
   * height. The remaining blocks come at the normal rate.
   */
  private static final long UNHURRIED_BLOCKS = 15;

  private record Report(
      @Numeric long blockIntervalMillis,
      @Numeric long deltaMinAlphaBlocks,
      List<UpgradeTimes> upgrades,
      Optional<PauseTarget> target) {}

  @Option(
      names = "--situation",
      description = "Run only this scenario: all-present, one-dead or one-no. May be repeated.")
  private List<String> only = List.of();

  @Option(
      names = "--accounts",
      split = ",",
      description =
          "Numbers of inherited accounts, separated by commas. The scenario all-present runs "
              + "with each, and the others with the first (default: 1000,1000000).")
  private List<Integer> accounts = List.of(1_000, 1_000_000);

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

  @Mixin private final HomesOption homes = new HomesOption();

  @Override
  public Integer call() throws IOException {
    List<UpgradeScenario> situations = situations();
    accounts.forEach(count -> Benchmark.requireWithin("--accounts", count, 1, MAX_ACCOUNTS));
    Path base = homes.directory("adn-bench");
    say("homes and logs: " + base);

    Consumer<String> lines = wantsJson() ? this::say : this::print;
    List<UpgradeTimes> measured = new ArrayList<>();
    for (UpgradeScenario situation : situations) {
      for (int count : accounts(situation)) {
        Path where = base.resolve(situation.label() + "-" + count);
        measured.add(measure(situation, count, where));
        lines.accept(measured.getLast().line());
      }
    }
    Optional<PauseTarget> target = PauseTarget.of(measured);
    target.map(PauseTarget::line).ifPresent(lines);
    if (wantsJson()) {
      Report report = new Report(blockInterval, ChainTiming.DELTA_GATE, measured, target);
      print(Json.tree(report).toPrettyString());
    }
    return ExitCode.DONE;
  }

  private List<UpgradeScenario> situations() {
    List<UpgradeScenario> situations = new ArrayList<>(List.of(UpgradeScenario.values()));
    List<String> labels = situations.stream().map(UpgradeScenario::label).toList();
    for (String wanted : only) {
      if (!labels.contains(wanted)) {
        throw OperatorError.usage(
            "--situation: found '" + wanted + "', expected one of " + String.join(", ", labels));
      }
    }
    situations.removeIf(situation -> !only.isEmpty() && !only.contains(situation.label()));
    return situations;
  }

  private List<Integer> accounts(UpgradeScenario situation) {
    return situation == UpgradeScenario.ALL_PRESENT
        ? accounts.stream().distinct().toList()
        : List.of(accounts.getFirst());
  }

  private UpgradeTimes measure(UpgradeScenario situation, int count, Path where)
      throws IOException {
    ChainTiming timing = new ChainTiming(blockInterval, VOTING_PERIOD + count / ACCOUNTS_PER_BLOCK);
    try (LiveNetwork network =
        LiveNetwork.found(
            where,
            UpgradeScenario.VALIDATORS,
            IntStream.range(0, count).mapToObj(BenchChain::key).toList(),
            timing.options(NetworkId.DEVNET))) {
      List<LiveMember> nodes = network.members();
      nodes.forEach(network::start);
      LoadedNetwork.awaitBlocks(network, nodes, FIRST_START);
      List<LiveMember> leavers = situation.leavers(nodes);
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(network, network.pair(), timing, leavers, timing.inheriting());
      nodes.stream()
          .filter(node -> !leavers.contains(node))
          .forEach(node -> upgrade.vote(node, "no"));
      upgrade.approve(leavers);
      long unhurried = upgrade.activation() - UNHURRIED_BLOCKS;
      // A real vote takes hours. Skipping it must not take away the time for the early copy.
      Waiting.until(
          FIRST_START,
          PAUSE,
          () ->
              leavers.stream().allMatch(network::hasStagedAccounts)
                  || nodes.getFirst().newestHeight() >= unhurried);
      upgrade.trigger().advanceTo(unhurried);
      if (situation.oneDies()) {
        network.kill(nodes.getLast());
      }
      return times(situation, count, nodes.getFirst(), upgrade.activation());
    }
  }

  /** Returns a block's timestamp, or empty if the node does not have the block yet. */
  private static Optional<Long> blockTime(
      LiveMember node, String chain, long height, int generation) {
    return node.ask("/network/" + chain + "/block/" + height + "?generation=" + generation)
        .map(block -> Json.read(block, BlockJson.class).header().timeMillis());
  }

  private UpgradeTimes times(
      UpgradeScenario situation, int count, LiveMember leaver, long activation) {
    long began = until("the activation block", () -> blockTime(leaver, "alpha", activation, 0));
    long alpha = until("the target Alpha's first block", () -> blockTime(leaver, "alpha", 1, 1));
    long gate =
        until(
            "the Alpha block that lets Delta start",
            () -> blockTime(leaver, "alpha", ChainTiming.DELTA_GATE, 1));
    long delta = until("the target Delta's first block", () -> blockTime(leaver, "delta", 1, 1));
    return new UpgradeTimes(situation, count, alpha - began, delta - began, delta - gate);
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
}
