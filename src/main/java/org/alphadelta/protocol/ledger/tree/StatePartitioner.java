package org.alphadelta.protocol.ledger.tree;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;

/**
 * Divides a {@link StateTree} into the largest subtrees that fit in a {@link StateChunk}. It reads
 * the entries once, ordered by key hash, and keeps only a few chunks in memory. If the chunks are
 * too many for one outline, it groups them into sections.
 */
public final class StatePartitioner {
  /**
   * A section has at most this fraction of an outline's parts, so that it is no larger than a
   * chunk.
   */
  static final int SECTIONS_PER_OUTLINE = 4;

  private final Iterator<Leaf> sorted;
  private final BiConsumer<StatePart, StateChunk> out;
  private final BiConsumer<StatePart, StateOutline> sections;
  private final int maxParts;
  private Optional<Leaf> first;
  private Optional<Leaf> second;

  private StatePartitioner(
      Iterator<Leaf> sorted,
      BiConsumer<StatePart, StateChunk> out,
      BiConsumer<StatePart, StateOutline> sections,
      int maxParts) {
    this.sorted = sorted;
    this.out = out;
    this.sections = sections;
    this.maxParts = maxParts;
    this.first = readLeaf();
    this.second = readLeaf();
  }

  /**
   * Divides a state tree, given as its leaves in order, into subtrees that each fit in one chunk.
   * Returns the list of these subtrees. {@code out} receives each subtree's description and chunk,
   * not necessarily in order.
   *
   * @throws OperatorError if the tree needs sections, which the accounts of a genesis cannot have
   */
  public static StateOutline divide(Iterator<Leaf> sorted, BiConsumer<StatePart, StateChunk> out) {
    return divide(
        sorted,
        out,
        (part, section) -> {
          throw OperatorError.usage(
              "A genesis cannot list more than about 25 million accounts. Let it inherit them instead.");
        },
        StateOutline.MAX_PARTS);
  }

  /**
   * Divides a tree of any size.
   *
   * @param sections receives each section and its outline
   * @param maxParts the number of chunks above which there are sections: {@link
   *     StateOutline#MAX_PARTS}, except in tests
   */
  public static StateOutline divide(
      Iterator<Leaf> sorted,
      BiConsumer<StatePart, StateChunk> out,
      BiConsumer<StatePart, StateOutline> sections,
      int maxParts) {
    StatePartitioner division = new StatePartitioner(sorted, out, sections, maxParts);
    Piece all = division.first.isEmpty() ? Open.EMPTY : division.divideSubtree(0);
    return new StateOutline(division.emitParts(all, 0, Hash.of(new byte[Hash.LENGTH])));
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

  private Optional<Leaf> readLeaf() {
    return sorted.hasNext() ? Optional.of(sorted.next()) : Optional.empty();
  }

  private Leaf takeLeaf() {
    Leaf taken = first.orElseThrow();
    first = second;
    second = readLeaf();
    return taken;
  }

  /**
   * Reads all entries of the subtree at {@code depth} that contains the next unread entry, and
   * divides them into chunks.
   */
  private Piece divideSubtree(int depth) {
    Hash path = first.orElseThrow().path();
    if (second.filter(leaf -> StateTree.sharePrefix(leaf.path(), path, depth)).isEmpty()) {
      return Open.of(takeLeaf());
    }
    Piece zero = StateTree.isBitSet(path, depth) ? Open.EMPTY : divideSubtree(depth + 1);
    boolean more =
        first.filter(leaf -> StateTree.sharePrefix(leaf.path(), path, depth)).isPresent();
    Piece one = more ? divideSubtree(depth + 1) : Open.EMPTY;
    if (zero instanceof Open left && one instanceof Open right && left.fits(right)) {
      return new Open(
          Stream.concat(left.leaves().stream(), right.leaves().stream()).toList(),
          left.bytes() + right.bytes());
    }
    List<StatePart> parts =
        new ArrayList<>(emitParts(zero, depth + 1, childPrefix(path, depth, false)));
    parts.addAll(emitParts(one, depth + 1, childPrefix(path, depth, true)));
    boolean isLarge = parts.size() > maxParts || parts.stream().anyMatch(StatePart::isSection);
    return new Divided(isLarge ? groupIntoSections(parts, depth) : parts);
  }

  /** Groups the parts of the subtree at {@code depth} into the largest sections that fit. */
  private List<StatePart> groupIntoSections(List<StatePart> parts, int depth) {
    if (parts.size() == 1) {
      return parts;
    }
    StateOutline outline = new StateOutline(parts);
    if (parts.size() > maxParts / SECTIONS_PER_OUTLINE || outline.hasSections()) {
      int middle = Iterables.indexOf(parts, part -> StateTree.isBitSet(part.prefix(), depth));
      return Stream.of(parts.subList(0, middle), parts.subList(middle, parts.size()))
          .flatMap(half -> groupIntoSections(half, depth + 1).stream())
          .toList();
    }
    StatePart section = outline.asSection(depth);
    sections.accept(section, outline);
    return List.of(section);
  }

  private List<StatePart> emitParts(Piece piece, int depth, Hash prefix) {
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
  private static Hash childPrefix(Hash path, int depth, boolean bit) {
    byte[] prefix = new byte[Hash.LENGTH];
    for (int i = 0; i <= depth; i++) {
      if (i < depth ? StateTree.isBitSet(path, i) : bit) {
        prefix[i / Byte.SIZE] |= (byte) (1 << (Byte.SIZE - 1 - i % Byte.SIZE));
      }
    }
    return Hash.of(prefix);
  }
}
