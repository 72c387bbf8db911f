package org.alphadelta.core.chain;

import java.util.Comparator;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * Identifies a chain by its network, its generation (how often that network has received a new
 * genesis), its kind (Alpha or Delta) and its genesis hash. Every signature covers a chain id, so a
 * signature is valid on one chain only.
 */
public record ChainId(NetworkId network, int generation, ChainKind kind, Hash genesis)
    implements Canonical {
  public static final Codec<ChainId> CODEC =
      Codec.of(
          "chain id",
          Codec.SMALL_BYTES,
          Field.of(1, "network", NetworkId.TYPE, ChainId::network),
          Field.of(2, "generation", FieldType.UINT32, ChainId::generation),
          Field.of(3, "kind", ChainKind.TYPE, ChainId::kind),
          Field.of(4, "genesis", FieldType.HASH, ChainId::genesis),
          ChainId::new);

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
  public boolean hasPlaceOf(ChainId other) {
    return network == other.network && generation == other.generation && kind == other.kind;
  }

  /** Returns whether upgrades could lead from the generation of {@code other} to this one. */
  public boolean isLaterThan(ChainId other) {
    return BY_SUCCESSION.compare(this, other) > 0;
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }

  /** Returns a short form for display, such as "testnet g1 alpha 3f9c21aa". */
  @Override
  public String toString() {
    return network + " g" + generation + " " + kind + " " + genesis.brief();
  }
}
