package org.alphadelta.chaos.flood;

import java.util.Locale;

/**
 * The kinds of flood that {@code adn chaos flood} can run. Each kind defines its attackers. It also
 * defines how many messages per second the attacked nodes must handle, as proof that the flood
 * reached them.
 *
 * <p>An attacker is either an untrusted peer with a fresh key, or a Byzantine committee member (see
 * {@link FloodNetwork}).
 */
public enum FloodKind {
  /**
   * A flood of frames of several megabytes that each lack their last byte. The test counts the
   * frames that the nodes buffered or refused.
   */
  UNFINISHED_FRAMES(Network.WHOLE, 16, 1, 1),
  /**
   * A flood of frames that claim a length of 1 GiB. The test counts the frames that were refused.
   */
  FALSE_SIZE(Network.WHOLE, 2, 0, 1),
  /**
   * A Slowloris attack on the peer port: the attackers send one frame that never ends, a byte at a
   * time. The test counts the connections that the nodes accepted.
   */
  SLOW_LORIS(Network.WHOLE, 16, 0, 1),
  /**
   * A flood of connections that stop in the middle of the TLS ClientHello. The test counts them.
   */
  HALF_OPEN(Network.WHOLE, 32, 0, 1),
  /** A flood of requests for blocks. The test counts the nodes' responses. */
  BLOCKS_REQUESTS(Network.WHOLE, 2, 1, 20),
  /**
   * A flood of requests for the genesis attestations. The test counts the responses that the nodes
   * send back.
   */
  GENESIS_REQUESTS(Network.WHOLE, 2, 1, 20),
  /**
   * A flood of requests for a genesis parameter file of 1 MiB. The test counts the nodes'
   * responses.
   */
  PARAMETERS_REQUESTS(Network.WHOLE, 2, 1, 2),
  /**
   * A flood of transfers, each with a different forged signature. The test counts the transfers
   * that the nodes have read.
   */
  BAD_TRANSACTIONS(Network.WHOLE, 2, 1, 100),
  /**
   * A flood of valid transfers from one account. The test counts the transfers that the nodes have
   * read.
   */
  ONE_ACCOUNT_QUEUE(Network.WHOLE, 1, 0, 100),
  /**
   * A flood of valid transfers from many accounts. The test counts the transfers that the nodes
   * have read.
   */
  MANY_ACCOUNTS(Network.WHOLE, 1, 0, 100),
  /**
   * A flood of correctly signed transfers with sequence numbers far in the future. The test counts
   * the transfers that the nodes have read.
   */
  FUTURE_SEQUENCES(Network.WHOLE, 1, 0, 100),
  /**
   * A flood of upgrade proposals in a member's name, with a wrong signature. The test counts how
   * often the nodes disconnect an attacker.
   */
  UNSIGNED_PROPOSALS(Network.WITHOUT_FOURTH, 4, 0, 1),
  /**
   * The proposals of {@link #UNSIGNED_PROPOSALS}, posted to the public HTTP port. The test counts
   * the responses that refuse the signature.
   */
  UNSIGNED_PROPOSALS_REST(Network.WITHOUT_FOURTH, 2, 0, 5),
  /**
   * Full batches of forged transfers, posted to the public HTTP port. The test counts the refused
   * signatures.
   */
  FORGED_BATCHES(Network.WHOLE, 2, 0, 20),
  /**
   * More clients than may wait post the same valid batch, and ask to wait for its block. The test
   * counts the responses that have waited for it.
   */
  WAITING_POSTS(Network.WHOLE, 144, 0, 5),
  /**
   * Full batches of transfers from accounts that do not exist, posted to the public HTTP port. They
   * occupy the mempool, and no signature check slows them down. The test counts the refusals.
   */
  UNFUNDED_BATCHES(Network.WHOLE, 8, 0, 100),
  /**
   * A flood of address announcements for nodes that do not exist, with both valid and forged
   * signatures. The test counts the announcements that the attacked nodes have read.
   */
  ENDPOINTS(Network.WHOLE, 2, 1, 100),
  /**
   * A flood of changing routes, and of tunnels to every member that are opened, filled, overdrawn
   * and closed. The test counts the messages that the nodes have read.
   */
  TUNNELS(Network.WHOLE, 2, 1, 20),
  /** A flood of forged attestations. The test counts the attestations that the nodes have read. */
  UNTRUSTED_ATTESTATIONS(Network.WHOLE, 2, 0, 100),
  /**
   * A flood of more idle connections than a node has connection slots. The test counts the
   * connections that the nodes accepted.
   */
  IDLE_PLACES(Network.WHOLE, 80, 0, 1),
  /** A flood of replayed TLS ClientHello messages. The test counts the nodes' responses. */
  HANDSHAKE_STORM(Network.WHOLE, 4, 0, 20),
  /**
   * A flood of pings that are sent slowly, one byte at a time. The test counts the nodes' pongs.
   */
  BYTE_AT_A_TIME(Network.WHOLE, 32, 0, 1),
  /**
   * A flood of connections that complete the handshake and then disconnect at once. The test counts
   * the completed handshakes.
   */
  RECONNECT_STORM(Network.WHOLE, 4, 0, 5),
  /**
   * A flood of requests for blocks, in which the attackers read the responses slowly. The test
   * counts the responses.
   */
  SLOW_READER(Network.WHOLE, 8, 1, 5),
  /**
   * A Slowloris attack on the public HTTP port: the attackers send request headers that never end.
   * The test counts the connections that the nodes served.
   */
  SLOW_REST(Network.WHOLE, 80, 0, 1),
  /**
   * A Slowloris attack on the admin HTTP port: the attackers have no access token and send request
   * headers that never end. The test counts the connections that the nodes served.
   */
  SLOW_ADMIN(Network.WHOLE, 32, 0, 1),
  /**
   * A flood of complete requests to the public HTTP port, sent as fast as the nodes respond. The
   * test counts the responses.
   */
  REST_REQUESTS(Network.WHOLE, 16, 0, 20),
  /**
   * A flood of pings that are split into TLS records of one byte each. The test counts the nodes'
   * pongs.
   */
  TINY_RECORDS(Network.WHOLE, 4, 0, 20),
  /**
   * A flood of valid frames in which a few random bytes have been changed. The test counts the
   * frames that the nodes have read.
   */
  MUTATED_FRAMES(Network.WHOLE, 8, 0, 50),
  /**
   * A flood of 1 MiB block proposals from untrusted peers and from a committee member. The test
   * counts the proposals that the nodes have read.
   */
  PROPOSALS(Network.WITHOUT_FOURTH, 2, 1, 1),
  /** A flood of compact blocks with 10,000 random ids. The test counts those that were read. */
  COMPACT_BODIES(Network.WITHOUT_FOURTH, 1, 1, 1),
  /** A flood of requests for a block's transactions. The test counts those that were read. */
  MISSING_REQUESTS(Network.WITHOUT_FOURTH, 1, 1, 20),
  /** A flood of a block's transactions that nobody requested. The test counts the frames read. */
  MISSING_RESPONSES(Network.WITHOUT_FOURTH, 1, 1, 1),
  /**
   * A Byzantine validator proposes a valid block of maximum size whenever it is the proposer. The
   * test counts the transfers in these blocks.
   */
  FULL_BLOCKS(Network.WITHOUT_FOURTH, 0, 1, 500),
  /**
   * A member submits and withdraws valid upgrade proposals, and signs proposals whose last key is
   * invalid. Untrusted peers relay them too. The test counts how often the nodes disconnect an
   * attacker.
   */
  MEMBER_PROPOSALS(Network.WITHOUT_FOURTH, 2, 1, 1),
  /**
   * A member changes its vote on an upgrade proposal between No and Abstain as often as it can.
   * Untrusted peers relay the votes too. The test counts the transactions that the nodes have read.
   */
  VOTE_CHANGES(Network.WITHOUT_FOURTH, 1, 1, 100),
  /**
   * A member fills the connection slots as an untrusted peer, and then names that peer as its
   * sentry. The test counts the connections that the nodes accepted, and their pongs.
   */
  SLOT_GRAB(Network.WITHOUT_FOURTH, 0, 1, 1),

  /** A flood of correctly signed votes for future heights, up to 2^63 - 1. */
  FUTURE_HEIGHT(Network.WITHOUT_FOURTH, 0, 1, 100),
  /**
   * A flood of correctly signed votes for future rounds of the current height, up to round 10^9.
   */
  FUTURE_ROUND(Network.WITHOUT_FOURTH, 0, 1, 100),
  /**
   * A flood of votes with invalid signatures and of malformed frames. The attacked node disconnects
   * the sender.
   */
  GARBAGE(Network.WITHOUT_FOURTH, 0, 1, 1),
  /** A flood of conflicting, correctly signed votes for the current height. */
  EVIDENCE(Network.WITHOUT_FOURTH, 0, 1, 100),
  /**
   * A member sends generated frames of every kind on 30 connections, and reads on only some. The
   * test counts the frames and proposed transfers that were read.
   */
  EVERY_FRAME(Network.WITHOUT_FOURTH, 0, 30, 100),
  /**
   * A mix of the floods {@link #FUTURE_HEIGHT}, {@link #FUTURE_ROUND}, {@link #GARBAGE} and {@link
   * #EVIDENCE}. It runs on a new network, because nodes that already hold evidence from an earlier
   * flood would have less work to do.
   */
  ALL(Network.NEW_WITHOUT_FOURTH, 0, 1, 100);

  /**
   * The setup of the four-validator test network that a flood needs. Floods that need the same
   * setup run one after another on the same network.
   */
  enum Network {
    WHOLE,
    /**
     * Only three of the four validators are started. The attacker signs with the fourth validator's
     * key, and the real fourth validator would stop on seeing those signatures.
     */
    WITHOUT_FOURTH,
    NEW_WITHOUT_FOURTH
  }

  private final Network network;
  private final int untrustedPeers;
  private final int members;
  private final int leastPerSecond;

  /**
   * Defines a flood kind.
   *
   * @param untrustedPeers the number of connections that untrusted peers open to each attacked node
   * @param members the number of connections that the Byzantine validator opens to each attacked
   *     node
   */
  FloodKind(Network network, int untrustedPeers, int members, int leastPerSecond) {
    this.network = network;
    this.untrustedPeers = untrustedPeers;
    this.members = members;
    this.leastPerSecond = leastPerSecond;
  }

  Network networkSetup() {
    return network;
  }

  /** Returns whether the attacker knows the port that this flood attacks. */
  boolean isTargetPortKnown(Victim victim) {
    return attacksPublicPort()
        ? victim.rest().isPresent()
        : this != SLOW_ADMIN || victim.admin().isPresent();
  }

  public boolean attacksPublicPort() {
    return this == SLOW_REST
        || this == REST_REQUESTS
        || this == UNSIGNED_PROPOSALS_REST
        || this == FORGED_BATCHES
        || this == WAITING_POSTS
        || this == UNFUNDED_BATCHES;
  }

  int untrustedConnectionsPerVictim() {
    return untrustedPeers;
  }

  int validatorConnectionsPerVictim() {
    return members;
  }

  /**
   * Returns the minimum number of messages or connections per second that three attacked nodes
   * together must handle. A lower rate fails the test, because the flood did not really reach the
   * nodes.
   */
  int minHandledPerSecond() {
    return leastPerSecond;
  }

  /** Returns the name used on the command line, such as "future-height". */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
