package org.alphadelta.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.governor.GovernorEvent;

/**
 * Generates the journal events of one rejected upgrade proposal: the proposal, {@link #VOTERS}
 * votes, the tally and the status. Each {@code number} gives a different proposal.
 */
record RecordedProposal(int number) {
  static final int VOTERS = 97;
  static final int EVENTS = VOTERS + 3;

  private static final ChainId CHAIN =
      new ChainId(NetworkId.TESTNET, 0, ChainKind.ALPHA, hash("chain"));
  private static final List<PublicKey> KEYS =
      IntStream.range(0, VOTERS).mapToObj(i -> new PublicKey(hash("voter " + i).bytes())).toList();
  private static final Committee SUCCESSOR =
      Committee.of(List.of(new Member(KEYS.getFirst(), Role.GOVERNOR)));
  private static final int VOTING_PERIOD = 100;

  /** Returns the genesis hash of the made-up chain that all generated journal events refer to. */
  static Hash chain() {
    return CHAIN.genesis();
  }

  /** Returns the proposal as it is before any vote. */
  Proposal proposal() {
    long created = 1 + (long) number * VOTING_PERIOD;
    long ends = created + VOTING_PERIOD - 1;
    PublicKey proposer = KEYS.get(number % VOTERS);
    ProposalTerms terms = terms(ends + VOTING_PERIOD);
    return new Proposal(
        terms.id(CHAIN, proposer, number),
        terms,
        proposer,
        number,
        created,
        ends,
        BallotCount.NONE,
        BallotCount.NONE,
        ProposalStatus.OPEN);
  }

  List<GovernorEvent> events() {
    Proposal proposal = proposal();
    Hash id = proposal.id();
    long created = proposal.createdAtHeight();
    long ends = proposal.votingEndsHeight();
    List<GovernorEvent> events = new ArrayList<>();
    events.add(new GovernorEvent.ProposalRecorded(chain(), proposal));
    for (PublicKey voter : KEYS) {
      CastBallot cast = new CastBallot(Ballot.NO, created + 1, hash(voter.hex() + number));
      events.add(new GovernorEvent.VoteRecorded(chain(), id, voter, Role.GOVERNOR, cast));
    }
    BallotCount all = new BallotCount(0, VOTERS, 0);
    events.add(new GovernorEvent.TallyRecorded(chain(), id, created + 1, all, BallotCount.NONE));
    events.add(new GovernorEvent.StatusRecorded(chain(), id, ends + 1, ProposalStatus.REJECTED));
    return events;
  }

  private static ProposalTerms terms(long activation) {
    Cid parameters = new Cid(hash("parameters"));
    GenesisHeader alpha = header(ChainKind.ALPHA, parameters, Optional.empty());
    GenesisHeader delta =
        header(ChainKind.DELTA, parameters, Optional.of(new BlockId(0, alpha.hash())));
    return new ProposalTerms(
        CHAIN.network(),
        CHAIN.network(),
        1,
        activation,
        alpha.hash(),
        parameters,
        delta.hash(),
        parameters,
        1,
        1,
        0,
        false,
        alpha,
        delta,
        SUCCESSOR,
        Optional.empty());
  }

  private static GenesisHeader header(ChainKind kind, Cid parameters, Optional<BlockId> anchor) {
    return new GenesisHeader(
        CHAIN.network(),
        1,
        kind,
        Optional.of(chain()),
        parameters.digest(),
        SUCCESSOR.hash(),
        hash("state"),
        1,
        anchor);
  }

  private static Hash hash(String text) {
    return Sha256.plain(Bytes.utf8(text));
  }
}
