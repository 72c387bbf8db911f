package org.alphadelta.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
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
   * Returns whether chains come before the pinned generation in the order of upgrades. The operator
   * has then withdrawn all trust from their keys: nothing that they sign may stop this node or
   * change its course.
   */
  public boolean retires(GenesisPairId pair) {
    return new GenesisPairId(network, generation, pair.alpha(), pair.delta()).isLaterThan(pair);
  }

  /**
   * Returns how many of the trusted governors (67 %) must attest the same genesis before a node
   * accepts it.
   */
  public long needed() {
    return Quorum.governanceNeeded(governors.size());
  }
}
