package org.alphadelta.protocol.ledger.tree;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.tree.StateNode.Branch;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;

/**
 * The table of contents for downloading a {@link StateTree}. It lists, from left to right, the
 * subtrees (parts) that together hold all entries. A node verifies the outline against the tree's
 * root hash, then downloads each subtree as one chunk and verifies it against the outline.
 *
 * <p>A tree of more than {@link #MAX_PARTS} chunks is divided into sections. Each is a part with an
 * outline of its own, which lists only chunks. A node needs one section in memory at a time.
 */
@Encoded(maxBytes = StateOutline.MAX_BYTES)
public record StateOutline(@Field(value = 1, max = MAX_PARTS) List<StatePart> parts)
    implements Canonical {
  /** So many chunks hold about 25 million accounts, and so many sections about 70 billion. */
  public static final int MAX_PARTS = 16 * 1024;

  public static final int MAX_BYTES = 128 * MAX_PARTS;

  public static final Codec<StateOutline> CODEC = Codec.of(StateOutline.class);

  public StateOutline {
    parts = List.copyOf(parts);
  }

  /**
   * Computes the state tree's root hash from the hashes of the subtrees that this outline lists.
   *
   * @throws IllegalArgumentException if the subtrees overlap or leave a gap
   */
  public Hash root() {
    return assembleTree(StateOutline::stub).hash();
  }

  /**
   * Returns whether this outline, which may come from an untrusted peer, describes the tree with
   * the given root.
   */
  public boolean matches(Hash root) {
    try {
      return root().equals(root);
    } catch (IllegalArgumentException notATree) {
      return false;
    }
  }

  /** Returns whether this outline divides a section into chunks. */
  boolean matches(StatePart section) {
    try {
      return !hasSections()
          && assembleSubtree(section, StateOutline::stub).hash().equals(section.hash());
    } catch (IllegalArgumentException notATree) {
      return false;
    }
  }

  /** Describes the subtree at {@code depth} that these parts make up. */
  StatePart asSection(int depth) {
    Hash prefix = parts.getFirst().prefix();
    StateNode top =
        new Walk(parts, prefix.bytes().toArray(), StateOutline::stub).assembleAll(depth);
    return new StatePart(
        prefix,
        depth,
        Math.toIntExact(countEntries()),
        top.hash(),
        Optional.of(Sha256.plain(canonical())));
  }

  private static StateNode stub(StatePart part) {
    return new Stored(0, part.hash());
  }

  public boolean hasSections() {
    return parts.stream().anyMatch(StatePart::isSection);
  }

  public long countEntries() {
    return parts.stream().mapToLong(StatePart::entries).sum();
  }

  /**
   * Assembles the state tree from the subtrees that this outline lists, and returns its root.
   * {@code nodes} supplies each subtree and is called from left to right.
   */
  public StateNode assembleTree(Function<StatePart, StateNode> nodes) {
    return new Walk(parts, new byte[Hash.LENGTH], nodes).assembleAll(0);
  }

  /** Like {@link #assembleTree}, for the outline of a section. */
  public StateNode assembleSubtree(StatePart section, Function<StatePart, StateNode> nodes) {
    return new Walk(parts, section.prefix().bytes().toArray(), nodes).assembleAll(section.depth());
  }

  /**
   * Joins the subtrees that an outline lists into one tree, by building the branches above them
   * from left to right.
   */
  private static final class Walk {
    private final List<StatePart> parts;
    private final Function<StatePart, StateNode> nodes;
    private final byte[] prefix;
    private int next;
    private long entries;

    Walk(List<StatePart> parts, byte[] prefix, Function<StatePart, StateNode> nodes) {
      this.prefix = prefix;
      this.parts = parts;
      this.nodes = nodes;
    }

    StateNode assembleAll(int depth) {
      StateNode root = assembleNode(depth);
      if (next < parts.size()) {
        throw new IllegalArgumentException(
            "the state outline has the extra part "
                + parts.get(next)
                + " after the tree is complete");
      }
      return root;
    }

    private StateNode assembleNode(int depth) {
      if (next == parts.size()
          || parts.get(next).depth() < depth
          || !parts.get(next).prefix().equals(Hash.of(prefix))) {
        throw new IllegalArgumentException(
            "the state outline has no part at prefix " + Hash.of(prefix) + " and depth " + depth);
      }
      StatePart part = parts.get(next);
      if (part.depth() == depth) {
        next++;
        entries += part.entries();
        return nodes.apply(part);
      }
      long before = entries;
      StateNode zero = assembleNode(depth + 1);
      byte bit = (byte) (1 << (Byte.SIZE - 1 - depth % Byte.SIZE));
      prefix[depth / Byte.SIZE] |= bit;
      StateNode one = assembleNode(depth + 1);
      prefix[depth / Byte.SIZE] &= (byte) ~bit;
      checkArgument(
          entries - before >= 2, "the state outline has a branch with fewer than two entries");
      return Branch.of(zero, one);
    }
  }
}
