package org.alphadelta.protocol.wire;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * What a dialer asks for in the handshake. A {@link Pair} names specific Alpha and Delta chains by
 * their genesis hashes. {@link Unknown} asks for help in finding a network's genesis.
 */
public sealed interface Wanted extends Canonical {
  /** Encodes a {@link Pair} with both genesis hashes, and {@link Unknown} with neither. */
  Codec<Wanted> CODEC =
      Codec.of(Fields.class, "wanted", Codec.SMALL_BYTES)
          .as(
              read -> of(read.network, read.generation, read.alpha, read.delta),
              wanted ->
                  new Fields(
                      wanted.network(),
                      wanted.generation(),
                      wanted.pairId().map(GenesisPairId::alpha),
                      wanted.pairId().map(GenesisPairId::delta)));

  /** The encoded form of both kinds. */
  record Fields(
      @Field(1) NetworkId network,
      @Field(2) int generation,
      @Field(3) Optional<Hash> alpha,
      @Field(4) Optional<Hash> delta) {}

  private static Wanted of(
      NetworkId network, int generation, Optional<Hash> alpha, Optional<Hash> delta) {
    checkArgument(
        alpha.isPresent() == delta.isPresent(), "found one genesis hash, expected both or none");
    return alpha.isEmpty()
        ? new Unknown(network, generation)
        : new Pair(
            new GenesisPairId(network, generation, alpha.orElseThrow(), delta.orElseThrow()));
  }

  @Override
  default Bytes canonical() {
    return CODEC.encode(this);
  }

  NetworkId network();

  int generation();

  /**
   * Returns the chain id that both sides include in their handshake signatures, so that the
   * signatures are valid for no other chain. For a {@link Pair}, it is the id of the Alpha chain.
   */
  ChainId chain();

  default Optional<GenesisPairId> pairId() {
    return switch (this) {
      case Pair known -> Optional.of(known.pair);
      case Unknown unknown -> Optional.empty();
    };
  }

  record Pair(GenesisPairId pair) implements Wanted {
    @Override
    public NetworkId network() {
      return pair.network();
    }

    @Override
    public int generation() {
      return pair.generation();
    }

    @Override
    public ChainId chain() {
      return pair.chain(ChainKind.ALPHA);
    }

    @Override
    public String toString() {
      return pair.toString();
    }
  }

  /**
   * The request of a dialer that does not know its genesis yet. It names only the network and the
   * generation (the number of times that the network has received a new genesis), as the operator
   * configured them.
   */
  record Unknown(NetworkId network, int generation) implements Wanted {
    /**
     * Stands in for the genesis hash while the genesis is unknown. It is all zeros, so it matches
     * no real genesis.
     */
    private static final Hash NO_GENESIS = new Hash(Bytes.of(new byte[Hash.LENGTH]));

    public Unknown {
      checkArgument(generation >= 0, "a generation must not be negative, found %s", generation);
    }

    @Override
    public ChainId chain() {
      return new ChainId(network, generation, ChainKind.ALPHA, NO_GENESIS);
    }

    @Override
    public String toString() {
      return network + " g" + generation + " unknown";
    }
  }
}
