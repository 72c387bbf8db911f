package org.alphadelta.protocol.ledger;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.state.ChainState;

/**
 * The state of a chain after its latest final block, against which the next block is validated.
 * Height 0 is the genesis.
 *
 * @param hash the hash of the latest block, or of the genesis header
 * @param timeMillis the timestamp of the latest block, or 0 at the genesis
 * @param committees the committee of every height up to the next one
 * @param anchor the Alpha block that the latest block refers to; present only for Delta
 * @param split the height of the last block before an upgrade changed the committee, or empty if no
 *     upgrade has; on Alpha this is the upgrade's activation height
 * @param ancestors the tree of the blocks before the latest one
 */
public record ChainHead(
    ChainOrigin origin,
    long height,
    Hash hash,
    long timeMillis,
    ChainState state,
    CommitteeHistory committees,
    Optional<BlockId> anchor,
    OptionalLong split,
    BlockTree ancestors) {
  public static ChainHead genesis(ChainOrigin origin) {
    return new ChainHead(
        origin,
        0,
        origin.genesis().hash(),
        0,
        origin.state(),
        CommitteeHistory.of(origin.founders()),
        origin.genesis().anchor(),
        OptionalLong.empty(),
        BlockTree.EMPTY);
  }

  /**
   * Loads the chain's latest block, state and committee from a block store.
   *
   * @throws IllegalArgumentException if the store is damaged: an entry cannot be decoded, the state
   *     or the block tree does not match the latest header, or a committee is missing
   */
  public static ChainHead restore(ChainOrigin origin, BlockStore store) {
    if (store.height() == 0) {
      return genesis(origin);
    }
    Header header = requireHeader(store, store.height());

    CommitteeHistory committees = CommitteeHistory.of(origin.founders());
    for (CommitteeChange change : store.changes()) {
      committees = committees.withChange(change.header().height(), change.next());
    }
    OptionalLong split = store.nextCommitteeChangeAfter(committees.lastChangeHeight());
    if (split.isPresent()) {
      committees =
          committees.withChange(
              split.getAsLong(), StoredAlphaView.requireCommittee(store, header.nextCommittee()));
    }
    checkArgument(
        committees.current().hash().equals(header.nextCommittee()),
        "the block store is damaged: its validator changes do not lead to the committee after height %s",
        header.height());
    // A snapshot under unknown rules may have entries that this build cannot decode.
    int version = committees.current().parametersOr(origin.parameters()).rulesVersion();
    ChainState state =
        RulesVersion.checkSupported(version)
            .flatMap(unknown -> store.state(header.height()))
            .orElseGet(store::state);
    if (!state.root().equals(header.stateRoot())) {
      throw new IllegalArgumentException(
          lenientFormat(
              "the block store is damaged: expected state root %s at height %s, found %s",
              header.stateRoot(), header.height(), state.root()));
    }
    BlockTree ancestors = BlockTree.read(header.height() - 1, store::subtrees);
    checkArgument(
        ancestors.matchesAncestorRoot(header),
        "the block store is damaged: its block tree does not match the header at height %s",
        header.height());
    return new ChainHead(
        origin,
        header.height(),
        header.hash(),
        header.timeMillis(),
        state,
        committees,
        header.anchor(),
        split,
        ancestors);
  }

  /** Returns the new chain head after a block that this node has validated and executed. */
  public ChainHead withBlock(Header header, Executed executed) {
    Committee next = executed.nextCommittee();
    return new ChainHead(
        origin,
        header.height(),
        header.hash(),
        header.timeMillis(),
        executed.state(),
        next.equals(committee()) ? committees : committees.withChange(header.height(), next),
        header.anchor(),
        executed.upgrade().isPresent() ? OptionalLong.of(header.height()) : split,
        blockTree());
  }

  /**
   * Returns a copy of this chain head with its state replaced by {@code stored}, which has the same
   * content but reads it from the block store on demand. Used after the block has been stored.
   */
  ChainHead withStoredState(ChainState stored) {
    return new ChainHead(
        origin, height, hash, timeMillis, stored, committees, anchor, split, ancestors);
  }

  /** Returns the tree of all blocks so far, whose root the next header must have. */
  public BlockTree blockTree() {
    return height == 0 ? ancestors : ancestors.with(hash);
  }

  /** Returns the committee of the next height; empty if all validators have left in an upgrade. */
  public Committee committee() {
    return committees.current();
  }

  /** Returns the committee that approved an upgrade, or the current one if none is approved. */
  public Committee committeeBeforeSplit() {
    return committees.at(split.orElse(Long.MAX_VALUE));
  }

  public ChainId chain() {
    return origin.chain();
  }

  public ChainKind kind() {
    return origin.genesis().kind();
  }

  /** Returns the parameters of the next block. They do not change after a split. */
  public ChainParameters parameters() {
    return committeeBeforeSplit().parametersOr(origin.parameters());
  }

  public long nextHeight() {
    return height + 1;
  }

  /** Returns the {@link Header#epoch} of the next block. */
  public int nextEpoch() {
    return committees.successors().size();
  }

  /** Returns what the next block must have in {@link Header#inherited}. */
  public Optional<Hash> inheritedRootForNextHeader() {
    return height == 0 ? origin.inheritedRoot() : Optional.empty();
  }

  /** Returns whether the chain has ended because all its validators left in an upgrade. */
  public boolean hasEnded() {
    return committee().isEmpty();
  }

  /** Returns the keys that have left the committee, by a validator change or an upgrade. */
  public SortedSet<PublicKey> departedKeys() {
    return new TreeSet<>(committees.departed().keySet());
  }

  /** Returns whether a key has left the committee, by a validator change or an upgrade. */
  public boolean hasDeparted(PublicKey key) {
    return committees.lastHeightOf(key).isPresent();
  }

  /** Returns whether a key that {@code own} accepts has left the chain in its upgrade. */
  public boolean leftInUpgrade(Predicate<PublicKey> own) {
    return split.isPresent()
        && committeeBeforeSplit().keys().stream().filter(own).anyMatch(this::hasDeparted);
  }

  /**
   * Returns the context of the next block. For a Delta block, {@code alpha} is the Alpha block that
   * it refers to.
   */
  public BlockContext nextBlockContext(Optional<AlphaBlock> alpha) {
    return new BlockContext(
        chain(),
        parameters(),
        origin.genesis().deltaMinAlphaBlocks(),
        committee(),
        nextHeight(),
        hash,
        alpha);
  }

  private static Header requireHeader(BlockStore store, long height) {
    return store
        .header(height)
        .orElseThrow(
            () -> new IllegalArgumentException("the block store has no block at height " + height));
  }
}
