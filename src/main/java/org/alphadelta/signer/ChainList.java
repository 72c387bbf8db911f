package org.alphadelta.signer;

import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/** The chains for which a signer has a signing state. It signs blocks on no others. */
public record ChainList(List<ChainId> chains) {
  public ChainList {
    chains = List.copyOf(chains);
  }

  public boolean has(GenesisPairId pair) {
    return Stream.of(ChainKind.values()).map(pair::chain).allMatch(chains::contains);
  }

  public boolean has(NetworkId network) {
    return chains.stream().anyMatch(chain -> chain.network() == network);
  }

  /**
   * Returns whether the signer has got to this pair or beyond, and so needs no certificate for it.
   */
  public boolean hasPairOrLater(GenesisPairId pair) {
    return has(pair) || chains.stream().anyMatch(chain -> compareSuccession(chain, pair) > 0);
  }

  /** Returns whether a listed chain comes before this pair in the order of upgrades. */
  public boolean hasChainOlderThan(GenesisPairId pair) {
    return chains.stream().anyMatch(chain -> compareSuccession(chain, pair) < 0);
  }

  private static int compareSuccession(ChainId chain, GenesisPairId pair) {
    return GenesisPairId.BY_SUCCESSION.compare(
        new GenesisPairId(chain.network(), chain.generation(), pair.alpha(), pair.delta()), pair);
  }
}
