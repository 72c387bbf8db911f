package org.alphadelta.wire;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.genesis.Manifest;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;

/**
 * Messages about a genesis, its parameter files and its upgrades. A node that does not know its
 * genesis yet can exchange only these. The receiver verifies every response against a signature, a
 * hash or a content id.
 */
public sealed interface GenesisMessage extends PeerMessage
    permits GenesisMessage.Request,
        GenesisMessage.Attestations,
        GenesisMessage.GenesisChunk,
        GenesisMessage.ParametersResponse,
        GenesisMessage.Certificates,
        GenesisMessage.Endpoints,
        StateMessage {
  /** A request for data. All other genesis messages are responses or gossip. */
  sealed interface Request extends GenesisMessage
      permits AttestationsRequest,
          GenesisChunkRequest,
          ParametersRequest,
          CertificatesRequest,
          StateMessage.OutlineRequest,
          StateMessage.ChunkRequest,
          StateMessage.SnapshotRequest,
          StateMessage.ChangesRequest,
          StateMessage.AncestorRequest,
          StateMessage.InheritanceRequest {}

  record AttestationsRequest(@Field(1) NetworkId network, @Field(2) int generation)
      implements Request {}

  /**
   * Carries attestations. The sender includes its own attestation and those that it has collected
   * from others.
   */
  @Encoded(maxBytes = Limits.UNASKED_BYTES)
  record Attestations(
      @Field(value = 1, max = Limits.MAX_ATTESTATIONS) List<SignedAttestation> attestations)
      implements GenesisMessage {

    public Attestations {
      attestations = Bounds.limited(attestations, Limits.MAX_ATTESTATIONS);
    }

    /** Splits a list of attestations into messages that each fit in one frame. */
    public static List<Attestations> batches(List<SignedAttestation> attestations) {
      return Batches.split(
              attestations, Limits.MAX_ATTESTATIONS, Limits.UNASKED_BYTES - Codec.SMALL_BYTES)
          .stream()
          .map(Attestations::new)
          .toList();
    }

    @Override
    public int items() {
      return attestations.size();
    }
  }

  /** Requests chunk {@code index} (from 0) of one genesis; see {@link Manifest}. */
  record GenesisChunkRequest(
      @Field(1) GenesisPairId pair, @Field(2) ChainKind chain, @Field(3) int index)
      implements Request {

    public GenesisChunkRequest {
      Bounds.require(index >= 0 && index < Manifest.MAX_CHUNKS, "a chunk index", index);
    }
  }

  /**
   * Carries one chunk of an Alpha or Delta genesis. {@code alpha} is the Alpha genesis hash, which
   * identifies both chains. Empty {@code content} means that the sender does not have the chunk.
   */
  record GenesisChunk(
      @Field(1) Hash alpha,
      @Field(2) ChainKind chain,
      @Field(3) int index,
      @Field(value = 4, max = Manifest.CHUNK_BYTES) Bytes content)
      implements GenesisMessage {

    public GenesisChunk {
      Bounds.require(index >= 0 && index < Manifest.MAX_CHUNKS, "a chunk index", index);
    }
  }

  record ParametersRequest(@Field(1) Cid cid) implements Request {}

  /**
   * Carries a parameter file, from which a genesis is generated. Empty {@code content} means that
   * the sender does not have the file. Before decoding the file, the receiver checks that it hashes
   * to {@code cid}.
   */
  record ParametersResponse(
      @Field(1) Cid cid, @Field(value = 2, max = GenesisParameters.MAX_FILE_BYTES) Bytes content)
      implements GenesisMessage {}

  /**
   * Requests the certificates of all upgrades of a network, starting from the given generation (the
   * number of times that the network has received a new genesis). The request contains no genesis
   * hash, because a joining node does not know any yet.
   */
  record CertificatesRequest(
      @Field(1) NetworkId network, @Field(2) int generation, @Field(3) boolean asTarget)
      implements Request {

    public CertificatesRequest(NetworkId network, int generation) {
      this(network, generation, false);
    }

    /**
     * Returns whether an upgrade starts from this generation or, with {@code asTarget}, creates it.
     */
    public boolean matches(UpgradeCertificate upgrade) {
      return asTarget
          ? upgrade.terms().targetNetwork() == network
              && upgrade.terms().targetGeneration() == generation
          : upgrade.source().network() == network && upgrade.source().generation() == generation;
    }
  }

  /** Carries upgrade certificates, in response to a {@link CertificatesRequest}. */
  @Encoded(maxBytes = UpgradeCertificate.MAX_BYTES + 2 * Codec.SMALL_BYTES)
  record Certificates(
      @Field(value = 1, max = Limits.MAX_CERTIFICATES) List<UpgradeCertificate> certificates)
      implements GenesisMessage {

    public Certificates {
      certificates = Bounds.limited(certificates, Limits.MAX_CERTIFICATES);
    }

    /** Returns a message with as many of the leading certificates as fit in one frame. */
    public static Certificates fitting(List<UpgradeCertificate> certificates) {
      return new Certificates(
          Batches.first(
              certificates,
              Limits.MAX_CERTIFICATES,
              UpgradeCertificate.MAX_BYTES + Codec.SMALL_BYTES));
    }
  }

  @Encoded(maxBytes = Limits.UNASKED_BYTES)
  record Endpoints(@Field(value = 1, max = Limits.MAX_ENDPOINTS) List<SignedEndpoint> endpoints)
      implements GenesisMessage {

    public Endpoints {
      endpoints = Bounds.limited(endpoints, Limits.MAX_ENDPOINTS);
    }

    /** Distributes all endpoints over as many frames as needed. */
    public static List<Endpoints> batches(List<SignedEndpoint> endpoints) {
      return Batches.split(
              endpoints, Limits.MAX_ENDPOINTS, Limits.UNASKED_BYTES - Codec.SMALL_BYTES)
          .stream()
          .map(Endpoints::new)
          .toList();
    }

    /** Returns a message with as many of the leading endpoints as fit in one frame. */
    public static Endpoints fitting(List<SignedEndpoint> endpoints) {
      return new Endpoints(
          Batches.first(endpoints, Limits.MAX_ENDPOINTS, Limits.UNASKED_BYTES - Codec.SMALL_BYTES));
    }

    @Override
    public int items() {
      return endpoints.size();
    }
  }
}
