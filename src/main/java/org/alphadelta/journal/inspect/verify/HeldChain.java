package org.alphadelta.journal.inspect.verify;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The extent of one chain's block store. It tells a block that the node never had from a block that
 * it has lost.
 *
 * @param height the newest stored block, or 0
 * @param pruned the height up to which blocks were pruned, or skipped by a snapshot
 * @param isShared whether several machines wrote the journal, each from its own block stores
 */
record HeldChain(Path store, ChainKind kind, long height, long pruned, boolean isShared) {
  static HeldChain read(Path store, ChainKind kind, boolean isShared) {
    return new HeldChain(
        store,
        kind,
        StoredBlocks.readHeight(store),
        StoredBlocks.readPrunedHeight(store),
        isShared);
  }

  /**
   * Reports that the store lacks the block to which an event refers.
   *
   * @param wasStored whether the node records such an event only after it has stored the block
   */
  void reportMissingBlock(EventId at, long block, boolean wasStored, Findings findings) {
    if (block <= pruned) {
      findings.addUnchecked(
          at,
          lenientFormat(
              "this node began from a snapshot above %s block %s, and never had it", kind, block));
    } else if (block <= height) {
      findings.addDamage(
          new StoreDamage(store, 0, lenientFormat("%s block %s cannot be read", kind, block)));
    } else if (wasStored && !isShared) {
      findings.addDamage(
          lostBlocksDamage(store, "the journal records blocks after height " + height));
    } else {
      findings.addUnchecked(
          at, lenientFormat("this node has not fetched %s block %s", kind, block));
    }
  }

  /** Returns the damage of a block store that is missing or too short, given the evidence. */
  static StoreDamage lostBlocksDamage(Path store, String evidence) {
    return new StoreDamage(
        store,
        0,
        lenientFormat(
            "blocks are missing from %s, because %s; see docs/monitoring/damage.md",
            store, evidence));
  }
}
