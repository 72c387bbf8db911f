package org.alphadelta.node.chain.mempool;

import java.util.Optional;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Rebuilds the transaction that submitted the proposal on which a vote is cast. A remote signer
 * checks it against the proposal's id, and shows its operator what the vote means.
 */
final class VoteContext {
  /** A change does not store its sequence number, so this many of the proposer's last are tried. */
  private static final int MAX_SEQUENCES = 256;

  private VoteContext() {}

  static Optional<Bytes> of(ChainId chain, ChainState state, Payload payload) {
    Optional<Transaction> submission = Optional.empty();
    if (payload instanceof Payload.CastVote vote) {
      submission =
          state.governance().proposal(vote.proposal()).map(one -> rebuildSubmission(chain, one));
    } else if (payload instanceof Payload.VoteOnChange vote) {
      submission =
          state
              .governance()
              .changes()
              .get(vote.change())
              .flatMap(one -> rebuildSubmission(chain, state, one));
    }
    return submission.map(Transaction::canonical);
  }

  private static Transaction rebuildSubmission(ChainId chain, Proposal proposal) {
    return new Transaction(
        chain,
        proposal.proposer(),
        proposal.sequence(),
        new Payload.SubmitProposal(proposal.terms()));
  }

  private static Optional<Transaction> rebuildSubmission(
      ChainId chain, ChainState state, ChangeProposal proposal) {
    long next = state.account(proposal.proposer()).nextSequence();
    return LongStream.iterate(next - 1, sequence -> sequence >= 0, sequence -> sequence - 1)
        .limit(MAX_SEQUENCES)
        .filter(
            sequence ->
                proposal.change().id(chain, proposal.proposer(), sequence).equals(proposal.id()))
        .mapToObj(
            sequence ->
                new Transaction(
                    chain,
                    proposal.proposer(),
                    sequence,
                    new Payload.ProposeChange(proposal.change())))
        .findFirst();
  }
}
