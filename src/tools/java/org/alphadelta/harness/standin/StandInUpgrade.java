package org.alphadelta.harness.standin;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Memory;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.OtherBuilds;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.NodeApi.VersionJson;

/**
 * Takes the stand-ins through an upgrade with the operators' commands. A method throws {@link
 * MissionFailed} if a node crashes, refuses a command or stays blocked. It fails with exit code 4
 * if a node is killed or takes too long, which says nothing about the upgrade.
 */
final class StandInUpgrade {
  private static final Duration PATIENCE = Duration.ofMinutes(30);
  private static final Duration POLL = Duration.ofMillis(200);

  /** A node retries a blocked step, so an obstacle counts only after this many polls in a row. */
  private static final int BLOCKED_POLLS = 25;

  private static final Set<String> OBSTACLES =
      Set.of(ConditionCode.PREFLIGHT_FAILED.label(), ConditionCode.SWAP_BLOCKED.label());

  /** Higher exit codes come from signals. */
  private static final int SIGNALLED = 128;

  /** Both compilers run, as in a real node, because they count for time and memory. */
  private final Launch launch = Launch.ofBuiltJar().withOptions(List.of("-XX:TieredStopAtLevel=4"));

  private final LiveNetwork network;
  private final Terminal terminal;
  private final Headroom room;
  private final LiveMember first;
  private Optional<Footprint> footprint = Optional.empty();
  private int blockedPolls;

  StandInUpgrade(LiveNetwork network, Terminal terminal, Headroom room) {
    this.network = network;
    this.terminal = terminal;
    this.room = room;
    this.first = network.members().getFirst();
  }

  /** Runs both source chains until Alpha has this height. Measures the first node from then on. */
  Footprint start(long height) {
    network.members().forEach(node -> start(node, launch.node(node.home(), false)));
    setTargetHeight(height);
    await(
        "the first blocks",
        node -> node.newestHeight() >= height && node.height(ChainKind.DELTA) > 0);
    setTargetHeight(0);
    footprint = Optional.of(new Footprint(first.home()));
    return footprint.get();
  }

  private void start(LiveMember node, List<String> command) {

    network.start(node.name(), command);
    Memory.markForOomKill(network.pid(node));
  }

  private void setTargetHeight(long height) {
    network.trigger(network.pair().chain(ChainKind.ALPHA)).runTo(height);
  }

  long heapBytes() {
    return first.node().get("/v1/node/version", VersionJson.class).heapBytes();
  }

  /** Proposes the genesis in a directory, and returns when all have voted Yes and are ready. */
  void proposeAndApprove(Path target, long activation) {
    String id =
        terminal
            .adn(
                "upgrade propose --yes --wait --params %s --activation-height %s --home %s",
                target, activation, first.home())
            .path("proposal_id")
            .asString("");
    await("the rebuilt genesis", node -> node.has("governor", "genesis-rebuilt"));
    network
        .members()
        .forEach(
            node ->
                terminal
                    .type(
                        "proposal vote %s yes --yes --force --timeout 0s --home %s",
                        id, node.home())
                    .asRecordedVote()
                    .orThrow());
    await(
        "the readiness reports",
        node ->
            node.ask("/v1/proposals/" + id + "/tally", TallyJson.class)
                .filter(tally -> tally.committed().size() == network.members().size())
                .isPresent());
  }

  /** Returns when both target chains have a block on every node. */
  void activateAndAwaitNewChains(long activation, GenesisPairId target) {
    setTargetHeight(activation);
    await(
        "the new chains",
        node ->
            node.status().stream()
                    .flatMap(status -> status.chains().stream())
                    .filter(
                        chain ->
                            chain.genesisHash().equals(target.hash(chain.chain()))
                                && chain.height() > 0)
                    .count()
                == ChainKind.values().length);
  }

  private void await(String what, Predicate<LiveMember> done) {
    BooleanSupplier allDone =
        () -> {
          checkNodesAndSampleFootprint();
          return network.members().stream().allMatch(done);
        };
    if (!Waiting.until(PATIENCE, POLL, allDone)) {
      throw new OperatorError(
          ExitCode.CANNOT_TELL,
          "Gave up waiting for %s after %s minutes. Use --keep, and read the logs."
              .formatted(what, PATIENCE.toMinutes()));
    }
  }

  private void checkNodesAndSampleFootprint() {
    room.requireCanContinue();
    network
        .members()
        .forEach(node -> network.exitCode(node).ifPresent(code -> onNodeExited(node, code)));
    footprint.ifPresent(meter -> meter.sample(network.pid(first)));
    Optional<ConditionJson> obstacle =
        network.members().stream()
            .flatMap(node -> node.status().stream())
            .flatMap(status -> status.conditions().stream())
            .filter(condition -> OBSTACLES.contains(condition.code()))
            .findFirst();
    blockedPolls = obstacle.isPresent() ? blockedPolls + 1 : 0;
    if (blockedPolls > BLOCKED_POLLS) {
      throw new MissionFailed(obstacle.orElseThrow().sentence());
    }
  }

  private void onNodeExited(LiveMember node, int code) {
    if (code == ExitCode.OTHER_BUILD) {
      start(node, OtherBuilds.of(launch).mainnetCommand("start", "--home", node.home().toString()));
    } else if (code == ExitCode.DONE || code > SIGNALLED) {
      throw new OperatorError(
          ExitCode.CANNOT_TELL,
          "A signal has ended the stand-in "
              + node.name()
              + ". Check that the machine has enough memory.");
    } else {
      throw new MissionFailed(network.describeExit(node));
    }
  }
}
