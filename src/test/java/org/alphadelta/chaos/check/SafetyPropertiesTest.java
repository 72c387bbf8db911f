package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.check.HandMadeRun.A;
import static org.alphadelta.chaos.check.HandMadeRun.B;
import static org.alphadelta.chaos.check.HandMadeRun.key;
import static org.alphadelta.chaos.check.HandMadeRun.precommit;
import static org.alphadelta.chaos.check.HandMadeRun.prevote;
import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.alphadelta.chaos.scenario.ChainName.DELTA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.alphadelta.Records;
import org.alphadelta.chaos.check.payments.CreditsConserved;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows that each property can fail, with histories that correct nodes never produce. */
class SafetyPropertiesTest {
  private final HandMadeRun run = new HandMadeRun(Mode.ENGINE, "v4");
  private final HandMadeRun real = new HandMadeRun(Mode.REAL, "v4");

  @Test
  void acceptsTwoChainsWithTransfers() {
    Payload pay = new Payload.TransferPublic(key("j"), 5, Bytes.utf8("memo"));
    run.decide(
        ALPHA, run.next(ALPHA, run.transaction("v1", 0, pay), run.transaction("v2", 0, pay)));
    run.grow(ALPHA, 1);
    run.grow(DELTA, 2);
    assertThat(run.result().verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void aForkNamesBothEquivocators() {
    HandMadeRun fork = new HandMadeRun(Mode.ENGINE, "v3", "v4");
    Block one = fork.next(ALPHA);
    fork.store(ALPHA, fork.certify(ALPHA, one, 0, "v1", "v3", "v4"), "v1");
    fork.store(
        ALPHA,
        fork.certify(ALPHA, HandMadeRun.with(one, "timeMillis", 9L), 0, "v2", "v3", "v4"),
        "v2");

    Result result = fork.result();
    assertThat(fork.violated()).containsExactly("agreement", "fault-tolerance");
    assertThat(result.violatedProperties())
        .allSatisfy(
            p -> assertThat(p.findings().getFirst().culprits()).containsExactly("v3", "v4"));
    assertThat(result.summary()).contains("v3", "v4");
  }

  @Test
  void twoEquivocatorsAtDifferentHeightsAreTooManyButDoNotStopTheRun() {
    HandMadeRun two = new HandMadeRun(Mode.REAL, "v3", "v4");
    two.votes(ALPHA, prevote(1, 0), A, "v3");
    two.votes(ALPHA, prevote(1, 0), null, "v3");
    assertThat(two.violated()).isEmpty();
    two.votes(DELTA, precommit(2, 1), A, "v4");
    two.votes(DELTA, precommit(2, 1), B, "v4");

    assertThat(two.violated()).containsExactly("fault-tolerance");
    assertThat(two.result().summary()).contains("v3", "v4");
    Checker checker = two.checker();
    two.entries().forEach(checker);
    assertThat(checker.isViolated()).isFalse();
  }

  @Test
  void aForgedVoteMakesNobodyAnEquivocator() {
    real.votes(ALPHA, prevote(1, 0), null, "v1");
    SignedVote forged =
        new SignedVote(
            real.vote("v1", ALPHA, prevote(1, 0), A).vote(),
            real.vote("v4", ALPHA, prevote(1, 0), A).signature());
    real.send("v4", ALPHA, new ConsensusMessage.VoteMessage(forged));
    assertThat(real.violated()).isEmpty();
    real.send("v2", ALPHA, new ConsensusMessage.VoteMessage(forged));
    assertThat(real.violated()).containsExactly("honest-conduct");
  }

  @Test
  void aNodeThatAnnouncesAnotherBlockDisagrees() {
    run.grow(ALPHA, 1);
    run.send("v4", PairName.SOURCE, new PeerMessage.ChainStatus(ChainKind.ALPHA, 1, A, 0));
    assertThat(run.violated()).isEmpty();
    run.send("v2", PairName.SOURCE, new PeerMessage.ChainStatus(ChainKind.ALPHA, 1, A, 0));
    assertThat(run.violated()).containsExactly("agreement");
  }

  @Test
  void aCopyWithoutACertificateMustLeadToTheNextCopy() {
    run.grow(ALPHA, 1);
    Block second = run.decide(ALPHA, run.next(ALPHA)).block();
    CertifiedBlock third = run.decide(ALPHA, run.next(ALPHA));
    run.add(new Event.BlockStored("v2", ALPHA, CommittedBlock.withoutCertificate(second)));
    run.store(ALPHA, third, "v2");
    assertThat(run.violated()).doesNotContain("valid-blocks");

    run.add(
        new Event.BlockStored(
            "v3",
            ALPHA,
            CommittedBlock.withoutCertificate(HandMadeRun.with(second, "timeMillis", 9L))));
    run.store(ALPHA, third, "v3");
    assertThat(run.violated()).contains("valid-blocks");
  }

  @Test
  void blockOneNeedsACertificateInEveryCopy() {
    Block first = run.decide(ALPHA, run.next(ALPHA)).block();
    run.add(new Event.BlockStored("v2", ALPHA, CommittedBlock.withoutCertificate(first)));
    assertThat(run.violated()).contains("valid-blocks");
  }

  @Test
  void aBlockWithAWrongStateRootIsInvalid() {
    run.decide(ALPHA, HandMadeRun.with(run.next(ALPHA), "stateRoot", A));
    assertThat(run.violated()).containsExactly("valid-blocks");
  }

  @ParameterizedTest
  @ValueSource(strings = {"v1 v2", "v1 v2 j"})
  void everyCopyOfABlockNeedsAQuorumOfMembers(String signers) {
    Block block = run.decide(ALPHA, run.next(ALPHA)).block();
    run.store(ALPHA, run.certify(ALPHA, block, 0, signers.split(" ")), "v2");
    assertThat(run.violated()).containsExactly("valid-blocks");
  }

  @Test
  void aCertificateOfAnotherRoundIsForged() {
    CertifiedBlock block = run.decide(ALPHA, run.next(ALPHA));
    run.store(
        ALPHA,
        new CertifiedBlock(block.block(), Records.with(block.certificate(), "round", 1)),
        "v2");
    assertThat(run.violated()).containsExactly("valid-blocks");
  }

  @Test
  void aRealDeltaBlockMayBeReportedBeforeItsAnchor() {
    List<CertifiedBlock> alpha =
        List.of(run.decide(ALPHA, run.next(ALPHA)), run.decide(ALPHA, run.next(ALPHA)));
    real.add(new Event.BlockStored("v1", DELTA, run.decide(DELTA, run.next(DELTA))));
    alpha.reversed().forEach(block -> real.add(new Event.BlockStored("v1", ALPHA, block)));
    assertThat(real.result().verdict()).isEqualTo(Verdict.VALID);
    assertThat(HandMadeRun.property(real.result(), "credits-conserved").checked()).isEqualTo(3);
  }

  @Test
  void aDoubleSignatureIsFoundInACertificateToo() {
    real.votes(ALPHA, precommit(1, 0), null, "v2");
    real.grow(ALPHA, 1);
    assertThat(real.violated()).containsExactly("no-double-signature");
  }

  @ParameterizedTest
  @CsvSource({"v4, 0, VALID", "v4, 1, INVALID", "v2, 0, INVALID"})
  void evidenceMustProveAnOffenceOfAByzantineValidator(String accused, int round, Verdict verdict) {
    Evidence evidence =
        new Evidence.DoubleVote(
            run.vote(accused, ALPHA, prevote(1, 0), A),
            run.vote(accused, ALPHA, prevote(1, round), B));
    run.add(new Event.EvidenceRecorded("v1", ALPHA, evidence));
    assertThat(run.verdict("no-false-accusation")).isEqualTo(verdict);
  }

  @Test
  void anHonestPeerMustNotBeDisconnected() {
    run.add(new Event.PeerDisconnected("v1", "v4", "a bad block"));
    assertThat(run.violated()).isEmpty();
    run.add(new Event.PeerDisconnected("v1", "v2", "a bad block"));
    assertThat(run.violated()).containsExactly("no-false-accusation");
  }

  @Test
  void onlyAnUnexplainedStopIsACrash() {
    run.add(new Event.NodeStopped("v1", Event.StopCause.KILLED, ""));
    run.add(new Event.DiskDamaged("v2"));
    run.add(new Event.NodeStopped("v2", Event.StopCause.CRASHED, "it refuses to sign"));
    assertThat(run.violated()).isEmpty();
    run.add(new Event.NodeStopped("v3", Event.StopCause.CRASHED, "exit code 1"));
    assertThat(run.violated()).containsExactly("no-crash");
  }

  /** A negative {@code afterSeconds} leaves the fault on. */
  @ParameterizedTest
  @CsvSource({
    "hung-disk, 5, -1, 1, false, INVALID",
    "hung-disk, 60, -1, 1, false, VALID",
    "hung-disk, 60, -1, 10, false, INVALID",
    "hung-disk, 60, 20, 1, false, VALID",
    "hung-disk, 59, 0, 1, false, INVALID",
    "hung-disk, 60, 21, 1, false, INVALID",
    "hung-disk, 60, 0, 10, false, INVALID",
    "hung-disk, 60, 0, 1, true, INVALID",
    "full-disk, 5, -1, 12, true, VALID",
    "full-disk, 5, 100, 12, false, VALID",
    "full-disk, 5, 0, 12, true, INVALID",
    "full-disk, 5, -1, 1, false, INVALID",
    "io-error, 5, -1, 10, false, VALID",
    "io-error, 5, -1, 0, false, INVALID",
    "torn-write, 5, -1, 137, false, VALID",
    "pause, 5, -1, 1, false, INVALID"
  })
  void theCheckerDecidesWhetherADiskFaultExplainsAStop(
      String fault,
      long seconds,
      long afterSeconds,
      int exitCode,
      boolean restarts,
      Verdict verdict) {
    HandMadeRun whole = new HandMadeRun(Mode.SIM);
    whole.withFault(fault, "v2");
    whole.add(new Event.NodeStarted("v2"));
    whole.add(new Event.RuleStarted(fault));
    whole.add(new Event.RuleFired(fault, "v2", "strikes", Optional.empty()));
    whole.pass(1_000 * seconds);
    if (afterSeconds >= 0) {
      whole.add(new Event.RuleEnded(fault));
      whole.pass(1_000 * afterSeconds);
    }
    if (restarts) {
      whole.add(new Event.NodeStarted("v2"));
    }
    whole.add(
        new Event.NodeStopped(
            "v2", Event.StopCause.DISK_FAULT, "exit code " + exitCode + ": it ends"));
    assertThat(whole.verdict("no-crash")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "flood, future-round, NOT_CHECKED",
    "flood, garbage, INVALID",
    "flood, half-open, INVALID",
    "mute, future-round, INVALID"
  })
  void onlyTheUnrecordedVotesOfAFloodMayExplainALaterRound(
      String does, String kind, Verdict verdict) {
    HandMadeRun real = new HandMadeRun(Mode.REAL, "v4");
    real.withBehaviour(does, "v4", Arguments.NONE.with("kind", new Arguments.Text(kind)));
    real.votes(ALPHA, HandMadeRun.prevote(1, 2), null, "v1");
    assertThat(real.verdict("honest-conduct")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"v1, INVALID", "v2, NOT_CHECKED", "v3, NOT_CHECKED", "j, NOT_CHECKED"})
  void onlyANodeThatRanForTheWholeMinuteMustHaveAnswered(String node, Verdict verdict) {
    run.votes(ALPHA, HandMadeRun.prevote(1, 0), null, "v1", "v2", "v3");
    run.add(new Event.NodeStopped("v2", Event.StopCause.PLANNED, "stopped"));
    run.add(new Event.NodeStopped("v3", Event.StopCause.PLANNED, "handed over"));
    run.pass(59_000);
    run.add(new Event.NodeStarted("v3"));
    run.votes(ALPHA, HandMadeRun.prevote(1, 0), null, "v3");
    run.pass(1_000);
    run.add(new Event.DefenceTested("false-size", node, false, Event.DefenceTested.UNANSWERED));

    assertThat(run.verdict("defences-hold")).isEqualTo(verdict);
  }

  @Test
  void aDefenceThatGivesWayIsAViolation() {
    run.add(new Event.DefenceTested("half-open", "v1", false, "kept the connection"));
    assertThat(run.violated()).containsExactly("defences-hold");
  }

  @ParameterizedTest
  @CsvSource({"SIM, false, INVALID", "REAL, false, INVALID", "SIM, true, VALID"})
  void onlyADamagedDiskMayLoseABlock(Mode mode, boolean damaged, Verdict verdict) {
    HandMadeRun loss = new HandMadeRun(mode);
    loss.grow(ALPHA, 2);
    loss.add(new Event.NodeStopped("v1", Event.StopCause.KILLED, ""));
    if (damaged) {
      loss.add(new Event.DiskDamaged("v1"));
    }
    loss.add(new Event.ChainOpened("v1", ALPHA, 1, Optional.empty()));
    assertThat(loss.verdict("final-is-kept")).isEqualTo(verdict);
  }

  @Test
  void aSigningStateMustNotFallBehindTheWire() {
    real.votes(ALPHA, precommit(1, 0), null, "v1");
    real.add(new Event.NodeStopped("v1", Event.StopCause.KILLED, ""));
    real.add(new Event.ChainOpened("v1", ALPHA, 0, Optional.empty()));
    assertThat(real.violated()).isEmpty();
    real.add(
        new Event.ChainOpened(
            "v1",
            ALPHA,
            0,
            Optional.of(new OwnMessage.OfVote(real.vote("v1", ALPHA, prevote(1, 0), null)))));
    assertThat(real.violated()).containsExactly("final-is-kept");
  }

  @ParameterizedTest
  @CsvSource({"1, VALID", "2, INVALID", "3, INVALID"})
  void aFinalTransactionIsInTheBlockThatItsClientWasTold(long height, Verdict verdict) {
    SignedTransaction transfer = run.transaction("v1", 0, new Payload.TransferPublic(key("v2"), 5));
    run.add(new Event.ClientRequested(0, "v1", ALPHA, transfer));
    run.add(new Event.ClientAnswered(0, OptionalLong.of(height), "final"));
    run.decide(ALPHA, run.next(ALPHA, transfer));
    run.grow(ALPHA, 1);
    assertThat(run.verdict("final-is-kept")).isEqualTo(verdict);
  }

  /** A correct ledger cannot produce such a state, so the property is given one directly. */
  @Test
  void aTransferThatDebitsNothingCreatesCredits() {
    RunFacts facts = new RunFacts(run.scenario(), Ed25519.verifier());
    run.entries().forEach(facts::onEntry);
    Block block =
        run.next(ALPHA, run.transaction("v1", 0, new Payload.TransferPublic(key("v2"), 5)));
    ChainState before = facts.chain(ALPHA).state().orElseThrow();
    ChainState after =
        before.with(new TreeMap<>(Map.of(key("v2"), new Account(1_005, 0))), before.governance());
    PropertyFindings findings = new PropertyFindings(facts, Property.Kind.SAFETY);
    new CreditsConserved()
        .onBlock(
            new FinalBlock(
                ALPHA,
                "v1",
                CommittedBlock.of(run.certify(ALPHA, block, 0)),
                HandMadeRun.ALL,
                Optional.empty(),
                Optional.of(new FinalBlock.Change(before, after))),
            facts,
            findings);
    assertThat(findings.isViolated()).isTrue();
  }

  @Test
  void aJoinerMustAcceptTheTrueGenesis() {
    run.add(new Event.GenesisAccepted("j", HandMadeRun.SOURCE.id()));
    assertThat(run.violated()).isEmpty();
    run.add(new Event.GenesisAccepted("j", Records.with(HandMadeRun.SOURCE.id(), "delta", A)));
    real.add(new Event.GenesisAccepted("j", HandMadeRun.TARGET.id()));
    assertThat(run.violated()).containsExactly("right-genesis");
    assertThat(real.violated()).containsExactly("right-genesis");
  }

  @Test
  void honestNodesMustDecideAProposalAlike() {
    run.add(new Event.ProposalDecided("v1", A, true));
    run.add(new Event.ProposalDecided("v4", A, false));
    assertThat(run.violated()).isEmpty();
    run.add(new Event.ProposalDecided("v2", A, false));
    assertThat(run.violated()).containsExactly("one-decision-per-proposal");
  }

  @ParameterizedTest
  @EnumSource(Mode.class)
  void nobodySignsOnDeltaBeforeItsGate(Mode mode) {
    HandMadeRun early = new HandMadeRun(mode);
    early.grow(ALPHA, 1);
    early.votes(DELTA, prevote(1, 0), null, "v1");
    assertThat(early.verdict("delta-gated")).isEqualTo(Verdict.INVALID);
  }

  @Test
  void anchorsBeginAtTheGateAndNeverFall() {
    run.grow(ALPHA, 3);
    run.decide(DELTA, run.sketch(DELTA, 1, 1));
    run.decide(DELTA, run.sketch(DELTA, 2, 3));
    run.decide(DELTA, run.sketch(DELTA, 3, 2));
    assertThat(run.violatedAt("delta-gated")).containsExactly(1L, 3L);
  }

  @Test
  void aBlockMustWaitForTheMinimumInterval() {
    run.grow(ALPHA, 2);
    run.pass(HandMadeRun.INTERVAL_MILLIS - 1);
    run.store(ALPHA, run.certify(ALPHA, run.next(ALPHA), 0, "v1", "v2", "v3"), "v1");
    assertThat(run.violatedAt("min-block-interval")).containsExactly(3L);
  }

  @ParameterizedTest
  @CsvSource({"50, INVALID", "95, VALID"})
  void realPrecommitsShowTheMinimumInterval(long apartMillis, Verdict verdict) {
    real.votes(ALPHA, precommit(1, 0), A, "v1");
    real.pass(apartMillis);
    real.votes(ALPHA, precommit(2, 0), B, "v2");
    assertThat(real.verdict("min-block-interval")).isEqualTo(verdict);
  }

  @Test
  void aRealPrevoteMayNeverLeaveItsNode() {
    Block block = real.next(ALPHA);
    real.proposes("v2", ALPHA, 0, block);
    real.votes(ALPHA, prevote(1, 0), block.hash(), "v2", "v3");
    real.votes(ALPHA, precommit(1, 0), block.hash(), "v1");
    assertThat(real.violated()).isEmpty();
  }

  @Test
  void anUnjustifiedRealVoteIsReportedOnceItsCommitteeIsKnown() {
    real.votes(ALPHA, precommit(2, 0), A, "v2");
    assertThat(real.violated()).isEmpty();
    real.grow(ALPHA, 1);
    assertThat(real.violatedAt("honest-conduct")).containsExactly(2L);
  }
}
