package org.alphadelta.genesis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;

/**
 * The download of an agreed pair: {@link ChunkRequests} of its chunks, each of which is checked
 * against the attested hash. It sends and stores nothing.
 *
 * @param <P> a connection; a peer that reconnects is another one
 */
public final class Download<P> {
  /** A chunk's place in the pair. */
  public record Piece(ChainKind kind, int index) {}

  /** Content that a peer sent as one chunk of the pair with this Alpha; empty: not available. */
  public record Chunk(Hash alpha, Piece piece, Bytes content) {}

  /** What a chunk is worth. */
  public sealed interface Taken {
    /** It was missing: store it under this hash. */
    record Kept(Hash hash) implements Taken {}

    /** Nobody asked this peer for it, it is known, or the peer does not have it. */
    record Ignored() implements Taken {}

    /** The peer sent other bytes than were attested: never ask it again. */
    record Wrong(Rejection why) implements Taken {}
  }

  private final AttestationTally.Result.Agreed agreed;
  private final ChunkRequests<P, Piece> requests;

  /**
   * {@code vouched}: whether a peer has sent attestations of this pair, so that it probably has it.
   * {@code held}: chunks that an earlier run of this node has stored.
   */
  public Download(
      AttestationTally.Result.Agreed agreed, Predicate<P> vouched, Predicate<Hash> held) {
    this.agreed = agreed;
    List<Piece> missing = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      for (int i = 0; i < agreed.manifest(kind).chunks().size(); i++) {
        if (!held.test(agreed.manifest(kind).chunks().get(i))) {
          missing.add(new Piece(kind, i));
        }
      }
    }
    this.requests = new ChunkRequests<>(missing, vouched);
  }

  public AttestationTally.Result.Agreed agreed() {
    return agreed;
  }

  /** What to ask for, and what is missing. */
  public ChunkRequests<P, Piece> requests() {
    return requests;
  }

  /** Judges a chunk; it is taken from a peer that was asked for it, however late. */
  public Taken take(P from, Chunk chunk) {
    Piece piece = chunk.piece();
    if (!requests.expects(from, piece) || !chunk.alpha().equals(agreed.pair().alpha())) {
      return new Taken.Ignored();
    }
    if (chunk.content().isEmpty()) {
      requests.lacks(from, piece);
      return new Taken.Ignored();
    }
    Hash attested = agreed.manifest(piece.kind()).chunks().get(piece.index());
    Hash found = Manifest.chunkHash(chunk.content());
    if (!found.equals(attested)) {
      requests.forget(from);
      return new Taken.Wrong(GenesisRejections.wrongChunk(piece, found, attested));
    }
    return requests.delivered(from, piece) ? new Taken.Kept(found) : new Taken.Ignored();
  }
}
