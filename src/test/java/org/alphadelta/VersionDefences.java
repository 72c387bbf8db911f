package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of a build that lacks a version of the rules. See {@link RemovedDefence}. */
final class VersionDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "UNKNOWN_RULES_START_NO_HEIGHT",
              "actor.chain.UnknownRulesTest#theLedgerStoresTheLastOldBlockAndKeepsItFromConsensus",
              edit("actor.chain.ChainLedger", "if (!lacksRules())", "if (!lacksRules() || true)")),
          row(
              "UNKNOWN_RULES_STOP_EVERY_START",
              "actor.chain.UnknownRulesTest#aLaterStartStopsTheNodeBeforeItSigns",
              edit("actor.chain.ChainLedger", "|| lacksRules()", "")),
          row(
              "UNKNOWN_RULES_EXECUTE_NOTHING",
              "actor.chain.UnknownRulesTest#noBlockIsExecutedUnderThem",
              edit("ledger.BlockRules", "head.parameters().rulesVersion()", "1")),
          row(
              "UNKNOWN_RULES_OF_A_LEFT_CHAIN",
              "actor.chain.UnknownRulesTest#theKeysOfALeftChainCannotStopTheNode",
              edit(
                  "actor.chain.ChainPair",
                  "isLeft(), RulesUnknown::new",
                  "false, RulesUnknown::new")),
          row(
              "UNKNOWN_RULES_ARE_NOT_CONFIRMED",
              "actor.governance.ChangeVoterTest#doesNotConfirmAVersionThatThisBuildLacks",
              edit(
                  "actor.governance.ChangeVoter",
                  "&& open.change().newVersion().flatMap(RulesVersion::check).isEmpty()",
                  "")),
          row(
              "UNKNOWN_RULES_GET_NO_YES",
              "actor.governance.GovernorTest#refusesAYesForRulesThatThisBuildLacks",
              edit(
                  "actor.governance.FollowUpEvents",
                  "GenesisPair::checkRulesKnown",
                  "pair -> Optional.empty()")));

  private VersionDefences() {}
}
