package org.alphadelta.governance;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * The immutable terms of a network upgrade proposal, as submitted.
 *
 * @param alphaParams the content id of the file from which the new Alpha genesis is generated
 * @param deltaParams the content id of the file from which the new Delta genesis is generated
 * @param successor the committee that will run the new chains
 */
public record ProposalTerms(
    NetworkId sourceNetwork,
    NetworkId targetNetwork,
    int targetGeneration,
    long activationHeight,
    Hash alphaExpectedHash,
    Cid alphaParams,
    Hash deltaExpectedHash,
    Cid deltaParams,
    long deltaMinAlphaBlocks,
    int minGovernorValidators,
    int minPublicValidators,
    boolean readinessRequired,
    GenesisHeader alphaHeader,
    GenesisHeader deltaHeader,
    Committee successor,
    Optional<Rationale> rationale)
    implements Canonical {
  public static final Codec<ProposalTerms> CODEC =
      Codec.of(
          "proposal terms",
          Committee.MAX_BYTES,
          Field.of(1, "source_network", NetworkId.TYPE, ProposalTerms::sourceNetwork),
          Field.of(2, "target_network", NetworkId.TYPE, ProposalTerms::targetNetwork),
          Field.of(3, "target_generation", FieldType.UINT32, ProposalTerms::targetGeneration),
          Field.of(4, "activation_height", FieldType.UINT64, ProposalTerms::activationHeight),
          Field.of(5, "alpha_expected_hash", FieldType.HASH, ProposalTerms::alphaExpectedHash),
          Field.of(6, "alpha_params", FieldType.CID, ProposalTerms::alphaParams),
          Field.of(7, "delta_expected_hash", FieldType.HASH, ProposalTerms::deltaExpectedHash),
          Field.of(8, "delta_params", FieldType.CID, ProposalTerms::deltaParams),
          Field.of(
              9, "delta_min_alpha_blocks", FieldType.UINT64, ProposalTerms::deltaMinAlphaBlocks),
          Field.of(
              10,
              "min_governor_validators",
              FieldType.UINT32,
              ProposalTerms::minGovernorValidators),
          Field.of(
              11, "min_public_validators", FieldType.UINT32, ProposalTerms::minPublicValidators),
          Field.of(12, "readiness_required", FieldType.BOOL, ProposalTerms::readinessRequired),
          Field.of(13, "alpha_header", GenesisHeader.CODEC, ProposalTerms::alphaHeader),
          Field.of(14, "delta_header", GenesisHeader.CODEC, ProposalTerms::deltaHeader),
          Field.of(15, "successor", Committee.CODEC, ProposalTerms::successor),
          Field.optional(16, "rationale", Rationale.CODEC, ProposalTerms::rationale),
          ProposalTerms::new);

  public ProposalTerms {
    checkArgument(
        targetGeneration >= 0
            && activationHeight >= 0
            && deltaMinAlphaBlocks >= 0
            && minGovernorValidators >= 0
            && minPublicValidators >= 0,
        "the generation, heights and minimums of a proposal must not be negative; its activation"
            + " height is %s",
        activationHeight);
  }

  /** Creates terms without a title. */
  public ProposalTerms(
      NetworkId sourceNetwork,
      NetworkId targetNetwork,
      int targetGeneration,
      long activationHeight,
      Hash alphaExpectedHash,
      Cid alphaParams,
      Hash deltaExpectedHash,
      Cid deltaParams,
      long deltaMinAlphaBlocks,
      int minGovernorValidators,
      int minPublicValidators,
      boolean readinessRequired,
      GenesisHeader alphaHeader,
      GenesisHeader deltaHeader,
      Committee successor) {
    this(
        sourceNetwork,
        targetNetwork,
        targetGeneration,
        activationHeight,
        alphaExpectedHash,
        alphaParams,
        deltaExpectedHash,
        deltaParams,
        deltaMinAlphaBlocks,
        minGovernorValidators,
        minPublicValidators,
        readinessRequired,
        alphaHeader,
        deltaHeader,
        successor,
        Optional.empty());
  }

  /** Returns the content ids of Alpha's and Delta's parameter file. */
  public List<Cid> parameterFiles() {
    return List.of(alphaParams, deltaParams);
  }

  /**
   * Returns the proposal id: a hash of the id of the chain to be upgraded, all terms, the proposer,
   * and the sequence number of the submitting transaction.
   */
  public Hash id(ChainId source, PublicKey proposer, long sequence) {
    Bytes by = new CanonicalWriter().bytes(1, proposer.bytes()).uint(2, sequence).toBytes();
    return Sha256.tagged("adn/proposal", source.canonical(), canonical(), by);
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
