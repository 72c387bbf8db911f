package org.alphadelta.wire;

import static org.alphadelta.wire.Cost.NOTHING;
import static org.alphadelta.wire.Cost.checks;
import static org.alphadelta.wire.Cost.logged;
import static org.alphadelta.wire.Cost.reads;
import static org.alphadelta.wire.Destination.ADDRESSES;
import static org.alphadelta.wire.Destination.BLOCK_FETCHER;
import static org.alphadelta.wire.Destination.BLOCK_SERVER;
import static org.alphadelta.wire.Destination.CONNECTION;
import static org.alphadelta.wire.Destination.CONSENSUS;
import static org.alphadelta.wire.Destination.GENESIS_SEARCH;
import static org.alphadelta.wire.Destination.GENESIS_STORE;
import static org.alphadelta.wire.Destination.MEMPOOL;
import static org.alphadelta.wire.FrameHandling.Family.AGREEMENT;
import static org.alphadelta.wire.FrameHandling.Family.CHAIN;
import static org.alphadelta.wire.FrameHandling.Family.CONTROL;
import static org.alphadelta.wire.FrameHandling.Family.GENESIS;
import static org.alphadelta.wire.FrameHandling.Family.HANDSHAKE;
import static org.alphadelta.wire.FrameHandling.Family.WELCOMING;
import static org.alphadelta.wire.FrameSize.answers;
import static org.alphadelta.wire.FrameSize.ofMembers;
import static org.alphadelta.wire.FrameSize.smallOrAnswers;
import static org.alphadelta.wire.FrameSize.unasked;
import static org.alphadelta.wire.Lane.PROPOSALS;
import static org.alphadelta.wire.Lane.REST;
import static org.alphadelta.wire.Lane.URGENT;
import static org.alphadelta.wire.Limits.ATTESTATIONS_BYTES;
import static org.alphadelta.wire.Limits.BLOCKS_RESPONSE_BYTES;
import static org.alphadelta.wire.Limits.CERTIFICATE_BYTES;
import static org.alphadelta.wire.Limits.CHANGES_BYTES;
import static org.alphadelta.wire.Limits.ENDPOINTS_BYTES;
import static org.alphadelta.wire.Limits.GENESIS_CHUNK_BYTES;
import static org.alphadelta.wire.Limits.GOSSIP_BYTES;
import static org.alphadelta.wire.Limits.HEIGHT_ANSWER_BYTES;
import static org.alphadelta.wire.Limits.INHERITANCE_BYTES;
import static org.alphadelta.wire.Limits.MAX_ATTESTATIONS;
import static org.alphadelta.wire.Limits.PARAMETERS_RESPONSE_BYTES;
import static org.alphadelta.wire.Limits.PROPOSAL_MESSAGE_BYTES;
import static org.alphadelta.wire.Limits.REFUSAL_BYTES;
import static org.alphadelta.wire.Limits.SMALL_BYTES;
import static org.alphadelta.wire.Limits.SNAPSHOT_BYTES;
import static org.alphadelta.wire.Limits.STATE_CHUNK_BYTES;
import static org.alphadelta.wire.Limits.STATE_OUTLINE_BYTES;
import static org.alphadelta.wire.Limits.UPGRADE_CERTIFICATES_BYTES;

import java.util.EnumSet;
import java.util.Set;
import org.alphadelta.ledger.pool.CompactBlock;

/**
 * The rules for each kind of frame, as a table with one constant per kind. The arguments are, in
 * order: the connection phases that accept the frame, its sending priority, its size limits, the
 * work that it causes the receiver, and the components that receive it.
 */
enum FrameHandling {
  HELLO(HANDSHAKE, URGENT, unasked(SMALL_BYTES), checks(2), CONNECTION),
  PROOF(HANDSHAKE, URGENT, unasked(SMALL_BYTES), checks(1 + Limits.MAX_PROVEN_KEYS), CONNECTION),
  WELCOME(WELCOMING, URGENT, unasked(SMALL_BYTES), NOTHING, CONNECTION),
  REFUSAL(HANDSHAKE, REST, smallOrAnswers(HELLO, 1, REFUSAL_BYTES), NOTHING, CONNECTION),
  PROPOSAL(AGREEMENT, PROPOSALS, ofMembers(PROPOSAL_MESSAGE_BYTES), logged(1), CONSENSUS),
  VOTE(AGREEMENT, URGENT, unasked(SMALL_BYTES), logged(1), CONSENSUS),
  POLKA(AGREEMENT, URGENT, unasked(CERTIFICATE_BYTES), logged(1), CONSENSUS),
  VALUE_REQUEST(AGREEMENT, URGENT, unasked(SMALL_BYTES), logged(1), CONSENSUS),
  VALUE_RESPONSE(AGREEMENT, PROPOSALS, ofMembers(PROPOSAL_MESSAGE_BYTES), logged(1), CONSENSUS),
  COMPACT_BODY(AGREEMENT, PROPOSALS, ofMembers(CompactBlock.MAX_BYTES), logged(1), CONSENSUS),
  MISSING_REQUEST(AGREEMENT, URGENT, unasked(Limits.MISSING_REQUEST_BYTES), logged(1), CONSENSUS),
  MISSING_RESPONSE(AGREEMENT, PROPOSALS, ofMembers(PROPOSAL_MESSAGE_BYTES), logged(1), CONSENSUS),
  HEIGHT_QUERY(AGREEMENT, URGENT, unasked(SMALL_BYTES), logged(1), CONSENSUS),
  HEIGHT_ANSWER(AGREEMENT, PROPOSALS, ofMembers(HEIGHT_ANSWER_BYTES), logged(1), CONSENSUS),
  TRANSACTIONS(AGREEMENT, REST, unasked(GOSSIP_BYTES), checks(1), MEMPOOL),
  CHAIN_STATUS(CHAIN, PROPOSALS, unasked(SMALL_BYTES), NOTHING, BLOCK_FETCHER),
  PING(CONTROL, URGENT, unasked(SMALL_BYTES), NOTHING, CONNECTION),
  PONG(CONTROL, URGENT, unasked(SMALL_BYTES), NOTHING, CONNECTION),
  BLOCKS_REQUEST(CHAIN, REST, unasked(SMALL_BYTES), reads(1), BLOCK_SERVER),
  BLOCKS_RESPONSE(
      CHAIN, REST, answers(BLOCKS_REQUEST, BLOCKS_RESPONSE_BYTES), NOTHING, BLOCK_FETCHER),
  ATTESTATIONS_REQUEST(GENESIS, REST, unasked(SMALL_BYTES), reads(1), GENESIS_STORE),
  ATTESTATIONS(
      GENESIS,
      REST,
      smallOrAnswers(ATTESTATIONS_REQUEST, MAX_ATTESTATIONS, ATTESTATIONS_BYTES),
      checks(1),
      GENESIS_SEARCH,
      GENESIS_STORE),
  GENESIS_CHUNK_REQUEST(GENESIS, REST, unasked(SMALL_BYTES), reads(4), GENESIS_STORE),
  GENESIS_CHUNK(
      GENESIS, REST, answers(GENESIS_CHUNK_REQUEST, GENESIS_CHUNK_BYTES), NOTHING, GENESIS_SEARCH),
  /**
   * A request for a parameter file. It is expensive, because the whole file is read and hashed for
   * the response.
   */
  PARAMETERS_REQUEST(GENESIS, REST, unasked(SMALL_BYTES), reads(50), GENESIS_STORE),
  PARAMETERS_RESPONSE(
      GENESIS,
      REST,
      answers(PARAMETERS_REQUEST, PARAMETERS_RESPONSE_BYTES),
      NOTHING,
      GENESIS_STORE),
  CERTIFICATES_REQUEST(GENESIS, REST, unasked(SMALL_BYTES), reads(50), GENESIS_STORE),
  CERTIFICATES(
      GENESIS,
      REST,
      answers(CERTIFICATES_REQUEST, UPGRADE_CERTIFICATES_BYTES),
      NOTHING,
      GENESIS_STORE),
  ENDPOINTS(GENESIS, REST, unasked(ENDPOINTS_BYTES), checks(1), ADDRESSES),
  GOODBYE(CONTROL, REST, unasked(SMALL_BYTES), NOTHING, CONNECTION),
  UPGRADE_SCHEDULED(CONTROL, REST, unasked(SMALL_BYTES), NOTHING, CONNECTION),
  STATE_OUTLINE_REQUEST(GENESIS, REST, unasked(SMALL_BYTES), reads(16), GENESIS_STORE),
  STATE_OUTLINE_RESPONSE(
      GENESIS, REST, answers(STATE_OUTLINE_REQUEST, STATE_OUTLINE_BYTES), NOTHING, GENESIS_STORE),
  STATE_CHUNK_REQUEST(GENESIS, REST, unasked(SMALL_BYTES), reads(4), GENESIS_STORE),
  STATE_CHUNK_RESPONSE(
      GENESIS, REST, answers(STATE_CHUNK_REQUEST, STATE_CHUNK_BYTES), NOTHING, GENESIS_STORE),
  SNAPSHOT_REQUEST(GENESIS, REST, unasked(SMALL_BYTES), reads(16), GENESIS_STORE),
  SNAPSHOT_RESPONSE(
      GENESIS, REST, answers(SNAPSHOT_REQUEST, SNAPSHOT_BYTES), checks(1), GENESIS_STORE),
  CHANGES_REQUEST(GENESIS, REST, unasked(SMALL_BYTES), reads(4), GENESIS_STORE),
  CHANGES_RESPONSE(
      GENESIS, REST, answers(CHANGES_REQUEST, CHANGES_BYTES), checks(1), GENESIS_STORE),
  /** A proof reads about one record for each level of the block tree. */
  ANCESTOR_REQUEST(GENESIS, REST, unasked(SMALL_BYTES), reads(32), GENESIS_STORE),
  ANCESTOR_RESPONSE(
      GENESIS,
      REST,
      answers(ANCESTOR_REQUEST, Limits.ANCESTOR_BYTES),
      NOTHING,
      GENESIS_STORE,
      BLOCK_FETCHER),
  INHERITANCE_REQUEST(GENESIS, REST, unasked(SMALL_BYTES), reads(4), GENESIS_STORE),
  INHERITANCE_RESPONSE(
      GENESIS, REST, answers(INHERITANCE_REQUEST, INHERITANCE_BYTES), checks(1), GENESIS_STORE),
  /** Rare, and priced so that a peer cannot keep the actor busy that classifies connections. */
  KEY_PROOF(CONTROL, URGENT, unasked(SMALL_BYTES), checks(50), CONNECTION),
  RECOGNITION(CONTROL, URGENT, unasked(SMALL_BYTES), NOTHING, CONNECTION),
  /**
   * Tunnels use connections of any chains, so that they work while a relay is on the other side of
   * an upgrade.
   */
  ROUTES(CONTROL, PROPOSALS, unasked(Limits.UNASKED_BYTES), NOTHING, CONNECTION),
  TUNNEL_OPEN(CONTROL, PROPOSALS, unasked(SMALL_BYTES), NOTHING, CONNECTION),
  TUNNEL_DATA(
      CONTROL,
      PROPOSALS,
      unasked(TunnelMessage.TunnelData.MAX_BYTES + SMALL_BYTES),
      NOTHING,
      CONNECTION),
  TUNNEL_CREDIT(CONTROL, URGENT, unasked(SMALL_BYTES), NOTHING, CONNECTION),
  TUNNEL_CLOSE(CONTROL, PROPOSALS, unasked(SMALL_BYTES), NOTHING, CONNECTION);

  /** A group of frame kinds that are accepted in the same connection phases. */
  enum Family {
    HANDSHAKE(Phase.DIALING, Phase.ACCEPTING),
    /** The last message of a handshake, sent by the listener. */
    WELCOMING(Phase.DIALING),
    /**
     * Proposals, votes and transactions. They are accepted only on connections with full access to
     * a running chain.
     */
    AGREEMENT(Phase.FULL),
    /** Blocks and chain status, which any peer that follows the chain may exchange. */
    CHAIN(Phase.FULL, Phase.READ_ONLY),
    /**
     * Data that joining nodes need: attestations, genesis, parameters, certificates and endpoints.
     */
    GENESIS(Phase.FULL, Phase.READ_ONLY, Phase.BOOTSTRAP),
    CONTROL(Phase.FULL, Phase.READ_ONLY, Phase.BOOTSTRAP);

    // The set is never changed.
    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<Phase> phases;

    Family(Phase first, Phase... more) {
      this.phases = EnumSet.of(first, more);
    }

    /** Returns whether a connection in this phase accepts the kinds of frame in this group. */
    boolean isTakenIn(Phase phase) {
      return phases.contains(phase);
    }
  }

  private final Family family;
  private final Lane lane;
  private final FrameSize size;
  private final Cost cost;

  // The set is never changed.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Set<Destination> destinations;

  FrameHandling(
      Family family, Lane lane, FrameSize size, Cost cost, Destination first, Destination... more) {
    this.family = family;
    this.lane = lane;
    this.size = size;
    this.cost = cost;
    this.destinations = EnumSet.of(first, more);
  }

  Family family() {
    return family;
  }

  Lane lane() {
    return lane;
  }

  FrameSize size() {
    return size;
  }

  /**
   * Returns the work that the receiver does for each item of a message, such as each transaction;
   * see {@link WireMessage#items}.
   */
  Cost cost() {
    return cost;
  }

  boolean isFor(Destination destination) {
    return destinations.contains(destination);
  }
}
