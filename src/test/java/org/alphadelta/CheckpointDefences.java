package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of block sync below a checkpoint. See {@link RemovedDefence}. */
final class CheckpointDefences {
  private static final String GUARD = "actor.chain.CheckpointGuard";
  private static final String SYNC = "actor.chain.CheckpointSyncTest#";

  private static final String PRUNING = "store.chain.HeaderPruningTest#";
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
              edit(GUARD, "!proven.get().equals(next.hash())", "false")),
          row(
              "SYNC_WAITS_IN_DISPUTE",
              SYNC + "appliesNothingDuringADispute",
              edit(GUARD, "trust.dispute(head.chain()).isPresent()", "false")),
          row(
              "SYNC_CHECKS_OWN_HEAD",
              SYNC + "waitsIfItsBlocksDoNotLeadToAShownCheckpoint",
              edit(GUARD, "next.previous().equals(head.hash())", "true")),
          row(
              "NO_DECISION_BELOW_CHECKPOINT",
              SYNC + "aDecisionBelowACheckpointIsLeftToBlockSync",
              edit("actor.chain.ChainLedger", "!isUnproven.test(head)", "true")));

  private CheckpointDefences() {}
}
