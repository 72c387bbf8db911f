package org.alphadelta.core.chain;

import java.util.Comparator;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * Identifies a chain pair, which is the Alpha and Delta chains of one network and generation, by
 * the two genesis hashes.
 */
public record GenesisPairId(
    @Field(1) NetworkId network,
    @Field(2) int generation,
    @Field(3) Hash alpha,
    @Field(4) Hash delta)
    implements Canonical {
  public static final Codec<GenesisPairId> CODEC = Codec.of(GenesisPairId.class);

  /**
   * Sorts ids in the order in which upgrades can create their chains: devnet, then testnet, then
   * mainnet, and within a network by ascending generation.
   */
  public static final Comparator<GenesisPairId> BY_SUCCESSION =
      Comparator.comparing(GenesisPairId::network, Comparator.reverseOrder())
          .thenComparing(GenesisPairId::generation);

  public ChainId chain(ChainKind kind) {
    return new ChainId(network, generation, kind, hash(kind));
  }

  public Hash hash(ChainKind kind) {
    return switch (kind) {
      case ALPHA -> alpha;
      case DELTA -> delta;
    };
  }

  /**
   * Returns whether these chains come after {@code other} in the order of upgrades: devnet, then
   * testnet, then mainnet, and within a network by ascending generation.
   */
  public boolean isLaterThan(GenesisPairId other) {
    return BY_SUCCESSION.compare(this, other) > 0;
  }

  /**
   * Returns the name of the directory for these Alpha and Delta chains, such as {@code
   * testnet-g0-3f9c21aa}: network, generation and the start of Alpha's genesis hash.
   */
  public String directory() {
    return network.label() + "-g" + generation + "-" + alpha.brief();
  }

  @Override
  public String toString() {
    return network + " g" + generation + " alpha " + alpha.brief() + " delta " + delta.brief();
  }
}
