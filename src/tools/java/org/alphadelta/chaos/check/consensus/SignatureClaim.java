package org.alphadelta.chaos.check.consensus;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.chaos.check.ObservedVotes;
import org.alphadelta.chaos.check.Thresholds;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;

/**
 * Checks that one signature of an honest validator is justified by the messages in the history.
 *
 * <p>Comments such as "L14" refer to lines of the algorithm in the Tendermint paper.
 *
 * @param proposer the proposer of the signature's round
 */
record SignatureClaim(
    OwnMessage message,
    PublicKey proposer,
    ValidatorHistory history,
    Committee committee,
    ObservedVotes observed) {
  Position position() {
    return message.position();
  }

  private PublicKey author() {
    return message.author();
  }

  /**
   * Returns whether these validators, together with the signer of the checked message, are more
   * than two thirds of the committee. The signer is always included, because it may have counted
   * its own vote without sending that vote.
   */
  private boolean isQuorumWithAuthor(Set<PublicKey> of) {
    return Thresholds.moreThanTwoThirds(countOtherMembers(of) + 1, committee);
  }

  /**
   * Returns whether these validators are more than a third of the committee, so that at least one
   * of them is honest. The validator whose signature is being checked does not count, even if it is
   * among them.
   */
  boolean exceedsThirdWithoutAuthor(Set<PublicKey> of) {
    return Thresholds.moreThanAThird(countOtherMembers(of), committee);
  }

  private long countOtherMembers(Set<PublicKey> of) {
    return of.stream().filter(k -> !k.equals(author()) && committee.contains(k)).count();
  }

  private boolean hasPolka(int round, Hash value) {
    return isQuorumWithAuthor(observed.prevoters(position().height(), round, Optional.of(value)));
  }

  void checkJustified(Consumer<String> wrong) {
    int round = position().round();
    if (round > 0
        && !isQuorumWithAuthor(
            observed.voters(position().height(), round - 1, v -> v.type() == VoteType.PRECOMMIT))
        && !exceedsThirdWithoutAuthor(observed.voters(position().height(), round, v -> true))) {
      wrong.accept("too few votes justify entering this round"); // L47, L65; L55
    }
    switch (message) {
      case OwnMessage.OfProposal m -> checkProposal(m.proposal(), wrong);
      case OwnMessage.OfVote m when m.signed().vote().type() == VoteType.PREVOTE ->
          m.signed().vote().value().ifPresent(v -> checkPrevote(v, wrong));
      case OwnMessage.OfVote m -> checkPrecommit(m.signed().vote(), wrong);
    }
  }

  private void checkProposal(BlockProposal proposal, Consumer<String> wrong) {
    if (!proposer.equals(author())) {
      wrong.accept("it is not the proposer of this round"); // L14
    }
    proposal
        .validRound()
        .filter(valid -> !hasPolka(valid, proposal.value()))
        .ifPresent(valid -> wrong.accept("there is no polka in round " + valid)); // L36, L42
    history
        .findLock(proposal.height(), proposal.round())
        .filter(l -> proposal.validRound().filter(valid -> valid >= l.round()).isEmpty())
        .ifPresent(l -> wrong.accept("it is locked on " + l)); // L15, L16
  }

  private void checkPrevote(Hash value, Consumer<String> wrong) {
    List<BlockProposal> proposals =
        observed.proposals(position().height(), position().round()).stream()
            .filter(p -> p.proposer().equals(proposer) && p.value().equals(value))
            .toList();
    if (proposals.isEmpty()) {
      if (!proposer.equals(author())) { // its own proposal may not have been sent
        wrong.accept("nobody proposed " + value.brief()); // L22, L28
      }
      return;
    }
    Optional<ValidatorHistory.Lock> lock =
        history.findLock(position().height(), position().round());
    if (proposals.stream().noneMatch(p -> justifiesPrevote(p, lock))) {
      wrong.accept(
          "no polka allows a prevote for "
              + value.brief()
              + " with valid round "
              + proposals.getFirst().validRound().orElse(-1)
              + lock.map(l -> ", it is locked on " + l).orElse(""));
    }
  }

  private boolean justifiesPrevote(BlockProposal proposal, Optional<ValidatorHistory.Lock> lock) {
    boolean free = lock.filter(l -> !l.value().equals(proposal.value())).isEmpty();
    return proposal
        .validRound()
        .map(
            valid ->
                valid < position().round()
                    && hasPolka(valid, proposal.value()) // L28
                    && (free || lock.filter(l -> l.round() <= valid).isPresent())) // L29
        .orElse(free); // L23
  }

  private void checkPrecommit(Vote vote, Consumer<String> wrong) {
    if (vote.value().filter(v -> !hasPolka(vote.round(), v)).isPresent()) {
      wrong.accept("there is no polka for " + vote.value().get().brief()); // L36
    }
  }
}
