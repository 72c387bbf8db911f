package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.alphadelta.harness.Memory;
import org.alphadelta.harness.Participant;

/**
 * The last checks of a run: memory use, a graceful shutdown, every node's journal, and the
 * duration.
 */
final class FinalChecks {
  private static final String STEP = "journals";

  /**
   * The desired duration of a whole test run on two cores, in seconds. It is only reported, not
   * enforced.
   */
  private static final long TARGET_SECONDS = 120;

  private final RunContext run;
  private final List<Participant> started;

  FinalChecks(RunContext run, List<Participant> started) {
    this.run = run;
    this.started = List.copyOf(started);
  }

  /** Checks the memory use of the running nodes. */
  void memory() throws IOException {
    run.begin("memory", "Measure the resident memory of every validator");
    Map<String, Memory.Resident> resident = new LinkedHashMap<>();
    for (Participant participant : started) {
      long pid = run.processes().nodePid(participant.name()).orElse(-1L);
      if (pid > 0) {
        resident.put(participant.name(), Memory.of(pid));
      }
    }
    run.runLog().check(NodeAssertions.resident(resident, run.plan().maxResidentMib()));
  }

  /**
   * Checks that the nodes' journals record the same decision on the upgrade proposal. {@code
   * decided} maps the name of each node that recorded a decision to its home directory.
   */
  void decisions(Map<String, Path> decided) {
    if (!decided.isEmpty()) {
      run.begin(STEP, "Compare the upgrade decision in all journals");
      Map<String, List<String>> decisions = new LinkedHashMap<>();
      decided.forEach(
          (name, home) -> {
            JsonNode shown =
                run.runner().demand(STEP, "journal", "show", "ratifier", "--home", home.toString());
            decisions.put(
                name,
                shown.path("records").valueStream().map(r -> r.path("sentence").asText()).toList());
          });
      run.runLog().check(VoteAssertions.sameDecisions(decisions, decided.size()));
      run.runLog().check(explained(decided));
    }
  }

  /**
   * Checks that {@code adn journal explain} can explain how each node upgraded or joined. For each
   * node in {@code decided}, also checks with {@code adn journal diff} that its journal agrees with
   * that of the first such node.
   */
  private Check explained(Map<String, Path> decided) {
    String first = decided.values().iterator().next().toString();
    List<String> failed = new ArrayList<>();
    StoryCheck stories = new StoryCheck(run.runner());
    decided.forEach(
        (name, home) -> {
          String at = home.toString();
          if (!stories.isExplained("upgrade", home)
              || run.runner().type("journal", "diff", first, at).exitCode() != 0) {
            failed.add(name);
          }
        });
    List<Participant> joiners =
        started.stream().filter(node -> !decided.containsKey(node.name())).toList();
    joiners.stream()
        .filter(node -> !stories.isExplained("join", node.home()))
        .forEach(node -> failed.add(node.name()));
    return Check.of(
        "journals.explained",
        failed.isEmpty(),
        failed.isEmpty()
            ? decided.size()
                + " journals explain the upgrade and agree; journals that explain a join: "
                + joiners.size()
            : "these journals are incomplete or differ: " + failed,
        "each journal to explain the upgrade or the join from its own events");
  }

  /** Stops all nodes, unless the user asked with {@code --keep} to leave the network running. */
  void stop() {
    if (run.plan().keep()) {
      return;
    }
    run.begin("stop", "Stop all nodes");
    started.forEach(
        p ->
            run.processes()
                .pid(p.name())
                .ifPresent(pid -> run.runner().shell("kill " + pid + "   # " + p.name())));
    List<String> killed = run.processes().stopAll();
    run.runLog()
        .check(
            Check.of(
                "stop",
                killed.isEmpty(),
                killed.isEmpty() ? "all nodes shut down gracefully" : killed + " had to be killed",
                "a graceful shutdown"));
  }

  /**
   * Verifies every journal, on disk if the node is stopped and through its admin port otherwise.
   */
  Map<String, String> journals() {
    run.begin(STEP, "Verify every node's journal");
    Map<String, Integer> exitCodes = new LinkedHashMap<>();
    Map<String, String> verdicts = new LinkedHashMap<>();
    for (Participant participant : started) {
      CommandRunner.Outcome typed =
          run.runner().type("journal", "verify", "--home", participant.home().toString());
      exitCodes.put(participant.name(), typed.exitCode());
      verdicts.put(participant.name(), verdict(typed.exitCode()));
      if (typed.exitCode() != 0) {
        (typed.out() + typed.err()).lines().forEach(run.runLog()::note);
      }
    }
    run.runLog().check(NodeAssertions.journals(exitCodes, started.size()));
    return verdicts;
  }

  private static String verdict(int exitCode) {
    return switch (exitCode) {
      case 0 -> "verified";
      case 3 -> "WRONG";
      case 4 -> "unclear";
      default -> "exit " + exitCode;
    };
  }

  /**
   * Reports the duration of the test run. This check can fail only if the user has set {@code
   * --max-seconds}.
   */
  void time() {
    double seconds = run.runLog().seconds();
    long limit = run.plan().maxSeconds();
    String measured =
        String.format(
            Locale.ROOT,
            "%.1f s on %d cores (target: under %d s on 2)",
            seconds,
            Runtime.getRuntime().availableProcessors(),
            TARGET_SECONDS);
    run.runLog()
        .check(
            Check.of("time", limit == 0 || seconds <= limit, measured, "at most " + limit + " s"));
  }
}
