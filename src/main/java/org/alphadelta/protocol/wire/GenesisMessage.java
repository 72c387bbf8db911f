package org.alphadelta.protocol.wire;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * Messages about a genesis, its parameter files and its upgrades. A node that does not know its
 * genesis yet can exchange only these. The receiver verifies every response against a signature, a
 * hash or a content id.
 */
public sealed interface GenesisMessage extends PeerMessage
    permits GenesisMessage.Request,
        GenesisMessage.Attestations,
        GenesisMessage.ParametersResponse,
        GenesisMessage.Certificates,
        GenesisMessage.Endpoints,
        StateMessage {
  /** A request for data. All other genesis messages are responses or gossip. */
  sealed interface Request extends GenesisMessage
      permits AttestationsRequest,
          ParametersRequest,
          CertificatesRequest,
          StateMessage.OutlineRequest,
          StateMessage.ChunkRequest,
          StateMessage.SnapshotRequest,
          StateMessage.ChangesRequest,
          StateMessage.AncestorRequest,
          StateMessage.InheritanceRequest {}

  /** Requests the attestations and the two genesis headers of a generation. */
  record AttestationsRequest(@Field(1) NetworkId network, @Field(2) int generation)
      implements Request {
    public boolean matches(GenesisPairId pair) {
      return pair.network() == network && pair.generation() == generation;
    }
  }

  /**
   * Carries attestations, as gossip or as a response.
   *
   * @param headers in a response, the headers of the sender's Alpha and Delta genesis. They name
   *     the parameter files, which are all that a joiner still lacks.
   */
  @Encoded(maxBytes = Limits.UNASKED_BYTES)
  record Attestations(
      @Field(value = 1, max = MAX) List<SignedAttestation> attestations,
      @Field(value = 2, max = 2) List<GenesisHeader> headers)
      implements GenesisMessage {
    /** The attestations of the largest committee fit, and evidence against a quarter of it. */
    public static final int MAX = Committee.MAX_MEMBERS * 3 / 2;

    public Attestations {
      attestations = Bounds.requireAtMost(attestations, MAX);
      headers = Bounds.requireAtMost(headers, 2);
    }

    public Attestations(List<SignedAttestation> attestations) {
      this(attestations, List.of());
    }

    @Override
    public int countItems() {
      return attestations.size();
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
      certificates = Bounds.requireAtMost(certificates, Limits.MAX_CERTIFICATES);
    }

    /** Returns a message with as many of the leading certificates as fit in one frame. */
    public static Certificates truncatedToFrame(List<UpgradeCertificate> certificates) {
      return new Certificates(
          Batches.fittingPrefix(
              certificates,
              Limits.MAX_CERTIFICATES,
              UpgradeCertificate.MAX_BYTES + Codec.SMALL_BYTES));
    }
  }

  @Encoded(maxBytes = Limits.UNASKED_BYTES)
  record Endpoints(@Field(value = 1, max = Limits.MAX_ENDPOINTS) List<SignedEndpoint> endpoints)
      implements GenesisMessage {

    public Endpoints {
      endpoints = Bounds.requireAtMost(endpoints, Limits.MAX_ENDPOINTS);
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
    public static Endpoints truncatedToFrame(List<SignedEndpoint> endpoints) {
      return new Endpoints(
          Batches.fittingPrefix(
              endpoints, Limits.MAX_ENDPOINTS, Limits.UNASKED_BYTES - Codec.SMALL_BYTES));
    }

    @Override
    public int countItems() {
      return endpoints.size();
    }
  }
}
