package org.alphadelta.core.chain;

import java.util.Comparator;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * Identifies a chain by its network, its generation (how often that network has received a new
 * genesis), its kind (Alpha or Delta) and its genesis hash. Every signature covers a chain id, so a
 * signature is valid on one chain only.
 */
public record ChainId(
    @Field(1) NetworkId network,
    @Field(2) int generation,
    @Field(3) ChainKind kind,
    @Field(4) Hash genesis)
    implements Canonical {
  public static final Codec<ChainId> CODEC = Codec.of(ChainId.class);

  /** Sorts chains like {@link GenesisPairId#BY_SUCCESSION}. */
  public static final Comparator<ChainId> BY_SUCCESSION =
      Comparator.comparing(ChainId::network, Comparator.reverseOrder())
          .thenComparingInt(ChainId::generation);

  public ChainId {
    if (generation < 0) {
      throw new IllegalArgumentException("a generation must not be negative, found " + generation);
    }
  }

  /** Returns whether two ids differ at most in their genesis. */
  public boolean equalsIgnoringGenesis(ChainId other) {
    return network == other.network && generation == other.generation && kind == other.kind;
  }

  /** Returns whether upgrades could lead from the generation of {@code other} to this one. */
  public boolean isLaterThan(ChainId other) {
    return BY_SUCCESSION.compare(this, other) > 0;
  }

  // Written out, because the generated methods are slow with the launcher's limits on inlining.
  @Override
  public boolean equals(Object other) {
    return other instanceof ChainId that
        && equalsIgnoringGenesis(that)
        && genesis.equals(that.genesis);
  }

  @Override
  public int hashCode() {
    return 31 * genesis.hashCode() + generation;
  }

  /** Returns a short form for display, such as "testnet g1 alpha 3f9c21aa". */
  @Override
  public String toString() {
    return network + " g" + generation + " " + kind + " " + genesis.brief();
  }
}
