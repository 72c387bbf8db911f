package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.chaos.check.Checker;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.real.Narrator;
import org.alphadelta.chaos.real.Scene;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.store.disk.StoreDamage;

/** Runs the scenario of a {@link Plan}, and narrates it. A failed check does not end the run. */
final class Mission implements Narrator {
  /** What the user allows. A {@code seconds} of 0 is no limit. */
  record Allowance(boolean keep, long residentMib, long seconds) {}

  private final Plan plan;
  private final Scenario scenario;
  private final Allowance allowed;
  private final MissionDirectory directory;
  private final RunLog log;
  private final Map<LiveMember, Optional<StatusJson>> lastSeen = new LinkedHashMap<>();
  private Optional<Checker> checker = Optional.empty();
  private Optional<MissionStory> story = Optional.empty();
  private int operations;
  private boolean finished;

  Mission(Plan plan, long seed, Allowance allowed, MissionDirectory directory, Shell shell) {
    this.plan = plan;
    this.scenario = plan.scenario().withSeed(seed);
    this.allowed = allowed;
    this.directory = directory;
    this.log = new RunLog(shell);
  }

  Summary run() throws IOException {
    log.step("seed", scenario.seed() + "; homes, logs and results are in " + directory);
    log.step("keys", "Each node gets a home directory and its keys");
    var files = new org.alphadelta.chaos.run.RunDirectory(directory.root());
    try {
      Result result =
          new ScenarioRunner(ChaosCatalog.builtIn(), log::follow, () -> false, line -> {})
              .narrate(scenario, files, this::reading)
              .result();
      log.check(
          "properties",
          finished && passes(result.verdict(), allowed.keep()),
          result.summary() + " See " + files.report());
    } catch (OperatorError failure) {
      log.check("processes", false, String.join("; ", failure.lines()));
    }
    Optional<List<String>> no = plan.upgrade().map(one -> one.arguments().list("no"));
    List<SummaryRow> rows = new ArrayList<>();
    lastSeen.forEach(
        (node, status) -> {
          String vote =
              no.filter(any -> scenario.network().members().contains(node.name()))
                  .map(voters -> voters.contains(node.name()) ? "no" : "yes")
                  .orElse("none");
          String journal =
              Optional.ofNullable(log.journals().get(node.name()))
                  .map(ok -> ok ? "verified" : "WRONG")
                  .orElse("-");
          rows.add(SummaryRow.of(node, vote, status, journal));
        });
    return new Summary(plan.until(), log.seconds(), scenario.seed(), log.checks(), rows);
  }

  /** The disks of a kept network are not read, so its history may lack some blocks. */
  static boolean passes(Verdict verdict, boolean kept) {
    return verdict == Verdict.VALID || (kept && verdict == Verdict.UNKNOWN);
  }

  private Narrator reading(Checker ofRun) {
    checker = Optional.of(ofRun);
    return this;
  }

  private Inspector inspector(Scene scene) {
    return new Inspector(scene, checker.orElseThrow().readings(), log);
  }

  @Override
  public Extent extent() {
    return allowed.keep() ? Extent.KEPT : Extent.WHOLE;
  }

  @Override
  public boolean persists() {
    return checker.orElseThrow().holds("no-crash");
  }

  @Override
  public void typed(String command) {
    if (command.startsWith("adn genesis create") && !Files.exists(directory.genesis(0))) {
      log.step(
          "genesis",
          "Create the genesis of %s g0 with governors %s and public validators %s"
              .formatted(
                  plan.flags().from,
                  scenario.network().governors(),
                  scenario.network().validators()));
    }
    log.command(command);
  }

  @Override
  public void prepared(Scene scene) {
    story =
        Optional.of(
            plan.flags().changeValidators
                ? new ChangeNarration(inspector(scene), scene)
                : new UpgradeStory(inspector(scene), plan, directory));
    log.step("agreement", "Start " + scenario.network().members() + ", each in its own process");
  }

  @Override
  public void before(Operation operation, Scene scene) {
    story.orElseThrow().before(operation);
  }

  @Override
  public void submitted(Operation upgrade, Hash proposal, long activation, Scene scene) {
    story.orElseThrow().submitted(upgrade, proposal, activation);
  }

  @Override
  public void after(Operation operation, Scene scene) {
    try {
      story.orElseThrow().after(operation);
      if (++operations == scenario.life().size()) {
        story.orElseThrow().audit();
        new FinalChecks(inspector(scene), scene).memory(allowed.residentMib());
      }
    } catch (OperatorError | StoreDamage failure) {
      scene.inspected("answer", false, String.valueOf(failure.getMessage()));
    }
  }

  @Override
  public void ending(Scene scene) {
    scene.stage().places().keySet().stream()
        .map(node -> scene.machines(node).getFirst())
        .forEach(node -> lastSeen.put(node, node.status()));
    if (!allowed.keep()) {
      log.step("stop", "Stop all nodes, read their disks and verify their journals");
    } else if (scene.stage().network() != NetworkId.MAINNET) {
      log.step(
          "observer",
          "To create one: adn init --network %s --observer --pins %s --peer 127.0.0.1:%s"
              .formatted(
                  plan.flags().from,
                  directory.pins(0),
                  scene.node(scene.stage().signing().getFirst()).p2pPort()));
    }
  }

  @Override
  public void finished(Scene scene) {
    finished = true;
    FinalChecks last = new FinalChecks(inspector(scene), scene);
    if (!allowed.keep()) {
      inspector(scene).stopped("stop", scene.stage().running());
    }
    if (!plan.flags().changeValidators && plan.includes(ScenarioStep.SPLIT)) {
      try {
        last.decisions(scenario.network().members());
      } catch (MissionFailed failure) {
        scene.inspected("journals", false, String.valueOf(failure.getMessage()));
      }
    }
    last.journals();
    last.time(allowed.seconds());
  }
}
