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
 * Last checks of a run: memory, state of the nodes, an orderly stop of the processes, and every
 * home's journal.
 */
final class FinalChecks {
  private static final String STEP = "journals";

  /** Target for a run on two processors, for the wording of the measurement. */
  private static final long WISHED_SECONDS = 120;

  private final RunContext run;
  private final List<Participant> started;

  FinalChecks(RunContext run, List<Participant> started) {
    this.run = run;
    this.started = List.copyOf(started);
  }

  /** Checks the nodes while they run. */
  void memory() throws IOException {
    run.begin("memory", "resident memory of every validator, from /proc/PID/status");
    Map<String, Memory.Resident> resident = new LinkedHashMap<>();
    for (Participant participant : started) {
      long pid = run.processes().nodePid(participant.name()).orElse(-1L);
      if (pid > 0) {
        resident.put(participant.name(), Memory.of(pid));
      }
    }
    run.runLog().check(NodeAssertions.resident(resident, run.plan().maxResidentMib()));
  }

  /** {@code decided}: the homes whose journals hold the decision at the activation height. */
  void decisions(Map<String, Path> decided) {
    if (!decided.isEmpty()) {
      run.begin(STEP, "compare what the journals say was decided");
      Map<String, List<String>> decisions = new LinkedHashMap<>();
      decided.forEach(
          (name, home) -> {
            JsonNode shown =
                run.runner().demand(STEP, "journal", "show", "ratifier", "--home", home.toString());
            decisions.put(name, VoteAssertions.sentences(shown.path("records")));
          });
      run.runLog().check(VoteAssertions.sameDecisions(decisions, decided.size()));
      run.runLog().check(explained(decided));
    }
  }

  /** Every journal tells of the upgrade and agrees with the first, or tells how its node joined. */
  private Check explained(Map<String, Path> decided) {
    String first = decided.values().iterator().next().toString();
    List<String> failed = new ArrayList<>();
    StoryCheck stories = new StoryCheck(run.runner());
    decided.forEach(
        (name, home) -> {
          String at = home.toString();
          if (!stories.isTold("upgrade", home)
              || run.runner().type("journal", "diff", first, at).exitCode() != 0) {
            failed.add(name);
          }
        });
    List<Participant> joiners =
        started.stream().filter(node -> !decided.containsKey(node.name())).toList();
    joiners.stream()
        .filter(node -> !stories.isTold("join", node.home()))
        .forEach(node -> failed.add(node.name()));
    return Check.of(
        "journals.explained",
        failed.isEmpty(),
        failed.isEmpty()
            ? decided.size()
                + " journals tell the upgrade and agree, "
                + joiners.size()
                + " the join"
            : "not " + failed,
        "each journal tells the upgrade, as the first does, or its join, by events that it has");
  }

  /** Stops all processes, unless they are to be kept. */
  void stop() {
    if (run.plan().keep()) {
      return;
    }
    run.begin("stop", "end the processes of this run");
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
                killed.isEmpty() ? "all ended when asked" : killed + " had to be killed",
                "an end when asked"));
  }

  /**
   * Verifies every journal: from the homes when the nodes are stopped, through the admin ports when
   * they keep running.
   */
  Map<String, String> journals() {
    run.begin(STEP, "verify every node's journal");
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

  /** Reports the time of the run; it is a check only when a limit was given. */
  void time() {
    double seconds = run.runLog().seconds();
    long limit = run.plan().maxSeconds();
    String measured =
        String.format(
            Locale.ROOT,
            "%.1f s on %d processors, wished for: under %d s on two",
            seconds,
            Runtime.getRuntime().availableProcessors(),
            WISHED_SECONDS);
    run.runLog()
        .check(
            Check.of("time", limit == 0 || seconds <= limit, measured, "at most " + limit + " s"));
  }
}
