package org.alphadelta.protocol.genesis;

import java.util.List;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The events of the {@code genesis} stream of the journal. They record each genesis that this node
 * accepts or attests, and governors that sign conflicting attestations.
 */
public sealed interface GenesisEvent extends Canonical {
  GenesisPairId pair();

  /**
   * The operator imported this Alpha and Delta genesis, and it has the network, generation and
   * governors that the operator trusts.
   */
  record GenesisImported(@Field(1) GenesisPairId pair) implements GenesisEvent {}

  /**
   * This node accepted an Alpha and Delta genesis because enough trusted governors attested it.
   * {@code pinned} is the total number of trusted governors, and {@code attestations} are those
   * that were counted.
   */
  @Encoded(maxBytes = Committee.MAX_MEMBERS * Codec.SMALL_BYTES)
  record GenesisAccepted(
      @Field(1) GenesisPairId pair,
      @Field(2) int pinned,
      @Field(value = 3, max = Committee.MAX_MEMBERS) List<SignedAttestation> attestations)
      implements GenesisEvent {

    public GenesisAccepted {
      attestations = List.copyOf(attestations);
    }
  }

  /**
   * This node, as a governor, signed an attestation that vouches for this Alpha and Delta genesis.
   */
  record GenesisAttested(@Field(1) GenesisPairId pair, @Field(2) SignedAttestation attestation)
      implements GenesisEvent {}

  /**
   * A governor signed two conflicting genesis attestations for one network and generation. Each
   * still counts for the genesis that it names.
   */
  record AttestedTwice(@Field(1) DoubleAttestation evidence) implements GenesisEvent {

    @Override
    public GenesisPairId pair() {
      return evidence.first().attestation().pair();
    }
  }

  /**
   * This node's stored copy of the Alpha and Delta genesis failed verification at start-up and was
   * moved to the quarantine directory. The node fetches the genesis again.
   */
  @Encoded(maxBytes = 8 * Codec.SMALL_BYTES)
  record CacheQuarantined(@Field(1) GenesisPairId pair, @Field(2) String reason)
      implements GenesisEvent {}
}
