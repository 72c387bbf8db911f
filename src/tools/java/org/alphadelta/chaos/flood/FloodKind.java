package org.alphadelta.chaos.flood;

import java.util.Locale;

/**
 * The kinds of flood. Each kind defines who attacks, and how much the attacked nodes must handle
 * per second to prove that the flood reached them.
 *
 * <p>Attackers are either untrusted peers with fresh keys, or a Byzantine committee member that
 * holds the fourth validator's key.
 */
public enum FloodKind {
  /** Frames of several megabytes that lack their last byte. Counts frames buffered or refused. */
  UNFINISHED_FRAMES(Network.WHOLE, 16, 1, 1),
  /** Requests for blocks. Counts responses. */
  BLOCKS_REQUESTS(Network.WHOLE, 2, 1, 20),
  /** Requests for genesis chunks. Counts chunks received. */
  GENESIS_REQUESTS(Network.WHOLE, 2, 1, 20),
  /** Requests for a parameter file of 1 MiB. Counts responses. */
  PARAMETERS_REQUESTS(Network.WHOLE, 2, 1, 2),
  /** Transfers with forged signatures that never repeat. Counts transfers. */
  BAD_TRANSACTIONS(Network.WHOLE, 2, 1, 100),
  /** Valid transfers from one account. Counts transfers. */
  ONE_ACCOUNT_QUEUE(Network.WHOLE, 1, 0, 100),
  /** Valid transfers from many accounts. Counts transfers. */
  MANY_ACCOUNTS(Network.WHOLE, 1, 0, 100),
  /** Correctly signed transfers with sequence numbers far in the future. Counts transfers. */
  FUTURE_SEQUENCES(Network.WHOLE, 1, 0, 100),
  /**
   * Announcements of nodes that do not exist, with valid and forged signatures. Counts
   * announcements.
   */
  ENDPOINTS(Network.WHOLE, 2, 1, 100),
  /** Genesis attestations that no pinned governor signed. Counts attestations. */
  ATTESTATIONS_OF_STRANGERS(Network.WHOLE, 2, 0, 100),
  /** More idle connections than the node has connection slots. Counts accepted connections. */
  IDLE_PLACES(Network.WHOLE, 80, 0, 1),
  /** Replayed TLS ClientHello messages. Counts responses. */
  HANDSHAKE_STORM(Network.WHOLE, 4, 0, 20),
  /** Frames that are sent slowly, one byte at a time. Counts frames. */
  BYTE_AT_A_TIME(Network.WHOLE, 32, 0, 1),
  /** Complete handshakes, each followed by a disconnect. Counts handshakes. */
  RECONNECT_STORM(Network.WHOLE, 4, 0, 5),
  /** Requests for blocks whose responses are read slowly. Counts responses. */
  SLOW_READER(Network.WHOLE, 8, 1, 5),
  /**
   * Requests to the public HTTP port whose headers never end. Counts connections that were served.
   */
  SLOW_REST(Network.WHOLE, 80, 0, 1),
  /**
   * Requests to the admin port, without a token, whose headers never end. Counts connections that
   * were served.
   */
  SLOW_ADMIN(Network.WHOLE, 32, 0, 1),
  /** Complete requests to the public HTTP port, as fast as it responds. Counts responses. */
  REST_REQUESTS(Network.WHOLE, 16, 0, 20),
  /** Frames that are split into TLS records of one byte each. Counts frames. */
  TINY_RECORDS(Network.WHOLE, 4, 0, 20),
  /** Valid frames with a few random bytes changed. Counts frames. */
  MUTATED_FRAMES(Network.WHOLE, 8, 0, 50),
  /** Proposals of 1 MiB from untrusted peers and from a committee member. Counts proposals. */
  PROPOSALS(Network.WITHOUT_FOURTH, 2, 1, 1),
  /**
   * Valid blocks of maximum size, whenever the Byzantine member is the proposer. Counts their
   * transfers.
   */
  FULL_BLOCKS(Network.WITHOUT_FOURTH, 0, 1, 500),
  /** Correctly signed votes at heights up to 2^63 - 1. */
  FUTURE_HEIGHT(Network.WITHOUT_FOURTH, 0, 1, 100),
  /** Correctly signed votes at the current height in rounds up to 10^9. */
  FUTURE_ROUND(Network.WITHOUT_FOURTH, 0, 1, 100),
  /** Votes with invalid signatures, and malformed frames. The node disconnects the sender. */
  GARBAGE(Network.WITHOUT_FOURTH, 0, 1, 1),
  /** Conflicting, correctly signed votes for the current height. */
  EVIDENCE(Network.WITHOUT_FOURTH, 0, 1, 100),
  /**
   * A mix of the four vote floods. It needs a new network, because evidence left from earlier
   * floods would make it cheaper to handle.
   */
  ALL(Network.NEW_WITHOUT_FOURTH, 0, 1, 100);

  /**
   * The network of four validators that a flood needs. Floods that need the same network run on it
   * one after another.
   */
  enum Network {
    WHOLE,
    /**
     * The fourth validator's node is not started, because it would stop when it saw the attacker
     * sign with its key.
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
   * @param members the number of connections that the Byzantine member opens to each attacked node
   */
  FloodKind(Network network, int untrustedPeers, int members, int leastPerSecond) {
    this.network = network;
    this.untrustedPeers = untrustedPeers;
    this.members = members;
    this.leastPerSecond = leastPerSecond;
  }

  Network network() {
    return network;
  }

  int untrustedPeers() {
    return untrustedPeers;
  }

  int members() {
    return members;
  }

  /**
   * Returns how many messages or connections the attacked nodes together must handle per second.
   */
  int leastPerSecond() {
    return leastPerSecond;
  }

  /** Returns the name used on the command line, such as "future-height". */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
