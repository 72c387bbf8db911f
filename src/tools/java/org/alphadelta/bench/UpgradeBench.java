package org.alphadelta.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.app.Main;
import org.alphadelta.bench.load.BenchChain;
import org.alphadelta.bench.measure.Consumption;
import org.alphadelta.bench.measure.Rounded;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.standin.Footprint;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.Json.Numeric;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code adn bench upgrade} command. It measures the pause and the cost of one upgrade. */
@Command(
    name = "upgrade",
    hidden = true,
    description =
        "Measure how long Alpha and Delta pause during an upgrade of real validators, and the CPU time and disk space that it takes. "
            + "The new chains inherit their accounts, and have default timing. Needs Linux.",
    footer = {
      "  adn bench upgrade --situation one-dead",
      "  adn bench upgrade --situation alone --accounts 100000 --rehearse"
    })
final class UpgradeBench extends Benchmark {
  private static final int MAX_ACCOUNTS = 5_000_000;
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(500);

  /** A node has no work left in the background once it uses so few CPU seconds in such a period. */
  private static final double IDLE_SECONDS = 0.3;

  private static final Duration IDLE_PERIOD = Duration.ofSeconds(2);

  /** The source chains make blocks only on demand, so that the vote costs next to nothing. */
  private static final ChainTiming SOURCE = ChainTiming.ON_DEMAND;

  /** The target chains would otherwise take over the timing of the source chains. */
  private static final List<String> TARGET =
      Terminal.words(
          "--inherit-accounts --block-interval-ms 2000 --min-block-interval-ms 1900 --delta-min-alpha-blocks 10");

  @Option(
      names = "--situation",
      description =
          "Of four validators, all take part (all-present), one has crashed (one-dead) or one votes No (one-no); "
              + "or there is only one (alone). Default: ${DEFAULT-VALUE}.")
  private UpgradeScenario situation = UpgradeScenario.ALL_PRESENT;

  @Option(
      names = "--accounts",
      description = "Number of accounts on each chain (default: ${DEFAULT-VALUE}).")
  private int accounts = 1_000;

  @Option(names = "--rehearse", description = "Also measure 'adn upgrade rehearse'.")
  private boolean rehearse;

  @Mixin private final HomesOption homes = new HomesOption();

  /**
   * The figures of an upgrade. A pause runs from the time of the activation block to that of the
   * target chain's first block.
   *
   * @param cpuSeconds of one validator, from the proposal until it is idle on the target chains
   * @param addedMb the most by which its home grew meanwhile, in millions of bytes
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record Report(
      @Numeric long alphaPauseMs,
      @Numeric long deltaPauseMs,
      BigDecimal cpuSeconds,
      BigDecimal addedMb,
      Optional<BigDecimal> rehearsalCpuSeconds) {}

  @Override
  void checkOptions() {
    requireWithin("--accounts", accounts, 1, MAX_ACCOUNTS);
  }

  @Override
  Report measure() throws IOException {
    Path directory = homes.directory("adn-bench");
    say("homes and logs: " + directory);
    new Training(this::say).beforeBenchmark();
    try (LiveNetwork network =
        LiveNetwork.found(
            directory,
            situation.validators(),
            IntStream.range(0, accounts).mapToObj(BenchChain::accountKey).toList(),
            SOURCE.options(NetworkId.DEVNET))) {
      network.members().forEach(node -> network.start(node, Main.class, AgeBench.OPTIMIZING));
      network.trigger(network.pair().chain(ChainKind.ALPHA)).runTo(ChainTiming.DELTA_GATE + 1);
      LoadedNetwork.awaitBlocks(network, network.members(), PATIENCE);
      return measure(network);
    }
  }

  private Report measure(LiveNetwork network) throws IOException {
    LiveMember absent = network.proposer(0);
    LiveMember measured = network.proposer(1);
    long pid = network.pid(measured);
    List<LiveMember> departing =
        network.members().stream()
            .filter(node -> situation != UpgradeScenario.ONE_NO || !node.equals(absent))
            .toList();
    awaitIdle(pid, new Footprint(measured.home()));
    Footprint footprint = new Footprint(measured.home());
    double before = cpuSeconds(pid);

    ProposedUpgrade upgrade =
        ProposedUpgrade.submit(network, network.pair(), SOURCE, departing, TARGET);
    upgrade.awaitRebuild(measured);
    Optional<BigDecimal> rehearsal = Optional.empty();
    if (rehearse) {
      before -= cpuSeconds(pid); // The node's wait for the rehearsal does not count.
      Consumption used = Consumption.measureCommand("upgrade rehearse --home %s", measured.home());
      rehearsal = Optional.of(Rounded.to(1, used.childrenCpuSeconds()));
      before += cpuSeconds(pid);
    }
    if (situation == UpgradeScenario.ONE_NO) {
      upgrade.vote(absent, "no");
    }
    upgrade.approve(departing);
    awaitIdle(pid, footprint); // A real vote takes hours, in which a node may prepare.
    if (situation == UpgradeScenario.ONE_DEAD) {
      upgrade.holdBeforeActivation(absent);
      network.kill(absent);
    }
    upgrade.activate();
    long alpha = awaitBlockTime(measured, "alpha", 1, 1);
    long delta = awaitBlockTime(measured, "delta", 1, 1);
    long activated = awaitBlockTime(measured, "alpha", upgrade.activation(), 0);
    awaitIdle(pid, footprint);
    return new Report(
        alpha - activated,
        delta - activated,
        Rounded.to(1, cpuSeconds(pid) - before),
        Rounded.to(1, footprint.addedDiskBytes() / 1e6),
        rehearsal);
  }

  private static double cpuSeconds(long pid) throws IOException {
    return Consumption.of(pid).cpuSeconds();
  }

  private static void awaitIdle(long pid, Footprint footprint) throws IOException {
    for (long i = 0; i < PATIENCE.dividedBy(IDLE_PERIOD); i++) {
      double before = cpuSeconds(pid);
      Uninterruptibles.sleepUninterruptibly(IDLE_PERIOD);
      footprint.sample(pid);
      if (cpuSeconds(pid) - before <= IDLE_SECONDS) {
        return;
      }
    }
    throw new IOException("the node is still busy after " + PATIENCE.toMinutes() + " minutes");
  }

  /** Waits for a block, and returns its time. */
  private static long awaitBlockTime(LiveMember node, String chain, long height, int generation)
      throws IOException {
    String path = "/network/" + chain + "/block/" + height + "?generation=" + generation;
    Waiting.until(PATIENCE, POLL, () -> node.ask(path).isPresent());
    return node.ask(path, BlockJson.class)
        .orElseThrow(() -> new IOException(node.name() + " has no block at " + path))
        .header()
        .timeMillis();
  }
}
