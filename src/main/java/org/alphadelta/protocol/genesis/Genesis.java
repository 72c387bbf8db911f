package org.alphadelta.protocol.genesis;

import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/** A genesis block: its header and the parameters it was generated from. */
@Encoded(maxBytes = Genesis.MAX_BYTES)
public record Genesis(@Field(1) GenesisHeader header, @Field(2) GenesisParameters parameters)
    implements Canonical {
  public static final int MAX_BYTES = GenesisParameters.MAX_FILE_BYTES + 2 * Codec.SMALL_BYTES;

  public static final Codec<Genesis> CODEC = Codec.of(Genesis.class);

  public Hash hash() {
    return header.hash();
  }

  /** Returns whether the parameters are those whose hash is in the header. */
  public boolean parametersMatchHeader() {
    return parameters.cid().digest().equals(header.parameters());
  }

  /** Returns whether no other chain has led to this one, by an upgrade or a relaunch. */
  public boolean isFounding() {
    return header().predecessor().isEmpty()
        && parameters().stored().flatMap(AccountsRoot::restart).isEmpty();
  }
}
