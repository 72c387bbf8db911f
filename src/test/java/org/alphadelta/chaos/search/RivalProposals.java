package org.alphadelta.chaos.search;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.engine.VerificationCache;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.nodes.Narrator;
import org.alphadelta.chaos.nodes.Scene;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.chaos.supervisor.NetworkRun;
import org.alphadelta.chaos.workload.Mixed;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.simulator.Sandbox;
import org.alphadelta.node.api.json.Json;

/**
 * A scenario in which other proposals compete with the changes. The operations of a scenario never
 * overlap, so this narrator types the rival commands.
 */
final class RivalProposals implements Narrator, Function<Path, String> {
  private static final String OPERATIONS =
      """
      network.parameters { voting-period = 30, notice = 10 }
      operations = [
        { does = role, node = v4, role = public }
        { does = rotate, node = v4 }
        { does = join, node = j1 }
        { does = role, node = v4, role = governor }
        { does = wait, blocks = 40 }
        { does = add, node = v5, early = true }
      ]
      byzantine.v4 = [{ does = departed-key, during = 3 }]
      faults = [
        # Delta misses a change, j1 gets its first blocks from v4, and v5 cannot confirm.
        { does = drop, chain = delta, during = 4, for = 10s }
        { does = drop, from = [v1, v2, v3], to = j1, kind = blocks, during = 3, for = 15s }
        { does = partition, sides = [[v5]], during = "4-5" }
      ]
      """;
  private static final List<String> GOVERNORS = List.of("v1", "v2", "v3");

  private int number;
  private String rival = "";
  private long activationHeight;

  /** Runs the scenario on whole simulated nodes, with these classes in place of the real ones. */
  static Result run(List<Path> edited, Path directory) {
    return Json.read(Sandbox.with(edited).run(1, RivalProposals.class, directory), Result.class);
  }

  @Override
  public String apply(Path directory) {
    ChaosCatalog catalog = ChaosCatalog.builtIn();
    Scenario scenario = ScenarioReader.read("rivals", OPERATIONS, catalog.names());
    Checker checker = new Checker(scenario, new VerificationCache(true), List.of());
    RunHistory history = new RunHistory();
    history.subscribe(checker);
    NetworkRun.run(
        scenario,
        history,
        new NetworkRun.Options(
            directory,
            List.of(),
            checker::isViolated,
            line -> {},
            this,
            checker.facts(),
            new Mixed()));
    return Json.toTree(checker.result()).toString();
  }

  @Override
  public void beforeOperation(OperationCall operation, Scene scene) {
    switch (++number) {
      case 1 -> rival = proposeRival(scene);
      case 2 ->
          voteAndAwaitBlocks(scene, "v2", proposeRival(scene)); // one Yes, where three are needed
      case 4 -> approveUpgrade(scene);
      case 5 -> electAbsentNewcomer(scene);
      default -> {}
    }
  }

  /** Votes on the rival that the first change has lapsed. A correct node refuses that. */
  @Override
  public void afterOperation(OperationCall operation, Scene scene) {
    if (number == 1) {
      voteAndAwaitBlocks(scene, "v3", rival);
    }
  }

  private static String proposeRival(Scene scene) {
    return propose(scene, "set-role", scene.node("v3").address(), "public");
  }

  private static void voteAndAwaitBlocks(Scene scene, String node, String id) {
    vote(scene, node, id);
    awaitHeight(scene, scene.height(ChainName.ALPHA) + 5);
  }

  private static void awaitHeight(Scene scene, long height) {
    scene.await(
        "height " + height,
        () -> Optional.of(scene.height(ChainName.ALPHA)).filter(now -> now >= height));
  }

  private static String propose(Scene scene, Object... change) {
    return scene
        .terminal()
        .adn("proposal %s --home %s", List.of(change), scene.node("v2").home())
        .findPath("change_id")
        .asString();
  }

  private static Terminal.Outcome vote(Scene scene, String node, String id) {
    return scene
        .terminal()
        .type(
            "proposal vote %s yes --force --yes --timeout 0s --home %s",
            id, scene.node(node).home())
        .asRecordedVote();
  }

  private static void approve(Scene scene, String id) {
    for (String node : GOVERNORS) {
      scene.await(
          "the vote of " + node,
          () -> Optional.of(vote(scene, node, id)).filter(typed -> typed.exitCode() == 0));
    }
  }

  private void approveUpgrade(Scene scene) {
    activationHeight = scene.height(ChainName.ALPHA) + 50;
    Path home = scene.node("v2").home();
    approve(
        scene,
        scene
            .terminal()
            .adn("upgrade propose --yes --activation-height %s --home %s", activationHeight, home)
            .findPath("proposal_id")
            .asString());
  }

  /** Waits for the height of the upgrade, which the change before must have lapsed. */
  private void electAbsentNewcomer(Scene scene) {
    awaitHeight(scene, activationHeight);
    Path home = scene.node("v5").home();
    Path application = home.resolveSibling("early-application.json");
    scene.terminal().adn("validator apply --name v5 --out %s --home %s", application, home);
    approve(scene, propose(scene, "add-validator", application, "--role", "public"));
  }
}
