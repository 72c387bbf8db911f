package org.alphadelta.core.chain;

import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The height and hash of a final block. Each Delta block refers to an Alpha block, its anchor, in
 * this way. Delta's genesis refers to Alpha's genesis, at height 0.
 */
@Encoded(name = "anchor") // its name in the published schema
public record BlockId(@Field(1) long height, @Field(2) Hash hash) implements Canonical {

  public BlockId {
    if (height < 0) {
      throw new IllegalArgumentException("a height must not be negative, found " + height);
    }
  }

  public static BlockId of(Header header) {
    return new BlockId(header.height(), header.hash());
  }
}
