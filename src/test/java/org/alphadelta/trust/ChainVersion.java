package org.alphadelta.trust;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.sync.AncestorQuery;
import org.alphadelta.protocol.ledger.tree.StateTree;

/** The true or a forged version of one chain. A forged version may skip heights. */
record ChainVersion(ChainOrigin origin, NavigableMap<Long, Step> steps) {

  /** A block, with the committee and the state after it. */
  record Step(CertifiedBlock block, Committee next, ChainState state) {
    Header header() {
      return block.block().header();
    }

    long height() {
      return header().height();
    }
  }

  ChainVersion(ChainOrigin origin) {
    this(origin, new TreeMap<>());
  }

  ChainId id() {
    return origin.chain();
  }

  long height() {
    return steps.isEmpty() ? 0 : steps.lastKey();
  }

  Optional<Step> at(long height) {
    return Optional.ofNullable(steps.get(height));
  }

  Optional<Step> last() {
    return at(height());
  }

  BlockId tip() {
    return new BlockId(
        height(), last().map(step -> step.block().block().hash()).orElse(id().genesis()));
  }

  /** Returns the committee of the next block. */
  Committee committee() {
    return last().map(Step::next).orElse(origin.founders());
  }

  ChainState state() {
    return last().map(Step::state).orElse(origin.state());
  }

  ChainVersion upTo(long height) {
    return new ChainVersion(origin, new TreeMap<>(steps.headMap(height, true)));
  }

  ChainVersion with(Step step) {
    NavigableMap<Long, Step> more = new TreeMap<>(steps);
    more.put(step.height(), step);
    return new ChainVersion(origin, more);
  }

  /** Returns the tree of the blocks before a height. The genesis hash fills skipped heights. */
  BlockTree ancestors(long height) {
    BlockTree tree = BlockTree.EMPTY;
    for (long at = 1; at < height; at++) {
      tree = tree.with(hashAt(at));
    }
    return tree;
  }

  /** Proves this version's block under its own later block, whichever block the asker knows. */
  Optional<AncestorProof> prove(AncestorQuery query) {
    return at(query.known().height())
        .map(
            step -> {
              List<Hash> leaves =
                  LongStream.range(1, step.height())
                      .mapToObj(at -> MerkleTree.leafHash(hashAt(at).bytes()))
                      .toList();
              return new AncestorProof(
                  new BlockId(query.height(), hashAt(query.height())),
                  step.header(),
                  MerkleTree.auditPaths(leaves).apply((int) query.height() - 1));
            });
  }

  private Hash hashAt(long height) {
    return at(height).map(step -> step.header().hash()).orElse(id().genesis());
  }

  boolean contains(long height, Hash block) {
    return upTo(height).tip().equals(new BlockId(height, block));
  }

  /** Returns the last block of each epoch that has ended. */
  List<Step> epochEnds() {
    return steps.values().stream().filter(step -> step.header().changesCommittee()).toList();
  }

  /** Returns the committee of each epoch. */
  List<Committee> committees() {
    return Stream.concat(Stream.of(origin.founders()), epochEnds().stream().map(Step::next))
        .toList();
  }

  List<CommitteeChange> changes() {
    return epochEnds().stream()
        .flatMap(step -> CommitteeChange.of(step.block(), step.next()).stream())
        .toList();
  }

  Optional<SplitProof> split() {
    return epochEnds().stream()
        .flatMap(step -> SplitProof.of(step.block(), step.next(), step.state()).stream())
        .findFirst();
  }

  /** Returns the state that a successor inherits. */
  ChainState stateAtSplit() {
    return upTo(split().orElseThrow().header().height()).state();
  }

  Optional<StateSnapshot> snapshot() {
    return last()
        .map(step -> StateSnapshot.of(step.block(), step.state(), split(), ancestors(height())));
  }

  /** Pins the last block. */
  BlockPin pin() {
    return BlockPin.of(
        History.of(id(), changes(), split().map(SplitProof::header)), height(), tip().hash());
  }

  /** Returns the state trees of the genesis, of the split and of the last block. */
  Stream<StateTree> trees() {
    return Stream.concat(
            Stream.of(origin.state(), state()), split().map(any -> stateAtSplit()).stream())
        .flatMap(state -> state.trees().stream());
  }
}
