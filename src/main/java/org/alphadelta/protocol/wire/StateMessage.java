package org.alphadelta.protocol.wire;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.ledger.sync.AncestorQuery;
import org.alphadelta.protocol.ledger.sync.ChangePage;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateOutline;

/**
 * Messages for downloading snapshots, inherited accounts and state trees. A tree is identified by
 * its root hash. The receiver decodes and verifies each response. Empty content means that the
 * sender does not have the data.
 */
public sealed interface StateMessage extends GenesisMessage {
  record OutlineRequest(@Field(1) Hash tree) implements StateMessage, Request {}

  /** Carries an encoded {@link StateOutline}. */
  record OutlineResponse(
      @Field(1) Hash tree, @Field(value = 2, max = StateOutline.MAX_BYTES) Bytes content)
      implements StateMessage {}

  /**
   * Requests one chunk of a state tree. {@code tree} is the tree's root hash. {@code part} is the
   * hash of the part whose entries are wanted, as listed in the tree's {@link StateOutline}.
   */
  record ChunkRequest(@Field(1) Hash tree, @Field(2) Hash part) implements StateMessage, Request {}

  /** Carries an encoded {@link StateChunk}. */
  record ChunkResponse(
      @Field(1) Hash tree,
      @Field(2) Hash part,
      @Field(value = 3, max = StateChunk.MAX_BYTES) Bytes content)
      implements StateMessage {}

  /**
   * Requests the newest state snapshot of the Alpha and Delta chains that {@code pair} identifies.
   */
  record SnapshotRequest(@Field(1) GenesisPairId pair) implements StateMessage, Request {}

  /** Carries an encoded {@link PairSnapshot}. */
  record SnapshotResponse(@Field(value = 1, max = PairSnapshot.MAX_BYTES) Bytes content)
      implements StateMessage {}

  /** Requests a {@link ChangePage} of a chain's validator changes. The first page is 0. */
  record ChangesRequest(@Field(1) ChainId chain, @Field(2) int page)
      implements StateMessage, Request {}

  /**
   * Carries an encoded {@link ChangePage}.
   *
   * @param blocksFrom the height from which the sender has every block, or 0 if it has none
   */
  record ChangesResponse(
      @Field(1) ChainId chain,
      @Field(value = 2, max = ChangePage.MAX_BYTES) Bytes content,
      @Field(3) long blocksFrom)
      implements StateMessage {}

  /** Requests the proof of the accounts that a chain inherits from its predecessor. */
  record InheritanceRequest(@Field(1) ChainId chain) implements StateMessage, Request {}

  /** Carries an encoded {@link Inheritance}. Its sender also serves the tree that it proves. */
  record InheritanceResponse(
      @Field(1) ChainId chain, @Field(value = 2, max = Inheritance.MAX_BYTES) Bytes content)
      implements StateMessage {}

  /** Requests the proof of a block below a checkpoint. */
  record AncestorRequest(@Field(1) AncestorQuery query) implements StateMessage, Request {}

  @Encoded(maxBytes = AncestorProof.MAX_BYTES + Codec.SMALL_BYTES)
  record AncestorResponse(@Field(1) AncestorQuery query, @Field(2) Optional<AncestorProof> proof)
      implements StateMessage {}
}
