package org.alphadelta.chaos.check.consensus;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.check.Debt;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Thresholds;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Durations;
import org.alphadelta.core.chain.Committee;

/** Tells a network that has stalled from a run that merely had too little time. */
public final class Progress extends NamedProperty {
  /** A node that has yet to reach its last height. */
  private record Duty(String node, ObservedChain chain) {
    Debt toDebt(long sinceMillis) {
      long stored = chain.stored(node);
      return new Debt(
              node,
              sinceMillis,
              "stalled at " + FindingPhrases.describeHeight(chain.name(), stored))
          .withChainAndHeight(chain.name(), stored + 1);
    }

    String describeHeight() {
      return node + " at " + FindingPhrases.describeHeight(chain.name(), chain.stored(node));
    }
  }

  private final Table<String, ChainName, Long> lastBlockMillis = HashBasedTable.create();

  public Progress() {
    super(
        Kind.LIVENESS,
        "progress",
        "Every honest node reaches its last height, or the operations come to their end. A run that hits its time limit is invalid if it stalled without faults and with fewer than a third faulty validators; otherwise its verdict is unknown.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.BlockStored e) {
      lastBlockMillis.put(e.node(), e.chain(), run.millis());
    }
  }

  /** Nodes wait for their peers, so the run has stalled only if all unfinished nodes have. */
  @Override
  public List<Debt> listDebts(RunFacts run) {
    if (run.scenario().hasOperations()
        || !run.stopCause().equals(Optional.of(Event.EndCause.TIME_LIMIT))) {
      return List.of();
    }
    List<Duty> open = listNodesBelowEndHeight(run);
    long sinceMillis =
        open.stream()
            .mapToLong(
                duty -> lastBlockMillis.row(duty.node()).getOrDefault(duty.chain().name(), 0L))
            .max()
            .orElse(0);
    return open.stream().map(duty -> duty.toDebt(sinceMillis)).toList();
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (run.endCause().isPresent()) {
      findings.checked();
      if (run.endCause().get() == Event.EndCause.TIME_LIMIT) {
        reportTimeLimitAsUnknown(run, findings);
      }
    }
  }

  private static void reportTimeLimitAsUnknown(RunFacts run, PropertyFindings findings) {
    if (run.scenario().hasOperations()) {
      boolean outOfTime =
          run.millis() >= run.scenario().end().atMost().toMillis()
              && run.operations().operationResults().stream()
                  .noneMatch(one -> List.of("failed", "mistaken").contains(one.outcome()));
      findings.unknown(
          (outOfTime
                  ? "The scenario reached its time limit after %s; raise end.at-most."
                  : "The operators gave up after %s, so the scenario is incomplete.")
              .formatted(Durations.formatSeconds(run.millis())));
      return;
    }
    List<Duty> open = listNodesBelowEndHeight(run);
    findings.unknown(
        "The run reached its time limit after "
            + Durations.formatSeconds(run.millis())
            + (open.isEmpty() ? "" : " with " + describeHeights(open))
            + "; "
            + describeRemedy(open, run)
            + ".",
        nodes(open));
  }

  /**
   * Returns the running honest nodes with a sound disk and a genesis that lack their last block.
   */
  private static List<Duty> listNodesBelowEndHeight(RunFacts run) {
    ObservedChain alpha = run.chain(ChainName.ALPHA);
    return run.honestNodes().keySet().stream()
        .filter(node -> run.isRunning(node) && !run.hadDiskDamage(node))
        .filter(node -> run.node(node).isIn(alpha.founders()) || alpha.wasOpenedBy(node))
        .filter(node -> alpha.stored(node) < run.scenario().end().height())
        .map(node -> new Duty(node, alpha))
        .toList();
  }

  private static boolean hasQuorumForNextBlock(Duty duty, RunFacts run) {
    Committee committee = duty.chain().committee(duty.chain().stored(duty.node()) + 1);
    return !committee.isEmpty()
        && listUnavailableMembers(duty, run).size() <= Thresholds.maxFaulty(committee);
  }

  /** Returns the members on which a node cannot rely for its next block. */
  private static List<String> listUnavailableMembers(Duty duty, RunFacts run) {
    Committee committee = duty.chain().committee(duty.chain().stored(duty.node()) + 1);
    List<String> faulty = run.faultyMembers(committee);

    return committee.keys().stream()
        .map(run::nameOf)
        .filter(node -> faulty.contains(node) || !run.isRunning(node))
        .sorted()
        .toList();
  }

  private static String describeRemedy(List<Duty> open, RunFacts run) {
    if (run.honestNodes().isEmpty()) {
      return "no node is honest, so add a validator without behaviours";
    }
    for (Duty duty : open) {
      List<String> absent = listUnavailableMembers(duty, run);
      if (!hasQuorumForNextBlock(duty, run) && !absent.isEmpty()) {
        return "with %s faulty or down, the committee of %s need not decide, so add validators or attack fewer of them"
            .formatted(
                FindingPhrases.formatList(absent),
                FindingPhrases.describeChain(duty.chain().name()));
      }
    }
    List<String> activeRules = run.faults().listActiveFaultsAndBehaviours();
    return activeRules.isEmpty()
        ? "raise end.at-most or lower the last height"
        : FindingPhrases.formatList(activeRules)
            + (activeRules.size() == 1 ? " was" : " were")
            + " still on, so add a calm period or raise end.at-most";
  }

  private static String describeHeights(List<Duty> duties) {

    return FindingPhrases.formatList(duties.stream().map(Duty::describeHeight).toList());
  }

  private static String[] nodes(List<Duty> duties) {
    return duties.stream().map(Duty::node).toArray(String[]::new);
  }
}
