package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/**
 * The defences of inherited accounts, and of an upgrade's imported genesis. See {@link
 * RemovedDefence}.
 */
final class InheritanceFetchDefences {
  private static final String SEARCH = "actor.genesis.InheritanceSearch";
  private static final String FETCHING = "actor.genesis.InheritanceDownloadsTest#";
  private static final String IMPORT = "actor.genesis.ImportedUpgrade";
  private static final String IMPORTING = IMPORT + "Test#";
  private static final String SERVING =
      "actor.chain.InheritedTreesTest#missingFilesAreWrittenOnRequestAfterPruningAndThenOutliveCleanUpsAndAHandover";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "HEIR_VERIFIES_PROOF",
              FETCHING + "aPeerWithAForgedOrMalformedProofIsDropped",
              edit(SEARCH, "proof.check(pair, environment.verifier())", "Optional.empty()")),
          row(
              "HEIR_CHECKS_CHAIN",
              FETCHING + "aPeerWithTheProofOfTheOtherChainIsDropped",
              edit(SEARCH, "proof.kind() != chain.kind()", "false")),
          row(
              "HEIR_JOINER_NEEDS_BLOCK_ONE",
              FETCHING + "retiredKeysCannotMisleadAJoiner",
              edit(SEARCH, "(member &&", "(true &&")),
          row(
              "HEIR_FOLLOWS_CERTIFICATE",
              FETCHING + "aMemberDropsAPeerThatContradictsTheUpgradeCertificate",
              edit(SEARCH, "!source.activation().header().equals(upgrade.activation())", "false")),
          row(
              "HEIR_NEEDS_MEMBERS",
              FETCHING + "aProofOfOldKeysNeedsMoreThanAThirdOfTheNewCommittee",
              edit(SEARCH, "members.vouchFor(source.root())", "true")),
          row(
              "HEIR_ASKS_TRUST",
              FETCHING + "aMemberDropsAPeerThatContradictsItsOwnHistory",
              edit(
                  SEARCH,
                  "environment.trust().get().rulesOut(source.history())",
                  "Optional.empty()")),
          row(
              "HEIR_LINKS_BLOCK_ONE",
              FETCHING + "blockOneMustLeadToTheFirstCheckpoint",
              edit(SEARCH, "ancestors.hashAt(1, known).isPresent()", "true")),
          row(
              "HEIR_IGNORES_FORMER_MEMBERS",
              FETCHING + "offersOfFoundersDoNotCountOnceTheCommitteeHasChanged",
              edit(SEARCH, "&& checkpoint().isEmpty()", "")),
          row(
              "IMPORT_AWAITS_UPGRADE",
              "actor.genesis.GenesisFetcherTest#anImportedUpgradeIsNeitherAcceptedNorAttestedWithoutProof",
              edit(
                  "actor.genesis.GenesisBootstrap",
                  "acceptance.awaitsUpgrade(candidate)",
                  "false")),
          row(
              "IMPORT_NEEDS_MEMBERS",
              IMPORTING + "aCertificateOfOtherKeysNeedsTheOffersOfAThirdOfTheNewCommittee",
              edit(IMPORT, "!members.vouchFor(history)", "false")),
          row(
              "IMPORT_NEEDS_ITS_CERTIFICATE",
              IMPORTING + "theCertificateOfAnotherProposalProvesNothing",
              edit(IMPORT, ".filter(this::isOfThisUpgrade)", "")),
          row(
              "HEIR_ONE_PROOF_PER_REQUEST",
              FETCHING + "onlyOneProofIsReadPerRequest",
              edit(SEARCH, "!unanswered.remove(from) ||", "(unanswered.remove(from) && false) ||")),
          row(
              "HEIR_VERIFIES_STORED_CHUNKS",
              FETCHING + "afterARestartTheStoredFilesAreVerifiedAndUsed",
              edit(
                  "actor.genesis.InheritanceDownloads",
                  "download.verify()",
                  "download.complete().isPresent()")),
          row(
              "INHERITED_TREE_IS_PERMANENT",
              SERVING,
              edit("store.chain.StateFiles", "|| disk.exists(inheritedFile(root).path())", "")),
          row(
              "BLOCK_ONE_STAYS_THE_OFFERED_PROOF",
              SERVING,
              edit("store.chain.InheritanceFiles", "!weaker &&", "")),
          row(
              "INHERITED_TREE_CUT_ONCE",
              "actor.chain.InheritedTreesTest#requestsForATreeCauseItsWorkOnlyOnce",
              edit("actor.OpenStores", "onRequest.remove(root)", "onRequest.get(root)")));

  private InheritanceFetchDefences() {}
}
