package org.alphadelta.protocol.consensus.round;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Step;

/**
 * The state of a {@link Driver} between two inputs, without its old rounds and its validation
 * results (consensus rule 34).
 *
 * @param firstRound the first round that is not forgotten
 * @param step UNSTARTED only before the first round
 * @param building whether this validator waits for the block that it will propose
 */
@Encoded(maxBytes = RecentRounds.MAX_BYTES)
public record RecentRounds(
    @Field(1) int firstRound,
    @Field(2) int round,
    @Field(3) Step step,
    @Field(4) Optional<RoundValue> locked,
    @Field(5) Optional<RoundValue> valid,
    @Field(6) boolean prevoteArmed,
    @Field(7) boolean precommitArmed,
    @Field(8) boolean acting,
    @Field(9) boolean building,
    @Field(value = 10, max = ConsensusMessage.HeightAnswer.MAX_VOTES) List<SignedVote> votes,
    @Field(value = 11, max = MAX_ENTRIES) List<SignedProposal> proposals,
    @Field(value = 12, max = MAX_ENTRIES) List<PolkaCertificate> polkas)
    implements Canonical {

  public static final int MAX_BYTES = 4 * 1024 * 1024;

  /** The number of rounds that are kept on each side of the current round. */
  public static final int KEPT = 4;

  /** More than the kept rounds can have of proposals, of polkas, or of one validator's messages. */
  public static final int MAX_ENTRIES = 128;

  public RecentRounds {
    votes = List.copyOf(votes);
    proposals = List.copyOf(proposals);
    polkas = List.copyOf(polkas);
  }

  public static RecentRounds of(Driver driver) {
    RoundState state = driver.round;
    int round = state.round().orElse(0);
    int first = Math.max(0, round - KEPT);
    List<SignedProposal> proposals =
        driver
            .proposals
            .all()
            .filter(signed -> Math.abs(signed.proposal().round() - round) <= KEPT)
            .toList();
    List<RoundValue> used = new ArrayList<>();
    state.locked().ifPresent(used::add);
    state.valid().ifPresent(used::add);
    driver.lastPolka().ifPresent(used::add);
    proposals.forEach(signed -> ProposalKeeper.claimedPolka(signed).ifPresent(used::add));
    List<PolkaCertificate> polkas =
        driver
            .knownPolkas()
            .distinct()
            .filter(polka -> Math.abs(polka.round() - round) <= KEPT || used.contains(polka))
            .flatMap(polka -> driver.findPolka(polka.round(), polka.value()).stream())
            .toList();
    return new RecentRounds(
        first,
        round,
        state.step(),
        state.locked(),
        state.valid(),
        state.prevoteArmed(),
        state.precommitArmed(),
        driver.participation.acting(),
        driver.awaitsBuiltBlock(round),
        driver.votes.votesToRetain(first),
        proposals,
        polkas);
  }

  /**
   * Returns the driver in this state, with the setup and the validation results of {@code base}.
   */
  public Driver restore(Driver base) {
    Optional<Integer> current = step == Step.UNSTARTED ? Optional.empty() : Optional.of(round);
    return new Driver(
        base.setup,
        new RoundState(
            base.setup.height(), current, step, locked, valid, prevoteArmed, precommitArmed),
        new Driver.Messages(
            base.votes.withOnlyVotes(votes, firstRound, current),
            new ProposalKeeper(groupByRound(proposals, signed -> signed.proposal().round())),
            groupByRound(polkas, PolkaCertificate::round)),
        base.validity,
        new Driver.Participation(
            acting, current.filter(r -> building && base.setup.self().isPresent())));
  }

  private static <T> SortedMap<Integer, List<T>> groupByRound(
      List<T> all, Function<T, Integer> round) {
    SortedMap<Integer, List<T>> rounds = new TreeMap<>();
    all.forEach(one -> rounds.computeIfAbsent(round.apply(one), r -> new ArrayList<>()).add(one));
    return rounds;
  }
}
