package org.alphadelta.protocol.ledger.proof;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.governance.HistoryBudget;

/**
 * The blocks in which the committee of one chain changed, without their proofs. Headers carry their
 * epoch, so of two true histories one is always the beginning of the other.
 *
 * @param changes the blocks of the validator changes, oldest first
 * @param split the block in which an upgrade took validators away. No change follows it.
 */
@Encoded(maxBytes = History.MAX_BYTES)
public record History(
    @Field(1) ChainId chain,
    @Field(value = 2, max = MAX_CHANGES) List<BlockId> changes,
    @Field(3) Optional<BlockId> split)
    implements Canonical {
  /** The most changes that a verifier follows. */
  public static final int MAX_CHANGES = HistoryBudget.MAX_MAINNET_CHANGES;

  /** The size limit of an encoded history, in bytes. */
  public static final int MAX_BYTES = 48 * MAX_CHANGES + Codec.SMALL_BYTES;

  public History {
    changes = List.copyOf(changes);
  }

  public static History of(ChainId chain) {
    return new History(chain, List.of(), Optional.empty());
  }

  /** Returns the history of these proofs. It does not verify them. */
  public static History of(ChainId chain, List<CommitteeChange> changes, Optional<Header> split) {
    return new History(
        chain,
        changes.stream().map(CommitteeChange::header).map(BlockId::of).toList(),
        split.map(BlockId::of));
  }

  /** Adds a verified header if it ends the newest epoch. Any other header adds nothing. */
  public History withHeaderIfCommitteeChanges(Header header) {
    if (!header.changesCommittee() || header.epoch() != changes.size() || split.isPresent()) {
      return this;
    }
    BlockId block = BlockId.of(header);
    return header.upgrade().isPresent()
        ? new History(chain, changes, Optional.of(block))
        : new History(chain, Stream.concat(changes.stream(), Stream.of(block)).toList(), split);
  }

  /** Returns the changes and then the split. */
  public Stream<BlockId> blocks() {
    return Stream.concat(changes.stream(), split.stream());
  }

  /** Returns the {@link Header#epoch} of the block that follows a height in this history. */
  public int epochAfter(long height) {
    return (int) blocks().filter(block -> block.height() <= height).count();
  }

  /** Returns the epoch of the newest committee. */
  public int epoch() {
    return changes.size() + (split.isPresent() ? 1 : 0);
  }

  /** Returns whether {@code other} equals this history or continues it. */
  public boolean isPrefixOf(History other) {
    return split.isPresent()
        ? equals(other)
        : chain.equals(other.chain)
            && changes.size() <= other.changes.size()
            && changes.equals(other.changes.subList(0, changes.size()));
  }

  /**
   * Returns whether both are of the same network, generation and kind, and only one can be true.
   */
  public boolean contradicts(History other) {
    return chain.equalsIgnoringGenesis(other.chain)
        && !isPrefixOf(other)
        && !other.isPrefixOf(this);
  }

  /** Describes the first block in which this history differs from one that it contradicts. */
  public String describeDifferenceFrom(History other) {
    if (!chain.equals(other.chain)) {
      return "the genesis " + chain.genesis().brief();
    }
    Set<BlockId> shared = other.blocks().collect(Collectors.toSet());
    return blocks()
        .filter(block -> !shared.contains(block))
        .findFirst()
        .map(this::describe)
        .orElse("fewer changes");
  }

  private String describe(BlockId block) {
    return lenientFormat(
        "%s in block %s (%s)",
        split.equals(Optional.of(block)) ? "an upgrade" : "a validator change",
        block.height(),
        block.hash().brief());
  }
}
