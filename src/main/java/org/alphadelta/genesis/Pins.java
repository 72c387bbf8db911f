package org.alphadelta.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.ledger.BlockPin;

/**
 * The content of a pin file: the governors that the operator trusts for one network and generation.
 * A joining node accepts a genesis only if 67 % of them attest it.
 *
 * @param blocks a trusted block for each chain of that generation; empty if none is pinned
 */
public record Pins(
    NetworkId network,
    int generation,
    SortedSet<PublicKey> governors,
    Map<ChainKind, BlockPin> blocks) {
  /** Pins governors, and no blocks. */
  public Pins(NetworkId network, int generation, SortedSet<PublicKey> governors) {
    this(network, generation, governors, Map.of());
  }

  public Pins {
    checkArgument(!governors.isEmpty(), "a pin file must name at least one governor");
    governors = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(governors));
    blocks = Map.copyOf(blocks);
  }

  /** Returns the block that a chain must contain. Chains of other generations have none. */
  public Optional<BlockPin> block(ChainId chain) {
    return Optional.ofNullable(blocks.get(chain.kind()))
        .filter(pin -> chain.network() == network && chain.generation() == generation);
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
