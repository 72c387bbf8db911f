package org.alphadelta.protocol.governance;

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
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The immutable terms of a network upgrade proposal, as submitted.
 *
 * @param alphaParams the content id of the file from which the new Alpha genesis is generated
 * @param deltaParams the content id of the file from which the new Delta genesis is generated
 * @param successor the committee that will run the new chains
 */
@Encoded(maxBytes = Committee.MAX_BYTES)
public record ProposalTerms(
    @Field(1) NetworkId sourceNetwork,
    @Field(2) NetworkId targetNetwork,
    @Field(3) int targetGeneration,
    @Field(4) long activationHeight,
    @Field(5) Hash alphaExpectedHash,
    @Field(6) Cid alphaParams,
    @Field(7) Hash deltaExpectedHash,
    @Field(8) Cid deltaParams,
    @Field(9) long deltaMinAlphaBlocks,
    @Field(10) int minGovernorValidators,
    @Field(11) int minPublicValidators,
    @Field(12) boolean readinessRequired,
    @Field(13) GenesisHeader alphaHeader,
    @Field(14) GenesisHeader deltaHeader,
    @Field(15) Committee successor,
    @Field(16) Optional<Rationale> rationale)
    implements Canonical {
  public static final Codec<ProposalTerms> CODEC = Codec.of(ProposalTerms.class);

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
    checkArgument(
        successor.parameters().isEmpty(), "the committee of a genesis must not carry parameters");
  }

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
}
