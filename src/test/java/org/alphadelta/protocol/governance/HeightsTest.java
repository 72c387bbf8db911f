package org.alphadelta.protocol.governance;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.alphadelta.protocol.governance.Polls.code;
import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.core.Hash;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which transactions are accepted just below, at and just above each deadline. The proposal
 * is created at height 10. Voting ends at 35, the notice at 51, the freeze height is 95 and the
 * activation height is 100.
 */
class HeightsTest {
  @ParameterizedTest(name = "at {0}: {1}; vote {2}, readiness {3}, withdrawal {4}, new one {5}")
  @CsvSource({
    " 10, OPEN,     ok,                ok,                ok,                ok",
    " 34, OPEN,     ok,                ok,                ok,                ok",
    " 35, OPEN,     ok,                ok,                ok,                ok",
    " 36, OPEN,     voting-over,       ok,                voting-over,       ok",
    " 50, OPEN,     voting-over,       ok,                voting-over,       ok",
    " 51, OPEN,     voting-over,       ok,                voting-over,       ok",
    " 52, OPEN,     voting-over,       ok,                voting-over,       ok",
    " 58, OPEN,     voting-over,       ok,                voting-over,       ok",
    " 59, OPEN,     voting-over,       ok,                voting-over,       ok",
    " 60, OPEN,     voting-over,       ok,                voting-over,       impossible-heights",
    " 94, OPEN,     voting-over,       ok,                voting-over,       impossible-heights",
    " 95, OPEN,     voting-over,       ok,                voting-over,       impossible-heights",
    " 96, OPEN,     voting-over,       readiness-frozen,  voting-over,       impossible-heights",
    " 99, OPEN,     voting-over,       readiness-frozen,  voting-over,       impossible-heights",
    "100, APPROVED, proposal-not-open, proposal-not-open, proposal-not-open, upgrade-approved",
    "101, APPROVED, proposal-not-open, proposal-not-open, proposal-not-open, upgrade-approved"
  })
  void acceptsTransactionsUntilTheirDeadlines(
      long height,
      ProposalStatus status,
      String vote,
      String readiness,
      String withdrawal,
      String submission) {
    Polls polls = new Polls(committee(4, 1));
    ProposalTerms terms = Polls.terms().build();
    Hash id = polls.submit(v(1), 0, terms);
    polls.yes(id, 1, 2, 3, 5);
    for (long next = 11; next <= height; next++) {
      polls.at(next).close();
    }
    GovernanceContext at = polls.context();
    GovernanceState state = polls.state;

    assertThat(polls.status(id)).isEqualTo(status);
    assertThat(code(Governance.vote(at, state, v(4), id, Ballot.NO, id))).isEqualTo(vote);
    assertThat(code(Governance.attestReadiness(at, state, v(2), id, id, id))).isEqualTo(readiness);
    assertThat(code(Governance.withdraw(at, state, v(1), id))).isEqualTo(withdrawal);
    assertThat(code(Governance.submit(at, state, v(2), 0, terms))).isEqualTo(submission);
  }
}
