package org.alphadelta.protocol.consensus.message;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.Itf;
import org.alphadelta.protocol.consensus.round.VoteKeeper;
import tools.jackson.databind.JsonNode;

/**
 * Reconstructs the votes that a validator received before it started a height. The trace only
 * counts these deliveries, so this class searches for votes that explain the specification's first
 * input. It tries all sent votes first, then groups by round and type.
 */
public record Inbox(Committee committee, List<SignedVote> possible, int deliveries) {
  /** The maximum number of groups, because the search tries every subset. */
  private static final int MAX_GROUPS = 12;

  public List<SignedVote> before(JsonNode first) {
    List<SignedVote> sent = possible.subList(0, Math.min(possible.size(), deliveries));
    if (explains(sent, first)) {
      return sent;
    }
    List<List<SignedVote>> groups = groups();
    List<SignedVote> best = sent;
    int most = -1;
    for (int choice = 0; choice < 1 << Math.min(groups.size(), MAX_GROUPS); choice++) {
      List<SignedVote> votes = new ArrayList<>();
      for (int i = 0; i < Math.min(groups.size(), MAX_GROUPS); i++) {
        if ((choice >> i & 1) == 1) {
          votes.addAll(groups.get(i));
        }
      }
      if (votes.size() <= deliveries && votes.size() > most && explains(votes, first)) {
        best = votes;
        most = votes.size();
      }
    }
    return best;
  }

  private List<List<SignedVote>> groups() {
    TreeMap<Integer, List<SignedVote>> groups = new TreeMap<>();
    for (SignedVote vote : possible) {
      int key = 2 * vote.vote().round() + vote.vote().type().ordinal();
      groups.computeIfAbsent(key, k -> new ArrayList<>()).add(vote);
    }
    return List.copyOf(groups.values());
  }

  /**
   * The specification starts with a decision if it has a precommit quorum. Otherwise it starts in
   * the last round with any quorum, or in round 0.
   */
  private boolean explains(List<SignedVote> votes, JsonNode first) {
    VoteKeeper keeper = VoteKeeper.of(committee);
    for (SignedVote vote : votes) {
      keeper = keeper.add(vote, Optional.of(Integer.MAX_VALUE)).keeper();
    }
    JsonNode input = Itf.value(first);
    if (Itf.tag(input).equals("ProposalAndCommitAndValidCInput")) {
      JsonNode committed = Itf.value(input);
      return keeper.hasQuorumFor(
          VoteType.PRECOMMIT,
          Itf.number(Itf.part(committed, 0)),
          Optional.of(Itf.id(Itf.part(committed, 1).asString())));
    }
    int round = keeper.rounds().isEmpty() ? 0 : keeper.rounds().getLast();
    boolean quorum =
        keeper.hasQuorumForAny(VoteType.PREVOTE, round)
            || keeper.hasQuorumForAny(VoteType.PRECOMMIT, round);
    return (quorum ? round : 0)
        == (Itf.tag(first).equals("StartDInput") ? 0 : Itf.number(Itf.value(input)));
  }
}
