package org.alphadelta.protocol.governance;

import static org.alphadelta.core.Hashes.hash;
import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;

/**
 * A fixture for the governance state of one Alpha chain. A {@code try} method applies a transaction
 * if it is accepted, and returns {@link #OK} or the rejection code. The other methods fail on a
 * rejection.
 */
public final class Polls {
  public static final ChainId CHAIN =
      new ChainId(NetworkId.TESTNET, 0, ChainKind.ALPHA, hash("alpha genesis"));

  /**
   * Voting 25, notice 16, freeze 5, horizon 1000, pause 10. A proposal created at height 10 can
   * activate at height 100.
   */
  static final ChainParameters PARAMETERS =
      new ChainParameters(400, 25, 16, 5, 1000, 10, 1, 0, 0, 0);

  static final long DELTA_MIN = 3;
  static final String OK = "ok";
  private static final Hash TRANSACTION = hash("transaction");

  final Committee committee;
  public GovernanceState state = GovernanceState.EMPTY;
  public long height = 10;

  public Polls(Committee committee) {
    this.committee = committee;
  }

  public GovernanceContext context() {
    return new GovernanceContext(CHAIN, PARAMETERS, committee, height, DELTA_MIN);
  }

  public Polls at(long newHeight) {
    this.height = newHeight;
    return this;
  }

  /** Returns valid terms for an upgrade to {@link Actors#TARGET} at height 100. */
  public static TermsBuilder terms() {
    return TermsBuilder.from(CHAIN, Actors.TARGET);
  }

  public Hash submit(PublicKey proposer, long sequence, ProposalTerms terms) {
    assertThat(trySubmit(proposer, sequence, terms)).isEqualTo(OK);
    return terms.id(CHAIN, proposer, sequence);
  }

  public Polls vote(PublicKey voter, Hash proposal, Ballot ballot) {
    assertThat(tryVote(voter, proposal, ballot)).isEqualTo(OK);
    return this;
  }

  public void yes(Hash proposal, int... voters) {
    for (int voter : voters) {
      vote(Actors.v(voter), proposal, Ballot.YES);
    }
  }

  public Polls attest(PublicKey voter, Hash proposal) {
    assertThat(tryAttest(voter, proposal)).isEqualTo(OK);
    return this;
  }

  public void withdraw(PublicKey sender, Hash proposal) {
    assertThat(tryWithdraw(sender, proposal)).isEqualTo(OK);
  }

  String trySubmit(PublicKey proposer, long sequence, ProposalTerms terms) {
    return apply(Governance.submit(context(), state, proposer, sequence, terms));
  }

  String tryVote(PublicKey voter, Hash proposal, Ballot ballot) {
    return apply(Governance.vote(context(), state, voter, proposal, ballot, TRANSACTION));
  }

  /** Attests the genesis hashes that the proposal expects. */
  String tryAttest(PublicKey voter, Hash proposal) {
    ProposalTerms terms = proposal(proposal).terms();
    return tryAttest(voter, proposal, terms.alphaExpectedHash(), terms.deltaExpectedHash());
  }

  String tryAttest(PublicKey voter, Hash proposal, Hash alpha, Hash delta) {
    return apply(Governance.attestReadiness(context(), state, voter, proposal, alpha, delta));
  }

  String tryWithdraw(PublicKey sender, Hash proposal) {
    return apply(Governance.withdraw(context(), state, sender, proposal));
  }

  public Governance.Closed close() {
    Governance.Closed closed = Governance.approveOrRejectDueProposals(context(), state);
    state = closed.state();
    return closed;
  }

  Proposal proposal(Hash id) {
    return state.proposal(id).orElseThrow();
  }

  ProposalStatus status(Hash id) {
    return proposal(id).status();
  }

  static String code(GovernanceOutcome outcome) {
    return outcome instanceof GovernanceOutcome.Refused refused ? refused.rejection().code() : OK;
  }

  private String apply(GovernanceOutcome outcome) {
    if (outcome instanceof GovernanceOutcome.Accepted accepted) {
      state = accepted.state();
    }
    return code(outcome);
  }
}
