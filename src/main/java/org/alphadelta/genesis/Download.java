package org.alphadelta.genesis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;

/**
 * Tracks the download of the Alpha and Delta genesis files that the governors have attested. It
 * schedules requests with {@link ChunkRequests} and verifies each chunk against its attested hash.
 * The caller sends the requests and stores the chunks.
 *
 * @param <P> a connection; a peer that reconnects counts as a new peer
 */
public final class Download<P> {
  /**
   * Identifies one chunk of a genesis file by the file's chain (Alpha or Delta) and the chunk's
   * index.
   */
  public record Piece(ChainKind kind, int index) {}

  /**
   * A chunk of a genesis file, as a peer sent it. {@code alpha} is the Alpha genesis hash, which
   * identifies the download. Empty content means that the peer does not have the chunk.
   */
  public record Chunk(Hash alpha, Piece piece, Bytes content) {}

  /** The result of handling a received chunk. */
  public sealed interface Taken {
    /** The chunk is valid and was still missing. The caller must store it under {@code hash}. */
    record Kept(Hash hash) implements Taken {}

    /** The chunk was not requested from this peer, is already stored, or is empty. */
    record Ignored() implements Taken {}

    /**
     * The chunk does not have the hash that the governors attested. The caller must not ask the
     * peer that sent it again.
     */
    record Wrong(Rejection why) implements Taken {}
  }

  private final AttestationTally.Result.Agreed agreed;
  private final ChunkRequests<P, Piece> requests;

  /**
   * Starts downloading the Alpha and Delta genesis files that the governors agreed on.
   *
   * @param vouched tests whether a peer sent attestations of this genesis, and so probably has the
   *     files
   * @param held tests whether a chunk is already stored from an earlier run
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

  /** Returns the request scheduler of this download. */
  public ChunkRequests<P, Piece> requests() {
    return requests;
  }

  /**
   * Verifies a received chunk of a genesis file against the hash that the governors signed. Any
   * peer that was asked for the chunk may deliver it, even after the request has timed out.
   */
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
