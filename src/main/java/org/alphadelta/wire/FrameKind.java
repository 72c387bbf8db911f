package org.alphadelta.wire;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.wire.CompactMessage.CompactBody;
import org.alphadelta.wire.CompactMessage.MissingRequest;
import org.alphadelta.wire.CompactMessage.MissingResponse;
import org.alphadelta.wire.GenesisMessage.Attestations;
import org.alphadelta.wire.GenesisMessage.AttestationsRequest;
import org.alphadelta.wire.GenesisMessage.Certificates;
import org.alphadelta.wire.GenesisMessage.CertificatesRequest;
import org.alphadelta.wire.GenesisMessage.GenesisChunk;
import org.alphadelta.wire.GenesisMessage.GenesisChunkRequest;
import org.alphadelta.wire.GenesisMessage.ParametersRequest;
import org.alphadelta.wire.GenesisMessage.ParametersResponse;
import org.alphadelta.wire.PeerMessage.BlocksRequest;
import org.alphadelta.wire.PeerMessage.BlocksResponse;
import org.alphadelta.wire.PeerMessage.TransactionGossip;
import org.alphadelta.wire.PeerMessage.UpgradeScheduled;
import org.alphadelta.wire.StateMessage.AncestorRequest;
import org.alphadelta.wire.StateMessage.AncestorResponse;
import org.alphadelta.wire.StateMessage.ChangesRequest;
import org.alphadelta.wire.StateMessage.ChangesResponse;
import org.alphadelta.wire.StateMessage.ChunkRequest;
import org.alphadelta.wire.StateMessage.ChunkResponse;
import org.alphadelta.wire.StateMessage.InheritanceRequest;
import org.alphadelta.wire.StateMessage.InheritanceResponse;
import org.alphadelta.wire.StateMessage.OutlineRequest;
import org.alphadelta.wire.StateMessage.OutlineResponse;
import org.alphadelta.wire.StateMessage.SnapshotRequest;
import org.alphadelta.wire.StateMessage.SnapshotResponse;
import org.alphadelta.wire.TunnelMessage.Routes;
import org.alphadelta.wire.TunnelMessage.TunnelClose;
import org.alphadelta.wire.TunnelMessage.TunnelCredit;
import org.alphadelta.wire.TunnelMessage.TunnelData;
import org.alphadelta.wire.TunnelMessage.TunnelOpen;

/**
 * The kinds of frame in the peer protocol. Each has a field number in the {@link Envelope}, a row
 * in {@link FrameHandling}, and the codec of its message.
 */
public enum FrameKind {
  HELLO(1, FrameHandling.HELLO, Hello.CODEC, Hello.class),
  PROOF(2, FrameHandling.PROOF, HandshakeMessage.Proof.CODEC, HandshakeMessage.Proof.class),
  WELCOME(3, FrameHandling.WELCOME, HandshakeMessage.Welcome.CODEC, HandshakeMessage.Welcome.class),
  REFUSAL(4, FrameHandling.REFUSAL, HandshakeMessage.Refusal.CODEC, HandshakeMessage.Refusal.class),
  PROPOSAL(
      5,
      FrameHandling.PROPOSAL,
      PeerMessage.ConsensusFrame.codec(ConsensusMessage.ProposalMessage.CODEC),
      PeerMessage.ConsensusFrame.class),
  VOTE(
      6,
      FrameHandling.VOTE,
      PeerMessage.ConsensusFrame.codec(ConsensusMessage.VoteMessage.CODEC),
      PeerMessage.ConsensusFrame.class),
  POLKA(
      7,
      FrameHandling.POLKA,
      PeerMessage.ConsensusFrame.codec(ConsensusMessage.PolkaMessage.CODEC),
      PeerMessage.ConsensusFrame.class),
  VALUE_REQUEST(
      8,
      FrameHandling.VALUE_REQUEST,
      PeerMessage.ConsensusFrame.codec(ConsensusMessage.ValueRequest.CODEC),
      PeerMessage.ConsensusFrame.class),
  VALUE_RESPONSE(
      9,
      FrameHandling.VALUE_RESPONSE,
      PeerMessage.ConsensusFrame.codec(ConsensusMessage.ValueResponse.CODEC),
      PeerMessage.ConsensusFrame.class),
  HEIGHT_QUERY(
      10,
      FrameHandling.HEIGHT_QUERY,
      PeerMessage.ConsensusFrame.codec(ConsensusMessage.HeightQuery.CODEC),
      PeerMessage.ConsensusFrame.class),
  HEIGHT_ANSWER(
      11,
      FrameHandling.HEIGHT_ANSWER,
      PeerMessage.ConsensusFrame.codec(ConsensusMessage.HeightAnswer.CODEC),
      PeerMessage.ConsensusFrame.class),
  TRANSACTIONS(12, FrameHandling.TRANSACTIONS, TransactionGossip.CODEC, TransactionGossip.class),
  CHAIN_STATUS(
      13, FrameHandling.CHAIN_STATUS, PeerMessage.ChainStatus.CODEC, PeerMessage.ChainStatus.class),
  PING(14, FrameHandling.PING, PeerMessage.Ping.CODEC, PeerMessage.Ping.class),
  PONG(15, FrameHandling.PONG, PeerMessage.Pong.CODEC, PeerMessage.Pong.class),
  BLOCKS_REQUEST(16, FrameHandling.BLOCKS_REQUEST, BlocksRequest.CODEC, BlocksRequest.class),
  BLOCKS_RESPONSE(17, FrameHandling.BLOCKS_RESPONSE, BlocksResponse.CODEC, BlocksResponse.class),
  ATTESTATIONS_REQUEST(
      18, FrameHandling.ATTESTATIONS_REQUEST, AttestationsRequest.CODEC, AttestationsRequest.class),
  ATTESTATIONS(19, FrameHandling.ATTESTATIONS, Attestations.CODEC, Attestations.class),
  GENESIS_CHUNK_REQUEST(
      20,
      FrameHandling.GENESIS_CHUNK_REQUEST,
      GenesisChunkRequest.CODEC,
      GenesisChunkRequest.class),
  GENESIS_CHUNK(21, FrameHandling.GENESIS_CHUNK, GenesisChunk.CODEC, GenesisChunk.class),
  PARAMETERS_REQUEST(
      22, FrameHandling.PARAMETERS_REQUEST, ParametersRequest.CODEC, ParametersRequest.class),
  PARAMETERS_RESPONSE(
      23, FrameHandling.PARAMETERS_RESPONSE, ParametersResponse.CODEC, ParametersResponse.class),
  CERTIFICATES_REQUEST(
      24, FrameHandling.CERTIFICATES_REQUEST, CertificatesRequest.CODEC, CertificatesRequest.class),
  CERTIFICATES(25, FrameHandling.CERTIFICATES, Certificates.CODEC, Certificates.class),
  ENDPOINTS(
      26, FrameHandling.ENDPOINTS, GenesisMessage.Endpoints.CODEC, GenesisMessage.Endpoints.class),
  GOODBYE(27, FrameHandling.GOODBYE, PeerMessage.Goodbye.CODEC, PeerMessage.Goodbye.class),
  UPGRADE_SCHEDULED(
      28, FrameHandling.UPGRADE_SCHEDULED, UpgradeScheduled.CODEC, UpgradeScheduled.class),
  STATE_OUTLINE_REQUEST(
      29, FrameHandling.STATE_OUTLINE_REQUEST, OutlineRequest.CODEC, OutlineRequest.class),
  STATE_OUTLINE_RESPONSE(
      30, FrameHandling.STATE_OUTLINE_RESPONSE, OutlineResponse.CODEC, OutlineResponse.class),
  STATE_CHUNK_REQUEST(
      31, FrameHandling.STATE_CHUNK_REQUEST, ChunkRequest.CODEC, ChunkRequest.class),
  STATE_CHUNK_RESPONSE(
      32, FrameHandling.STATE_CHUNK_RESPONSE, ChunkResponse.CODEC, ChunkResponse.class),
  SNAPSHOT_REQUEST(
      33, FrameHandling.SNAPSHOT_REQUEST, SnapshotRequest.CODEC, SnapshotRequest.class),
  SNAPSHOT_RESPONSE(
      34, FrameHandling.SNAPSHOT_RESPONSE, SnapshotResponse.CODEC, SnapshotResponse.class),
  INHERITANCE_REQUEST(
      35, FrameHandling.INHERITANCE_REQUEST, InheritanceRequest.CODEC, InheritanceRequest.class),
  INHERITANCE_RESPONSE(
      36, FrameHandling.INHERITANCE_RESPONSE, InheritanceResponse.CODEC, InheritanceResponse.class),
  KEY_PROOF(37, FrameHandling.KEY_PROOF, PeerMessage.KeyProof.CODEC, PeerMessage.KeyProof.class),
  RECOGNITION(
      38, FrameHandling.RECOGNITION, PeerMessage.Recognition.CODEC, PeerMessage.Recognition.class),
  CHANGES_REQUEST(39, FrameHandling.CHANGES_REQUEST, ChangesRequest.CODEC, ChangesRequest.class),
  CHANGES_RESPONSE(
      40, FrameHandling.CHANGES_RESPONSE, ChangesResponse.CODEC, ChangesResponse.class),
  ANCESTOR_REQUEST(
      41, FrameHandling.ANCESTOR_REQUEST, AncestorRequest.CODEC, AncestorRequest.class),
  ANCESTOR_RESPONSE(
      42, FrameHandling.ANCESTOR_RESPONSE, AncestorResponse.CODEC, AncestorResponse.class),
  COMPACT_BODY(43, FrameHandling.COMPACT_BODY, CompactBody.CODEC, CompactBody.class),
  MISSING_REQUEST(44, FrameHandling.MISSING_REQUEST, MissingRequest.CODEC, MissingRequest.class),
  MISSING_RESPONSE(
      45, FrameHandling.MISSING_RESPONSE, MissingResponse.CODEC, MissingResponse.class),
  ROUTES(50, FrameHandling.ROUTES, Routes.CODEC, Routes.class),
  TUNNEL_OPEN(51, FrameHandling.TUNNEL_OPEN, TunnelOpen.CODEC, TunnelOpen.class),
  TUNNEL_DATA(52, FrameHandling.TUNNEL_DATA, TunnelData.CODEC, TunnelData.class),
  TUNNEL_CREDIT(53, FrameHandling.TUNNEL_CREDIT, TunnelCredit.CODEC, TunnelCredit.class),
  TUNNEL_CLOSE(54, FrameHandling.TUNNEL_CLOSE, TunnelClose.CODEC, TunnelClose.class);

  /**
   * The frame kinds by their protobuf field number. The map avoids a linear search for every
   * received frame.
   */
  private static final Map<Long, FrameKind> BY_NUMBER = new HashMap<>();

  private static final Map<Class<?>, FrameKind> BY_TYPE = new HashMap<>();

  private static final Map<FrameKind, Integer> ANSWER_BYTES = new EnumMap<>(FrameKind.class);

  static {
    for (FrameKind kind : values()) {
      BY_NUMBER.put((long) kind.number, kind);
      BY_TYPE.put(kind.type, kind);
      kind.question()
          .ifPresent(asked -> ANSWER_BYTES.putIfAbsent(asked, kind.handling.size().answer()));
    }
  }

  private final int number;
  private final FrameHandling handling;
  private final Class<? extends WireMessage> type;

  // A codec has no state.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Codec<WireMessage> message;

  @SuppressWarnings("ImmutableEnumChecker")
  private final Codec<Envelope> envelope;

  <M extends WireMessage> FrameKind(
      int number, FrameHandling handling, Codec<M> message, Class<M> type) {
    this.number = number;
    this.handling = handling;
    this.type = type;
    this.message = message.as(m -> m, type::cast);
    this.envelope =
        this.message
            .wrapped("message", handling.size().cap(), number, name().toLowerCase(Locale.ROOT))
            .as(Envelope::new, Envelope::message);
  }

  /** Returns this kind's field number in the envelope. */
  public int number() {
    return number;
  }

  boolean isTakenIn(Phase phase) {
    return handling.family().isTakenIn(phase);
  }

  /** Returns the sending priority of this kind. */
  public Lane lane() {
    return handling.lane();
  }

  /** Returns the maximum size of an envelope of this kind from any sender, in bytes. */
  public int cap() {
    return handling.size().cap();
  }

  /**
   * Returns the maximum size in bytes of a frame of this kind that the sender may send without
   * being asked. Committee members have a higher limit for some kinds.
   */
  int unasked(PeerClass sender) {
    return sender == PeerClass.MEMBER ? handling.size().member() : handling.size().unasked();
  }

  /** Returns the kind of request that this kind responds to, if it is a response. */
  public Optional<FrameKind> question() {
    return handling.size().question().map(question -> valueOf(question.name()));
  }

  /** Returns whether peers cause frames of this kind by their requests, and so pay for them. */
  public boolean isAnswer() {
    return handling.size().question().isPresent()
        || this == VALUE_RESPONSE
        || this == MISSING_RESPONSE
        || this == HEIGHT_ANSWER;
  }

  /** Returns how many frames of this kind may be sent in response to one request. */
  int answers() {
    return handling.size().answers();
  }

  /** Returns the maximum size of a response to this kind in bytes, or 0 if it is not a request. */
  public int answerBytes() {
    return ANSWER_BYTES.getOrDefault(this, 0);
  }

  /** Returns the receiver's worst-case CPU time for a message of this kind with this many items. */
  long costNanos(int items) {
    return handling.cost().nanos(items);
  }

  /**
   * Returns whether incoming messages of this kind are delivered to {@code destination}, a
   * component of this node.
   */
  public boolean isFor(Destination destination) {
    return handling.isFor(destination);
  }

  Class<? extends WireMessage> type() {
    return type;
  }

  /** Returns the codec for messages of this kind. It throws if given a message of another kind. */
  Codec<WireMessage> message() {
    return message;
  }

  /** Returns the codec for the whole envelope of this kind. */
  Codec<Envelope> envelope() {
    return envelope;
  }

  /**
   * Returns the kind of frame that carries this message, based on the message's class. Do not use
   * it for {@link PeerMessage.ConsensusFrame}, whose kind depends on the consensus message inside.
   */
  static FrameKind carrying(WireMessage message) {
    return Objects.requireNonNull(BY_TYPE.get(message.getClass()), "no frame kind is declared");
  }

  public static Optional<FrameKind> ofNumber(long number) {
    return Optional.ofNullable(BY_NUMBER.get(number));
  }

  /** Returns the name used in logs and metrics, such as "blocks-request". */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
