package org.alphadelta.chaos.check.consensus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Durations;

/**
 * The expectation {@code after-calm.all-caught-up}. A node has caught up when it has the blocks
 * that were final when the calm period began. A node with a damaged disk may refuse to continue.
 */
public final class AllCaughtUp extends NamedProperty {
  private record Backlog(String node, ObservedChain chain, long height) {
    boolean isCaughtUp() {
      return chain.stored(node) >= height;
    }
  }

  private final long limitMillis;
  private final List<Backlog> backlogs = new ArrayList<>();

  public AllCaughtUp(Duration limit) {
    super(
        Kind.EXPECTATION,
        "all-caught-up",
        "All honest nodes catch up within "
            + Durations.formatSeconds(limit.toMillis())
            + " after the calm period begins.");
    this.limitMillis = limit.toMillis();
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.CalmStarted) {
      run.chains()
          .forEach(
              chain ->
                  run.honestNodes()
                      .keySet()
                      .forEach(node -> recordCatchUpTarget(node, chain, run, findings)));
    } else if (backlogs.isEmpty()) {
      return;
    }

    if (run.workingMillisSince(run.calmSinceMillis().orElseThrow()) > limitMillis) {
      String when = " " + Durations.formatSeconds(limitMillis) + " after the calm period began.";
      for (Backlog backlog : backlogs) {
        long next = backlog.chain().stored(backlog.node()) + 1;
        findings.violation(
            backlog.chain().name(), next, describeBacklog(backlog) + when, backlog.node());
      }
      backlogs.clear();
    }
    backlogs.removeIf(backlog -> backlog.isCaughtUp() || run.hadDiskDamage(backlog.node()));
  }

  private void recordCatchUpTarget(
      String node, ObservedChain chain, RunFacts run, PropertyFindings findings) {

    Stage stage = run.operations().stage();
    boolean placed =
        stage.running().contains(node) && stage.places().get(node) == chain.name().pair();
    if (run.scenario().hasOperations()
        ? placed
        : run.node(node).isIn(chain.founders()) || chain.wasOpenedBy(node)) {
      findings.checked();
      long last =
          run.wasRemovedByUpgrade(node, chain)
              ? chain.upgradeSplitHeight().orElseThrow()
              : chain.height();
      backlogs.add(new Backlog(node, chain, last));
    }
  }

  private static String describeBacklog(Backlog backlog) {
    return backlog.node()
        + " still lacked "
        + FindingPhrases.describeHeight(backlog.chain().name(), backlog.height());
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (run.calmSinceMillis().isEmpty()) {
      findings.unknown("The calm period never began; start it below the last height.");
    } else if (!run.hasFinishedNormally()) {
      backlogs.forEach(
          backlog ->
              findings.unknown(
                  describeBacklog(backlog) + " when the run was stopped.", backlog.node()));
    }
  }
}
