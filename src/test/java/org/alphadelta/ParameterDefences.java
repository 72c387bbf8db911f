package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of a vote on parameters. See {@link RemovedDefence}. */
final class ParameterDefences {
  private static final String RULES = "ledger.ChangeRulesTest";
  private static final String SCHEDULE = "governance.ChangeSchedule";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "PARAMETERS_UNBOUNDED",
              RULES + "#refusesParametersThatAreUnchangedOrOutOfBounds",
              edit(
                  "governance.ChangeRules",
                  "ParameterBounds.check(set.before(), set.after(), committee.size())",
                  "Optional.empty()")),
          row(
              "PARAMETERS_OUTDATED",
              RULES + "#votedParametersOutliveAChangeOfMembersAndASplit",
              edit("governance.ChangeRules", ".or(() -> checkCurrent(change, context))", "")),
          row(
              "PARAMETERS_WITHOUT_NOTICE",
              RULES + "#newFeesStartAfterTheNoticeOnAlphaAndAfterTheClosingBlockOnDelta",
              edit(SCHEDULE, "&& context.height() > proposal.noticeEndsHeight()", "")),
          row(
              "ROTATION_LAPSES_NOTICE",
              RULES + "#aRotationWaitsForParametersThatHaveWonTheirVote",
              edit(SCHEDULE, "!inNotice &&", "")),
          row(
              "NOTICES_BLOCK_ROTATION",
              RULES + "#aSeriesOfNoticePeriodsDoesNotBlockARotation",
              edit(SCHEDULE, "&& one.createdAtHeight() <= patienceEnds", "")),
          row(
              "VERSION_UNCONFIRMED",
              RULES + "#aNewVersionNeedsAllFiveValidatorsInOneRollCallAfterTheNotice",
              edit(SCHEDULE, "isConfirmed(proposal, context.committee())", "true")),
          row(
              "EARLY_ROLL_CALL_COUNTS",
              RULES + "#aNewVersionNeedsAllFiveValidatorsInOneRollCallAfterTheNotice",
              edit(
                  SCHEDULE,
                  "&& proposal.challenges().getLast().height() >= proposal.noticeEndsHeight()",
                  "")),
          row(
              "MEMBER_CHANGE_HIDES_PARAMETERS",
              "ledger.FollowedChangesTest#aChangeSetsTheParametersAloneOrKeepsThem",
              edit(
                  "ledger.ChainTrust",
                  "next.parameters().map(now::with).equals(Optional.of(next))",
                  "true")),
          row(
              "POOL_KEEPS_OLD_FEES",
              "ledger.pool.TransactionPoolTest#newFeesAreReservedForWaitingTransfersAndDropThoseThatAreNoLongerCovered",
              edit("ledger.pool.TransactionPool", "if (hasNewParameters)", "if (false)")),
          row(
              "PARAMETERS_OVERTAKE_REMOVAL",
              RULES + "#aRemovalThatWinsInTheLastBlockOfTheNoticeLapsesNewParameters",
              edit(SCHEDULE, ".min(Comparator.comparing(ChangeProposal::hasWon))", ".findFirst()")),
          row(
              "ROLL_CALLS_ADD_UP",
              RULES + "#answersToDifferentRollCallsDoNotAddUp",
              edit(SCHEDULE, "proposal.rollCalled(", "proposal.challenged(")),
          row(
              "VOTED_BLOCK_LIMIT_IGNORED",
              RULES + "#aVotedLimitCapsTheBlocksThatAreBuiltAndAccepted",
              edit(
                  "ledger.Execution",
                  "(bytes > context.parameters().maxBlockBytes())",
                  "(false)")));

  private ParameterDefences() {}
}
