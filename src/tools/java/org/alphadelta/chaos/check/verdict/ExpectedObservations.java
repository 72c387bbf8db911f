package org.alphadelta.chaos.check.verdict;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Observation;

/**
 * The properties of a scripted test, one for each {@link Observation} of the scenario. They know
 * nothing about faults: the scenario has the fault, and states the answer.
 */
final class ExpectedObservations {
  private ExpectedObservations() {}

  static Property of(Observation observation) {
    return switch (observation) {
      case Observation.Reports expected -> new Reports(expected);
      case Observation.NeverReports expected -> new NeverReports(expected);
      case Observation.Journals expected -> new Journals(expected);
      case Observation.NeverJournals expected -> new NeverJournals(expected);
      case Observation.MissesHeights expected -> new MissesHeights(expected);

      case Observation.KeepsPace expected -> new KeepsPace(expected);
      case Observation.NamesHost expected -> new NamesHost(expected);
      case Observation.StaysLive expected -> new StaysLive(expected);
    };
  }

  /**
   * Something that a node must have done by the end. Its name is like
   * "expected-report/v1/node-stuck".
   */
  private abstract static class Awaited extends NamedProperty {
    final String node;

    Awaited(String name, String node, String detail, String clause) {
      super(Kind.EXPECTATION, "expected-" + name + "/" + node + detail, node + " " + clause + ".");
      this.node = node;
    }

    /**
     * Returns a clause that says what the node has done instead, or empty if it has done as
     * expected.
     */
    abstract Optional<String> findUnmetExpectation();

    /** Returns whether the answer is in a journal that the run has not read. */
    boolean lacksJournal() {
      return false;
    }

    @Override
    public final void atEnd(RunFacts run, PropertyFindings findings) {
      findings.checked();
      Optional<String> difference = findUnmetExpectation();
      if (difference.isEmpty()) {
        return;
      }
      if (lacksJournal()) {
        findings.unknown(
            "The journal of %s was not read, so nothing shows whether %s"
                .formatted(node, description()),
            node);
        return;
      }
      String sentence =
          "The scenario expects that %s, but %s."
              .formatted(FindingPhrases.withoutFinalPeriod(description()), difference.get());
      if (run.hasFinishedNormally()
          && run.scenario().rules().stream().allMatch(rule -> run.countFirings(rule) > 0)) {
        findings.violation(sentence, node);
      } else {
        findings.unknown(sentence + " The run has not finished, or a rule never fired.", node);
      }
    }
  }

  private static String listOrNone(Collection<String> words) {
    return words.isEmpty() ? "none" : FindingPhrases.formatList(List.copyOf(words));
  }

  private static final class Reports extends Awaited {
    private final Observation.Reports expected;
    private final Set<String> codes = new TreeSet<>();
    private final Set<Set<String>> namings = new LinkedHashSet<>();

    Reports(Observation.Reports expected) {
      super(
          "report",
          expected.node(),
          "/" + expected.condition(),
          "reports "
              + expected.condition()
              + expected.names().map(names -> ", naming " + listOrNone(names)).orElse(""));
      this.expected = expected;
    }

    @Override
    public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
      if (event instanceof Event.HealthReported report
          && report.node().equals(node)
          && run.stopCause().isEmpty()) {
        codes.addAll(report.conditions());
        if (report.conditions().contains(expected.condition())) {
          namings.add(
              report.blamed().stream()
                  .filter(one -> one.code().equals(expected.condition()))
                  .map(Event.HealthReported.Blame::validator)
                  .collect(Collectors.toCollection(TreeSet::new)));
        }
      }
    }

    @Override
    Optional<String> findUnmetExpectation() {
      if (namings.isEmpty()) {
        return Optional.of(
            "it reported " + (codes.isEmpty() ? "no condition" : "only " + listOrNone(codes)));
      }
      return expected
          .names()
          .filter(names -> !namings.contains(Set.copyOf(names)))
          .map(
              names ->
                  "it named "
                      + namings.stream()
                          .map(ExpectedObservations::listOrNone)
                          .collect(Collectors.joining(", then ")));
    }
  }

  private static final class NeverReports extends NamedProperty {
    private final Observation.NeverReports expected;
    private boolean hasAnswered;

    NeverReports(Observation.NeverReports expected) {
      super(
          Kind.EXPECTATION,
          "expected-no-report/" + expected.node() + "/" + expected.condition(),
          expected.node() + " never reports " + expected.condition() + ".");
      this.expected = expected;
    }

    @Override
    public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
      if (event instanceof Event.HealthReported report
          && report.node().equals(expected.node())
          && run.stopCause().isEmpty()) {
        hasAnswered = true;
        findings.checked();
        if (report.conditions().contains(expected.condition())) {
          findings.violation(
              "%s reported %s, which the scenario rules out."
                  .formatted(report.node(), expected.condition()),
              report.node());
        }
      }
    }

    @Override
    public void atEnd(RunFacts run, PropertyFindings findings) {
      if (!hasAnswered) {
        findings.unknown(
            "No status of %s was read, so nothing shows whether it reports %s."
                .formatted(expected.node(), expected.condition()),
            expected.node());
      }
    }
  }

  private static List<String> listConditions(Event.JournalRead read) {
    return read.claims().stream()
        .filter(Claim.ConditionStarted.class::isInstance)
        .map(claim -> ((Claim.ConditionStarted) claim).code())
        .toList();
  }

  private static final class Journals extends Awaited {
    private final String condition;
    private final Set<String> codes = new TreeSet<>();
    private boolean wasRead;

    Journals(Observation.Journals expected) {
      super(
          "in-journal",
          expected.node(),
          "/" + expected.condition(),
          "journals " + expected.condition());
      this.condition = expected.condition();
    }

    @Override
    public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
      if (event instanceof Event.JournalRead read && read.node().equals(node)) {
        wasRead = true;
        codes.addAll(listConditions(read));
      }
    }

    @Override
    boolean lacksJournal() {
      return !wasRead;
    }

    @Override
    Optional<String> findUnmetExpectation() {
      if (codes.contains(condition)) {
        return Optional.empty();
      }
      return Optional.of(
          "its journal has " + (codes.isEmpty() ? "no condition" : "only " + listOrNone(codes)));
    }
  }

  private static final class NeverJournals extends NamedProperty {
    private final Observation.NeverJournals expected;
    private boolean wasRead;

    NeverJournals(Observation.NeverJournals expected) {
      super(
          Kind.EXPECTATION,
          "expected-not-in-journal/" + expected.node() + "/" + expected.condition(),
          expected.node() + " never journals " + expected.condition() + ".");
      this.expected = expected;
    }

    @Override
    public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
      if (event instanceof Event.JournalRead read && read.node().equals(expected.node())) {

        wasRead = true;
        findings.checked();
        if (listConditions(read).contains(expected.condition())) {
          findings.violation(
              "%s journaled %s, which the scenario rules out."
                  .formatted(read.node(), expected.condition()),
              read.node());
        }
      }
    }

    @Override
    public void atEnd(RunFacts run, PropertyFindings findings) {
      if (!wasRead) {
        findings.unknown(
            "The journal of %s was not read, so nothing shows whether it has %s."
                .formatted(expected.node(), expected.condition()),
            expected.node());
      }
    }
  }

  private static final class MissesHeights extends Awaited {
    private boolean hasMissed;
    private boolean wasRead;

    MissesHeights(Observation.MissesHeights expected) {
      super("missed-heights", expected.node(), "", "journals missed heights");
    }

    @Override
    public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
      if (event instanceof Event.JournalRead read
          && run.scenario().nodeOf(read.node()).equals(run.scenario().nodeOf(node))) {
        wasRead = true;
        hasMissed |=
            read.claims().stream()
                .anyMatch(claim -> claim instanceof Claim.Missed missed && missed.own());
      }
    }

    @Override
    boolean lacksJournal() {
      return !wasRead;
    }

    @Override
    Optional<String> findUnmetExpectation() {
      return hasMissed ? Optional.empty() : Optional.of("its journal has none");
    }
  }

  private static final class StaysLive extends NamedProperty {
    private final String node;
    private boolean hasStarted;

    StaysLive(Observation.StaysLive expected) {
      super(
          Kind.EXPECTATION,
          "expected-live/" + expected.node(),
          expected.node() + " never fails /livez.");
      this.node = expected.node();
    }

    @Override
    public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
      switch (event) {
        case Event.NodeStarted e when e.node().equals(node) -> {
          hasStarted = true;
          findings.checked();
        }
        case Event.LivenessFailed e when e.node().equals(node) ->
            findings.violation(
                node + " failed /livez: " + FindingPhrases.withoutFinalPeriod(e.detail()) + ".",
                node);
        default -> {}
      }
    }

    @Override
    public void atEnd(RunFacts run, PropertyFindings findings) {
      if (!hasStarted) {
        findings.unknown(node + " never started, so nothing shows whether it stays live.", node);
      }
    }
  }
}
