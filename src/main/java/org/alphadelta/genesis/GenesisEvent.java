package org.alphadelta.genesis;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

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
  record GenesisImported(GenesisPairId pair) implements GenesisEvent {
    public static final Codec<GenesisImported> CODEC =
        Codec.of(
            "genesis imported",
            Codec.SMALL_BYTES,
            Field.of(1, "pair", GenesisPairId.CODEC, GenesisImported::pair),
            GenesisImported::new);
  }

  /**
   * This node accepted an Alpha and Delta genesis because enough trusted governors attested it.
   * {@code pinned} is the total number of trusted governors, and {@code attestations} are those
   * that were counted.
   */
  record GenesisAccepted(GenesisPairId pair, int pinned, List<SignedAttestation> attestations)
      implements GenesisEvent {
    /** The size limit in bytes, enough for an attestation from every committee member. */
    public static final int MAX_BYTES = 8 * 1024 * 1024;

    public static final Codec<GenesisAccepted> CODEC =
        Codec.of(
            "genesis accepted",
            MAX_BYTES,
            Field.of(1, "pair", GenesisPairId.CODEC, GenesisAccepted::pair),
            Field.of(2, "pinned", FieldType.UINT32, GenesisAccepted::pinned),
            Field.list(
                3,
                "attestations",
                Committee.MAX_MEMBERS,
                SignedAttestation.CODEC,
                GenesisAccepted::attestations),
            GenesisAccepted::new);

    public GenesisAccepted {
      attestations = List.copyOf(attestations);
    }
  }

  /**
   * This node, as a governor, signed an attestation that vouches for this Alpha and Delta genesis.
   */
  record GenesisAttested(GenesisPairId pair, SignedAttestation attestation)
      implements GenesisEvent {
    public static final Codec<GenesisAttested> CODEC =
        Codec.of(
            "genesis attested",
            Attestation.MAX_BYTES,
            Field.of(1, "pair", GenesisPairId.CODEC, GenesisAttested::pair),
            Field.of(2, "attestation", SignedAttestation.CODEC, GenesisAttested::attestation),
            GenesisAttested::new);
  }

  /**
   * A governor signed two conflicting genesis attestations for one network and generation. Each
   * still counts for the genesis that it names.
   */
  record AttestedTwice(DoubleAttestation evidence) implements GenesisEvent {
    public static final Codec<AttestedTwice> CODEC =
        Codec.of(
            "attested twice",
            DoubleAttestation.MAX_BYTES,
            Field.of(1, "evidence", DoubleAttestation.CODEC, AttestedTwice::evidence),
            AttestedTwice::new);

    @Override
    public GenesisPairId pair() {
      return evidence.first().attestation().pair();
    }
  }

  /**
   * This node's stored copy of the Alpha and Delta genesis failed verification at start-up and was
   * moved to the quarantine directory. The node fetches the genesis again.
   */
  record CacheQuarantined(GenesisPairId pair, String reason) implements GenesisEvent {
    public static final Codec<CacheQuarantined> CODEC =
        Codec.of(
            "cache quarantined",
            Codec.SMALL_BYTES,
            Field.of(1, "pair", GenesisPairId.CODEC, CacheQuarantined::pair),
            Field.of(2, "reason", FieldType.TEXT, CacheQuarantined::reason),
            CacheQuarantined::new);
  }

  @Override
  default Bytes canonical() {
    return switch (this) {
      case GenesisImported e -> GenesisImported.CODEC.encode(e);
      case GenesisAccepted e -> GenesisAccepted.CODEC.encode(e);
      case GenesisAttested e -> GenesisAttested.CODEC.encode(e);
      case AttestedTwice e -> AttestedTwice.CODEC.encode(e);
      case CacheQuarantined e -> CacheQuarantined.CODEC.encode(e);
    };
  }
}
