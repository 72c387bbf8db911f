package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.SignedProposal;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;

/**
 * All correctly signed votes and proposals that any simulated node sent at one height. If a key
 * signed conflicting votes, all of them are kept, because different nodes may have counted
 * different votes.
 */
final class ObservedVotes {
  private final ChainId chain;
  private final SignatureVerifier verifier;
  private final SortedMap<Integer, Round> rounds = new TreeMap<>();

  private static final class Round {
    private final List<BlockProposal> proposals = new ArrayList<>();
    private final SortedSet<PublicKey> voters = new TreeSet<>();
    private final SortedSet<PublicKey> precommitters = new TreeSet<>();
    private final SortedMap<Hash, SortedSet<PublicKey>> prevotes = new TreeMap<>();
    private final List<Vote> known = new ArrayList<>();
  }

  ObservedVotes(ChainId chain, SignatureVerifier verifier) {
    this.chain = chain;
    this.verifier = verifier;
  }

  void add(SignedVote signed) {
    Vote vote = signed.vote();
    Round round = round(vote.round());
    if (round.known.contains(vote)
        || !verifier.verify(vote.validator(), vote.signingBytes(chain), signed.signature())) {
      return;
    }
    round.known.add(vote);
    round.voters.add(vote.validator());
    if (vote.type() == VoteType.PRECOMMIT) {
      round.precommitters.add(vote.validator());
    } else {
      vote.value()
          .ifPresent(
              v -> round.prevotes.computeIfAbsent(v, w -> new TreeSet<>()).add(vote.validator()));
    }
  }

  void add(SignedProposal signed) {
    BlockProposal proposal = signed.proposal();
    Round round = round(proposal.round());
    if (!round.proposals.contains(proposal)
        && verifier.verify(proposal.proposer(), proposal.signingBytes(chain), signed.signature())) {
      round.proposals.add(proposal);
    }
  }

  List<BlockProposal> proposals(int round) {
    return round(round).proposals;
  }

  private Round round(int number) {
    return rounds.computeIfAbsent(number, any -> new Round());
  }

  /** Returns the validators that prevoted this value in this round. */
  SortedSet<PublicKey> prevoters(int round, Hash value) {
    return round(round).prevotes.getOrDefault(value, Collections.emptySortedSet());
  }

  /** Returns the validators that precommitted a value or nil in this round. */
  SortedSet<PublicKey> precommitters(int round) {
    return round(round).precommitters;
  }

  /** Returns the validators that prevoted or precommitted in this round. */
  SortedSet<PublicKey> voters(int round) {
    return round(round).voters;
  }
}
