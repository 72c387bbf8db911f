package org.alphadelta.wire;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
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
          StateMessage.HeadersRequest,
          StateMessage.InheritanceRequest {}

  record AttestationsRequest(NetworkId network, int generation) implements Request {
    public static final Codec<AttestationsRequest> CODEC =
        Codec.of(
            "attestations request",
            Codec.SMALL_BYTES,
            Field.of(1, "network", NetworkId.TYPE, AttestationsRequest::network),
            Field.of(2, "generation", FieldType.UINT32, AttestationsRequest::generation),
            AttestationsRequest::new);

    public AttestationsRequest {
      Bounds.require(generation >= 0, "a generation", generation);
    }
  }

  /**
   * Carries attestations, which are validators' signatures over the genesis hashes. The sender
   * includes its own attestation and those that it has collected from others.
   */
  record Attestations(List<SignedAttestation> attestations) implements GenesisMessage {
    public static final Codec<Attestations> CODEC =
        Codec.of(
            "attestations",
            Limits.ATTESTATIONS_BYTES,
            Field.list(
                1,
                "attestations",
                Limits.MAX_ATTESTATIONS,
                SignedAttestation.CODEC,
                Attestations::attestations),
            Attestations::new);

    public Attestations {
      attestations = Bounds.limited(attestations, Limits.MAX_ATTESTATIONS);
    }

    /**
     * Splits a list of attestations (signatures over the genesis hashes) into messages that each
     * fit in one frame.
     */
    public static List<Attestations> batches(List<SignedAttestation> attestations) {
      return Batches.split(
              attestations, Limits.MAX_ATTESTATIONS, Limits.ATTESTATIONS_BYTES - Limits.SMALL_BYTES)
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
  record GenesisChunkRequest(GenesisPairId pair, ChainKind chain, int index) implements Request {
    public static final Codec<GenesisChunkRequest> CODEC =
        Codec.of(
            "genesis chunk request",
            Codec.SMALL_BYTES,
            Field.of(1, "pair", GenesisPairId.CODEC, GenesisChunkRequest::pair),
            Field.of(2, "chain", ChainKind.TYPE, GenesisChunkRequest::chain),
            Field.of(3, "index", FieldType.UINT32, GenesisChunkRequest::index),
            GenesisChunkRequest::new);

    public GenesisChunkRequest {
      Bounds.require(index >= 0 && index < Limits.MAX_CHUNKS, "a chunk index", index);
    }
  }

  /**
   * Carries one chunk of an Alpha or Delta genesis. {@code alpha} is the Alpha genesis hash, which
   * identifies both chains. Empty {@code content} means that the sender does not have the chunk.
   */
  record GenesisChunk(Hash alpha, ChainKind chain, int index, Bytes content)
      implements GenesisMessage {
    public static final Codec<GenesisChunk> CODEC =
        Codec.of(
            "genesis chunk",
            Limits.GENESIS_CHUNK_BYTES,
            Field.of(1, "alpha", FieldType.HASH, GenesisChunk::alpha),
            Field.of(2, "chain", ChainKind.TYPE, GenesisChunk::chain),
            Field.of(3, "index", FieldType.UINT32, GenesisChunk::index),
            Field.of(4, "content", FieldType.BYTES, GenesisChunk::content),
            GenesisChunk::new);

    public GenesisChunk {
      Bounds.require(index >= 0 && index < Limits.MAX_CHUNKS, "a chunk index", index);
      Bounds.require(content.length() <= Manifest.CHUNK_BYTES, "a chunk's size", content.length());
    }
  }

  record ParametersRequest(Cid cid) implements Request {
    public static final Codec<ParametersRequest> CODEC =
        Codec.of(
            "parameters request",
            Codec.SMALL_BYTES,
            Field.of(1, "cid", FieldType.CID, ParametersRequest::cid),
            ParametersRequest::new);
  }

  /**
   * Carries a parameter file, from which a genesis is generated. Empty {@code content} means that
   * the sender does not have the file. Before decoding the file, the receiver checks that it hashes
   * to {@code cid}.
   */
  record ParametersResponse(Cid cid, Bytes content) implements GenesisMessage {
    public static final Codec<ParametersResponse> CODEC =
        Codec.of(
            "parameters response",
            Limits.PARAMETERS_BYTES + Codec.SMALL_BYTES,
            Field.of(1, "cid", FieldType.CID, ParametersResponse::cid),
            Field.of(2, "content", FieldType.BYTES, ParametersResponse::content),
            ParametersResponse::new);

    public ParametersResponse {
      Bounds.require(
          content.length() <= Limits.PARAMETERS_BYTES, "a parameter file's size", content.length());
    }
  }

  /**
   * Requests the certificates of all upgrades of a network, starting from the given generation (the
   * number of times that the network has received a new genesis). The request contains no genesis
   * hash, because a joining node does not know any yet.
   */
  record CertificatesRequest(NetworkId network, int generation, boolean asTarget)
      implements Request {
    public static final Codec<CertificatesRequest> CODEC =
        Codec.of(
            "certificates request",
            Codec.SMALL_BYTES,
            Field.of(1, "network", NetworkId.TYPE, CertificatesRequest::network),
            Field.of(2, "generation", FieldType.UINT32, CertificatesRequest::generation),
            Field.of(3, "as_target", FieldType.BOOL, CertificatesRequest::asTarget),
            CertificatesRequest::new);

    public CertificatesRequest {
      Bounds.require(generation >= 0, "a generation", generation);
    }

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
  record Certificates(List<UpgradeCertificate> certificates) implements GenesisMessage {
    public static final Codec<Certificates> CODEC =
        Codec.of(
            "certificates",
            Limits.UPGRADE_CERTIFICATES_BYTES,
            Field.list(
                1,
                "certificates",
                Limits.MAX_CERTIFICATES,
                UpgradeCertificate.CODEC,
                Certificates::certificates),
            Certificates::new);

    public Certificates {
      certificates = Bounds.limited(certificates, Limits.MAX_CERTIFICATES);
    }

    /** Returns a message with as many of the leading certificates as fit in one frame. */
    public static Certificates fitting(List<UpgradeCertificate> certificates) {
      return new Certificates(
          Batches.first(
              certificates,
              Limits.MAX_CERTIFICATES,
              Limits.UPGRADE_CERTIFICATES_BYTES - Limits.SMALL_BYTES));
    }
  }

  record Endpoints(List<SignedEndpoint> endpoints) implements GenesisMessage {
    public static final Codec<Endpoints> CODEC =
        Codec.of(
            "endpoints",
            Limits.ENDPOINTS_BYTES,
            Field.list(
                1, "endpoints", Limits.MAX_ENDPOINTS, SignedEndpoint.CODEC, Endpoints::endpoints),
            Endpoints::new);

    public Endpoints {
      endpoints = Bounds.limited(endpoints, Limits.MAX_ENDPOINTS);
    }

    /** Returns a message with as many of the leading endpoints as fit in one frame. */
    public static Endpoints fitting(List<SignedEndpoint> endpoints) {
      return new Endpoints(
          Batches.first(
              endpoints, Limits.MAX_ENDPOINTS, Limits.ENDPOINTS_BYTES - Limits.SMALL_BYTES));
    }

    @Override
    public int items() {
      return endpoints.size();
    }
  }
}
