package org.alphadelta.chaos.check.governance;

import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.chaos.check.HandMadeRun;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.TallyServed.Tally;
import org.alphadelta.chaos.history.Event.TallyServed.Votes;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.core.Hash;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The proposal is in block 1. Voting ends at height 9, and reports end at height 13. */
class GovernanceRulesTest {
  private static final long ACTIVATION = 14;
  private static final ProposalTerms TERMS =
      Records.with(
          Pairs.terms(HandMadeRun.SOURCE, HandMadeRun.TARGET, ACTIVATION),
          "readinessRequired",
          true);
  private static final Hash ID =
      TERMS.id(HandMadeRun.SOURCE.alpha().header().chain(), HandMadeRun.key("v1"), 0);

  private final HandMadeRun run = new HandMadeRun(Mode.ENGINE, "v3");
  private long height;

  private void block(SignedTransaction... transactions) {
    run.decide(ALPHA, run.sketch(ALPHA, ++height, 0, transactions));
  }

  private SignedTransaction step(String node, String step) {
    Payload payload =
        switch (step) {
          case "propose" -> new Payload.SubmitProposal(TERMS);
          case "ready" ->
              new Payload.AttestReadiness(ID, TERMS.alphaExpectedHash(), TERMS.deltaExpectedHash());
          case "lie" -> new Payload.AttestReadiness(ID, TERMS.alphaExpectedHash(), HandMadeRun.A);
          default -> new Payload.CastVote(ID, Ballot.ofLabel(step).orElseThrow());
        };
    return run.transaction(node, 0, payload);
  }

  private void skipTo(long next) {
    while (height < next - 1) {
      block();
    }
  }

  /** Each step has a block of its own, and the last step is at the given height. */
  @ParameterizedTest
  @CsvSource({
    "v1, yes, 9, false", "v1, yes, 10, true", "v1, yes no, 3, true",
        "v1, no abstain no abstain yes, 6, false",
    "v1, no abstain no abstain no, 6, true", "v1, yes ready, 13, false", "v1, yes ready, 14, true",
        "v1, no ready, 3, true",
    "v3, yes lie, 3, false", "v3, yes lie ready, 4, true", "v1, yes lie, 3, true"
  })
  void findsTheTransactionThatBreaksARule(String node, String steps, long last, boolean broken) {
    block(step("v1", "propose"));
    List<String> each = List.of(steps.split(" "));
    each.subList(0, each.size() - 1).forEach(one -> block(step(node, one)));
    skipTo(last);
    block(step(node, each.getLast()));
    assertThat(run.violatedAt("governance-rules")).isEqualTo(broken ? List.of(last) : List.of());
  }

  @ParameterizedTest
  @CsvSource({"ready, VALID", "lie, INVALID"})
  void aFalseReportMustNotCountTowardsTheActivation(String third, Verdict verdict) {
    block(step("v1", "propose"), step("v1", "yes"), step("v2", "yes"), step("v3", "yes"));
    block(step("v1", "ready"), step("v2", "ready"), step("v3", third));
    skipTo(ACTIVATION);
    run.decide(
        ALPHA, HandMadeRun.with(run.sketch(ALPHA, ACTIVATION, 0), "upgrade", Optional.of(ID)));
    assertThat(run.verdict("governance-rules")).isEqualTo(verdict);
  }

  /** v1 votes Yes in block 2 and is ready in block 3, and v2 changes its No in block 4. */
  @ParameterizedTest
  @CsvSource({
    "2, 1, 1, 0, VALID",
    "3, 1, 1, 1, VALID",
    "5, 2, 0, 1, VALID",
    "2, 1, 1, 1, INVALID",
    "3, 2, 0, 1, INVALID",
    "4, 2, 1, 1, INVALID",
    "0, 0, 0, 0, INVALID",
    "6, 4, 0, 0, NOT_CHECKED"
  })
  void aServedTallyMustFitTheBlocksUpToItsHeight(
      long at, int yes, int no, int committed, Verdict verdict) {
    block(step("v1", "propose"));
    block(step("v1", "yes"), step("v2", "no"));
    block(step("v1", "ready"));
    Tally served = new Tally(new Votes(yes, no, 0), new Votes(0, 0, 0), committed);
    run.add(new Event.TallyServed("v1", ALPHA, at, ID, served));
    block(step("v2", "yes"));
    block();
    assertThat(run.verdict("true-tallies")).isEqualTo(verdict);
  }
}
