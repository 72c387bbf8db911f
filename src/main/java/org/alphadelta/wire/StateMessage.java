package org.alphadelta.wire;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.genesis.Inheritance;
import org.alphadelta.ledger.sync.AncestorQuery;
import org.alphadelta.ledger.sync.ChangePage;
import org.alphadelta.ledger.sync.PairSnapshot;
import org.alphadelta.ledger.tree.StateChunk;
import org.alphadelta.ledger.tree.StateOutline;

/**
 * Messages for downloading snapshots, inherited accounts and state trees. A tree is identified by
 * its root hash. The receiver decodes and verifies each response. Empty content means that the
 * sender does not have the data.
 */
public sealed interface StateMessage extends GenesisMessage {
  record OutlineRequest(@Field(1) Hash tree) implements StateMessage, Request {
    public static final Codec<OutlineRequest> CODEC =
        Codec.of(OutlineRequest.class, "state outline request", Codec.SMALL_BYTES);
  }

  /** Carries an encoded {@link StateOutline}. */
  record OutlineResponse(@Field(1) Hash tree, @Field(2) Bytes content) implements StateMessage {
    public static final Codec<OutlineResponse> CODEC =
        Codec.of(OutlineResponse.class, "state outline response", Limits.STATE_OUTLINE_BYTES);

    public OutlineResponse {
      Bounds.require(
          content.length() <= StateOutline.MAX_BYTES, "an outline's size", content.length());
    }
  }

  /**
   * Requests one chunk of a state tree. {@code tree} is the tree's root hash. {@code part} is the
   * hash of the part whose entries are wanted, as listed in the tree's {@link StateOutline}.
   */
  record ChunkRequest(@Field(1) Hash tree, @Field(2) Hash part) implements StateMessage, Request {
    public static final Codec<ChunkRequest> CODEC =
        Codec.of(ChunkRequest.class, "state chunk request", Codec.SMALL_BYTES);
  }

  /** Carries an encoded {@link StateChunk}. */
  record ChunkResponse(@Field(1) Hash tree, @Field(2) Hash part, @Field(3) Bytes content)
      implements StateMessage {
    public static final Codec<ChunkResponse> CODEC =
        Codec.of(ChunkResponse.class, "state chunk response", Limits.STATE_CHUNK_BYTES);

    public ChunkResponse {
      Bounds.require(content.length() <= StateChunk.MAX_BYTES, "a chunk's size", content.length());
    }
  }

  /**
   * Requests the newest state snapshot of the Alpha and Delta chains that {@code pair} identifies.
   */
  record SnapshotRequest(@Field(1) GenesisPairId pair) implements StateMessage, Request {
    public static final Codec<SnapshotRequest> CODEC =
        Codec.of(SnapshotRequest.class, "snapshot request", Codec.SMALL_BYTES);
  }

  /**
   * Carries an encoded {@link PairSnapshot}, and the number of validator changes that the sender
   * can prove for each chain. Those may be newer than the snapshot, and are stated without one too.
   */
  record SnapshotResponse(@Field(1) Bytes content) implements StateMessage {
    public static final Codec<SnapshotResponse> CODEC =
        Codec.of(SnapshotResponse.class, "snapshot response", Limits.SNAPSHOT_BYTES);

    public SnapshotResponse {
      Bounds.require(
          content.length() <= PairSnapshot.MAX_BYTES, "a snapshot's size", content.length());
    }
  }

  /** Requests a {@link ChangePage} of a chain's validator changes. The first page is 0. */
  record ChangesRequest(@Field(1) ChainId chain, @Field(2) int page)
      implements StateMessage, Request {
    public static final Codec<ChangesRequest> CODEC =
        Codec.of(ChangesRequest.class, "changes request", Codec.SMALL_BYTES);

    public ChangesRequest {
      Bounds.require(page >= 0, "a page number", page);
    }
  }

  /**
   * Carries an encoded {@link ChangePage}.
   *
   * @param blocksFrom the height from which the sender has every block, or 0 if it has none
   */
  record ChangesResponse(
      @Field(1) ChainId chain, @Field(2) Bytes content, @Field(3) long blocksFrom)
      implements StateMessage {
    public static final Codec<ChangesResponse> CODEC =
        Codec.of(ChangesResponse.class, "changes response", Limits.CHANGES_BYTES);

    public ChangesResponse {
      Bounds.require(content.length() <= ChangePage.MAX_BYTES, "a page's size", content.length());
      Bounds.require(blocksFrom >= 0, "a height", blocksFrom);
    }
  }

  /** Requests the proof of the accounts that a chain inherits from its predecessor. */
  record InheritanceRequest(@Field(1) ChainId chain) implements StateMessage, Request {
    public static final Codec<InheritanceRequest> CODEC =
        Codec.of(InheritanceRequest.class, "inheritance request", Codec.SMALL_BYTES);
  }

  /** Carries an encoded {@link Inheritance}. Its sender also serves the tree that it proves. */
  record InheritanceResponse(@Field(1) ChainId chain, @Field(2) Bytes content)
      implements StateMessage {
    public static final Codec<InheritanceResponse> CODEC =
        Codec.of(InheritanceResponse.class, "inheritance response", Limits.INHERITANCE_BYTES);

    public InheritanceResponse {
      Bounds.require(
          content.length() <= Inheritance.MAX_BYTES, "an inheritance's size", content.length());
    }
  }

  /** Requests the proof of a block below a checkpoint. */
  record AncestorRequest(@Field(1) AncestorQuery query) implements StateMessage, Request {
    public static final Codec<AncestorRequest> CODEC =
        Codec.of(AncestorRequest.class, "ancestor request", Codec.SMALL_BYTES);
  }

  record AncestorResponse(@Field(1) AncestorQuery query, @Field(2) Optional<AncestorProof> proof)
      implements StateMessage {
    public static final Codec<AncestorResponse> CODEC =
        Codec.of(AncestorResponse.class, "ancestor response", Limits.ANCESTOR_BYTES);
  }
}
