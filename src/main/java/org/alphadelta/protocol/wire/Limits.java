package org.alphadelta.protocol.wire;

import org.alphadelta.core.chain.Committee;

/** The limits of peer messages that do not follow from the values that they carry. */
public final class Limits {

  /**
   * The maximum size of a frame that a peer may send without a request. Only consensus messages
   * from committee members may be larger.
   */
  public static final int UNASKED_BYTES = 64 * 1024;

  /** The room in a height answer for its proposals, and again for its polkas. */
  static final int ANSWERED_CERTIFICATES_BYTES = 384 * 1024;

  /**
   * The maximum total size of the upgrade certificates in a handshake refusal. It is low because
   * the dialer is not authenticated yet. Larger certificates must be requested on an established
   * connection.
   */
  static final int REFUSED_CERTIFICATES_BYTES = 512 * 1024;

  public static final int MAX_GOSSIPED_TRANSACTIONS = 100;

  /**
   * A node gossips transfers of a chain to a peer only while less than this is unanswered. That is
   * about 500 transfers for each round trip.
   */
  public static final int GOSSIP_CREDIT_BYTES = 128 * 1024;

  public static final int MAX_ENDPOINTS = Committee.MAX_MEMBERS;
  public static final int MAX_CERTIFICATES = 4;

  /**
   * The most validator keys that one connection speaks for. A validator has several while it
   * rotates: Alpha's, the next one, and those that Delta still needs.
   */
  public static final int MAX_PROVEN_KEYS = 8;

  private Limits() {}
}
