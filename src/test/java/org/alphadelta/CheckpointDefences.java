package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of block sync, by hash links and below a checkpoint. See {@link RemovedDefence}. */
final class CheckpointDefences {
  private static final String GUARD = "actor.chain.CheckpointGuard";
  private static final String SYNC = "actor.chain.CheckpointSyncTest#";

  private static final String PRUNING = "store.chain.HeaderPruningTest#";
  private static final String RULE = "ledger.SyncRule";
  private static final String BATCH = "ledger.BlockBatchTest#";

  private static final String PROOFS =
      "ledger.sync.AncestorSearchTest#refusesAFalseProofAndATrueProofOfAnotherHeight";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "DISPUTED_ANCHOR_BLAMES_NOBODY",
              "genesis.DisputedAnchorTest",
              edit("genesis.Trust", "dispute(alpha.chain())", "Optional.<Dispute>empty()")),
          row(
              "ANCESTOR_ROOT",
              "ledger.BlockRulesTest",
              edit("ledger.BlockRules", "header.ancestorRoot(), head.tree().root()", "0, 0")),
          row(
              "SNAPSHOT_ANCESTORS",
              "actor.genesis.DishonestStatePeerTest#aCertifiedSnapshotWithAnotherBlockTreeIsRefused",
              edit("ledger.StateSnapshot", "!ancestors.precedes(header)", "false")),
          row(
              "KEPT_BLOCK_KEEPS_ITS_PROOF",
              PRUNING + "everyBlockThatStaysCanBeProvenUnderEveryLaterOne",
              edit(
                  "store.chain.HeaderPruning",
                  "TreeRecords.prune(batch, height, kept)",
                  "TreeRecords.prune(batch, height, 0)")),
          row(
              "ANCHOR_TO_A_PRUNED_BLOCK",
              PRUNING + "deltaMayStillReferToEveryAlphaBlock",
              edit("ledger.StoredAlphaView", "store.hash(height)", "Optional.<Hash>empty()")),
          row(
              "NO_PROOF_IS_NO_DAMAGE",
              PRUNING + "theSplitThatCameWithASnapshotHasNoProof",
              edit(
                  "store.chain.LevelBlockStore",
                  "get(BlockKeys.heightOf(header.hash())).isPresent()",
                  "true")),
          row(
              "ANCESTOR_PATH",
              PROOFS,
              edit("ledger.sync.AncestorQuery", "proof.check(known)", "Optional.empty()")),
          row(
              "ANCESTOR_HEIGHT",
              PROOFS,
              edit("ledger.sync.AncestorQuery", "proven == height", "true")),
          row(
              "ANCESTOR_OF_THE_KNOWN_BLOCK",
              "core.chain.BlockTreeTest#aProofHoldsForNoOtherBlockHeightOrPath",
              edit("core.chain.AncestorProof", "Anchor.of(descendant).equals(known)", "true")),
          row(
              "SYNC_FOLLOWS_PROOF",
              SYNC + "dropsAPeerWithBlocksOfADepartedFounder",
              edit(GUARD, "!proven.get().equals(block.hash())", "false")),
          row(
              "BATCH_LINKS",
              BATCH + "refusesABlockThatTheNextOneDoesNotName",
              edit(RULE, "return checkLinks(batch)", "return Optional.<Rejection>empty()")),
          row(
              "BATCH_TRANSACTIONS",
              BATCH + "refusesATrueHeaderWithOtherTransactions",
              edit(RULE, "!block.matchesHeader()", "false")),
          row(
              "BATCH_CERTIFICATE",
              BATCH + "refusesTrueBlocksWithAJunkCertificate",
              edit(RULE, "checkCertificate(head, batch.last(), verifier)", "Optional.empty()")),
          row(
              "BATCH_ENDS_AT_A_CHANGE",
              BATCH + "aSplitNeedsItsOwnCertificate",
              edit(RULE, "block.header().endsEpoch()", "false")),
          row(
              "BATCH_ENDS_AT_BLOCK_ONE",
              BATCH + "blockOneNeedsItsOwnCertificate",
              edit(RULE, "block.height() == 1", "false")),
          row(
              "BATCH_FITS_A_RESPONSE",
              "actor.chain.BlockFetcherTest#aResponseIsDecodedOnlyAsFarAsAnHonestOneReaches",
              edit("wire.PeerMessage", "!BlockBatch.hasRoom(decoded.size(), bytes)", "false")),
          row(
              "BATCH_LINKS_BEFORE_THE_PIN",
              SYNC + "aBrokenBatchThatEndsWithThePinDoesNotStopTheNode",
              edit(GUARD, "broken.isPresent()", "false")),
          row(
              "BATCH_MEETS_EVERY_CHECKPOINT",
              SYNC + "theBlocksAfterThePinMustLeadToTheNextCheckpoint",
              edit(GUARD, "block.height() < batch.height()", "false")),
          row(
              "SLOW_SYNC_PEER_SITS_OUT",
              "ledger.sync.BlockSyncTest#aSlowOrWastefulPeerIsRarelyAsked",
              edit("ledger.sync.BlockSync", "rounds * states.size()", "0")),
          row(
              "BATCH_ENDS_A_HEIGHT",
              "actor.chain.ConsensusTest#aBatchBeyondTheHeightEndsIt",
              edit("actor.chain.Consensus", "height >= working", "height == working")),
          row(
              "SYNC_WAITS_IN_DISPUTE",
              SYNC + "appliesNothingDuringADispute",
              edit(GUARD, "trust.dispute(head.chain()).isPresent()", "false")),
          row(
              "SYNC_CHECKS_OWN_HEAD",
              SYNC + "waitsIfItsBlocksDoNotLeadToAShownCheckpoint",
              edit(GUARD, "batch.first().header().previous().equals(head.hash())", "true")),
          row(
              "NO_DECISION_BELOW_CHECKPOINT",
              SYNC + "aDecisionBelowACheckpointIsLeftToBlockSync",
              edit("actor.chain.ChainLedger", "!isUnproven.test(head)", "true")));

  private CheckpointDefences() {}
}
