package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.check.HandMadeRun.key;
import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.alphadelta.chaos.scenario.ChainName.DELTA;
import static org.alphadelta.chaos.scenario.ChainName.NEW_ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Comparators;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationList;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.core.Hash;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Feeds the checker scenarios without relays, in which v4 never signs. */
public class OperationPropertiesTest {
  private static final String OPERATIONS = "operations-succeed";
  private static final String RULES = "operations-follow-rules";
  private final HandMadeRun run = runOf(OperationCall.of("backup", "v1"));

  private static HandMadeRun runOf(OperationCall operation, String... byzantine) {
    HandMadeRun operated = new HandMadeRun(Mode.REAL, byzantine);
    operated.withRelays(false);
    operated.withOperations(operation);
    operated.add(new Event.OperationStarted(1));
    return operated;
  }

  private static void giveUp(HandMadeRun operated) {
    operated.pass(90_000);
    operated.add(new Event.OperationEnded(1, Optional.of("gave up")));
  }

  @ParameterizedTest
  @CsvSource({"v4, v4, INVALID", "v3, v4, UNKNOWN", "v1, v1, UNKNOWN"})
  void byzantineNodesExcuseAnOperationOnlyIfItNeedsThem(String one, String other, Verdict verdict) {
    HandMadeRun operated = runOf(OperationCall.of("rotate", "v1"), one, other);
    giveUp(operated);
    assertThat(operated.verdict(OPERATIONS)).isEqualTo(verdict);
    assertThat(operated.result().operations())
        .containsExactly(new Result.OperationResult(1, "rotate v1", 90_000, "failed", "gave up"));
  }

  @ParameterizedTest
  @CsvSource({"true, INVALID", "false, UNKNOWN"})
  void aFaultExcusesAnOperationOnlyWhileItIsOn(boolean ended, Verdict verdict) {
    run.withFault("freeze", "v2");
    run.add(new Event.RuleStarted("freeze"));
    if (ended) {
      run.add(new Event.RuleEnded("freeze"));
    }
    giveUp(run);
    assertThat(run.verdict(OPERATIONS)).isEqualTo(verdict);
  }

  @Test
  void aMomentaryFaultExcusesNoOperation() {
    run.withFault("command-power-loss", "v2");
    run.add(new Event.RuleStarted("command-power-loss"));
    giveUp(run);
    assertThat(run.verdict(OPERATIONS)).isEqualTo(Verdict.INVALID);
  }

  @Test
  void aFailedInspectionNamesItsCheck() {
    run.add(new Event.Inspected("v1", "journals.verified", false, "a record is missing"));
    assertThat(run.violated()).containsExactly(RULES);
    assertThat(run.result().summary()).contains("journals.verified");
  }

  @ParameterizedTest
  @CsvSource({"false, VALID", "true, UNKNOWN"})
  void aFaultMustFireDuringItsOperation(boolean late, Verdict verdict) {
    run.withFault("kill", "v2", Arguments.NONE.with("during", new Arguments.Range(new Span(1, 1))));
    List<Event> events =
        List.of(
            new Event.RuleFired("kill", "v2", "kills", Optional.empty()),
            new Event.OperationEnded(1, Optional.empty()));
    (late ? events.reversed() : events).forEach(run::add);
    assertThat(run.verdict("every-rule-fired")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "margin-lost, 70, VALID",
    "proposal-open, 70, INVALID",
    "change-pending, 70, INVALID",
    "validator-removed, 70, INVALID"
  })
  void aConditionNeedsACause(String code, int reports, Verdict verdict) {
    HandMadeRun operated = new HandMadeRun(Mode.SIM);
    operated.grow(ALPHA, 2);
    for (int i = 0; i < reports; i++) {
      operated.pass(1_000);
      operated.add(new Event.HealthReported("v1", List.of(code)));
    }
    assertThat(operated.verdict("true-conditions")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "new-quorum-missing, VALID",
    "key-stolen, VALID",
    "rules-unknown, VALID",
    "margin-lost, INVALID"
  })
  void anAlarmAboutAChangeReportsIt(String code, Verdict verdict) {
    HandMadeRun operated = new HandMadeRun(Mode.SIM);
    operated.grow(ALPHA, 2);
    Payload leave = new Payload.ProposeChange(new ValidatorChange.Leave(key("v4")));
    operated.decide(ALPHA, operated.next(ALPHA, operated.transaction("v4", 0, leave)));
    for (int i = 0; i < 70; i++) {
      operated.pass(1_000);
      operated.add(new Event.HealthReported("v1", List.of(code)));
    }
    assertThat(operated.verdict("true-conditions")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"v4, UNKNOWN", "v3, INVALID"})
  void aJoinerNeedsAnHonestPeer(String peer, Verdict verdict) {
    Arguments given =
        OperationCall.of("join", "j").arguments().with("peers", new Arguments.Words(List.of(peer)));
    HandMadeRun operated = runOf(OperationCall.of("join", given), "v4");
    giveUp(operated);
    assertThat(operated.verdict("joiner-gets-in")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"start, VALID", "rotate, UNKNOWN"})
  void onlyAnImpossibleOperationMayBeSkipped(String kind, Verdict verdict) {
    run.withOperations(OperationCall.of("backup", "v1"), OperationCall.of(kind, "v1"));
    run.add(new Event.OperationEnded(1, Optional.empty()));
    run.add(new Event.OperationStarted(2));
    run.add(
        new Event.OperationEnded(
            2, OperationOutcome.SKIPPED, "no", Optional.empty(), Optional.empty()));
    assertThat(run.verdict(OPERATIONS)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "DONE, DONE, VALID",
    "DONE, LAPSED, UNKNOWN",
    "REFUSED, DONE, UNKNOWN",
    "LAPSED, LAPSED, VALID"
  })
  void aScenarioPassesOnlyWithTheExpectedOutcome(
      OperationOutcome expected, OperationOutcome outcome, Verdict verdict) {
    HandMadeRun operated =
        runOf(
            new OperationCall(
                OperationList.named("rotate").getFirst(),
                Arguments.ofNode("v1"),
                Set.of(expected)));
    operated.add(new Event.OperationEnded(1, outcome, "", Optional.empty(), Optional.empty()));
    assertThat(operated.verdict("expected-outcomes")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"j, UNKNOWN", "v4, INVALID"})
  void aPrivateValidatorNeedsARunningSentry(String stopped, Verdict verdict) {
    run.deployment =
        Records.with(run.deployment, "sentries", new TreeMap<>(Map.of("v1", List.of("j"))));
    run.withOperations(OperationCall.of("stop", stopped));
    giveUp(run);
    assertThat(run.verdict(OPERATIONS)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"v3, 61, UNKNOWN", "v3, 5, INVALID", "j, 61, INVALID"})
  void aNodeNeedsAPeerThatKeepsItsNextBlock(String third, int blocks, Verdict verdict) {
    run.deployment = Records.with(run.deployment, "pruned", List.of("v1", "v2", third));
    for (int i = 0; i < blocks; i++) {
      run.decide(ALPHA, run.next(ALPHA));
    }
    run.add(
        new Event.OperationEnded(
            1, OperationOutcome.FAILED, "gave up", Optional.of("v4"), Optional.empty()));
    assertThat(run.verdict(OPERATIONS)).isEqualTo(verdict);
  }

  @Test
  void aJoinerMustGetIn() {
    HandMadeRun operated = runOf(OperationCall.of("join", "j"), "v4");
    giveUp(operated);
    assertThat(operated.violated()).containsExactly("joiner-gets-in");
    assertThat(run.verdict("joiner-gets-in")).isEqualTo(Verdict.NOT_CHECKED);
  }

  @Test
  void everyNodeMustFollowAndSignInTheCalmPeriod() {
    run.add(new Event.OperationEnded(1, Optional.empty()));
    run.add(new Event.CalmStarted());
    for (ChainName chain : List.of(ALPHA, ALPHA, DELTA, DELTA)) {
      run.store(chain, run.decide(chain, run.next(chain)), "v2", "v4");
    }
    assertThat(run.violated()).isEmpty();
    run.pass(90_000);
    assertThat(blamed("chains-go-on")).containsOnly("v3", "v4");
  }

  @Test
  void aScenarioThatEndsWithoutAQuorumIsNotValid() {
    HandMadeRun operated = new HandMadeRun(Mode.REAL);
    operated.withOperations(OperationCall.of("stop", "v1"), OperationCall.of("stop", "v2"));
    operated.add(new Event.OperationStarted(1));
    operated.add(new Event.OperationStarted(2));
    operated.add(new Event.CalmStarted());
    assertThat(operated.verdict("chains-go-on")).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aFailedOperationDoesNotAskForMoreTime() {
    giveUp(run);
    assertThat(run.result(Event.EndCause.TIME_LIMIT).toString())
        .contains("The operators gave up")
        .doesNotContain("at-most");
  }

  private List<String> blamed(String property) {
    return HandMadeRun.property(run.result(), property).findings().stream()
        .flatMap(finding -> finding.nodes().stream())
        .toList();
  }

  /** Proposes an upgrade for height 18, which the first so many validators support. */
  private static Hash propose(HandMadeRun operated, int votes) {
    ProposalTerms terms =
        Records.with(
            Pairs.terms(HandMadeRun.SOURCE, operated.inheriting(), 18), "readinessRequired", false);
    terms = Records.with(terms, "deltaMinAlphaBlocks", HandMadeRun.GATE);
    operated.grow(ALPHA, 3);
    Hash id = terms.id(HandMadeRun.SOURCE.alpha().header().chain(), key("v1"), 0);
    operated.decide(
        ALPHA,
        operated.next(ALPHA, operated.transaction("v1", 0, new Payload.SubmitProposal(terms))));
    operated.decide(
        ALPHA,
        operated.next(
            ALPHA,
            IntStream.rangeClosed(1, votes)
                .mapToObj(
                    i ->
                        operated.transaction(
                            "v" + i, i == 1 ? 1 : 0, new Payload.CastVote(id, Ballot.YES)))
                .toArray(SignedTransaction[]::new)));
    return id;
  }

  /** Gives v4 ten credits before the split and ten after it. The split is reported last. */
  public static HandMadeRun upgraded(String... byzantine) {
    HandMadeRun operated = runOf(OperationCall.of("upgrade", Arguments.NONE), byzantine);
    propose(operated, 3);
    Payload pay = new Payload.TransferPublic(key("v4"), 10);
    operated.grow(ALPHA, 12);
    CertifiedBlock split =
        operated.certify(
            ALPHA, operated.next(ALPHA, operated.transaction("v1", 2, pay)), 0, "v1", "v2", "v3");
    operated.store(ALPHA, split);
    operated.store(
        ALPHA,
        operated.certify(
            ALPHA, operated.nextBy("v4", ALPHA, operated.transaction("v1", 3, pay)), 0, "v4"),
        "v4");
    operated.grow(NEW_ALPHA, 1);
    operated.store(ALPHA, split, "v2");
    return operated;
  }

  @Test
  void aReadingWaitsForItsBlockAndPassesOnlyWithTheExpectedFacts() {
    Readings facts = upgraded().readings();
    assertThat(facts.findSplitHeight(ALPHA)).hasValue(18L);
    assertThat(facts.checkAgreement(ALPHA, 19, List.of("v1", "v4"))).isEmpty();
    assertThat(facts.checkAgreement(ALPHA, 19, List.of("v4")).orElseThrow().ok()).isTrue();
    assertThat(facts.checkActivation(ALPHA, 18, Optional.empty()).orElseThrow().ok()).isFalse();
  }

  @Test
  void newChainsInheritTheBalancesAtTheSplit() {
    HandMadeRun operated = upgraded();
    operated.add(new Event.BalanceServed("v4", ALPHA, 19, key("v4"), 1_020));
    operated.add(new Event.BalanceServed("v1", NEW_ALPHA, 1, key("v4"), 1_010));
    assertThat(operated.result().verdict())
        .as(() -> operated.result().summary())
        .isEqualTo(Verdict.VALID);
    operated.add(new Event.BalanceServed("v1", NEW_ALPHA, 1, key("v4"), 1_020));
    assertThat(operated.violated()).containsExactly("credits-conserved");
  }

  @ParameterizedTest
  @CsvSource({"first, true, UNKNOWN", "recent, true, INVALID", "first, false, INVALID"})
  void onlyARetiredQuorumMayKeepOutAJoinerWithOldPins(String pins, boolean left, Verdict verdict) {
    HandMadeRun operated = left ? upgraded() : run;
    operated.withBehaviour("retired-keys", "thief");
    operated.withOperations(
        OperationCall.of(
            "join",
            OperationCall.of("join", "j").arguments().with("pins", new Arguments.Text(pins))));
    giveUp(operated);
    assertThat(operated.verdict("joiner-gets-in")).isEqualTo(verdict);
  }

  @Test
  void aRebuiltNodeNeedNotHaveItsOldBlocksAtItsSecondStart() {
    run.grow(ALPHA, 2);
    run.add(new Event.NodeRebuilt("v1"));
    for (int i = 0; i < 2; i++) {
      run.add(new Event.ChainOpened("v1", ALPHA, 0, Optional.empty()));
      run.add(new Event.NodeStopped("v1", Event.StopCause.KILLED, ""));
    }
    assertThat(run.verdict("final-is-kept")).isEqualTo(Verdict.VALID);
  }

  /** v4 lies, and is the whole committee of the old chains. j has stayed there. */
  private static HandMadeRun leftToAByzantineNode(OperationCall next) {
    HandMadeRun operated = upgraded("v4");
    operated.withOperations(
        OperationCall.of("upgrade", Arguments.NONE.with("no", new Arguments.Words(List.of("v4")))),
        next);
    operated.add(new Event.OperationEnded(1, Optional.empty()));
    operated.add(new Event.OperationStarted(2));
    return operated;
  }

  @ParameterizedTest
  @CsvSource({"j, 10, false", "j, 1, true", "v1, 10, true"})
  void byzantineNodesOnOldChainsExcuseOnlyASafetyStopThere(
      String node, int exitCode, boolean blamed) {
    HandMadeRun operated = leftToAByzantineNode(OperationCall.of("backup", "v1"));
    operated.add(
        new Event.NodeStopped(
            node, Event.StopCause.CRASHED, "exit code " + exitCode + ": invalid block"));
    assertThat(operated.violated().contains("no-crash")).isEqualTo(blamed);
  }

  @Test
  void byzantineNodesOnOldChainsExcuseNoRunbookOnTheNewOnes() {
    HandMadeRun operated = leftToAByzantineNode(OperationCall.of("lose-disk", "v1"));
    operated.add(new Event.OperationEnded(2, Optional.of("refused")));
    assertThat(operated.verdict(OPERATIONS)).isEqualTo(Verdict.INVALID);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      rotate, node = v1 | REFUSED | INVALID
      rotate, node = v1 | LAPSED | INVALID
      rotate, node = v1 | MISTAKEN | UNKNOWN
      rotate, node = v1 | STALLED | UNKNOWN
      rotate, node = v1 | SKIPPED | UNKNOWN
      start, node = v1 | SKIPPED | UNKNOWN
      add, node = vl | REFUSED | VALID
      add, node = v5 | REFUSED | INVALID
      remove, node = v4 | REFUSED | INVALID
      remove, node = v4 | EXPIRED | INVALID
      remove, node = v4 | DONE | INVALID
      role, node = v2 | REFUSED | VALID
      role, node = v2 | DONE | INVALID
      set-parameters, transfer-fee = 1000 | REFUSED | INVALID
      set-parameters, transfer-fee = 1000000 | REFUSED | VALID
      set-parameters, transfer-fee = 1000000 | DONE | INVALID
      set-parameters, voting-period = 1 | REFUSED | VALID
      upgrade, no = [v4], newcomers = [a] | REFUSED | INVALID
      upgrade, newcomers = [a, b] | REFUSED | VALID
      upgrade, min-governors = 5 | DONE | INVALID
      follow, node = v1 | REFUSED | VALID
      transfer, node = v1 | REFUSED | INVALID
      """)
  void anOutcomeMustFollowFromTheRules(String does, OperationOutcome outcome, Verdict verdict) {
    var source = new ScenarioSource("scenario", "operations = [{ does = " + does + " }]");
    HandMadeRun operated =
        runOf(ChaosCatalog.builtIn().read(source, Set.of()).operations().getFirst());
    operated.add(new Event.OperationEnded(1, outcome, "no", Optional.of("v1"), Optional.empty()));

    assertThat(Comparators.max(operated.verdict(OPERATIONS), operated.verdict(RULES)))
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"v4, UNKNOWN", "v2, INVALID"})
  void onlyTheAwaitedNodeExcusesAFailureWhateverItsWords(String awaited, Verdict verdict) {
    HandMadeRun operated = runOf(OperationCall.of("rotate", "v1"), "v4");
    operated.add(
        new Event.OperationEnded(
            1, OperationOutcome.FAILED, "see v4", Optional.of(awaited), Optional.empty()));
    assertThat(operated.verdict(OPERATIONS)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"true, false, VALID", "true, true, INVALID", "false, false, INVALID"})
  void aNoStandsOnlyIfItWasTypedAndNoYesSucceeded(
      boolean typedNo, boolean castYes, Verdict verdict) {
    HandMadeRun operated = runOf(OperationCall.of("upgrade", Arguments.NONE));
    Hash id = propose(operated, 2);
    operated.decide(
        ALPHA,
        operated.next(ALPHA, operated.transaction("v3", 0, new Payload.CastVote(id, Ballot.NO))));
    if (typedNo) {
      operated.add(new Event.VoteTyped("v3", id, false, false));
    }
    operated.add(new Event.VoteTyped("v3", id, true, castYes));
    operated.add(
        new Event.OperationEnded(
            1, OperationOutcome.REJECTED, "", Optional.empty(), Optional.of(id)));

    assertThat(operated.verdict("governance-rules")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "2, v3 v4, REJECTED, VALID",
    "3, v4, REJECTED, INVALID",
    "2, v4, REJECTED, INVALID",
    "2, v3 v4, LAPSED, INVALID"
  })
  void anUpgradeFailsOnlyForLackOfItsOperatorsVotes(
      int votes, String absent, OperationOutcome outcome, Verdict verdict) {
    HandMadeRun operated =
        runOf(
            OperationCall.of(
                "upgrade",
                Arguments.NONE.with(
                    "absent", new Arguments.Words(List.of(absent.split(" ", -1))))));
    Hash id = propose(operated, votes);
    operated.add(new Event.OperationEnded(1, outcome, "", Optional.empty(), Optional.of(id)));
    assertThat(
            Comparators.max(operated.verdict("governance-rules"), operated.verdict("votes-arrive")))
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "v1, chain-stalled, 65, INVALID",
    "v1, evidence-found, 65, INVALID",
    "v1, chain-stalled, 55, VALID",
    "v1, margin-lost, 65, VALID",
    "j, chain-stalled, 65, NOT_CHECKED"
  })
  void criticalConditionsMustEndOnChainsWithAnHonestQuorum(
      String node, String code, int seconds, Verdict verdict) {
    HandMadeRun operated = leftToAByzantineNode(OperationCall.of("stop", "v4"));
    operated.add(new Event.CalmStarted());
    for (int i = 0; i < 2 * seconds; i++) {
      operated.pass(1_000);
      operated.add(new Event.HealthReported(node, i == seconds ? List.of() : List.of(code)));
    }
    assertThat(operated.verdict("no-false-alarm")).isEqualTo(verdict);
  }
}
