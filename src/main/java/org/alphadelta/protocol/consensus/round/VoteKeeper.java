package org.alphadelta.protocol.consensus.round;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;

/**
 * Counts the verified votes of one height by round, and reports the thresholds that they cross.
 * Immutable. Only a validator's first vote for a step counts. A conflicting vote is evidence and
 * adds no weight (consensus rule 2).
 *
 * <p>If one vote crosses several thresholds, only the first in this list is reported (consensus
 * rule 4): a precommit quorum for a block; more than a third voting in a later round; a prevote
 * quorum for a block or nil; a quorum for any mix of blocks and nil.
 */
public final class VoteKeeper {
  /**
   * The maximum number of future rounds in which a validator's votes are kept. The lowest rounds
   * are dropped first.
   */
  public static final int MAX_FUTURE_ROUNDS = 4;

  /**
   * The result of adding a vote: the new vote counts, any threshold that the vote crossed, and
   * evidence if it was a double vote. {@code counted} is false if the vote was ignored.
   */
  public record Added(
      VoteKeeper keeper,
      boolean counted,
      Optional<Threshold> threshold,
      Optional<Evidence.DoubleVote> evidence) {}

  private record RoundVotes(VoteCount prevotes, VoteCount precommits, List<Threshold> fired) {
    static final RoundVotes EMPTY = new RoundVotes(VoteCount.EMPTY, VoteCount.EMPTY, List.of());

    VoteCount of(VoteType type) {
      return switch (type) {
        case PREVOTE -> prevotes;
        case PRECOMMIT -> precommits;
      };
    }

    RoundVotes with(VoteType type, VoteCount count) {
      return switch (type) {
        case PREVOTE -> new RoundVotes(count, precommits, fired);
        case PRECOMMIT -> new RoundVotes(prevotes, count, fired);
      };
    }

    RoundVotes withFired(Threshold threshold) {
      List<Threshold> more = new ArrayList<>(fired);
      more.add(threshold);
      return new RoundVotes(prevotes, precommits, List.copyOf(more));
    }
  }

  private final SortedMap<PublicKey, Long> weights;
  private final long total;
  private final SortedMap<Integer, RoundVotes> rounds;

  /** The rounds before this one are forgotten, except for a few votes (consensus rule 34). */
  private final int firstRound;

  private VoteKeeper(
      SortedMap<PublicKey, Long> weights,
      long total,
      SortedMap<Integer, RoundVotes> rounds,
      int firstRound) {
    this.firstRound = firstRound;
    this.weights = weights;
    this.total = total;
    this.rounds = rounds;
  }

  /** Creates a vote counter without votes, in which every committee member has weight 1. */
  public static VoteKeeper of(Committee committee) {
    SortedMap<PublicKey, Long> weights = new TreeMap<>();
    committee.keys().forEach(k -> weights.put(k, 1L));
    return ofWeights(weights);
  }

  public static VoteKeeper ofWeights(SortedMap<PublicKey, Long> weights) {
    long total = weights.values().stream().mapToLong(Long::longValue).sum();
    return new VoteKeeper(weights, total, Collections.emptySortedMap(), 0);
  }

  /**
   * Counts a vote whose signature has been verified. {@code currentRound} is this node's round, or
   * empty before the first round.
   */
  public Added add(SignedVote signed, Optional<Integer> currentRound) {
    Vote vote = signed.vote();
    Long weight = weights.get(vote.validator());
    if (weight == null || !wouldKeep(vote)) {
      return new Added(this, false, Optional.empty(), Optional.empty());
    }
    RoundVotes before = rounds.getOrDefault(vote.round(), RoundVotes.EMPTY);
    Optional<SignedVote> first = before.of(vote.type()).findVote(vote.validator());
    if (first.isPresent()) {
      Optional<Evidence.DoubleVote> evidence =
          haveSameValue(first.get(), signed)
              ? Optional.empty()
              : Optional.of(new Evidence.DoubleVote(first.get(), signed));
      return new Added(this, false, Optional.empty(), evidence);
    }
    VoteCount count = before.of(vote.type()).with(signed, weight);
    RoundVotes counted = before.with(vote.type(), count);
    Optional<Threshold> crossed =
        findCrossedThreshold(counted, vote, currentRound).filter(t -> !counted.fired().contains(t));
    SortedMap<Integer, RoundVotes> more = new TreeMap<>(rounds);
    more.put(vote.round(), crossed.map(counted::withFired).orElse(counted));
    if (isLater(vote.round(), currentRound)) {
      dropExcessFutureRound(more, vote.validator(), weight, currentRound);
    } else if (vote.round() < firstRound) {
      lastLockInPrunedRounds(vote.validator())
          .filter(old -> !hasQuorumFor(old.type(), old.round(), old.value()))
          .ifPresent(old -> dropVotes(more, old.round(), old.validator(), weight));
    }
    return new Added(
        new VoteKeeper(weights, total, more, firstRound), true, crossed, Optional.empty());
  }

  public int firstUnprunedRound() {
    return firstRound;
  }

  /**
   * Returns false for a vote of a forgotten round, unless it shows a newer lock of its validator.
   */
  public boolean wouldKeep(Vote vote) {
    return vote.round() >= firstRound
        || (isLockingVote(vote)
            && lastLockInPrunedRounds(vote.validator())
                .filter(last -> last.round() > vote.round())
                .isEmpty());
  }

  private Optional<Vote> lastLockInPrunedRounds(PublicKey validator) {
    return rounds.headMap(firstRound).values().stream()
        .flatMap(votes -> votes.precommits().findVote(validator).stream())
        .map(SignedVote::vote)
        .filter(VoteKeeper::isLockingVote)
        .reduce((earlier, later) -> later);
  }

  private static boolean isLockingVote(Vote vote) {
    return vote.type() == VoteType.PRECOMMIT && vote.value().isPresent();
  }

  /**
   * Returns the votes from round {@code first} on. Of earlier rounds, it adds each validator's last
   * vote (consensus rule 25), its last precommit for a block, and the last quorum of those
   * (consensus rule 9).
   */
  List<SignedVote> votesToRetain(int first) {
    List<RoundValue> commits = quorums(VoteType.PRECOMMIT);
    int committed = commits.isEmpty() ? -1 : commits.getLast().round();
    Set<PublicKey> voted = new TreeSet<>();
    Set<PublicKey> locked = new TreeSet<>();
    List<SignedVote> kept = new ArrayList<>();
    for (SignedVote signed : latestVotes(Integer.MAX_VALUE)) {
      Vote vote = signed.vote();
      boolean last = voted.add(vote.validator());
      if (vote.round() >= first
          || (isLockingVote(vote) && (locked.add(vote.validator()) || vote.round() == committed))
          || last) {
        kept.add(signed);
      }
    }
    return kept;
  }

  /** Returns a counter with only these votes, which {@link #votesToRetain} has selected. */
  VoteKeeper withOnlyVotes(List<SignedVote> kept, int first, Optional<Integer> currentRound) {
    VoteKeeper keeper = ofWeights(weights);
    for (SignedVote vote : kept) {
      keeper = keeper.add(vote, currentRound).keeper();
    }
    return new VoteKeeper(weights, total, keeper.rounds, first);
  }

  /** Returns whether a quorum voted for the value in this round. An empty value means nil. */
  public boolean hasQuorumFor(VoteType type, int round, Optional<Hash> value) {
    return isQuorum(tally(type, round).weight(value));
  }

  /** Returns whether a quorum voted in this round, for any mix of values and nil. */
  public boolean hasQuorumForAny(VoteType type, int round) {
    return isQuorum(tally(type, round).total());
  }

  /**
   * Returns the highest future round in which more than a third of the validators have voted (paper
   * line 55).
   */
  public Optional<Integer> findSkipRound(Optional<Integer> currentRound) {
    Optional<Integer> highest = Optional.empty();
    for (var later : rounds.tailMap(currentRound.orElse(0)).entrySet()) {
      if (isLater(later.getKey(), currentRound) && exceedsOneThird(later.getValue())) {
        highest = Optional.of(later.getKey());
      }
    }
    return highest;
  }

  /** Returns the values that have a quorum of this vote type, ordered by round. */
  public List<RoundValue> quorums(VoteType type) {
    List<RoundValue> found = new ArrayList<>();
    for (var entry : rounds.entrySet()) {
      for (var weighed : entry.getValue().of(type).values().entrySet()) {
        if (isQuorum(weighed.getValue())) {
          found.add(new RoundValue(entry.getKey(), weighed.getKey()));
        }
      }
    }
    return found;
  }

  public Optional<SignedVote> findVote(VoteType type, int round, PublicKey validator) {
    return tally(type, round).findVote(validator);
  }

  /**
   * Returns the validators that a round is waiting for: those without a vote in its first step that
   * lacks a quorum, and without any vote in a later round.
   */
  public List<PublicKey> awaitedVoters(int round) {
    VoteType step =
        hasQuorumForAny(VoteType.PREVOTE, round) ? VoteType.PRECOMMIT : VoteType.PREVOTE;
    if (hasQuorumForAny(step, round)) {
      return List.of();
    }
    return weights.keySet().stream()
        .filter(key -> findVote(step, round, key).isEmpty())
        .filter(key -> rounds.keySet().stream().noneMatch(r -> r > round && hasVoted(key, r)))
        .toList();
  }

  private boolean hasVoted(PublicKey validator, int round) {
    return findVote(VoteType.PREVOTE, round, validator).isPresent()
        || findVote(VoteType.PRECOMMIT, round, validator).isPresent();
  }

  /** Returns the counted votes for a value in a round, ordered by validator key. */
  public List<SignedVote> votesFor(VoteType type, int round, Hash value) {
    return tally(type, round).votesFor(value);
  }

  /** Returns at most {@code limit} counted votes, latest rounds first. */
  public List<SignedVote> latestVotes(int limit) {
    List<SignedVote> all = new ArrayList<>();
    new TreeMap<>(rounds)
        .descendingMap()
        .values()
        .forEach(
            r -> {
              all.addAll(r.precommits().votes().values());
              all.addAll(r.prevotes().votes().values());
            });
    return List.copyOf(all.subList(0, Math.min(limit, all.size())));
  }

  /**
   * Returns the votes that have begun a round above 0, at most one per validator: a quorum of
   * precommits in the round before, or else the votes in the round itself (paper lines 47, 55).
   */
  public List<SignedVote> roundJustification(int round) {
    if (hasQuorumForAny(VoteType.PRECOMMIT, round - 1)) {
      return List.copyOf(tally(VoteType.PRECOMMIT, round - 1).votes().values());
    }
    SortedMap<PublicKey, SignedVote> present =
        new TreeMap<>(tally(VoteType.PRECOMMIT, round).votes());
    present.putAll(tally(VoteType.PREVOTE, round).votes());
    return List.copyOf(present.values());
  }

  public List<Integer> rounds() {
    return List.copyOf(rounds.keySet());
  }

  public VoteCount tally(VoteType type, int round) {
    return rounds.getOrDefault(round, RoundVotes.EMPTY).of(type);
  }

  private Optional<Threshold> findCrossedThreshold(
      RoundVotes votes, Vote vote, Optional<Integer> currentRound) {
    VoteCount count = votes.of(vote.type());
    boolean forThis = isQuorum(count.weight(vote.value()));
    if (vote.type() == VoteType.PRECOMMIT && vote.value().isPresent() && forThis) {
      return Optional.of(new Threshold.PrecommitValue(vote.round(), vote.value().get()));
    }
    if (isLater(vote.round(), currentRound) && exceedsOneThird(votes)) {
      return Optional.of(new Threshold.Skip(vote.round()));
    }
    if (vote.type() == VoteType.PREVOTE && forThis) {
      return Optional.of(
          vote.value()
              .<Threshold>map(v -> new Threshold.PolkaValue(vote.round(), v))
              .orElseGet(() -> new Threshold.PolkaNil(vote.round())));
    }
    if (!isQuorum(count.total())) {
      return Optional.empty();
    }
    return Optional.of(
        switch (vote.type()) {
          case PREVOTE -> new Threshold.PolkaAny(vote.round());
          case PRECOMMIT -> new Threshold.PrecommitAny(vote.round());
        });
  }

  /** Returns whether the weight is more than two thirds of the total (consensus rule 1). */
  private boolean isQuorum(long weight) {
    return Quorum.isConsensusQuorum(weight, total);
  }

  /**
   * Returns whether more than a third of the weight has voted in this round (consensus rules 1, 3).
   */
  private boolean exceedsOneThird(RoundVotes votes) {
    return Quorum.exceedsOneThird(voterWeight(votes), total);
  }

  /**
   * Returns the weight of the validators that prevoted or precommitted in a round, counting each
   * validator once (consensus rule 3).
   */
  private long voterWeight(RoundVotes votes) {
    long weight = votes.prevotes().total();
    for (PublicKey validator : votes.precommits().votes().keySet()) {
      if (!votes.prevotes().votes().containsKey(validator)) {
        weight += weights.getOrDefault(validator, 0L);
      }
    }
    return weight;
  }

  /**
   * Drops a validator's votes in its lowest future round if it has voted in too many future rounds
   * (consensus rule 13).
   */
  private static void dropExcessFutureRound(
      SortedMap<Integer, RoundVotes> rounds,
      PublicKey validator,
      long weight,
      Optional<Integer> currentRound) {
    List<Integer> future = new ArrayList<>();
    rounds
        .tailMap(currentRound.map(r -> r + 1).orElse(0))
        .forEach(
            (round, votes) -> {
              if (votes.prevotes().votes().containsKey(validator)
                  || votes.precommits().votes().containsKey(validator)) {
                future.add(round);
              }
            });
    if (future.size() > MAX_FUTURE_ROUNDS) {
      dropVotes(rounds, future.getFirst(), validator, weight);
    }
  }

  private static void dropVotes(
      SortedMap<Integer, RoundVotes> rounds, int round, PublicKey validator, long weight) {
    RoundVotes votes = rounds.getOrDefault(round, RoundVotes.EMPTY);
    RoundVotes fewer =
        new RoundVotes(
            votes.prevotes().without(validator, weight),
            votes.precommits().without(validator, weight),
            votes.fired());
    if (fewer.prevotes().votes().isEmpty() && fewer.precommits().votes().isEmpty()) {
      rounds.remove(round);
    } else {
      rounds.put(round, fewer);
    }
  }

  private static boolean isLater(int round, Optional<Integer> currentRound) {
    return currentRound.filter(r -> round <= r).isEmpty();
  }

  private static boolean haveSameValue(SignedVote one, SignedVote other) {
    return one.vote().value().equals(other.vote().value());
  }
}
