package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of a running node whose new chains inherit. See {@link RemovedDefence}. */
final class InheritanceNodeDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "INHERITS_AT_THE_SPLIT",
              "actor.node.StateMigratorTest#takesTheAccountsOfTheActivationBlockAndOfTheClosingBlockAndNoOthers",
              edit(
                  "genesis.SourceAccounts",
                  "blocks.state(last.get().header().height())",
                  "blocks.state(blocks.height())")),
          row(
              "INHERITANCE_JOURNALED_FIRST",
              "actor.chain.ChainPairTest#anInheritingChainOpensOnlyWithItsAccountsAndAfterTheJournal",
              edit(
                  "actor.chain.ChainPair",
                  "links.node().tell(new Inherited(pair.id(), proof, () -> self.tell(new Run(kind))))",
                  "run(kind)")),
          row(
              "FOLLOWS_ONLY_A_TRUSTED_CERTIFICATE",
              "actor.governance.CertificateAssemblerTest#followsOnlyACertificateThatTheStoreHolds",
              edit(
                  "actor.governance.CertificateAssembler",
                  "approvals.activatedIn(offered.activation())",
                  "Optional.of(offered)")),
          row(
              "FOLLOWER_STOPS_AT_THE_SPLITS",
              "actor.chain.PairLifecycleTest#aStayerThatFollowsStopsAtTheSplitsButStillClosesDelta",
              edit("actor.chain.PairLifecycle", "(leaving && ", "(false && ")),
          row(
              "SIGNER_MARKS_A_FOLLOWER",
              "signer.serve.ChainAdmissionTest#anApprovedCertificateEndsAStayersSourceAlpha",
              edit("signer.serve.ChainAdmission", "source.get().leave();", "")),
          row(
              "DELTA_DUTY_UNTIL_CLOSED",
              "actor.chain.PairDepartureTest#aValidatorOwesItsDeltaVotesUntilTheClosingBlockIsProven",
              edit("actor.chain.PairDeparture", "closedElsewhere && !closed", "!closed")),
          row(
              "SKIPS_ONLY_WHEN_STUCK",
              "actor.governance.CertificateAssemblerTest#activatesFromTheCertificateAloneOnlyIfItInheritsAndAlphaIsStuck",
              edit(
                  "actor.governance.CertificateAssembler",
                  "sameReports >= STUCK_REPORTS",
                  "true")));

  private InheritanceNodeDefences() {}
}
