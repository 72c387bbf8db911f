package org.alphadelta.chaos.check.node;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.Debt;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.governance.GovernanceState;

/** Compares the conditions of honest nodes with the state of their chain. */
public final class TrueConditions extends NamedProperty {
  /** A state of the chain, which a node reports with one of these codes. */
  private enum Subject {
    UPGRADE("an open upgrade proposal", "vote-needed proposal-open"),
    VOTE("an upgrade proposal without its vote", "vote-needed"),
    SCHEDULED("an upgrade proposal that could take effect", "upgrade-scheduled"),
    CHANGE("a pending change", "change-vote-needed change-concerns-validator change-pending"),
    CHANGE_VOTE("an open change without its vote", "change-vote-needed"),
    REMOVAL("a committee without it", "validator-removed");

    private final String phrase;
    private final String codes;

    Subject(String phrase, String codes) {
      this.phrase = phrase;
      this.codes = codes;
    }

    boolean isIn(List<String> conditions) {
      return Stream.of(codes.split(" ", -1)).anyMatch(conditions::contains);
    }

    /** An alarm about a change takes the place of its usual condition. */
    boolean isAlarmIn(List<String> conditions) {
      return this == CHANGE
          && Stream.of("new-quorum-missing", "key-stolen", "rules-unknown")
              .anyMatch(conditions::contains);
    }

    /** The other subjects are only necessary for their conditions. */
    boolean mustBeReported() {
      return this == UPGRADE || this == CHANGE;
    }
  }

  /** For each node, what its last report had wrong, with the time since which that is so. */
  private final Map<String, Map<String, Long>> flaws = new TreeMap<>();

  public TrueConditions() {
    super(
        Kind.LIVENESS,
        "true-conditions",
        "Once the faults are over, the conditions of an honest node show the open proposals and changes of its chain, and no others.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.NodeStopped e -> flaws.remove(e.node());
      case Event.HealthReported e when run.liveness().owesProgress(e.node()) -> {
        findings.checked();
        List<String> now = listFalseOrMissingConditions(e, run);
        Map<String, Long> since = flaws.computeIfAbsent(e.node(), first -> new TreeMap<>());
        since.keySet().retainAll(now);
        now.forEach(flaw -> since.putIfAbsent(flaw, run.millis()));
      }
      default -> {}
    }
  }

  private static List<String> listFalseOrMissingConditions(
      Event.HealthReported report, RunFacts run) {
    List<String> found = new ArrayList<>();
    List<String> codes = report.conditions();
    governanceFactsOnChain(report.node(), run)
        .forEach(
            (subject, exists) -> {
              if (subject.isIn(codes) && !exists) {
                found.add("reported " + subject.phrase + ", which its chain does not have");
              } else if (exists
                  && subject.mustBeReported()
                  && !subject.isIn(codes)
                  && !subject.isAlarmIn(codes)) {
                found.add("did not report " + subject.phrase + ", which its chain has");
              }
            });
    return found;
  }

  @Override
  public List<Debt> listDebts(RunFacts run) {
    List<Debt> debts = new ArrayList<>();
    flaws.forEach(
        (node, own) -> own.forEach((flaw, since) -> debts.add(new Debt(node, since, flaw))));
    return debts;
  }

  /** Returns which subjects exist, or nothing unless the node is at the head of a current chain. */
  private static Map<Subject, Boolean> governanceFactsOnChain(String name, RunFacts run) {
    Map<Subject, Boolean> truth = new EnumMap<>(Subject.class);
    ObservedChain alpha = run.chain(ChainName.of(run.operations().pairOf(name), ChainKind.ALPHA));
    if (alpha.upgradeSplitHeight().isPresent()
        || alpha.state().isEmpty()
        || alpha.stored(name) < Math.max(1, alpha.height())) {
      return truth;
    }
    Roster.Node node = run.node(name);
    GovernanceState state = alpha.state().get().governance();
    var committee = alpha.committee(alpha.height() + 1);
    var changes = state.changes();
    boolean isMember = node.isIn(committee);
    var key = node.keyIn(committee);
    truth.put(Subject.UPGRADE, !state.openProposals().isEmpty());
    truth.put(Subject.SCHEDULED, !state.openProposals().isEmpty());
    truth.put(
        Subject.VOTE,
        isMember
            && state.openProposals().stream().anyMatch(one -> state.vote(one.id(), key).isEmpty()));
    truth.put(Subject.CHANGE, !changes.openChanges().isEmpty() || changes.scheduled().isPresent());
    truth.put(
        Subject.CHANGE_VOTE,
        isMember && changes.openChanges().stream().anyMatch(one -> one.findVote(key).isEmpty()));
    truth.put(Subject.REMOVAL, !isMember);
    return truth;
  }
}
