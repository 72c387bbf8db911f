package org.alphadelta.chaos.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Stage;

/**
 * The expectation {@code after-calm.all-caught-up}. A node has caught up when it has the blocks
 * that were final when the calm period began. A node with a damaged disk may refuse to continue.
 */
final class AllCaughtUp extends NamedProperty {
  private record Debt(String node, ObservedChain chain, long height) {
    boolean isPaid() {
      return chain.stored(node) >= height;
    }
  }

  private final long limitMillis;
  private final List<Debt> debts = new ArrayList<>();

  AllCaughtUp(Duration limit) {
    super(
        "all-caught-up",
        "All honest nodes catch up within "
            + FindingPhrases.seconds(limit.toMillis())
            + " after the calm period begins.");
    this.limitMillis = limit.toMillis();
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.CalmStarted) {
      run.chains()
          .forEach(
              chain ->
                  run.honestNodes().keySet().forEach(node -> note(node, chain, run, findings)));
    } else if (debts.isEmpty()) {
      return;
    }

    if (run.workingMillisSince(run.calmSinceMillis().orElseThrow()) > limitMillis) {
      String when = " " + FindingPhrases.seconds(limitMillis) + " after the calm period began.";
      for (Debt debt : debts) {
        long next = debt.chain().stored(debt.node()) + 1;
        findings.violation(debt.chain().name(), next, behind(debt) + when, debt.node());
      }
      debts.clear();
    }
    debts.removeIf(debt -> debt.isPaid() || run.isDamaged(debt.node()));
  }

  private void note(String node, ObservedChain chain, RunFacts run, PropertyFindings findings) {

    Stage stage = run.life().stage();
    boolean placed =
        stage.running().contains(node) && stage.places().get(node) == chain.name().pair();
    if (run.scenario().isLife()
        ? placed
        : run.node(node).isIn(chain.founders()) || chain.isFollowedBy(node)) {
      findings.checked();
      long last = run.hasDeparted(node, chain) ? chain.split().orElseThrow() : chain.height();
      debts.add(new Debt(node, chain, last));
    }
  }

  private static String behind(Debt debt) {
    return debt.node() + " still lacked " + FindingPhrases.at(debt.chain().name(), debt.height());
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (run.calmSinceMillis().isEmpty()) {
      findings.unknown("The calm period never began; start it below the last height.");
    } else if (!run.isFinished()) {
      debts.forEach(
          debt -> findings.unknown(behind(debt) + " when the run was stopped.", debt.node()));
    }
  }
}
