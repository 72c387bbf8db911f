package org.alphadelta.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.SignedProposal;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.consensus.round.Driver;
import org.alphadelta.consensus.round.DriverInput;
import org.alphadelta.consensus.round.Proposers;
import org.alphadelta.consensus.round.Validity;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;

/**
 * Generates the consensus messages that a non-voting node receives for one height that is decided
 * in round 0.
 */
record BenchHeight(Committee committee) {
  private static final long HEIGHT = 1;
  private static final Hash VALUE = Sha256.plain(Bytes.utf8("value"));

  BenchHeight(int validators) {
    this(
        Committee.of(
            IntStream.range(0, validators)
                .mapToObj(i -> new Member(BenchChain.key(i), Role.GOVERNOR))
                .toList()));
  }

  Driver driver() {
    return Driver.of(new Driver.Setup(HEIGHT, committee, Proposers.ROTATING, Optional.empty()));
  }

  List<DriverInput> inputs() {
    PublicKey proposer = Proposers.ROTATING.proposer(HEIGHT, 0, committee);
    BlockProposal proposal = new BlockProposal(HEIGHT, 0, VALUE, Optional.empty(), proposer);
    List<DriverInput> inputs = new ArrayList<>();
    inputs.add(new DriverInput.Act(true));
    inputs.add(
        new DriverInput.ProposalSeen(
            new SignedProposal(proposal, BenchChain.NONE, Optional.empty())));
    inputs.add(new DriverInput.Validated(VALUE, new Validity.Valid()));
    prevotes().forEach(vote -> inputs.add(new DriverInput.VoteSeen(vote)));
    votes(VoteType.PRECOMMIT).forEach(vote -> inputs.add(new DriverInput.VoteSeen(vote)));
    return List.copyOf(inputs);
  }

  List<SignedVote> prevotes() {
    return votes(VoteType.PREVOTE);
  }

  /** Returns votes of this type from just enough validators to form a quorum. */
  private List<SignedVote> votes(VoteType type) {
    return committee.keys().stream()
        .limit(Quorum.agreementNeeded(committee.size()))
        .map(
            key ->
                new SignedVote(new Vote(type, HEIGHT, 0, Optional.of(VALUE), key), BenchChain.NONE))
        .toList();
  }
}
