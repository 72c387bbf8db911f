package org.alphadelta.harness;

import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;

/**
 * The hashes of newly created Alpha and Delta genesis blocks, and the hashes of the two parameter
 * files from which they were generated.
 */
public record CreatedGenesis(
    Generation generation, String alpha, String delta, String alphaParams, String deltaParams) {
  public List<String> params() {
    return List.of(alphaParams, deltaParams);
  }

  public GenesisPairId id() {
    return new GenesisPairId(
        generation.network(), generation.number(), Hash.ofHex(alpha), Hash.ofHex(delta));
  }
}
