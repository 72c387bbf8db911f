package org.alphadelta.bench;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code adn bench upgrade}: how long both chains pause at an upgrade. */
@Command(
    name = "upgrade",
    description =
        "Upgrades four real validators: all present, one of them dead, and with one that votes No.",
    mixinStandardHelpOptions = true)
final class UpgradeBench implements Callable<Integer> {
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** The chain is driven through most of these blocks, so the long period costs little time. */
  private static final long VOTING_PERIOD = 200;

  /** The last blocks before the activation height come at the normal pace. */
  private static final long UNHURRIED_BLOCKS = 15;

  private enum Format {
    text,
    json
  }

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--situation",
      description = "Only this one: all-present, one-dead or one-no; may be repeated.")
  private List<String> only = List.of();

  @Option(
      names = "--block-interval-ms",
      description = "Pause before an empty block (default ${DEFAULT-VALUE}).",
      defaultValue = "400")
  private long blockInterval;

  @Option(
      names = "--patience",
      description = "Seconds to wait for each thing to happen (default ${DEFAULT-VALUE}).",
      defaultValue = "180")
  private int patienceSeconds;

  @Option(
      names = "--dir",
      description = "New directory for homes and logs (default: a temporary one, which is kept).")
  private Optional<Path> directory = Optional.empty();

  @Option(
      names = {"-o", "--output"},
      description = "${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).",
      defaultValue = "text")
  private Format output = Format.text;

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<UpgradeScenario> situations = new ArrayList<>(List.of(UpgradeScenario.values()));
    List<String> labels = situations.stream().map(UpgradeScenario::label).toList();
    for (String wanted : only) {
      if (!labels.contains(wanted)) {
        say("--situation: found '" + wanted + "', expected one of " + String.join(", ", labels));
        return 2;
      }
    }
    situations.removeIf(situation -> !only.isEmpty() && !only.contains(situation.label()));
    Path base = directory.isPresent() ? directory.get() : Files.createTempDirectory("adn-bench");
    say("homes and logs: " + base);
    ObjectNode json = new JsonMapper().createObjectNode();
    json.put("block_interval_millis", blockInterval);
    json.put("delta_min_alpha_blocks", ChainTiming.DELTA_GATE);
    PrintWriter out = spec.commandLine().getOut();
    ArrayNode measured = json.putArray("upgrades");
    for (UpgradeScenario situation : situations) {
      UpgradeTimes times = measure(situation, base.toAbsolutePath().resolve(situation.label()));
      times.write(measured.addObject());
      (output == Format.text ? out : spec.commandLine().getErr()).println(times.line());
    }
    if (output == Format.json) {
      out.println(json.toPrettyString());
    }
    out.flush();
    return 0;
  }

  private UpgradeTimes measure(UpgradeScenario situation, Path where)
      throws IOException, InterruptedException {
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

  /** Returns the time in the header of a block, as soon as the node has it. */
  private static Optional<Long> blockTime(
      LiveMember node, String chain, long height, int generation) {
    return node.ask("/network/" + chain + "/block/" + height + "?generation=" + generation)
        .map(block -> block.path("header").path("time_millis").asLong());
  }

  private UpgradeTimes times(UpgradeScenario situation, LiveMember leaver, long activation)
      throws InterruptedException {
    long began = until("the activation", () -> blockTime(leaver, "alpha", activation, 0));
    long alpha = until("the new Alpha", () -> blockTime(leaver, "alpha", 1, 1));
    long gate = until("Delta's gate", () -> blockTime(leaver, "alpha", ChainTiming.DELTA_GATE, 1));
    long delta = until("the new Delta", () -> blockTime(leaver, "delta", 1, 1));
    return new UpgradeTimes(situation, alpha - began, delta - began, delta - gate);
  }

  private <T> T until(String what, Supplier<Optional<T>> question) throws InterruptedException {
    MonotonicClock clock = MonotonicClock.system();
    long end = clock.millis() + Duration.ofSeconds(patienceSeconds).toMillis();
    while (clock.millis() < end) {
      Optional<T> answer = question.get();
      if (answer.isPresent()) {
        return answer.get();
      }
      Thread.sleep(PAUSE);
    }
    throw new IllegalStateException(
        "waited " + patienceSeconds + " s for " + what + "; --patience waits longer");
  }

  private void say(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }
}
