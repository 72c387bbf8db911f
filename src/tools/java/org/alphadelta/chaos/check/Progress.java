package org.alphadelta.chaos.check;

import com.google.common.collect.Comparators;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.core.chain.Committee;

/** Tells a network that has stalled from a run that merely had too little time. */
final class Progress extends NamedProperty {
  /** A quiet network has stalled after this long without a block. Whole nodes get twice as long. */
  private static final long PATIENCE_MILLIS = 20_000;

  /** The patience grows by this much for each round that the faults caused, as the timeouts do. */
  private static final long PATIENCE_PER_ROUND_MILLIS = 6_000;

  private static final int PATIENCE_BLOCK_INTERVALS = 5;

  /** A height that a node must still reach. */
  private record Duty(String node, ObservedChain chain, long height) {
    String standing() {
      return node + " at " + FindingPhrases.at(chain.name(), chain.stored(node));
    }
  }

  private final Set<String> activeRules = new TreeSet<>();

  private final Table<String, ChainName, Long> lastBlockMillis = HashBasedTable.create();
  private final Map<ChainName, Position> newest = new EnumMap<>(ChainName.class);
  private long quietSinceMillis;
  private int roundWhenQuiet;

  Progress() {
    super(
        "progress",
        "Every honest node reaches its last height, or the life comes to its end. A run that hits its time limit is invalid if it stalled without faults and with fewer than a third faulty validators; otherwise its verdict is unknown.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.BlockStored e) {
      lastBlockMillis.put(e.node(), e.chain(), run.millis());
    } else if (event instanceof Event.NodeStarted e) {
      disturbed(run);
    } else if (event instanceof Event.RuleStarted e) {
      activeRules.add(e.rule());
    } else if (event instanceof Event.RuleEnded e) {
      activeRules.remove(e.rule());
      disturbed(run);
    } else if (event instanceof Event.CalmStarted e) {
      // A sound committee must decide even if its Byzantine members go on.
      run.scenario().rules().stream()
          .filter(rule -> rule.actor().isPresent())
          .map(Rule::id)
          .forEach(activeRules::remove);
      disturbed(run);
    }
  }

  private void disturbed(RunFacts run) {
    quietSinceMillis = run.millis();
    roundWhenQuiet = newest.values().stream().mapToInt(Position::round).max().orElse(0);
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (sighting.shownBy().isPresent()) {
      newest.merge(sighting.chain(), sighting.message().position(), Comparators::max);
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (run.end().isEmpty()) {
      return;
    }
    findings.checked();
    switch (run.end().get()) {
      case FINISHED -> {}
      case INTERRUPTED ->
          findings.unknown(
              "The run was interrupted after " + FindingPhrases.seconds(run.millis()) + ".");
      case VIOLATION -> findings.unknown("The run was stopped early because of a violation.");
      case TIME_LIMIT -> judge(run, findings);
    }
  }

  private void judge(RunFacts run, PropertyFindings findings) {
    if (run.scenario().isLife()) {
      boolean outOfTime =
          run.millis() >= run.scenario().end().atMost().toMillis()
              && run.life().results().stream()
                  .noneMatch(one -> List.of("failed", "mistaken").contains(one.outcome()));
      findings.unknown(
          (outOfTime
                  ? "The life reached its time limit after %s; raise end.at-most."
                  : "The operators gave up after %s, so the life is incomplete.")
              .formatted(FindingPhrases.seconds(run.millis())));
      return;
    }
    List<Duty> open =
        duties(run).stream()
            .filter(duty -> duty.chain().stored(duty.node()) < duty.height())
            .toList();
    List<Duty> stalled = open.stream().filter(duty -> hasStalled(duty, open, run)).toList();
    if (!stalled.isEmpty()) {
      Duty first = stalled.getFirst();
      findings.violation(
          first.chain().name(),
          first.chain().stored(first.node()) + 1,
          "The run stalled with %s, although no fault had acted for %s."
              .formatted(
                  standings(stalled), FindingPhrases.seconds(run.millis() - quietSinceMillis)),
          nodes(stalled));
    } else {
      findings.unknown(
          "The run reached its time limit after "
              + FindingPhrases.seconds(run.millis())
              + (open.isEmpty() ? "" : " with " + standings(open))
              + "; "
              + hint(open, run)
              + ".",
          nodes(open));
    }
  }

  /** Returns the last heights of the running honest nodes that have a sound disk and a genesis. */
  private static List<Duty> duties(RunFacts run) {
    ObservedChain alpha = run.chain(ChainName.ALPHA);
    return run.honestNodes().keySet().stream()
        .filter(node -> run.isRunning(node) && !run.isDamaged(node))
        .filter(node -> run.node(node).isIn(alpha.founders()) || alpha.isFollowedBy(node))
        .map(node -> new Duty(node, alpha, run.scenario().end().height()))
        .toList();
  }

  /** Nodes wait for their peers, so all unfinished ones must stand still. */
  private boolean hasStalled(Duty duty, List<Duty> open, RunFacts run) {
    long since = quietSinceMillis;
    for (Duty other : open) {

      since =
          Math.max(since, lastBlockMillis.row(other.node()).getOrDefault(other.chain().name(), 0L));
    }
    return canDecide(duty, run)
        && activeRules.isEmpty()
        && run.workingMillisSince(since) >= patienceMillis(run);
  }

  private long patienceMillis(RunFacts run) {
    return (run.isEngineOnly() ? PATIENCE_MILLIS : 2 * PATIENCE_MILLIS)
        + PATIENCE_PER_ROUND_MILLIS * roundWhenQuiet
        + PATIENCE_BLOCK_INTERVALS * run.scenario().network().blockInterval().toMillis();
  }

  private static boolean canDecide(Duty duty, RunFacts run) {
    Committee committee = duty.chain().committee(duty.chain().stored(duty.node()) + 1);
    return !committee.isEmpty() && absent(duty, run).size() <= Thresholds.tolerated(committee);
  }

  /** Returns the members on which a node cannot rely for its next block. */
  private static List<String> absent(Duty duty, RunFacts run) {
    Committee committee = duty.chain().committee(duty.chain().stored(duty.node()) + 1);
    List<String> faulty = run.faulty(committee);

    return committee.keys().stream()
        .map(run::nameOf)
        .filter(node -> faulty.contains(node) || !run.isRunning(node))
        .sorted()
        .toList();
  }

  private String hint(List<Duty> open, RunFacts run) {
    if (run.honestNodes().isEmpty()) {
      return "no node is honest, so add a validator without behaviours";
    }
    for (Duty duty : open) {
      List<String> absent = absent(duty, run);
      if (!canDecide(duty, run) && !absent.isEmpty()) {
        return "with %s faulty or down, the committee of %s need not decide, so add validators or attack fewer of them"
            .formatted(FindingPhrases.list(absent), FindingPhrases.of(duty.chain().name()));
      }
    }
    return activeRules.isEmpty()
        ? "raise end.at-most or lower the last height"
        : FindingPhrases.list(List.copyOf(activeRules))
            + (activeRules.size() == 1 ? " was" : " were")
            + " still on, so add a calm period or raise end.at-most";
  }

  private static String standings(List<Duty> duties) {

    return FindingPhrases.list(duties.stream().map(Duty::standing).toList());
  }

  private static String[] nodes(List<Duty> duties) {
    return duties.stream().map(Duty::node).toArray(String[]::new);
  }
}
