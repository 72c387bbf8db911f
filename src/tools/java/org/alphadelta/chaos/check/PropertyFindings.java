package org.alphadelta.chaos.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Durations;

/**
 * Collects what one property has found in one run. A finding with the same sentence as an earlier
 * one is dropped. The text of a result shows only sentences and evidence, so a sentence should name
 * its chain and height.
 */
public final class PropertyFindings {
  /** Later findings are usually consequences of the first ones. */
  private static final int MAX_FINDINGS = 10;

  private final RunFacts run;
  private final Property.Kind kind;
  private final List<Result.Finding> violations = new ArrayList<>();
  private final List<Result.Finding> doubts = new ArrayList<>();
  private long checked;

  public PropertyFindings(RunFacts run, Property.Kind kind) {
    this.run = run;
    this.kind = kind;
  }

  /** Counts one check, whether it passes or fails. */
  public void checked() {
    checked++;
  }

  /** Reports a violation in one sentence, with the nodes that it concerns. */
  public void violation(String sentence, String... nodes) {
    violation(createFinding(sentence, nodes));
  }

  /**
   * Reports a violation with lines of evidence, such as the expected and the found value. Every
   * violation also gets the terms of the transactions and blocks that its sentence names by {@code
   * brief()}, and the last stops and lost writes of its nodes.
   */
  public void violation(String sentence, List<String> evidence, String... nodes) {
    violation(createFinding(sentence, nodes).withEvidence(evidence));
  }

  /** Reports a violation at a height, around which the report draws the messages. */
  public void violation(ChainName chain, long height, String sentence, String... nodes) {
    violation(chain, height, sentence, List.of(nodes), List.of());
  }

  /**
   * Reports a violation at a height, with the validators whose own signatures prove their guilt.
   */
  public void violation(
      ChainName chain, long height, String sentence, List<String> nodes, List<String> culprits) {
    violation(
        new Result.Finding(
            sentence,
            nodes,
            culprits,
            Optional.of(chain),
            OptionalLong.of(height),
            run.entryIndex()));
  }

  /** Reports a violation at a height, with lines of evidence. */
  public void violation(
      ChainName chain, long height, String sentence, List<String> evidence, String... nodes) {
    violation(
        new Result.Finding(
            sentence,
            List.of(nodes),
            List.of(),
            Optional.of(chain),
            OptionalLong.of(height),
            run.entryIndex(),
            evidence));
  }

  /** Reports a violation by one node. The clause follows the node's name in the sentence. */
  public void reportViolationBy(String node, ChainName chain, long height, String clause) {
    violation(chain, height, node + " " + clause + ".", node);
  }

  public void reportViolationBy(String node, Sighting sighting, String clause) {
    reportViolationBy(
        node,
        sighting.chain(),
        sighting.height(),
        clause,
        run.evidence().describeSignaturesAroundRound(sighting));
  }

  public void reportViolationBy(
      String node, ChainName chain, long height, String clause, List<String> evidence) {
    violation(chain, height, node + " " + clause + ".", evidence, node);
  }

  /** Returns a reporter of a block's defects. Each completes "The block at height 7 of Alpha". */
  public Consumer<String> violationReporterFor(FinalBlock block) {
    return what ->
        violation(
            block.chain(),
            block.height(),
            "The block at "
                + FindingPhrases.describeHeight(block.chain(), block.height())
                + " "
                + what
                + ".",
            run.evidence().describeBlock(block.copy().block().hash()),
            block.node());
  }

  /** Reports a violation. That of a liveness property is unknown unless its nodes could work. */
  public void violation(Result.Finding finding) {
    Optional<String> obstacle =
        kind == Property.Kind.LIVENESS
            ? run.liveness().findExcuseForNoProgress(finding.nodes())
            : Optional.empty();
    if (obstacle.isPresent()) {
      unknown(
          FindingPhrases.withoutFinalPeriod(finding.sentence()) + "; but " + obstacle.get() + ".",
          finding.nodes().toArray(String[]::new));
    } else {
      addIfNew(violations, finding);
    }
  }

  /**
   * Reports a debt that has missed a bound of its own, which holds beside faults too.
   *
   * @param proof follows the debt's clause, such as "although it has proposed block 7"
   */
  public void reportMissedBound(Debt debt, String proof) {
    addIfNew(
        violations,
        new Result.Finding(
            "%s %s, %s.".formatted(debt.node(), debt.clause(), proof),
            List.of(debt.node()),
            List.of(),
            debt.place().map(Debt.Place::chain),
            debt.place().stream().mapToLong(Debt.Place::height).findFirst(),
            run.entryIndex()));
  }

  public void reportOverdue(Debt debt) {
    String sentence =
        "%s %s, although the faults had been over for %s."
            .formatted(
                debt.node(),
                debt.clause(),
                Durations.formatSeconds(run.liveness().faultFreeAgeMillis(0)));
    debt.place()
        .ifPresentOrElse(
            at -> violation(at.chain(), at.height(), sentence, debt.node()),
            () -> violation(sentence, debt.node()));
  }

  /** Reports in one sentence why the run does not show whether the property holds. */
  public void unknown(String sentence, String... nodes) {
    addIfNew(doubts, createFinding(sentence, nodes));
  }

  /**
   * Reports why the property was not checked to the end. No number of earlier doubts hides this.
   */
  public void reportUnfinishedCheck(String sentence) {
    doubts.add(createFinding(sentence));
  }

  /** Reports a clause as a violation, or as unknown if there is an excuse. */
  public void reportViolationUnlessExcused(
      Optional<String> excuse, String clause, String... nodes) {
    excuse.ifPresentOrElse(
        why -> unknown(clause + "; but " + why + ".", nodes), () -> violation(clause + ".", nodes));
  }

  private Result.Finding createFinding(String sentence, String... nodes) {
    return new Result.Finding(
        sentence,
        List.of(nodes),
        List.of(),
        Optional.empty(),
        OptionalLong.empty(),
        run.entryIndex());
  }

  private static void addIfNew(List<Result.Finding> findings, Result.Finding finding) {
    if (findings.size() < MAX_FINDINGS
        && findings.stream().noneMatch(known -> known.sentence().equals(finding.sentence()))) {
      findings.add(finding);
    }
  }

  public FindingEvidence evidence() {
    return run.evidence();
  }

  public boolean isViolated() {
    return !violations.isEmpty();
  }

  public PropertyFindings copy() {
    PropertyFindings copy = new PropertyFindings(run, kind);
    copy.violations.addAll(violations);
    copy.doubts.addAll(doubts);
    copy.checked = checked;
    return copy;
  }

  public Result.PropertyResult toResult(Property property) {
    boolean isJudged = checked > 0 && !(kind == Property.Kind.LIVENESS && run.isCutShort());
    Verdict clean = !isJudged ? Verdict.NOT_CHECKED : Verdict.VALID;
    Verdict verdict = isViolated() ? Verdict.INVALID : doubts.isEmpty() ? clean : Verdict.UNKNOWN;
    List<Result.Finding> reasons =
        property.needsMessages() && !run.recordsPeerMessages()
            ? List.of(createFinding("It needs the messages, which only relays record."))
            : doubts;
    return new Result.PropertyResult(
        property.name(),
        property.description(),
        verdict,
        checked,
        isViolated()
            ? violations.stream()
                .map(one -> one.withEvidence(run.evidence().collectEvidenceLines(one)))
                .toList()
            : reasons);
  }
}
