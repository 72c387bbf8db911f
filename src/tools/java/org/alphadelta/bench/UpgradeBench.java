package org.alphadelta.bench;

import com.fasterxml.jackson.databind.JsonNode;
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

  /** Voting period, notice, and blocks between the draft and its inclusion. */
  private static final long AHEAD = 25 + 12 + 10;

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
    json.put("delta_min_alpha_blocks", BenchNetwork.GATE);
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
    try (BenchNetwork network =
        BenchNetwork.create(where, UpgradeScenario.VALIDATORS, blockInterval)) {
      List<BenchNode> nodes = network.nodes();
      for (BenchNode node : nodes) {
        network.start(node);
      }
      BenchNode first = nodes.getFirst();
      until("Alpha block " + (BenchNetwork.GATE + 1), () -> above(first, BenchNetwork.GATE));
      List<BenchNode> leavers = situation.leavers(nodes);
      Proposed proposed = propose(network, first, leavers);
      for (BenchNode node : nodes) {
        vote(node, proposed.id(), leavers.contains(node) ? "yes" : "no");
      }
      until("every vote in a block", () -> voted(first, proposed.id(), nodes.size()));
      if (situation.oneDies()) {
        network.kill(nodes.getLast());
      }
      return times(situation, first, proposed.activation());
    }
  }

  private record Proposed(String id, long activation) {}

  private Proposed propose(BenchNetwork network, BenchNode proposer, List<BenchNode> successors)
      throws InterruptedException {
    String source =
        until("the genesis", () -> proposer.ask("/network/genesis/hash?chain=alpha"))
            .path("genesis_hash")
            .asText();
    network.genesis(1, successors, blockInterval, Optional.of(source));
    String home = proposer.home().toString();
    String terms = network.genesis(1).resolve("upgrade.terms").toString();
    String parameters = network.genesis(1).toString();
    long activation = proposer.height() + AHEAD;
    BenchNetwork.command(
        "proposal",
        "draft",
        terms,
        "--params",
        parameters,
        "--home",
        home,
        "--activation-height",
        String.valueOf(activation),
        "--readiness-required");
    BenchNetwork.command("proposal", "submit", terms, "--home", home, "--params", parameters);
    JsonNode proposal =
        until(
            "the proposal in a block",
            () ->
                proposer
                    .ask("/v1/proposals")
                    .map(all -> all.path("proposals").path(0))
                    .filter(one -> !one.isMissingNode()));
    return new Proposed(proposal.path("proposal_id").asText(), activation);
  }

  /** Votes as soon as the node has rebuilt the genesis, which a Yes needs. */
  private void vote(BenchNode node, String proposal, String ballot) throws InterruptedException {
    until(
        "the genesis rebuilt at " + node.home(),
        () ->
            node.ask("/v1/journal/streams/governor/events?from=1&limit=500")
                .filter(events -> events.toString().contains("governor.genesis-rebuilt")));
    BenchNetwork.command(
        "proposal", "vote", proposal, ballot, "--yes", "--home", node.home().toString());
  }

  private static Optional<JsonNode> voted(BenchNode node, String proposal, int votes) {
    return node.ask("/v1/proposals/" + proposal + "/votes")
        .filter(answer -> answer.path("votes").size() == votes);
  }

  private static Optional<Long> above(BenchNode node, long height) {
    return Optional.of(node.height()).filter(reached -> reached > height);
  }

  private UpgradeTimes times(UpgradeScenario situation, BenchNode leaver, long activation)
      throws InterruptedException {
    long began = until("the activation", () -> leaver.blockTime("alpha", activation, 0));
    long alpha = until("the new Alpha", () -> leaver.blockTime("alpha", 1, 1));
    long gate = until("Delta's gate", () -> leaver.blockTime("alpha", BenchNetwork.GATE, 1));
    long delta = until("the new Delta", () -> leaver.blockTime("delta", 1, 1));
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
