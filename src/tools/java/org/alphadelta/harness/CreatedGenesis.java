package org.alphadelta.harness;

import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;

/** The hashes of newly created Alpha and Delta genesis blocks. */
public record CreatedGenesis(Generation generation, String alpha, String delta) {

  public GenesisPairId id() {
    return new GenesisPairId(
        generation.network(), generation.number(), Hash.ofHex(alpha), Hash.ofHex(delta));
  }
}
