package org.alphadelta.protocol.consensus.engine;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;

/**
 * The quotas of each validator within a round (consensus rules 13, 36). All connections of a
 * validator share them, and so do all peers outside the committee. Each method counts one message,
 * and returns whether it is within the quota.
 */
final class PeerLimits {
  /** The most identical requests that are served, and the most height answers that are read. */
  static final int MAX_ANSWERS = 4;

  /** The most polka certificates that are verified. */
  static final int MAX_SHOWN = 16;

  /**
   * The most proposals for future rounds, and the most votes of one signer for them. {@link
   * VoteKeeper} stores only the highest few rounds.
   */
  static final int MAX_FUTURE_MESSAGES = 16;

  enum Kind {
    VALUE_REQUEST,
    QUERY,
    ANSWER,
    POLKA,
    FUTURE_PROPOSAL,
    FUTURE_VOTE
  }

  /** {@code subject} is the requested block, the signer of a vote, or empty. */
  record Quota(Optional<PublicKey> member, Kind kind, Bytes subject) {}

  private final Committee committee;
  final Map<Quota, Integer> used = new LinkedHashMap<>();

  PeerLimits(Committee committee) {
    this.committee = committee;
  }

  boolean tryAdmitBodyRequest(PeerIdentity peer, Hash value) {
    return tryConsumeQuota(peer, Kind.VALUE_REQUEST, value.bytes(), MAX_ANSWERS);
  }

  boolean tryAdmitHeightQuery(PeerIdentity peer) {
    return tryConsumeQuota(peer, Kind.QUERY, Bytes.EMPTY, MAX_ANSWERS);
  }

  boolean tryAdmitAnswer(PeerIdentity peer) {
    return tryConsumeQuota(peer, Kind.ANSWER, Bytes.EMPTY, MAX_ANSWERS);
  }

  boolean tryAdmitPolka(PeerIdentity peer) {
    return tryConsumeQuota(peer, Kind.POLKA, Bytes.EMPTY, MAX_SHOWN);
  }

  boolean tryAdmitFutureProposal(PeerIdentity peer) {
    return findMemberKey(peer).isPresent()
        && tryConsumeQuota(peer, Kind.FUTURE_PROPOSAL, Bytes.EMPTY, MAX_FUTURE_MESSAGES);
  }

  /**
   * Counts a vote for a future round. Each sender has a quota for each signer, so it cannot use up
   * another's. Peers outside the committee have none.
   */
  boolean tryAdmitFutureVote(PeerIdentity peer, PublicKey author) {
    return findMemberKey(peer).isPresent()
        && tryConsumeQuota(peer, Kind.FUTURE_VOTE, author.bytes(), MAX_FUTURE_MESSAGES);
  }

  void reset() {
    used.clear();
  }

  private boolean tryConsumeQuota(PeerIdentity peer, Kind kind, Bytes subject, int limit) {
    return used.merge(new Quota(findMemberKey(peer), kind, subject), 1, Integer::sum) <= limit;
  }

  private Optional<PublicKey> findMemberKey(PeerIdentity peer) {
    return peer.validator().filter(committee::contains);
  }
}
