package org.alphadelta.core.chain;

import org.alphadelta.core.Hash;

/** A journal event that reports what a block did. The journal adds that block's time to it. */
public interface FromBlock {
  /** Returns the block in which the event happened. */
  Place place();

  /**
   * Identifies a block.
   *
   * @param hash the block's hash or, if the event lacks that, the Alpha genesis hash of its pair
   */
  record Place(ChainKind kind, long height, Hash hash) {
    public static Place onAlpha(long height, Hash hash) {
      return new Place(ChainKind.ALPHA, height, hash);
    }

    /** Returns whether this is the block of a header from the pair with this Alpha genesis. */
    public boolean matches(Hash alpha, Header header) {
      return header.chain().kind() == kind
          && header.height() == height
          && (hash.equals(alpha) || hash.equals(header.hash()));
    }
  }
}
