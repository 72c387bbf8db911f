package org.alphadelta.chaos.search;

import java.util.List;
import org.alphadelta.consensus.SourceEdit;
import org.alphadelta.governance.ChangeSchedule;
import org.alphadelta.governance.Governance;
import org.alphadelta.ledger.SyncRule;

/** Bugs in the rules for validator changes, each as a source edit that introduces it. */
enum SeededChangeBugs {
  COMMITTEE_ONE_HEIGHT_LATE(
      new SourceEdit(
          ChangeSchedule.class,
          "effectiveHeight().orElseThrow() == context.height() + 1",
          "effectiveHeight().orElseThrow() == context.height()")),
  REMOVED_KEY_COUNTS(
      new SourceEdit(SyncRule.class, "if (head.departed(key)) {", "if (false) {"),
      new SourceEdit(
          SyncRule.class,
          "head.committee(), verifier);",
          "head.committee(), verifier).filter(any -> certificate.signatures().stream().noneMatch(one -> head.departed(one.validator())));")),
  DELTA_SKIPS_CLOSING_BLOCK(
      new SourceEdit(
          named("ledger.AnchorRules"),
          "alpha.nextChangeAfter(parent.height()).orElse(Long.MAX_VALUE)",
          "Long.MAX_VALUE")),
  VOTES_SURVIVE_A_CHANGE(
      new SourceEdit(
          ChangeSchedule.class, "other -> !other.change().isRequest()", "other -> false")),
  UPGRADE_SURVIVES_A_CHANGE(
      new SourceEdit(
          Governance.class,
          "for (Proposal proposal : state.open()) { after = after.closed(proposal, ProposalStatus.LAPSED, height);",
          "for (Proposal proposal : state.open()) { after = state.approved().isEmpty() ? after : after.closed(proposal, ProposalStatus.LAPSED, height);")),
  HALF_THE_GOVERNORS_SUFFICE(
      new SourceEdit(
          ChangeSchedule.class,
          "Quorum.governanceNeeded(committee.keys(Role.GOVERNOR).size())",
          "committee.keys(Role.GOVERNOR).size() / 2")),
  NEWCOMER_NEED_NOT_CONFIRM(
      new SourceEdit(ChangeSchedule.class, "&& !proposal.awaitsConfirmation()", "")),
  REQUEST_DOES_NOT_WAIT(
      new SourceEdit(ChangeSchedule.class, "request -> !voting ||", "request -> true ||"));

  @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list of records.
  private final List<SourceEdit> edits;

  SeededChangeBugs(SourceEdit... edits) {
    this.edits = List.of(edits);
  }

  List<SourceEdit> edits() {
    return edits;
  }

  private static Class<?> named(String name) {
    try {
      return Class.forName("org.alphadelta." + name);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }
}
