package org.alphadelta.chaos.search;

import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.governance.ChangeSchedule;
import org.alphadelta.protocol.governance.Governance;
import org.alphadelta.protocol.ledger.SyncRule;

/**
 * Bugs in the rules for validator changes, each as source edits {@linkplain SourceEdit#behindSwitch
 * behind a switch}.
 */
public enum SeededChangeBugs {
  COMMITTEE_ONE_HEIGHT_LATE(
      "committee-rules",
      new SourceEdit(
          ChangeSchedule.class,
          "effectiveHeight().orElseThrow() == context.height() + 1",
          "@ - (BUG ? 1 : 0)")),
  REMOVED_KEY_COUNTS(
      "no-crash",
      new SourceEdit(SyncRule.class, "head.hasDeparted(key)) {", "!BUG && @"),
      new SourceEdit(
          SyncRule.class,
          "head.committee(), verifier);",
          "head.committee(), verifier).filter(any -> !BUG || certificate.signatures().stream().noneMatch(one -> head.hasDeparted(one.validator())));")),
  DELTA_SKIPS_CLOSING_BLOCK(
      "committee-rules",
      new SourceEdit(
          named("protocol.ledger.AnchorRules"),
          "alpha.nextCommitteeChangeAfter(parent.height()).orElse(Long.MAX_VALUE)",
          "BUG ? Long.MAX_VALUE : @")),
  VOTES_SURVIVE_A_CHANGE(
      "committee-rules",
      new SourceEdit(ChangeSchedule.class, "other -> !other.change().needsNoVotes()", "@ && !BUG")),
  UPGRADE_SURVIVES_A_CHANGE(
      "governance-rules",
      new SourceEdit(
          Governance.class,
          "for (Proposal proposal : state.openProposals()) { after = after.withClosure(proposal, ProposalStatus.LAPSED, height);",
          "for (Proposal proposal : state.openProposals()) { after = BUG && state.approvedProposal().isEmpty() ? after : after.withClosure(proposal, ProposalStatus.LAPSED, height);")),
  HALF_THE_GOVERNORS_SUFFICE(
      "committee-rules",
      new SourceEdit(
          ChangeSchedule.class,
          ">= votesNeeded(context.committee())",
          ">= (BUG ? context.committee().keys(Role.GOVERNOR).size() / 2 : votesNeeded(context.committee()))")),
  NEWCOMER_NEED_NOT_CONFIRM(
      "committee-rules",
      new SourceEdit(ChangeSchedule.class, "!proposal.awaitsNewcomerSyncProof()", "(BUG || @)")),
  REQUEST_DOES_NOT_WAIT(
      "committee-rules", new SourceEdit(ChangeSchedule.class, "!voting || height", "BUG || @"));

  @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list of records.
  private final List<SourceEdit> edits;

  private final String property;

  SeededChangeBugs(String property, SourceEdit... edits) {
    this.property = property;
    this.edits = Stream.of(edits).map(edit -> edit.behindSwitch(name())).toList();
  }

  /** Returns the property that the bug must violate. */
  String property() {
    return property;
  }

  public List<SourceEdit> edits() {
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
