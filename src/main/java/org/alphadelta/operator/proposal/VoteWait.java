package org.alphadelta.operator.proposal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.GovernanceApi.BallotJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.GovernanceApi.VoteJson;
import org.alphadelta.node.api.json.GovernanceApi.VotesJson;
import org.alphadelta.node.api.json.RequestApi.RecordedVoteJson;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalStatus;

/**
 * Follows a vote on an upgrade until a block has counted it.
 *
 * @param link reaches the node's public port, also across a restart
 * @param requireNotDropped fails if a transaction can no longer reach a block
 */
public record VoteWait(
    NodeLink link,
    Hash proposal,
    Ballot ballot,
    BiConsumer<Hash, TransactionStatusJson> requireNotDropped) {

  /** Returns what an operator must know of a vote that no block has counted in time. */
  public static String describeUncounted(Hash proposal, Ballot ballot, boolean isFinal) {
    return lenientFormat(
        "The vote %s is %s, and may still count. Repeat the command, or check with 'adn proposal show --votes %s'.",
        ballot, isFinal ? "final" : "recorded", proposal.brief());
  }

  /**
   * Fails with exit code 3 once voting has ended without the vote, and with 4 at the time limit.
   */
  public BallotJson awaitCounted(RecordedVoteJson sent, Deadline deadline)
      throws InterruptedException {
    do {
      // The votes are read last, so they include every block that the tally has seen.
      Optional<TallyJson> tally = deadline.tryRequest(() -> fetch("/tally", TallyJson.class));
      Optional<VotesJson> votes = deadline.tryRequest(this::fetchVotes);
      Optional<BallotJson> counted = votes.flatMap(all -> findIn(all, sent.voter().key()::equals));
      if (counted.isPresent()) {
        return counted.get();
      }
      if (votes.isPresent() && tally.filter(VoteWait::hasVotingEnded).isPresent()) {
        throw OperatorError.no(
            "Voting on proposal " + proposal.brief() + " has ended, and this vote does not count.");
      }
      // A Yes outlives a dropped transaction.
      if (ballot != Ballot.YES && sent.id().isPresent()) {
        throwIfDropped(sent.id().get(), deadline);
      }
    } while (deadline.awaitNextPoll());
    throw deadline.timeoutError(
        "a block with the vote", describeUncounted(proposal, ballot, ballot == Ballot.YES));
  }

  /** Returns the ballot of one of these keys, if a block has counted it. */
  public Optional<BallotJson> findCounted(Predicate<PublicKey> voter) {
    return fetchVotes().flatMap(all -> findIn(all, voter));
  }

  /**
   * Returns the ballot of one of these keys if voting has ended with it, because the node then
   * refuses its repeat. Otherwise throws {@code refusal}.
   */
  public BallotJson findCountedAtEnd(OperatorError refusal, Predicate<PublicKey> voter) {
    if (refusal.exitCode() != ExitCode.NO) {
      throw refusal;
    }
    return new Deadline(0)
        .tryRequest(
            () ->
                fetch("/tally", TallyJson.class)
                    .filter(VoteWait::hasVotingEnded)
                    .flatMap(ended -> findCounted(voter)))
        .orElseThrow(() -> refusal);
  }

  private Optional<BallotJson> findIn(VotesJson all, Predicate<PublicKey> voter) {
    return all.votes().stream()
        .map(VoteJson::cast)
        .filter(cast -> voter.test(cast.voter().key()) && cast.ballot() == ballot)
        .findFirst();
  }

  private static boolean hasVotingEnded(TallyJson now) {
    return now.status() != ProposalStatus.OPEN || now.height() >= now.votingEndsHeight();
  }

  private void throwIfDropped(Hash transaction, Deadline deadline) {
    String path = "/network/alpha/transaction/" + transaction;
    deadline
        .tryRequest(
            () -> link.sendRequest(node -> node.getIfFound(path, TransactionStatusJson.class)))
        .ifPresent(status -> requireNotDropped.accept(transaction, status));
  }

  private Optional<VotesJson> fetchVotes() {
    return fetch("/votes", VotesJson.class);
  }

  private <T> Optional<T> fetch(String part, Class<T> type) {
    return link.sendRequest(node -> new ProposalLookup(node).findSubresource(proposal, part, type));
  }
}
