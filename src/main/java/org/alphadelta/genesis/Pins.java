package org.alphadelta.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/**
 * The content of a pin file: the governors that the operator trusts for one network and generation.
 * A joining node accepts a genesis only if 67 % of them attest it.
 */
public record Pins(NetworkId network, int generation, SortedSet<PublicKey> governors) {
  public Pins {
    checkArgument(!governors.isEmpty(), "a pin file must name at least one governor");
    governors = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(governors));
  }

  /**
   * Returns whether a genesis has the network and generation for which the operator trusts these
   * governors.
   */
  public boolean areOf(GenesisPairId pair) {
    return pair.network() == network && pair.generation() == generation;
  }

  /**
   * Returns whether a chain comes before the pinned generation in the order of upgrades. The
   * operator has then withdrawn all trust from its keys: nothing that they sign may stop this node
   * or change its course.
   */
  public boolean retires(ChainId chain) {
    return chain.network() == network
        ? chain.generation() < generation
        : chain.network().number() > network.number();
  }

  /** Returns whether both chains of a pair are retired; see {@link #retires(ChainId)}. */
  public boolean retires(GenesisPairId pair) {
    return retires(pair.chain(ChainKind.ALPHA));
  }

  /**
   * Returns how many of the trusted governors (67 %) must attest the same genesis before a node
   * accepts it.
   */
  public long needed() {
    return Quorum.governanceNeeded(governors.size());
  }
}
