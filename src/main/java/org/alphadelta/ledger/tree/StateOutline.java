package org.alphadelta.ledger.tree;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.ledger.tree.StateNode.Branch;
import org.alphadelta.ledger.tree.StateNode.Stored;

/**
 * The table of contents for downloading a {@link StateTree}. It lists, from left to right, the
 * subtrees (parts) that together hold all entries. A node verifies the outline against the tree's
 * root hash, then downloads each subtree as one chunk and verifies it against the outline.
 */
public record StateOutline(@Field(value = 1, max = MAX_PARTS) List<StatePart> parts)
    implements Canonical {
  /**
   * The maximum number of subtrees that the outline of a state tree may list, enough for 25 million
   * accounts.
   */
  public static final int MAX_PARTS = 16 * 1024;

  public static final int MAX_BYTES = 96 * MAX_PARTS;

  public static final Codec<StateOutline> CODEC =
      Codec.of(StateOutline.class, "state outline", MAX_BYTES);

  public StateOutline {
    parts = List.copyOf(parts);
  }

  /**
   * Computes the state tree's root hash from the hashes of the subtrees that this outline lists.
   *
   * @throws IllegalArgumentException if the subtrees overlap or leave a gap
   */
  public Hash root() {
    return tree(part -> new Stored(0, part.hash())).hash();
  }

  /**
   * Returns whether this outline, which may come from an untrusted peer, describes the tree with
   * the given root.
   */
  public boolean isOf(Hash root) {
    try {
      return root().equals(root);
    } catch (IllegalArgumentException notATree) {
      return false;
    }
  }

  /** Returns the number of entries in the tree. */
  public long entries() {
    return parts.stream().mapToLong(StatePart::entries).sum();
  }

  /**
   * Assembles the state tree from the subtrees that this outline lists, and returns its root.
   * {@code nodes} supplies each subtree and is called from left to right.
   */
  public StateNode tree(Function<StatePart, StateNode> nodes) {
    return new Walk(parts, nodes).whole();
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }

  /**
   * Joins the subtrees that an outline lists into one tree, by building the branches above them
   * from left to right.
   */
  private static final class Walk {
    private final List<StatePart> parts;
    private final Function<StatePart, StateNode> nodes;
    private final byte[] prefix = new byte[Hash.LENGTH];
    private int next;
    private long entries;

    Walk(List<StatePart> parts, Function<StatePart, StateNode> nodes) {
      this.parts = parts;
      this.nodes = nodes;
    }

    StateNode whole() {
      StateNode root = node(0);
      if (next < parts.size()) {
        throw new IllegalArgumentException(
            "the state outline has the extra part "
                + parts.get(next)
                + " after the tree is complete");
      }
      return root;
    }

    private StateNode node(int depth) {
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
      StateNode zero = node(depth + 1);
      byte bit = (byte) (1 << (Byte.SIZE - 1 - depth % Byte.SIZE));
      prefix[depth / Byte.SIZE] |= bit;
      StateNode one = node(depth + 1);
      prefix[depth / Byte.SIZE] &= (byte) ~bit;
      checkArgument(
          entries - before >= 2, "the state outline has a branch with fewer than two entries");
      return Branch.of(zero, one);
    }
  }
}
