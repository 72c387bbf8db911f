package org.alphadelta.wire;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.genesis.Inheritance;
import org.alphadelta.ledger.sync.ChangePage;
import org.alphadelta.ledger.sync.HeaderRange;
import org.alphadelta.ledger.sync.PairSnapshot;
import org.alphadelta.ledger.tree.StateChunk;
import org.alphadelta.ledger.tree.StateOutline;

/**
 * Messages for downloading snapshots, inherited accounts and state trees. A tree is identified by
 * its root hash. The receiver decodes and verifies each response. Empty content means that the
 * sender does not have the data.
 */
public sealed interface StateMessage extends GenesisMessage {
  record OutlineRequest(Hash tree) implements StateMessage, Request {
    public static final Codec<OutlineRequest> CODEC =
        Codec.of(
            "state outline request",
            Codec.SMALL_BYTES,
            Field.of(1, "tree", FieldType.HASH, OutlineRequest::tree),
            OutlineRequest::new);
  }

  /** Carries an encoded {@link StateOutline}. */
  record OutlineResponse(Hash tree, Bytes content) implements StateMessage {
    public static final Codec<OutlineResponse> CODEC =
        Codec.of(
            "state outline response",
            Limits.STATE_OUTLINE_BYTES,
            Field.of(1, "tree", FieldType.HASH, OutlineResponse::tree),
            Field.of(2, "content", FieldType.BYTES, OutlineResponse::content),
            OutlineResponse::new);

    public OutlineResponse {
      Bounds.require(
          content.length() <= StateOutline.MAX_BYTES, "an outline's size", content.length());
    }
  }

  /**
   * Requests one chunk of a state tree. {@code tree} is the tree's root hash. {@code part} is the
   * hash of the part whose entries are wanted, as listed in the tree's {@link StateOutline}.
   */
  record ChunkRequest(Hash tree, Hash part) implements StateMessage, Request {
    public static final Codec<ChunkRequest> CODEC =
        Codec.of(
            "state chunk request",
            Codec.SMALL_BYTES,
            Field.of(1, "tree", FieldType.HASH, ChunkRequest::tree),
            Field.of(2, "part", FieldType.HASH, ChunkRequest::part),
            ChunkRequest::new);
  }

  /** Carries an encoded {@link StateChunk}. */
  record ChunkResponse(Hash tree, Hash part, Bytes content) implements StateMessage {
    public static final Codec<ChunkResponse> CODEC =
        Codec.of(
            "state chunk response",
            Limits.STATE_CHUNK_BYTES,
            Field.of(1, "tree", FieldType.HASH, ChunkResponse::tree),
            Field.of(2, "part", FieldType.HASH, ChunkResponse::part),
            Field.of(3, "content", FieldType.BYTES, ChunkResponse::content),
            ChunkResponse::new);

    public ChunkResponse {
      Bounds.require(content.length() <= StateChunk.MAX_BYTES, "a chunk's size", content.length());
    }
  }

  /**
   * Requests the newest state snapshot of the Alpha and Delta chains that {@code pair} identifies.
   */
  record SnapshotRequest(GenesisPairId pair) implements StateMessage, Request {
    public static final Codec<SnapshotRequest> CODEC =
        Codec.of(
            "snapshot request",
            Codec.SMALL_BYTES,
            Field.of(1, "pair", GenesisPairId.CODEC, SnapshotRequest::pair),
            SnapshotRequest::new);
  }

  /**
   * Carries an encoded {@link PairSnapshot}, and the number of validator changes that the sender
   * can prove for each chain. Those may be newer than the snapshot, and are stated without one too.
   */
  record SnapshotResponse(Bytes content) implements StateMessage {
    public static final Codec<SnapshotResponse> CODEC =
        Codec.of(
            "snapshot response",
            Limits.SNAPSHOT_BYTES,
            Field.of(1, "content", FieldType.BYTES, SnapshotResponse::content),
            SnapshotResponse::new);

    public SnapshotResponse {
      Bounds.require(
          content.length() <= PairSnapshot.MAX_BYTES, "a snapshot's size", content.length());
    }
  }

  /** Requests a {@link ChangePage} of a chain's validator changes. The first page is 0. */
  record ChangesRequest(ChainId chain, int page) implements StateMessage, Request {
    public static final Codec<ChangesRequest> CODEC =
        Codec.of(
            "changes request",
            Codec.SMALL_BYTES,
            Field.of(1, "chain", ChainId.CODEC, ChangesRequest::chain),
            Field.of(2, "page", FieldType.UINT32, ChangesRequest::page),
            ChangesRequest::new);

    public ChangesRequest {
      Bounds.require(page >= 0, "a page number", page);
    }
  }

  /**
   * Carries an encoded {@link ChangePage}.
   *
   * @param blocksFrom the height from which the sender has every block, or 0 if it has none
   */
  record ChangesResponse(ChainId chain, Bytes content, long blocksFrom) implements StateMessage {
    public static final Codec<ChangesResponse> CODEC =
        Codec.of(
            "changes response",
            Limits.CHANGES_BYTES,
            Field.of(1, "chain", ChainId.CODEC, ChangesResponse::chain),
            Field.of(2, "content", FieldType.BYTES, ChangesResponse::content),
            Field.of(3, "blocks_from", FieldType.UINT64, ChangesResponse::blocksFrom),
            ChangesResponse::new);

    public ChangesResponse {
      Bounds.require(content.length() <= ChangePage.MAX_BYTES, "a page's size", content.length());
      Bounds.require(blocksFrom >= 0, "a height", blocksFrom);
    }
  }

  /** Requests the proof of the accounts that a chain inherits from its predecessor. */
  record InheritanceRequest(ChainId chain) implements StateMessage, Request {
    public static final Codec<InheritanceRequest> CODEC =
        Codec.of(
            "inheritance request",
            Codec.SMALL_BYTES,
            Field.of(1, "chain", ChainId.CODEC, InheritanceRequest::chain),
            InheritanceRequest::new);
  }

  /** Carries an encoded {@link Inheritance}. Its sender also serves the tree that it proves. */
  record InheritanceResponse(ChainId chain, Bytes content) implements StateMessage {
    public static final Codec<InheritanceResponse> CODEC =
        Codec.of(
            "inheritance response",
            Limits.INHERITANCE_BYTES,
            Field.of(1, "chain", ChainId.CODEC, InheritanceResponse::chain),
            Field.of(2, "content", FieldType.BYTES, InheritanceResponse::content),
            InheritanceResponse::new);

    public InheritanceResponse {
      Bounds.require(
          content.length() <= Inheritance.MAX_BYTES, "an inheritance's size", content.length());
    }
  }

  /** Requests block headers, which nodes never prune. */
  record HeadersRequest(HeaderRange range) implements StateMessage, Request {
    public static final Codec<HeadersRequest> CODEC =
        Codec.of(
            "headers request",
            Codec.SMALL_BYTES,
            Field.of(1, "range", HeaderRange.CODEC, HeadersRequest::range),
            HeadersRequest::new);
  }

  /** Carries all headers of the requested range, newest first, or none. */
  record HeadersResponse(HeaderRange range, List<Header> headers) implements StateMessage {
    public static final Codec<HeadersResponse> CODEC =
        Codec.of(
            "headers response",
            Limits.HEADERS_BYTES,
            Field.of(1, "range", HeaderRange.CODEC, HeadersResponse::range),
            Field.list(2, "headers", HeaderRange.MAX_COUNT, Header.CODEC, HeadersResponse::headers),
            HeadersResponse::new);

    public HeadersResponse {
      Bounds.require(
          headers.size() <= HeaderRange.MAX_COUNT, "a number of headers", headers.size());
      headers = List.copyOf(headers);
    }
  }
}
