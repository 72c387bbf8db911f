package org.alphadelta.protocol.wire;

import static org.alphadelta.protocol.wire.Cost.NOTHING;
import static org.alphadelta.protocol.wire.Cost.checks;
import static org.alphadelta.protocol.wire.Cost.checksAndLogWrite;
import static org.alphadelta.protocol.wire.Cost.reads;
import static org.alphadelta.protocol.wire.Destination.ADDRESSES;
import static org.alphadelta.protocol.wire.Destination.BLOCK_FETCHER;
import static org.alphadelta.protocol.wire.Destination.BLOCK_SERVER;
import static org.alphadelta.protocol.wire.Destination.CONNECTION;
import static org.alphadelta.protocol.wire.Destination.CONSENSUS;
import static org.alphadelta.protocol.wire.Destination.GENESIS_SEARCH;
import static org.alphadelta.protocol.wire.Destination.GENESIS_STORE;
import static org.alphadelta.protocol.wire.Destination.MEMPOOL;
import static org.alphadelta.protocol.wire.FrameSize.OF_MEMBERS;
import static org.alphadelta.protocol.wire.FrameSize.UNASKED;
import static org.alphadelta.protocol.wire.FrameSize.responseTo;
import static org.alphadelta.protocol.wire.FrameSize.smallOrResponseTo;
import static org.alphadelta.protocol.wire.Lane.PROPOSALS;
import static org.alphadelta.protocol.wire.Lane.REST;
import static org.alphadelta.protocol.wire.Lane.URGENT;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.HeightAnswer;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.HeightQuery;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.PolkaMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ValueRequest;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ValueResponse;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.VoteMessage;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.wire.CompactMessage.CompactBody;
import org.alphadelta.protocol.wire.CompactMessage.MissingRequest;
import org.alphadelta.protocol.wire.CompactMessage.MissingResponse;
import org.alphadelta.protocol.wire.GenesisMessage.Attestations;
import org.alphadelta.protocol.wire.GenesisMessage.AttestationsRequest;
import org.alphadelta.protocol.wire.GenesisMessage.Certificates;
import org.alphadelta.protocol.wire.GenesisMessage.CertificatesRequest;
import org.alphadelta.protocol.wire.GenesisMessage.Endpoints;
import org.alphadelta.protocol.wire.GenesisMessage.ParametersRequest;
import org.alphadelta.protocol.wire.GenesisMessage.ParametersResponse;
import org.alphadelta.protocol.wire.HandshakeMessage.Proof;
import org.alphadelta.protocol.wire.HandshakeMessage.Refusal;
import org.alphadelta.protocol.wire.HandshakeMessage.Welcome;
import org.alphadelta.protocol.wire.PeerMessage.BlocksRequest;
import org.alphadelta.protocol.wire.PeerMessage.BlocksResponse;
import org.alphadelta.protocol.wire.PeerMessage.ChainStatus;
import org.alphadelta.protocol.wire.PeerMessage.Goodbye;
import org.alphadelta.protocol.wire.PeerMessage.KeyProof;
import org.alphadelta.protocol.wire.PeerMessage.More;
import org.alphadelta.protocol.wire.PeerMessage.MoreRequest;
import org.alphadelta.protocol.wire.PeerMessage.Ping;
import org.alphadelta.protocol.wire.PeerMessage.Pong;
import org.alphadelta.protocol.wire.PeerMessage.Recognition;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;
import org.alphadelta.protocol.wire.PeerMessage.UpgradeScheduled;
import org.alphadelta.protocol.wire.StateMessage.AncestorRequest;
import org.alphadelta.protocol.wire.StateMessage.AncestorResponse;
import org.alphadelta.protocol.wire.StateMessage.ChangesRequest;
import org.alphadelta.protocol.wire.StateMessage.ChangesResponse;
import org.alphadelta.protocol.wire.StateMessage.ChunkRequest;
import org.alphadelta.protocol.wire.StateMessage.ChunkResponse;
import org.alphadelta.protocol.wire.StateMessage.InheritanceRequest;
import org.alphadelta.protocol.wire.StateMessage.InheritanceResponse;
import org.alphadelta.protocol.wire.StateMessage.OutlineRequest;
import org.alphadelta.protocol.wire.StateMessage.OutlineResponse;
import org.alphadelta.protocol.wire.StateMessage.SnapshotRequest;
import org.alphadelta.protocol.wire.StateMessage.SnapshotResponse;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelClose;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelCredit;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelOpen;

/**
 * The kinds of frame in the peer protocol, one row each. The columns are: the field number in the
 * {@link Envelope}, the message, its sending priority, who may send it, the work that each of its
 * items causes the receiver, and the components that receive it. The message's record gives the
 * size limit, and {@link Phase} says which connections accept it.
 */
@SuppressWarnings("ImmutableEnumChecker") // The sets and codecs never change.
public enum FrameKind {
  HELLO(1, Hello.class, URGENT, UNASKED, checks(2), CONNECTION),
  PROOF(2, Proof.class, URGENT, UNASKED, checks(1 + Limits.MAX_PROVEN_KEYS), CONNECTION),
  WELCOME(3, Welcome.class, URGENT, UNASKED, NOTHING, CONNECTION),
  REFUSAL(4, Refusal.class, REST, smallOrResponseTo(HELLO, 1), NOTHING, CONNECTION),
  PROPOSAL(5, ProposalMessage.class, PROPOSALS, OF_MEMBERS, checksAndLogWrite(1), CONSENSUS),
  VOTE(6, VoteMessage.class, URGENT, UNASKED, checksAndLogWrite(1), CONSENSUS),
  POLKA(7, PolkaMessage.class, URGENT, UNASKED, checksAndLogWrite(1), CONSENSUS),
  VALUE_REQUEST(8, ValueRequest.class, URGENT, UNASKED, checksAndLogWrite(1), CONSENSUS),
  VALUE_RESPONSE(9, ValueResponse.class, PROPOSALS, OF_MEMBERS, checksAndLogWrite(1), CONSENSUS),
  HEIGHT_QUERY(10, HeightQuery.class, URGENT, UNASKED, checksAndLogWrite(1), CONSENSUS),
  HEIGHT_ANSWER(11, HeightAnswer.class, PROPOSALS, OF_MEMBERS, checksAndLogWrite(1), CONSENSUS),
  TRANSACTIONS(12, TransactionGossip.class, REST, UNASKED, checks(1), MEMPOOL),
  CHAIN_STATUS(13, ChainStatus.class, PROPOSALS, UNASKED, NOTHING, BLOCK_FETCHER),
  PING(14, Ping.class, URGENT, UNASKED, NOTHING, CONNECTION),
  PONG(15, Pong.class, URGENT, UNASKED, NOTHING, CONNECTION),
  BLOCKS_REQUEST(16, BlocksRequest.class, REST, UNASKED, reads(1), BLOCK_SERVER),
  BLOCKS_RESPONSE(
      17, BlocksResponse.class, REST, responseTo(BLOCKS_REQUEST), NOTHING, BLOCK_FETCHER),
  ATTESTATIONS_REQUEST(18, AttestationsRequest.class, REST, UNASKED, reads(1), GENESIS_STORE),
  ATTESTATIONS(
      19,
      Attestations.class,
      REST,
      smallOrResponseTo(ATTESTATIONS_REQUEST, 1),
      checks(1),
      GENESIS_SEARCH,
      GENESIS_STORE),
  /**
   * A request for a parameter file. It is expensive, because the whole file is read and hashed for
   * the response.
   */
  PARAMETERS_REQUEST(22, ParametersRequest.class, REST, UNASKED, reads(50), GENESIS_STORE),
  PARAMETERS_RESPONSE(
      23,
      ParametersResponse.class,
      REST,
      responseTo(PARAMETERS_REQUEST),
      NOTHING,
      GENESIS_SEARCH,
      GENESIS_STORE),
  CERTIFICATES_REQUEST(24, CertificatesRequest.class, REST, UNASKED, reads(50), GENESIS_STORE),
  CERTIFICATES(
      25, Certificates.class, REST, responseTo(CERTIFICATES_REQUEST), NOTHING, GENESIS_STORE),
  ENDPOINTS(26, Endpoints.class, REST, UNASKED, checks(1), ADDRESSES),
  GOODBYE(27, Goodbye.class, REST, UNASKED, NOTHING, CONNECTION),
  UPGRADE_SCHEDULED(28, UpgradeScheduled.class, REST, UNASKED, NOTHING, CONNECTION),
  STATE_OUTLINE_REQUEST(29, OutlineRequest.class, REST, UNASKED, reads(16), GENESIS_STORE),
  STATE_OUTLINE_RESPONSE(
      30, OutlineResponse.class, REST, responseTo(STATE_OUTLINE_REQUEST), NOTHING, GENESIS_STORE),
  STATE_CHUNK_REQUEST(31, ChunkRequest.class, REST, UNASKED, reads(4), GENESIS_STORE),
  STATE_CHUNK_RESPONSE(
      32, ChunkResponse.class, REST, responseTo(STATE_CHUNK_REQUEST), NOTHING, GENESIS_STORE),
  SNAPSHOT_REQUEST(33, SnapshotRequest.class, REST, UNASKED, reads(16), GENESIS_STORE),
  SNAPSHOT_RESPONSE(
      34, SnapshotResponse.class, REST, responseTo(SNAPSHOT_REQUEST), checks(1), GENESIS_STORE),
  INHERITANCE_REQUEST(35, InheritanceRequest.class, REST, UNASKED, reads(4), GENESIS_STORE),
  INHERITANCE_RESPONSE(
      36,
      InheritanceResponse.class,
      REST,
      responseTo(INHERITANCE_REQUEST),
      checks(1),
      GENESIS_STORE),
  /** Rare, and priced so that a peer cannot keep the actor busy that classifies connections. */
  KEY_PROOF(37, KeyProof.class, URGENT, UNASKED, checks(50), CONNECTION),
  RECOGNITION(38, Recognition.class, URGENT, UNASKED, NOTHING, CONNECTION),
  CHANGES_REQUEST(39, ChangesRequest.class, REST, UNASKED, reads(4), GENESIS_STORE),
  CHANGES_RESPONSE(
      40, ChangesResponse.class, REST, responseTo(CHANGES_REQUEST), checks(1), GENESIS_STORE),
  /** A proof reads about one record for each level of the block tree. */
  ANCESTOR_REQUEST(41, AncestorRequest.class, REST, UNASKED, reads(32), GENESIS_STORE),
  ANCESTOR_RESPONSE(
      42,
      AncestorResponse.class,
      REST,
      responseTo(ANCESTOR_REQUEST),
      NOTHING,
      GENESIS_STORE,
      BLOCK_FETCHER),
  COMPACT_BODY(43, CompactBody.class, PROPOSALS, OF_MEMBERS, checksAndLogWrite(1), CONSENSUS),
  MISSING_REQUEST(44, MissingRequest.class, URGENT, UNASKED, checksAndLogWrite(1), CONSENSUS),
  MISSING_RESPONSE(
      45, MissingResponse.class, PROPOSALS, OF_MEMBERS, checksAndLogWrite(1), CONSENSUS),
  /** It must not overtake the gossip before it, so it has the same lane. */
  MORE_REQUEST(46, MoreRequest.class, REST, UNASKED, NOTHING, MEMPOOL),
  MORE(47, More.class, URGENT, UNASKED, NOTHING, MEMPOOL),
  /**
   * Tunnels use connections of any chains, so that they work while a relay is on the other side of
   * an upgrade.
   */
  ROUTES(50, Routes.class, PROPOSALS, UNASKED, NOTHING, CONNECTION),
  TUNNEL_OPEN(51, TunnelOpen.class, PROPOSALS, UNASKED, NOTHING, CONNECTION),
  TUNNEL_DATA(52, TunnelData.class, PROPOSALS, UNASKED, NOTHING, CONNECTION),
  TUNNEL_CREDIT(53, TunnelCredit.class, URGENT, UNASKED, NOTHING, CONNECTION),
  TUNNEL_CLOSE(54, TunnelClose.class, PROPOSALS, UNASKED, NOTHING, CONNECTION);

  /**
   * The frame kinds by their protobuf field number. The map avoids a linear search for every
   * received frame.
   */
  private static final Map<Long, FrameKind> BY_NUMBER = new HashMap<>();

  private static final Map<Class<?>, FrameKind> BY_TYPE = new HashMap<>();

  private static final Map<FrameKind, Integer> ANSWER_BYTES = new EnumMap<>(FrameKind.class);

  private static final Set<FrameKind> OPAQUE =
      EnumSet.of(PROPOSAL, VALUE_RESPONSE, BLOCKS_RESPONSE, STATE_CHUNK_RESPONSE);

  static {
    for (FrameKind kind : values()) {
      BY_NUMBER.put((long) kind.number, kind);
      BY_TYPE.put(kind.type, kind);
      kind.requestKind().ifPresent(asked -> ANSWER_BYTES.putIfAbsent(asked, kind.maxBytes()));
    }
  }

  private final int number;
  private final Class<? extends Canonical> type;
  private final Lane lane;
  private final FrameSize size;
  private final Cost cost;
  private final Set<Destination> destinations;
  private final Codec<WireMessage> message;
  private final Codec<Envelope> envelope;

  FrameKind(
      int number,
      Class<? extends Canonical> type,
      Lane lane,
      FrameSize size,
      Cost cost,
      Destination... destinations) {
    this.number = number;
    this.type = type;
    this.lane = lane;
    this.size = size;
    this.cost = cost;
    this.destinations = EnumSet.copyOf(List.of(destinations));
    this.message = codec(type);
    this.envelope =
        message
            .wrapInMessage("message", message.maxBytes(), number, name().toLowerCase(Locale.ROOT))
            .as(Envelope::new, Envelope::message);
  }

  /** A consensus message travels in a {@link PeerMessage.ConsensusFrame}, which names its chain. */
  @SuppressWarnings("unchecked")
  private static Codec<WireMessage> codec(Class<? extends Canonical> type) {
    Codec<?> own = Codec.forType(type);
    return (Codec<WireMessage>)
        (WireMessage.class.isAssignableFrom(type) ? own : PeerMessage.ConsensusFrame.codec(own));
  }

  /** Returns this kind's field number in the envelope. */
  public int number() {
    return number;
  }

  Class<? extends Canonical> type() {
    return type;
  }

  boolean carries(Class<? extends WireMessage> family) {
    return family.isAssignableFrom(type);
  }

  /** Returns the sending priority of this kind. */
  public Lane lane() {
    return lane;
  }

  /** Returns the maximum size of an envelope of this kind from any sender, in bytes. */
  public int maxBytes() {
    return message.maxBytes();
  }

  /**
   * Returns the maximum size in bytes of a frame of this kind that the sender may send without
   * being asked. Committee members have a higher limit for some kinds.
   */
  int maxUnsolicitedBytes(PeerClass sender) {
    return Math.min(maxBytes(), sender == PeerClass.MEMBER ? size.member() : size.unasked());
  }

  /** Returns the kind of request that this kind responds to, if it is a response. */
  public Optional<FrameKind> requestKind() {
    return size.question();
  }

  /** Returns whether peers cause frames of this kind by their requests, and so pay for them. */
  public boolean isAnswer() {
    return size.question().isPresent()
        || this == VALUE_RESPONSE
        || this == MISSING_RESPONSE
        || this == HEIGHT_ANSWER;
  }

  /** Returns how many frames of this kind may be sent in response to one request. */
  int maxResponsesPerRequest() {
    return size.answers();
  }

  /** Returns the maximum size of a response to this kind in bytes, or 0 if it is not a request. */
  public int maxResponseBytes() {
    return ANSWER_BYTES.getOrDefault(this, 0);
  }

  /**
   * Returns the most heap, in bytes, that a frame of this length takes until it is handled: its
   * bytes, and the objects that its connection or its recipient decodes from them.
   */
  public long memoryBytes(long length) {
    return switch (this) {
      // Consensus decodes a block only once it has room of its own.
      case PROPOSAL, VALUE_RESPONSE -> (length > Limits.UNASKED_BYTES ? 2 : 4) * length;
      case STATE_CHUNK_RESPONSE -> Math.min(16 * length, 2 * length + StateChunk.MAX_OBJECT_BYTES);
      // These can be full of committees, whose members take up to six times their encoding.
      case REFUSAL,
          TRANSACTIONS,
          BLOCKS_RESPONSE,
          PARAMETERS_RESPONSE,
          CERTIFICATES,
          SNAPSHOT_RESPONSE,
          INHERITANCE_RESPONSE,
          CHANGES_RESPONSE,
          COMPACT_BODY,
          MISSING_RESPONSE ->
          8 * length;
      case HEIGHT_ANSWER, STATE_OUTLINE_RESPONSE -> 5 * length;
      default -> 4 * length;
    };
  }

  /**
   * Returns whether decoding a frame of this length is too much work for the thread that carries
   * votes. A block or a file is only copied there.
   */
  public boolean isCostlyToDecode(int length) {
    return length > Limits.UNASKED_BYTES && !OPAQUE.contains(this);
  }

  /** Returns whether a node that catches up requests a long series of these from one peer. */
  public boolean isBulkSyncResponse() {
    return this == BLOCKS_RESPONSE || this == STATE_CHUNK_RESPONSE;
  }

  /** Returns the receiver's worst-case CPU time for a message of this kind with this many items. */
  long costNanos(int items) {
    return cost.nanos(items);
  }

  /**
   * Returns whether incoming messages of this kind are delivered to {@code destination}, a
   * component of this node.
   */
  public boolean isFor(Destination destination) {
    return destinations.contains(destination);
  }

  /** Returns the codec for messages of this kind. */
  Codec<WireMessage> messageCodec() {
    return message;
  }

  /** Returns the codec for the whole envelope of this kind. */
  Codec<Envelope> envelopeCodec() {
    return envelope;
  }

  static FrameKind ofMessage(Canonical message) {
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
