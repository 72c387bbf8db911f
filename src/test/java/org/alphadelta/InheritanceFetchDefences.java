package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of serving and fetching inherited accounts. See {@link RemovedDefence}. */
final class InheritanceFetchDefences {
  private static final String SEARCH = "actor.genesis.InheritanceSearch";
  private static final String FETCHING = "actor.genesis.InheritanceDownloadsTest#";
  private static final String SERVING =
      "actor.chain.InheritedTreesTest#missingFilesAreWrittenAfterPruningAndThenOutliveCleanUpsAndAHandover";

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
              edit(SEARCH, "if (!member)", "if (false)")),
          row(
              "HEIR_FOLLOWS_CERTIFICATE",
              FETCHING + "aMemberDropsAPeerThatContradictsTheUpgradeCertificate",
              edit(SEARCH, "!source.activation().header().equals(upgrade.activation())", "false")),
          row(
              "HEIR_AWAITS_OBJECTIONS",
              FETCHING + "aMemberPrefersBlockOneToAFasterProofOfRetiredKeys",
              edit(SEARCH, "ticks - chosenAt >= OBJECTION_TICKS", "true")),
          row(
              "HEIR_DISPUTE_NEEDS_MEMBERS",
              FETCHING + "betweenTwoProofsOfRetiredKeysOnlyAThirdOfTheNewCommitteeDecides",
              edit(SEARCH, "Quorum.oneHonest(members, committee.size())", "true")),
          row(
              "HEIR_ONE_PROOF_PER_REQUEST",
              FETCHING + "onlyOneProofIsReadPerRequest",
              edit(SEARCH, "!unanswered.remove(from) ||", "(unanswered.remove(from) && false) ||")),
          row(
              "HEIR_VERIFIES_STORED_CHUNKS",
              FETCHING + "afterARestartTheStoredFilesAreVerifiedAndUsed",
              edit(
                  "actor.genesis.InheritanceDownloads",
                  "download.verify(CHUNKS_PER_TICK)",
                  "download.complete().isPresent()")),
          row(
              "INHERITED_TREE_IS_PERMANENT",
              SERVING,
              edit("store.chain.StateFiles", "|| disk.exists(inheritedFile(root).path())", "")),
          row(
              "BLOCK_ONE_STAYS_THE_OFFERED_PROOF",
              SERVING,
              edit("store.chain.InheritanceFiles", "!weaker &&", "")));

  private InheritanceFetchDefences() {}
}
