package org.alphadelta.protocol.consensus.round;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Step;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;

/**
 * The immutable consensus state of one height: round state, votes, proposals, certificates and
 * validation results. {@link #step} is a pure function from an input to the next state and its
 * outputs.
 *
 * <p>The driver does not verify signatures, hold block bodies or write the log. {@link Multiplexer}
 * derives the inputs of the {@link RoundState}.
 */
public final class Driver {
  /**
   * The maximum number of polka certificates kept per round. A round has at most one polka as long
   * as less than a third of the validators are faulty.
   */
  public static final int MAX_POLKAS_PER_ROUND = 2;

  /**
   * The result of {@link Driver#step}: the new consensus state, and the outputs that the caller
   * must perform in order.
   */
  public record Next(Driver driver, List<DriverOutput> outputs) {}

  /**
   * The constants of one height. {@code self} is this validator's key, or empty for an observer.
   */
  public record Setup(
      long height, Committee committee, Proposers proposers, Optional<PublicKey> self) {
    PublicKey proposer(int round) {
      return proposers.proposer(height, round, committee);
    }
  }

  /** The signed messages of the height, including this validator's own. */
  public record Messages(
      VoteKeeper votes,
      ProposalKeeper proposals,
      SortedMap<Integer, List<PolkaCertificate>> polkas) {}

  /**
   * This node's participation in the height.
   *
   * @param acting true if the node runs the rounds; false while it only collects messages, after a
   *     restart or during the pause before the first round
   * @param awaitingValue the round for which a block has been requested but not yet built
   */
  public record Participation(boolean acting, Optional<Integer> awaitingValue) {}

  public final Setup setup;
  public final RoundState round;
  public final VoteKeeper votes;
  public final ProposalKeeper proposals;
  public final SortedMap<Integer, List<PolkaCertificate>> polkas;
  public final SortedMap<Hash, Validity> validity;
  public final Participation participation;

  public Driver(
      Setup setup,
      RoundState round,
      Messages messages,
      SortedMap<Hash, Validity> validity,
      Participation participation) {
    this.setup = setup;
    this.round = round;
    this.votes = messages.votes();
    this.proposals = messages.proposals();
    this.polkas = messages.polkas();
    this.validity = validity;
    this.participation = participation;
  }

  /** Returns the state of a height before its first round. */
  public static Driver of(Setup setup) {
    return new Driver(
        setup,
        RoundState.initial(setup.height()),
        new Messages(
            VoteKeeper.of(setup.committee()), ProposalKeeper.EMPTY, Collections.emptySortedMap()),
        Collections.emptySortedMap(),
        new Participation(false, Optional.empty()));
  }

  public Next step(DriverInput input) {
    DriverStep step = new DriverStep(this);
    step.applyInput(input);
    return step.result();
  }

  public RoundState round() {
    return round;
  }

  public PublicKey proposer(int of) {
    return setup.proposer(of);
  }

  /**
   * Returns whether this validator, as the proposer of round {@code of}, is still waiting for its
   * block to be built.
   */
  public boolean awaitsBuiltBlock(int of) {
    return participation.awaitingValue().filter(r -> r == of).isPresent()
        && round.isCurrent(of)
        && round.step() == Step.PROPOSE;
  }

  /** Returns whether the round is still in a step in which this timer's expiry has an effect. */
  public boolean awaitsTimeout(Timeout timeout) {
    return switch (timeout.kind()) {
      case PROPOSE -> round.step() == Step.PROPOSE;
      case PREVOTE -> round.step() == Step.PREVOTE;
      case PRECOMMIT -> round.step() != Step.DECIDED;
      case REPAIR, PAUSE, FETCH, QUOTA -> false;
    };
  }

  public boolean contains(SignedVote signed) {
    Vote vote = signed.vote();
    return votes
        .findVote(vote.type(), vote.round(), vote.validator())
        .filter(signed::equals)
        .isPresent();
  }

  /**
   * Returns whether counting this vote can still change anything. It cannot once a quorum has cast
   * the same type of vote for the same block (or nil) in that round.
   */
  public boolean canAffectQuorum(Vote vote) {
    return votes.wouldKeep(vote) && !votes.hasQuorumFor(vote.type(), vote.round(), vote.value());
  }

  public boolean contains(BlockProposal proposal) {
    return proposals.contains(proposal);
  }

  public boolean hasValidationResult(Hash value) {
    return validity.containsKey(value);
  }

  /**
   * Returns whether no quorum has voted for this block in any round. Only such a block has its
   * timestamp checked against the local clock.
   */
  public boolean hasNoQuorumYet(Hash value) {
    return !hasQuorumInAnyRound(value);
  }

  public boolean isValid(Hash value) {
    return validity.get(value) instanceof Validity.Valid;
  }

  public boolean wouldKeep(BlockProposal proposal) {
    return proposal.round() >= votes.firstUnprunedRound()
        && proposals.wouldKeep(proposal, hasQuorumInRound(proposal.round(), proposal.value()));
  }

  public boolean knowsPolka(int of, Hash value) {
    return votes.hasQuorumFor(VoteType.PREVOTE, of, Optional.of(value))
        || (polkas.containsKey(of) && findPolka(of, value).isPresent());
  }

  /** Returns a polka for a block in any round, or empty if none is known. */
  public Optional<PolkaCertificate> anyPolka() {
    return polkas.values().stream()
        .flatMap(List::stream)
        .findFirst()
        .or(
            () ->
                votes.quorums(VoteType.PREVOTE).stream()
                    .findFirst()
                    .flatMap(quorum -> findPolka(quorum.round(), quorum.value())));
  }

  /** Returns the round and block of every known polka, some of them twice. */
  Stream<RoundValue> knownPolkas() {
    return Stream.concat(
        polkas.values().stream()
            .flatMap(List::stream)
            .map(polka -> new RoundValue(polka.round(), polka.value())),
        votes.quorums(VoteType.PREVOTE).stream());
  }

  /** Returns the round and block of the polka with the highest round. */
  public Optional<RoundValue> lastPolka() {
    return knownPolkas().max(Comparator.comparingInt(RoundValue::round));
  }

  /**
   * Returns whether a polka is news. In a forgotten round, it must be the last, or a proposal must
   * rely on it.
   */
  public boolean wantsPolka(int of, Hash value) {
    return !knowsPolka(of, value)
        && (of >= votes.firstUnprunedRound()
            || knownPolkas().allMatch(known -> known.round() < of)
            || proposals
                .all()
                .map(ProposalKeeper::claimedPolka)
                .anyMatch(Optional.of(new RoundValue(of, value))::equals));
  }

  /** Returns this state without the validation result of a block. */
  public Driver withoutValidationResult(Hash value) {
    SortedMap<Hash, Validity> fewer = new TreeMap<>(validity);
    fewer.remove(value);
    return new Driver(setup, round, new Messages(votes, proposals, polkas), fewer, participation);
  }

  /**
   * Returns the blocks that consensus is waiting for: those that are proposed in this round or have
   * a quorum, but are not validated yet. Each comes with the validators that should have its body.
   */
  public List<DriverOutput.MissingValue> neededUnvalidatedBlocks() {
    List<DriverOutput.MissingValue> found = new ArrayList<>();
    for (VoteType type : VoteType.values()) {
      for (RoundValue quorum : votes.quorums(type)) {
        if (!hasValidationResult(quorum.value())) {
          found.add(missingValueWithVoters(quorum.value(), type, quorum.round()));
        }
      }
    }
    polkas.headMap(votes.firstUnprunedRound()).values().stream()
        .flatMap(List::stream)
        .filter(polka -> !hasValidationResult(polka.value()))
        .forEach(
            polka ->
                found.add(
                    new DriverOutput.MissingValue(
                        polka.value(),
                        polka.signatures().stream().map(VoteSignature::validator).toList())));
    List<SignedProposal> current = round.round().map(proposals::inRound).orElse(List.of());
    for (SignedProposal proposal : current) {
      if (!hasValidationResult(proposal.proposal().value())) {
        found.add(
            new DriverOutput.MissingValue(
                proposal.proposal().value(), List.of(proposal.proposal().proposer())));
      }
    }
    return found;
  }

  /** Returns a block with the validators whose votes show that they have its body. */
  public DriverOutput.MissingValue missingValueWithVoters(Hash value, VoteType type, int of) {
    return new DriverOutput.MissingValue(
        value, votes.votesFor(type, of, value).stream().map(v -> v.vote().validator()).toList());
  }

  /**
   * Builds the response for a peer that asked for this height's messages. It holds the earliest
   * proposals, all polka certificates and at most {@code limit} votes, taken from the latest rounds
   * first.
   */
  public ConsensusMessage.HeightAnswer toHeightAnswer(int limit) {
    return new ConsensusMessage.HeightAnswer(
        setup.height(),
        proposals.all().limit(ConsensusMessage.HeightAnswer.MAX_PROPOSALS).toList(),
        votes.latestVotes(limit),
        polkas.values().stream().flatMap(List::stream).toList());
  }

  /**
   * Returns the polka for a value in a round, from a received certificate or from the counted
   * votes.
   */
  public Optional<PolkaCertificate> findPolka(int of, Hash value) {
    Optional<PolkaCertificate> kept =
        polkas.getOrDefault(of, List.of()).stream()
            .filter(c -> c.value().equals(value))
            .findFirst();
    if (kept.isPresent() || !votes.hasQuorumFor(VoteType.PREVOTE, of, Optional.of(value))) {
      return kept;
    }
    return Optional.of(
        PolkaCertificate.of(
            setup.height(), of, value, toSignatures(votes.votesFor(VoteType.PREVOTE, of, value))));
  }

  /** Returns the polka for a value in the latest round up to {@code last} that has one. */
  public Optional<PolkaCertificate> newestPolka(int last, Hash value) {
    NavigableSet<Integer> rounds = new TreeSet<>(polkas.keySet());
    rounds.addAll(votes.rounds());
    for (int of : rounds.headSet(last, true).descendingSet()) {
      if (knowsPolka(of, value)) {
        return findPolka(of, value);
      }
    }
    return Optional.empty();
  }

  public static List<VoteSignature> toSignatures(List<SignedVote> votes) {
    return votes.stream().map(v -> new VoteSignature(v.vote().validator(), v.signature())).toList();
  }

  private boolean hasQuorumInRound(int of, Hash value) {
    return votes.hasQuorumFor(VoteType.PREVOTE, of, Optional.of(value))
        || votes.hasQuorumFor(VoteType.PRECOMMIT, of, Optional.of(value))
        || polkas.getOrDefault(of, List.of()).stream().anyMatch(c -> c.value().equals(value));
  }

  private boolean hasQuorumInAnyRound(Hash value) {
    return votes.rounds().stream().anyMatch(of -> hasQuorumInRound(of, value))
        || polkas.values().stream().flatMap(List::stream).anyMatch(c -> c.value().equals(value));
  }
}
