package org.alphadelta.protocol.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.proof.History;

/**
 * The content of a pin file: the governors that the operator trusts for one network and generation.
 * A joining node accepts a genesis only if 67 % of them attest it.
 *
 * @param genesis the only genesis of that generation to accept; empty if the governors decide
 * @param blocks a trusted block for each chain of that generation; empty if none is pinned
 */
public record Pins(
    NetworkId network,
    int generation,
    SortedSet<PublicKey> governors,
    Optional<GenesisPairId> genesis,
    Map<ChainKind, BlockPin> blocks) {
  /** Pins governors only. */
  public Pins(NetworkId network, int generation, SortedSet<PublicKey> governors) {
    this(network, generation, governors, Optional.empty(), Map.of());
  }

  public Pins {
    checkArgument(!governors.isEmpty(), "a pin file must name at least one governor");
    governors = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(governors));
    blocks = Map.copyOf(blocks);
    checkArgument(
        genesis.stream().allMatch(id -> id.network() == network && id.generation() == generation),
        "the pinned genesis must be of the pinned network and generation");
  }

  /** Pins a genesis and its governors. */
  public static Pins of(GenesisPair pair) {
    return of(pair.id(), pair.committee());
  }

  /** Pins a genesis and the governors among its founders. */
  public static Pins of(GenesisPairId pair, Committee founders) {
    return new Pins(
        pair.network(),
        pair.generation(),
        founders.keys(Role.GOVERNOR),
        Optional.of(pair),
        Map.of());
  }

  /** Returns these pins with this genesis of their generation, unless they name one already. */
  public Pins withGenesisIfAbsent(GenesisPairId pair) {
    return new Pins(network, generation, governors, Optional.of(genesis.orElse(pair)), blocks);
  }

  /** Returns these pins with other pinned blocks. */
  public Pins withBlocks(Map<ChainKind, BlockPin> pinned) {
    return new Pins(network, generation, governors, genesis, pinned);
  }

  /**
   * Returns false only for a chain of the pinned generation with another than the pinned genesis.
   */
  public boolean isCompatibleWithPinnedGenesis(ChainId chain) {
    return chain.network() != network
        || chain.generation() != generation
        || genesis.stream().allMatch(pinned -> pinned.chain(chain.kind()).equals(chain));
  }

  /**
   * Returns whether both chains of a pair are admitted; see {@link
   * #isCompatibleWithPinnedGenesis(ChainId)}.
   */
  public boolean isCompatibleWithPinnedGenesis(GenesisPairId pair) {
    return isCompatibleWithPinnedGenesis(pair.chain(ChainKind.ALPHA))
        && isCompatibleWithPinnedGenesis(pair.chain(ChainKind.DELTA));
  }

  /** Returns the block that a chain must contain. Chains of other generations have none. */
  public Optional<BlockPin> pinnedBlock(ChainId chain) {
    return Optional.ofNullable(blocks.get(chain.kind()))
        .filter(pin -> chain.network() == network && chain.generation() == generation);
  }

  /**
   * Returns whether a genesis has the network and generation for which the operator trusts these
   * governors.
   */
  public boolean matchesGeneration(GenesisPairId pair) {
    return pair.network() == network && pair.generation() == generation;
  }

  /**
   * Returns whether a chain comes before the pinned generation in the order of upgrades. The
   * operator has then withdrawn all trust from its keys: nothing that they sign may stop this node
   * or change its course.
   */
  public boolean isBeforePinnedGeneration(ChainId chain) {
    return chain.network() == network
        ? chain.generation() < generation
        : chain.network().number() > network.number();
  }

  /**
   * Returns whether both chains of a pair are retired; see {@link
   * #isBeforePinnedGeneration(ChainId)}.
   */
  public boolean isBeforePinnedGeneration(GenesisPairId pair) {
    return isBeforePinnedGeneration(pair.chain(ChainKind.ALPHA));
  }

  /**
   * Returns how many of the trusted governors (67 %) must attest the same genesis before a node
   * accepts it.
   */
  public long attestationsNeeded() {
    return Quorum.governanceThreshold(governors.size());
  }

  /** Returns whether a chain has the pinned network and generation. */
  public boolean matchesGeneration(ChainId chain) {
    return chain.network() == network && chain.generation() == generation;
  }

  /** Checks that a history begins with the pinned genesis and leads to the pinned block. */
  Optional<Rejection> check(History history) {
    return isCompatibleWithPinnedGenesis(history.chain())
        ? pinnedBlock(history.chain()).flatMap(pin -> pin.check(history))
        : Optional.of(
            Rejection.of(
                BlockPin.CONTRADICTED,
                "The pin file names another genesis than that of " + history.chain() + "."));
  }
}
