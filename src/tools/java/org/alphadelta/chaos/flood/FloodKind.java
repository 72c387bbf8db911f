package org.alphadelta.chaos.flood;

import java.util.Locale;

/**
 * Kinds of floods, one row each: who attacks, and the least that the victims must have handled in a
 * second for the load to count as arrived. Strangers have keys of their own; a member is the fourth
 * validator's key in other hands.
 */
public enum FloodKind {
  /** Frames of megabytes without their last byte. Counts frames held or refused. */
  UNFINISHED_FRAMES(Network.WHOLE, 16, 1, 1),
  /** Counts answers with blocks. */
  BLOCKS_REQUESTS(Network.WHOLE, 2, 1, 20),
  /** Counts chunks. */
  GENESIS_REQUESTS(Network.WHOLE, 2, 1, 20),
  /** For a file of a megabyte. Counts answers. */
  PARAMETERS_REQUESTS(Network.WHOLE, 2, 1, 2),
  /** Transfers with forged signatures, never the same. Counts transfers. */
  BAD_TRANSACTIONS(Network.WHOLE, 2, 1, 100),
  /** Valid transfers of one account. Counts transfers. */
  ONE_ACCOUNT_QUEUE(Network.WHOLE, 1, 0, 100),
  /** Valid transfers of many accounts. Counts transfers. */
  MANY_ACCOUNTS(Network.WHOLE, 1, 0, 100),
  /** Valid transfers with sequence numbers whose turn never comes. Counts transfers. */
  FUTURE_SEQUENCES(Network.WHOLE, 1, 0, 100),
  /** Addresses of nodes that are not there, true and forged. Counts addresses. */
  ENDPOINTS(Network.WHOLE, 2, 1, 100),
  /** Counts attestations. */
  ATTESTATIONS_OF_STRANGERS(Network.WHOLE, 2, 0, 100),
  /** More connections than there are places, never silent. Counts places taken. */
  IDLE_PLACES(Network.WHOLE, 80, 0, 1),
  /** First messages of TLS. Counts answers. */
  HANDSHAKE_STORM(Network.WHOLE, 4, 0, 20),
  /** A frame of which a byte comes now and then. Counts frames. */
  BYTE_AT_A_TIME(Network.WHOLE, 32, 0, 1),
  /** Whole handshakes, again and again. Counts them. */
  RECONNECT_STORM(Network.WHOLE, 4, 0, 5),
  /** Asks for blocks and reads an answer now and then. Counts answers. */
  SLOW_READER(Network.WHOLE, 8, 1, 5),
  /** Requests to the public port whose head never ends. Counts connections that were served. */
  SLOW_REST(Network.WHOLE, 80, 0, 1),
  /** The same at the admin port, without its token. */
  SLOW_ADMIN(Network.WHOLE, 32, 0, 1),
  /** Whole requests to the public port, as fast as they are answered. Counts answers. */
  REST_REQUESTS(Network.WHOLE, 16, 0, 20),
  /** Frames in records of TLS with one byte each. Counts frames. */
  TINY_RECORDS(Network.WHOLE, 4, 0, 20),
  /** Frames with altered bytes. Counts frames. */
  MUTATED_FRAMES(Network.WHOLE, 8, 0, 50),
  /** Blocks of a megabyte, of strangers and of a member. Counts proposals. */
  PROPOSALS(Network.WITHOUT_FOURTH, 2, 1, 1),
  /** The largest valid blocks, whenever it is the member's turn. Counts their transfers. */
  FULL_BLOCKS(Network.WITHOUT_FOURTH, 0, 1, 500),
  /** Correctly signed votes at heights up to 2^63 - 1. */
  FUTURE_HEIGHT(Network.WITHOUT_FOURTH, 0, 1, 100),
  /** Correctly signed votes at the current height in rounds up to 10^9. */
  FUTURE_ROUND(Network.WITHOUT_FOURTH, 0, 1, 100),
  /** Votes with wrong signatures and malformed frames; the victim hangs up. */
  GARBAGE(Network.WITHOUT_FOURTH, 0, 1, 1),
  /** Two correctly signed votes for every step. */
  EVIDENCE(Network.WITHOUT_FOURTH, 0, 1, 100),
  /** A mix of the kinds of votes. Its network is new: known evidence would make it cheaper. */
  ALL(Network.NEW_WITHOUT_FOURTH, 0, 1, 100);

  /** Networks of four. Floods of one network follow each other on it. */
  enum Network {
    WHOLE,
    /** The attacker signs in its place; its own node would stop at a foreign signature. */
    WITHOUT_FOURTH,
    NEW_WITHOUT_FOURTH
  }

  private final Network network;
  private final int strangers;
  private final int members;
  private final int leastPerSecond;

  /** Strangers and members: connections to each victim. */
  FloodKind(Network network, int strangers, int members, int leastPerSecond) {
    this.network = network;
    this.strangers = strangers;
    this.members = members;
    this.leastPerSecond = leastPerSecond;
  }

  Network network() {
    return network;
  }

  int strangers() {
    return strangers;
  }

  int members() {
    return members;
  }

  /** Messages, bytes or connections, whatever the kind counts, by all victims together. */
  int leastPerSecond() {
    return leastPerSecond;
  }

  /** "future-height". */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
