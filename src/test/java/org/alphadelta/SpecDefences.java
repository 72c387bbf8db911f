package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** Bugs in the code that the replay of {@code spec/} must find. See {@link RemovedDefence}. */
final class SpecDefences {
  private static final String VOTING = "spec.VotingSpecTest";
  private static final String SWAP = "spec.SwapSpecTest";

  static final List<RemovedDefence> VOTING_ROWS =
      List.of(
          row(
              "SPEC_SECOND_SUCCESSION",
              VOTING,
              edit("governance.Governance", "if (approved.isPresent())", "if (false)")),
          row(
              "SPEC_VOTES_OUTLIVE_CHANGE",
              VOTING,
              edit(
                  "governance.ChangeSchedule",
                  "return Governance.lapseOthers( lapse(scheduled, height, other -> !other.change().isRequest()), height);",
                  "return scheduled;")),
          row(
              "SPEC_PROPOSAL_IN_LAST_BLOCK",
              VOTING,
              edit(
                  "governance.ChangeRules",
                  "context.height() < effective",
                  "context.height() < effective - 1")),
          row(
              "SPEC_LATE_READINESS",
              VOTING,
              edit(
                  "governance.Governance",
                  "context.height() > freeze",
                  "context.height() > freeze + 1")),
          row(
              "SPEC_READINESS_IGNORED",
              VOTING,
              edit("governance.Approval", "!ready(proposal, state, key)", "false")),
          row(
              "SPEC_YES_TAKEN_BACK",
              VOTING,
              edit("governance.Governance", "before.ballot() == Ballot.YES", "false")),
          row(
              "SPEC_CHANGE_IGNORES_FREEZE",
              VOTING,
              edit("governance.ChangeSchedule", "&& upgradeHeight(context, state).isEmpty()", "")),
          row(
              "SPEC_ROTATION_LAPSES_WON_VOTE",
              VOTING,
              edit("governance.ChangeSchedule", "height > upgrade.votingEndsHeight()", "false")));

  /** The mainnet build has no swap. */
  static final List<RemovedDefence> SWAP_ROWS =
      "mainnet".equals(System.getProperty("adn.build")) ? List.of() : swapRows();

  private SpecDefences() {}

  private static List<RemovedDefence> swapRows() {
    return List.of(
        row(
            "SPEC_CLOSING_BLOCK_SKIPPED",
            SWAP,
            edit("ledger.AnchorRules", "anchor.height() > cap", "false")),
        row(
            "SPEC_MARK_TOO_HIGH",
            SWAP,
            edit(
                "actor.chain.PairLifecycle",
                "head.split().orElseThrow()",
                "head.split().orElseThrow() + 1")),
        row(
            "SPEC_MARK_IGNORED",
            SWAP,
            edit("consensus.signing.SignRecord", "height > last", "height > last + 1")),
        row(
            "SPEC_LEAVES_DELTA_EARLY",
            SWAP,
            edit("actor.chain.PairDeparture", "closedElsewhere && !closed", "!closed")),
        row(
            "SPEC_START_BEFORE_MARK",
            SWAP,
            edit("actor.node.DeferredUpgradeCommands", "leaving.add(source);", "")),
        row(
            "SPEC_NEWEST_ACCOUNTS_INHERITED",
            SWAP,
            edit("genesis.SourceAccounts", "last.get().header().height()", "blocks.height()")),
        row(
            "SPEC_ANY_CHANGE_PROVES_ACCOUNTS",
            SWAP,
            edit(
                "ledger.ChainTrust",
                "&& header.upgrade().isPresent() && header.height()",
                "&& header.height()")),
        row(
            "SPEC_STAYER_MOVES",
            SWAP,
            edit("swap.SwapRules", "if (!ownYes && !c.chosen())", "if (false)")),
        row(
            "SPEC_RESTART_FORGETS_MARK",
            SWAP,
            edit("swap.SwapWork", "state.line().forEach(files::leave);", "")),
        row(
            "SPEC_RESTART_FORGETS_DELTA",
            SWAP,
            edit(
                "swap.SwapWork",
                "compareTo(UpgradeStep.DELTA_STARTED) >= 0",
                "compareTo(UpgradeStep.DELTA_STARTED) > 0")),
        row(
            "SPEC_POINTER_BEFORE_GENESIS",
            SWAP,
            edit(
                "swap.SwapFiles",
                "directory(upgrade.target()).ensure(pair);",
                "pointAt(upgrade.target()); directory(upgrade.target()).ensure(pair);")));
  }
}
