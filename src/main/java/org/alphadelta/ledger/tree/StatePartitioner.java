package org.alphadelta.ledger.tree;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.ledger.tree.StateNode.Leaf;

/**
 * Divides a {@link StateTree} into the largest subtrees that fit in a {@link StateChunk}. It reads
 * the entries once, ordered by key hash, and keeps only a few chunks in memory.
 */
public final class StatePartitioner {
  private final Iterator<Leaf> sorted;
  private final BiConsumer<StatePart, StateChunk> out;
  private Optional<Leaf> first;
  private Optional<Leaf> second;

  private StatePartitioner(Iterator<Leaf> sorted, BiConsumer<StatePart, StateChunk> out) {
    this.sorted = sorted;
    this.out = out;
    this.first = read();
    this.second = read();
  }

  /**
   * Divides a state tree, given as its leaves in order, into subtrees that each fit in one chunk.
   * Returns the list of these subtrees. {@code out} receives each subtree's description and chunk,
   * not necessarily in order.
   */
  public static StateOutline divide(Iterator<Leaf> sorted, BiConsumer<StatePart, StateChunk> out) {
    StatePartitioner division = new StatePartitioner(sorted, out);
    Piece all = division.first.isEmpty() ? Open.EMPTY : division.below(0);
    return new StateOutline(division.parts(all, 0, Hash.of(new byte[Hash.LENGTH])));
  }

  /**
   * The result of dividing one subtree into chunks: either its leaves, if they all fit in one
   * chunk, or the smaller subtrees that it was divided into.
   */
  private sealed interface Piece {}

  /**
   * A subtree that is small enough for one chunk. It may still be merged with its sibling, if both
   * fit in one chunk together.
   */
  private record Open(List<Leaf> leaves, long bytes) implements Piece {
    static final Open EMPTY = new Open(List.of(), 0);

    static Open of(Leaf leaf) {
      return new Open(List.of(leaf), (long) leaf.key().length() + leaf.value().length());
    }

    boolean fits(Open other) {
      return bytes + other.bytes <= StateChunk.CONTENT_BYTES;
    }
  }

  private record Divided(List<StatePart> parts) implements Piece {}

  private Optional<Leaf> read() {
    return sorted.hasNext() ? Optional.of(sorted.next()) : Optional.empty();
  }

  private Leaf take() {
    Leaf taken = first.orElseThrow();
    first = second;
    second = read();
    return taken;
  }

  /**
   * Reads all entries of the subtree at {@code depth} that contains the next unread entry, and
   * divides them into chunks.
   */
  private Piece below(int depth) {
    Hash path = first.orElseThrow().path();
    if (second.filter(leaf -> StateTree.share(leaf.path(), path, depth)).isEmpty()) {
      return Open.of(take());
    }
    Piece zero = StateTree.bit(path, depth) ? Open.EMPTY : below(depth + 1);
    boolean more = first.filter(leaf -> StateTree.share(leaf.path(), path, depth)).isPresent();
    Piece one = more ? below(depth + 1) : Open.EMPTY;
    if (zero instanceof Open left && one instanceof Open right && left.fits(right)) {
      return new Open(
          Stream.concat(left.leaves().stream(), right.leaves().stream()).toList(),
          left.bytes() + right.bytes());
    }
    List<StatePart> parts = new ArrayList<>(parts(zero, depth + 1, prefix(path, depth, false)));
    parts.addAll(parts(one, depth + 1, prefix(path, depth, true)));
    return new Divided(parts);
  }

  private List<StatePart> parts(Piece piece, int depth, Hash prefix) {
    return switch (piece) {
      case Divided divided -> divided.parts();
      case Open open -> {
        Hash hash = StateTree.subtree(depth, open.leaves()).hash();
        StatePart part = new StatePart(prefix, depth, open.leaves().size(), hash);
        out.accept(part, StateChunk.of(open.leaves()));
        yield List.of(part);
      }
    };
  }

  /** Returns the first {@code depth} bits of a path, followed by {@code bit} and then zeros. */
  private static Hash prefix(Hash path, int depth, boolean bit) {
    byte[] prefix = new byte[Hash.LENGTH];
    for (int i = 0; i <= depth; i++) {
      if (i < depth ? StateTree.bit(path, i) : bit) {
        prefix[i / Byte.SIZE] |= (byte) (1 << (Byte.SIZE - 1 - i % Byte.SIZE));
      }
    }
    return Hash.of(prefix);
  }
}
