package org.alphadelta.core.chain;

import java.util.Comparator;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * Identifies the Alpha and Delta genesis of one network and generation by the hashes of their
 * headers.
 */
public record GenesisPairId(NetworkId network, int generation, Hash alpha, Hash delta)
    implements Canonical {
  public static final Codec<GenesisPairId> CODEC =
      Codec.of(
          "genesis pair id",
          Codec.SMALL_BYTES,
          Field.of(1, "network", NetworkId.TYPE, GenesisPairId::network),
          Field.of(2, "generation", FieldType.UINT32, GenesisPairId::generation),
          Field.of(3, "alpha", FieldType.HASH, GenesisPairId::alpha),
          Field.of(4, "delta", FieldType.HASH, GenesisPairId::delta),
          GenesisPairId::new);

  /**
   * Orders chain pairs as upgrades can follow each other: devnet, testnet, mainnet, and by
   * generation within a network.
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

  /** Returns whether this chain pair comes after {@code other} in upgrade order. */
  public boolean isLaterThan(GenesisPairId other) {
    return BY_SUCCESSION.compare(this, other) > 0;
  }

  /** Returns the name of the directory for this chain pair, such as {@code testnet-g0-3f9c21aa}. */
  public String directory() {
    return network.label() + "-g" + generation + "-" + alpha.brief();
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }

  @Override
  public String toString() {
    return network + " g" + generation + " alpha " + alpha.brief() + " delta " + delta.brief();
  }
}
