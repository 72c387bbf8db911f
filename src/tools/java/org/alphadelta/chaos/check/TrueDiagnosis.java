package org.alphadelta.chaos.check;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.Strikes.Part;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.condition.ConditionCode;
import org.jspecify.annotations.Nullable;

/**
 * Compares the conditions of each simulated honest machine with what has struck the network. A real
 * run has causes that its history lacks, such as a busy computer.
 */
final class TrueDiagnosis extends NamedProperty {
  /** The conditions that explain why a node stores no blocks. */
  private static final Set<ConditionCode> NO_BLOCKS =
      Set.of(
          ConditionCode.NODE_STUCK,
          ConditionCode.CHAIN_STALLED,
          ConditionCode.NODE_BEHIND,
          ConditionCode.BLOCKS_PRUNED,
          ConditionCode.TOO_FEW_PEERS,
          ConditionCode.SENTRY_DOWN,
          ConditionCode.OTHER_NETWORK,
          ConditionCode.OTHER_GOVERNORS,
          ConditionCode.HISTORIES_DIFFER,
          ConditionCode.GENESIS_MISSING,
          ConditionCode.JOIN_INCOMPLETE,
          ConditionCode.SWAP_BLOCKED,
          ConditionCode.UPGRADE_STALLED,
          ConditionCode.INHERITANCE_AWAITED);

  /** The conditions that explain why a validator does not sign, or does not open new chains. */
  static final Set<ConditionCode> NO_SIGNATURES =
      Set.of(
          ConditionCode.NOT_SIGNING,
          ConditionCode.DATABASE_TROUBLE,
          ConditionCode.SIGNER_AWAY,
          ConditionCode.SIGNER_REFUSES,
          ConditionCode.APPROVAL_NEEDED,
          ConditionCode.CHAIN_BARRED,
          ConditionCode.KEY_STOLEN);

  /** Reports come about once a second, and a node's view of others takes a few to settle. */
  private static final int BLAMING_REPORTS = 6;

  /** This covers a node's timeouts, and the delay of a condition. */
  private static final int SILENT_REPORTS = 35;

  /** The limit of {@code clock-wrong} is 10 s. */
  private static final Duration CLEAR_JUMP = Duration.ofSeconds(15);

  /** Something that is wrong once a node has done it in so many reports in a row. */
  private record Flaw(String clause, int reports) {}

  private final HonestHealth stuck = new HonestHealth();
  private final Table<String, Flaw, Integer> repeats = HashBasedTable.create();
  private @Nullable ConditionCauses known;

  TrueDiagnosis() {
    super(
        "true-diagnosis",
        "A simulated honest node that is stuck, or has lost its signer, database, disk or clock, has a condition that says so. No condition names a cause or blames a validator without a reason at that time.");
  }

  static boolean has(Event.HealthReported report, Set<ConditionCode> codes) {
    return codes.stream().map(ConditionCode::label).anyMatch(report.conditions()::contains);
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (!run.isSimulated() || run.isEngineOnly()) {
      return;
    }
    ConditionCauses causes = known == null ? new ConditionCauses(run) : known;
    known = causes;
    causes.follow(event);
    if (event instanceof Event.NodeStopped stopped) {
      stuck.onEvent(event, run, findings);
      repeats.row(stopped.node()).clear();
    } else if (event instanceof Event.HealthReported report
        && !run.life().isFaulty(report.node())) {
      findings.checked();
      Set<Flaw> flaws = new LinkedHashSet<>(falsehoods(report, causes, run));
      flaws.addAll(omissions(report, causes, run));
      Map<Flaw, Integer> counts = repeats.row(report.node());
      counts.keySet().retainAll(flaws);
      for (Flaw flaw : flaws) {
        if (counts.merge(flaw, 1, Integer::sum) == flaw.reports()) {
          findings.violation(
              "At %s, %s %s."
                  .formatted(FindingPhrases.seconds(run.millis()), report.node(), flaw.clause()),
              report.node());
        }
      }
    }
  }

  private static List<Flaw> falsehoods(
      Event.HealthReported report, ConditionCauses causes, RunFacts run) {
    String node = report.node();
    List<Flaw> flaws = new ArrayList<>();
    for (ConditionCode code :
        report.conditions().stream()
            .flatMap(one -> Labeled.of(ConditionCode.class, one).stream())
            .toList()) {
      if (!causes.supports(node, code)) {
        flaws.add(new Flaw("reported " + code + ", which had no cause on it at that time", 1));
      }
      List<String> named =
          report.blamed().stream()
              .filter(one -> one.code().equals(code.label()))
              .map(Event.HealthReported.Blame::validator)
              .toList();
      named.stream()
          .filter(one -> !causes.supports(node, code, one))
          .forEach(
              one ->
                  flaws.add(
                      new Flaw(
                          "blamed "
                              + one
                              + " for "
                              + code
                              + ", although nothing had struck that validator or their link",
                          BLAMING_REPORTS)));
      if (code == ConditionCode.CHAIN_STALLED
          && !causes.isMoving(node)
          && causes.chains(node).stream()
              .allMatch(chain -> blamesAllWhileBehind(node, named, chain, run))) {
        flaws.add(
            new Flaw(
                "blamed all other validators for a stall, although they went on without it",
                BLAMING_REPORTS));
      }
    }
    return flaws;
  }

  private static boolean blamesAllWhileBehind(
      String node, List<String> named, ObservedChain chain, RunFacts run) {
    List<String> others =
        chain.committee(chain.stored(node) + 1).keys().stream()
            .map(run::nameOf)
            .filter(one -> !one.equals(run.scenario().nodeOf(node)))
            .toList();
    return others.size() > 1
        && named.containsAll(others)
        && chain.height() > chain.stored(node) + 1;
  }

  private List<Flaw> omissions(Event.HealthReported report, ConditionCauses causes, RunFacts run) {
    String node = report.node();
    List<Flaw> flaws = new ArrayList<>();
    boolean isUnable = has(report, NO_SIGNATURES);
    stuck
        .unexplained(
            node, has(report, NO_BLOCKS) || (isUnable && causes.isMoving(node)), isUnable, run)
        .ifPresent(how -> flaws.add(new Flaw("had named no cause " + how, 1)));
    for (Strikes.Strike strike :
        strikesNow(run).filter(one -> one.machine().equals(node)).toList()) {
      run.scenario().faults().stream()
          .filter(rule -> rule.id().equals(strike.source()) && !mayBeRepaired(strike, run))
          .flatMap(rule -> due(rule, node, causes, run).stream())
          .filter(code -> !report.conditions().contains(code.label()))
          .forEach(
              code ->
                  flaws.add(
                      new Flaw(
                          "still did not report " + code + " during the fault " + strike.source(),
                          SILENT_REPORTS)));
    }
    return flaws;
  }

  /** The end of another fault of the same part may end this one too, and so may a rebuild. */
  private static boolean mayBeRepaired(Strikes.Strike strike, RunFacts run) {
    return run.strikes()
        .between(strike.fromMillis(), run.millis(), strike.part(), Part.STATE)
        .anyMatch(one -> one.machine().equals(strike.machine()) && !one.equals(strike));
  }

  private static Stream<Strikes.Strike> strikesNow(RunFacts run) {
    return run.strikes().between(run.millis(), run.millis(), Part.values());
  }

  /** Returns the condition that a lasting fault must cause, if the node cannot miss that fault. */
  private static Optional<ConditionCode> due(
      Rule rule, String node, ConditionCauses causes, RunFacts run) {
    boolean isOnlyFault =
        !causes.isMoving(node) && strikesNow(run).allMatch(one -> one.source().equals(rule.id()));
    Stage stage = run.life().stage();
    return HostFault.of(rule)
        .flatMap(
            fault ->
                switch (fault) {
                  case SIGNER_KILL, SIGNER_POWER_LOSS, SIGNER_CUT ->
                      when(causes.isMember(node), ConditionCode.SIGNER_AWAY);
                  case DATABASE_KILL, DATABASE_CUT ->
                      when(
                          stage.isClustered(run.scenario().nodeOf(node)),
                          ConditionCode.DATABASE_TROUBLE);
                  case HUNG_DISK ->
                      when(
                          isOnlyFault
                              && causes.chains(node).stream()
                                  .anyMatch(chain -> causes.lacksBlock(node, chain, 0)),
                          ConditionCode.NODE_STUCK);
                  case CLOCK_JUMP ->
                      when(
                          isOnlyFault
                              && causes.isMember(node)
                              && !run.scenario().isInCluster(node)
                              && stage.signing(run.life().place(node)).size() > 2
                              && rule.arguments()
                                      .duration("by")
                                      .orElse(CLEAR_JUMP)
                                      .abs()
                                      .compareTo(CLEAR_JUMP)
                                  >= 0,
                          ConditionCode.CLOCK_WRONG);
                  default -> Optional.<ConditionCode>empty();
                });
  }

  private static Optional<ConditionCode> when(boolean isDue, ConditionCode code) {
    return isDue ? Optional.of(code) : Optional.empty();
  }
}
