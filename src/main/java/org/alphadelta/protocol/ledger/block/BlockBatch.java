package org.alphadelta.protocol.ledger.block;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Blocks of consecutive heights with one certificate, which is for the last of them. That
 * certificate proves the others through their hash links, once {@code SyncRule} has checked both. A
 * node stores a batch whole or not at all, so its newest block always has a certificate.
 *
 * <p>Every batch fits in one block sync response, and so does each of its ends. A node can
 * therefore serve all that it has fetched. Source: docs/design.md#block-sync.
 *
 * @param linked the blocks before the last, oldest first
 */
public record BlockBatch(List<Block> linked, CertifiedBlock last) {
  /** The most blocks in a batch, and in a block sync response. */
  public static final int MAX_BLOCKS = 50;

  /**
   * A batch, and a block sync response, ends with the block that reaches this many bytes. That
   * bounds the memory used on both sides.
   */
  public static final int TARGET_BYTES = 256 * 1024;

  public BlockBatch {
    linked = List.copyOf(linked);
    checkArgument(linked.size() < MAX_BLOCKS, "a batch has %s blocks", linked.size() + 1);
    for (int i = 0; i < linked.size(); i++) {
      checkArgument(
          linked.get(i).height() == last.block().height() - linked.size() + i,
          "the heights of a batch are not consecutive");
    }
  }

  public static BlockBatch of(CertifiedBlock only) {
    return new BlockBatch(List.of(), only);
  }

  /** Returns whether one more block may follow so many blocks of this total size. */
  public static boolean hasRoom(int blocks, long bytes) {
    return blocks < MAX_BLOCKS && bytes < TARGET_BYTES;
  }

  /**
   * Cuts at most {@link #MAX_BLOCKS} consecutive blocks after each certificate. Nothing proves the
   * blocks after the last certificate, so they are left out.
   */
  public static List<BlockBatch> splitAtCertificates(List<CommittedBlock> blocks) {
    List<BlockBatch> batches = new ArrayList<>();
    List<Block> linked = new ArrayList<>();
    for (CommittedBlock next : blocks) {
      if (next.certificate().isEmpty()) {
        linked.add(next.block());
      } else {
        batches.add(new BlockBatch(linked, next.toCertified().orElseThrow()));
        linked.clear();
      }
    }
    return List.copyOf(batches);
  }

  public long height() {
    return last.block().height();
  }

  public Block first() {
    return linked.isEmpty() ? last.block() : linked.getFirst();
  }

  /** Returns all blocks, oldest first. */
  public List<Block> blocks() {
    return Stream.concat(linked.stream(), Stream.of(last.block())).toList();
  }

  /** Returns all blocks as they are stored, oldest first. */
  public List<CommittedBlock> toCommittedBlocks() {
    return Stream.concat(
            linked.stream().map(CommittedBlock::withoutCertificate),
            Stream.of(CommittedBlock.of(last)))
        .toList();
  }

  public List<SignedTransaction> transactions() {
    return linked.isEmpty()
        ? last.block().transactions()
        : blocks().stream().flatMap(block -> block.transactions().stream()).toList();
  }

  /** Returns the batch without its linked blocks up to a height. */
  public BlockBatch withoutBlocksUpTo(long height) {
    return height < first().height()
        ? this
        : new BlockBatch(linked.stream().filter(block -> block.height() > height).toList(), last);
  }
}
