package org.alphadelta.node.bootstrap;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StatePart;

/** A peer's response to a request of a {@link StateDownload}. Empty content means "not here". */
sealed interface StateAnswer {
  record Outline(Bytes content) implements StateAnswer {}

  /**
   * The bytes that a peer sent for the part with the hash {@code part}.
   *
   * @param verdict present if the bytes have already been verified on another thread
   */
  record Chunk(Hash part, Bytes content, Optional<Verdict> verdict) implements StateAnswer {
    /** Returns this answer with its verdict. Takes milliseconds, and may run on any thread. */
    Chunk withVerdict(StatePart expected) {
      return new Chunk(part, content, Optional.of(verify(expected)));
    }

    /** Verifies the bytes, unless they have been verified against the same part. */
    Verdict verify(StatePart expected) {
      return verdict
          .filter(known -> known.part().equals(expected))
          .orElseGet(() -> Verdict.of(expected, content));
    }
  }

  /** The result of verifying a chunk against a part. */
  sealed interface Verdict {
    StatePart part();

    /** The chunk has the requested hash. {@code inPlace} is false if the tree misplaces it. */
    record Genuine(StatePart part, StateChunk chunk, boolean inPlace) implements Verdict {}

    /** The sender is at fault. */
    record Forged(StatePart part, Rejection why) implements Verdict {}

    private static Verdict of(StatePart part, Bytes content) {
      return switch (StateChunk.CODEC.decode(content)) {
        case Decoded.Malformed<StateChunk>(var malformed) -> new Forged(part, malformed);
        case Decoded.Ok<StateChunk>(StateChunk chunk) -> {
          StatePart.Content checked = part.check(chunk);
          // Peers serve chunks by hash. If the tree misplaces a chunk, its author is at fault.
          if (checked instanceof StatePart.Content.Wrong(Rejection why)
              && !chunk.hashesTo(part.hash())) {
            yield new Forged(part, why);
          }
          yield new Genuine(part, chunk, checked.node().isPresent());
        }
      };
    }
  }
}
