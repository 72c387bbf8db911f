package org.alphadelta.testnet;

import static org.alphadelta.chaos.check.FindingPhrases.formatList;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.nodes.Narrator;
import org.alphadelta.chaos.nodes.Scene;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Memory;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Runs the scenario of a {@link Plan}, and narrates it. The checker of {@code adn chaos} judges all
 * blocks and signatures. This class adds what an operator would look at. A failed check does not
 * end the run.
 */
final class Mission implements Narrator {
  private static final long MAX_RESIDENT_MIB = 400;

  private final Scenario scenario;
  private final boolean keep;
  private final MissionDirectory directory;
  private final RunLog log;
  private final Map<LiveMember, Optional<StatusJson>> lastSeen = new LinkedHashMap<>();
  private Optional<Checker> checker = Optional.empty();
  private Optional<UpgradeChecks> upgrade = Optional.empty();
  private int operations;
  private boolean finished;

  /** With {@code keep}, the network outlives the run. */
  Mission(Scenario scenario, boolean keep, MissionDirectory directory, Shell shell) {
    this.scenario = scenario;
    this.keep = keep;
    this.directory = directory;
    this.log = new RunLog(shell);
  }

  Summary run() throws IOException {
    log.printIntroduction(
        "This run starts %s on this machine, upgrades their network, and checks every step."
            .formatted(Quantities.formatCount(scenario.network().members().size(), "validator")),
        "It takes a few minutes. Its homes, logs and commands (commands.sh) are in " + directory);
    log.beginStep(
        "genesis",
        "The run creates the keys and the genesis of %s g0, whose governors are %s"
            .formatted(
                scenario.deployment().startsAs(), formatList(scenario.network().governors())));
    RunDirectory files = new RunDirectory(directory.root());
    try {
      Result result =
          new ScenarioRunner(ChaosCatalog.builtIn(), log::onEvent, () -> false, line -> {})
              .runNarrated(scenario, files, this::attachChecker)
              .result();
      log.recordCheck(
          "properties",
          judge(result.verdict(), finished, keep),
          result.summary() + " See " + files.report());
    } catch (OperatorError failure) {
      log.recordCheck(
          "processes",
          failure.exitCode() == ExitCode.CANNOT_TELL ? Verdict.UNKNOWN : Verdict.INVALID,
          String.join("; ", failure.lines()));
    }
    List<Summary.Node> nodes =
        lastSeen.entrySet().stream()
            .map(
                seen ->
                    Summary.Node.of(seen.getKey(), voteOf(seen.getKey().name()), seen.getValue()))
            .toList();
    return new Summary(log.elapsedSeconds(), scenario.seed(), log.checks(), nodes);
  }

  /**
   * Returns what the checker's verdict means for the mission. The disks of a kept network are not
   * read, so its history may lack some blocks.
   */
  static Verdict judge(Verdict ofChecker, boolean finished, boolean kept) {
    if (ofChecker == Verdict.INVALID) {
      return Verdict.INVALID;
    }
    return finished && (ofChecker == Verdict.VALID || kept) ? Verdict.VALID : Verdict.UNKNOWN;
  }

  private String voteOf(String node) {
    return upgrade
        .filter(any -> scenario.network().members().contains(node))
        .map(one -> one.yesVoters().contains(node) ? "yes" : "no")
        .orElse("none");
  }

  private Narrator attachChecker(Checker ofRun) {
    checker = Optional.of(ofRun);
    return this;
  }

  private Inspector inspector(Scene scene) {
    return new Inspector(scene, checker.orElseThrow().readings(), log);
  }

  @Override
  public boolean keepsNetwork() {
    return keep;
  }

  @Override
  public boolean continuesAfterViolation() {
    return checker.orElseThrow().holds("no-crash");
  }

  @Override
  public void onHomesPrepared(Scene scene) {
    log.beginStep(
        "agreement", formatList(scenario.network().members()) + " start, each in its own process");
  }

  @Override
  public void beforeOperation(OperationCall operation, Scene scene) {
    if (operations == 0) {
      inspector(scene).checkSameGenesisAndBlocks("agreement");
    }
    String node = operation.node();

    log.beginStep(
        operation.name(),
        switch (operation.name()) {
          case "transfer" -> node + " sends credits to a new account";
          case "propose" -> "The new genesis is derived from the running network";
          case "activate" ->
              "The chains run to the activation height "
                  + upgrade.orElseThrow().activation()
                  + ", and beyond";
          case "join" ->
              node
                  + " joins with an empty home and the "
                  + operation.request(Request.Join.class).orElseThrow().pins()
                  + " pin file";
          default -> operation.describe();
        });
  }

  @Override
  public void onUpgradeSubmitted(
      OperationCall operation, Hash proposal, long activation, Scene scene) {
    upgrade =
        Optional.of(
            new UpgradeChecks(
                inspector(scene), scene, scene.stage(), operation, proposal, activation));
    upgrade.get().checkAfterSubmission();
  }

  @Override
  public void afterOperation(OperationCall operation, Scene scene) {
    Inspector check = inspector(scene);
    try {
      switch (operation.name()) {
        case "propose" -> upgrade.orElseThrow().checkAfterVotes();
        case "activate" ->
            upgrade.orElseThrow().checkAfterActivation(directory.root().resolve("genesis1"));
        case "join" -> check.checkSameGenesisAndBlocks("join");
        default -> {}
      }
      if (++operations == scenario.operations().size()) {
        log.beginStep(
            "audit", "The run replays the chains, and compares the accounts on all nodes");
        check.checkBalances();
        checkMemory(scene);
      }
    } catch (OperatorError | StoreDamage failure) {
      if (failure instanceof OperatorError error && error.exitCode() == ExitCode.UNREACHABLE) {
        // A missing answer is no wrong answer. The checker judges it like any wait in vain.
        throw new MissionFailed(String.join("; ", error.lines()));
      }
      scene.recordInspection("answer", false, String.valueOf(failure.getMessage()));
    }
  }

  private static void checkMemory(Scene scene) {
    Map<String, Long> mib = new TreeMap<>();
    for (String node : scene.stage().running()) {
      try {
        mib.put(node, Memory.of(scene.pid(scene.node(node).name()).orElse(0L)).nowMib());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    List<String> uses =
        mib.entrySet().stream().map(one -> one.getValue() + " on " + one.getKey()).toList();
    scene.recordInspection(
        "audit.memory",
        mib.values().stream().allMatch(one -> 0 < one && one < MAX_RESIDENT_MIB),
        "A node may use %s MiB of memory. They use %s"
            .formatted(MAX_RESIDENT_MIB, formatList(uses)));
  }

  @Override
  public void onRunEnding(Scene scene) {
    scene.stage().places().keySet().stream()
        .map(node -> scene.machines(node).getFirst())
        .forEach(node -> lastSeen.put(node, node.status()));
    log.beginStep(
        "end",
        keep
            ? "The run verifies the journals of all nodes"
            : "The run stops all nodes, reads their disks and verifies their journals");
  }

  @Override
  public void onRunFinished(Scene scene) {
    finished = true;
    Inspector check = inspector(scene);
    List<String> nodes = scene.stage().running();
    if (!keep) {
      List<String> slow = nodes.stream().filter(log::wasKilledUnderOverload).toList();
      if (!slow.isEmpty()) {
        log.recordCheck(
            "stop.in-time",
            Verdict.UNKNOWN,
            formatList(slow) + " did not stop in time, but the machine was overloaded");
      }
      check.recordCheckOfAll(
          "stop",
          nodes.stream().filter(node -> !slow.contains(node)).toList(),
          log::hasStoppedGracefully,
          "shut down gracefully");
    }
    upgrade.ifPresent(UpgradeChecks::checkJournalExplanations);
    check.recordCheckOfAll(
        RunLog.JOURNALS,
        List.copyOf(log.journalVerdictsByNode().keySet()),
        node -> log.journalVerdictsByNode().getOrDefault(node, false),
        "passed the verification of their journals");
  }
}
