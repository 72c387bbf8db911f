package org.alphadelta.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.alphadelta.Records;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Observation;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Feeds the checker the votes of v1, which is a cluster. */
class ClusterPropertiesTest {
  private final HandMadeRun run = new HandMadeRun(Mode.SIM);

  ClusterPropertiesTest() {
    run.clustered = List.of("v1");
  }

  @ParameterizedTest
  @CsvSource({
    "type-yes cast-no sign-no, VALID",
    "cast-no sign-no type-yes sign-yes cast-yes type-no, VALID",
    "cast-yes cast-no, INVALID",
    "type-yes sign-yes cast-no, INVALID",
    "sign-yes sign-no, INVALID",
    "type-yes cast-no sign-yes, INVALID"
  })
  void theLastVoteStandsUnlessAYesWasSigned(String story, Verdict expected) {
    long sequence = 0;
    for (String step : story.split(" ", -1)) {
      boolean agrees = step.endsWith("yes");
      if (step.startsWith("sign")) {
        Payload vote = new Payload.CastVote(HandMadeRun.A, agrees ? Ballot.YES : Ballot.NO);
        run.send(
            "v1",
            PairName.SOURCE,
            new PeerMessage.TransactionGossip(List.of(run.transaction("v1", sequence++, vote))));
      } else {
        run.add(new Event.VoteTyped("v1", HandMadeRun.A, agrees, step.startsWith("cast")));
      }
    }
    assertThat(run.verdict("one-voice")).isEqualTo(expected);
  }

  @Test
  void eachGenerationGetsOneAttestation() {
    List.of(HandMadeRun.SOURCE.id(), HandMadeRun.TARGET.id(), HandMadeRun.TARGET.id())
        .forEach(this::attest);
    assertThat(run.verdict("one-voice")).isEqualTo(Verdict.VALID);

    attest(Records.with(HandMadeRun.TARGET.id(), "delta", HandMadeRun.B));
    assertThat(run.verdict("one-voice")).isEqualTo(Verdict.INVALID);
  }

  private void attest(GenesisPairId pair) {
    Attestation claim = new Attestation(pair, HandMadeRun.key("v1"));
    run.send(
        "v1",
        PairName.SOURCE,
        new GenesisMessage.Attestations(
            List.of(new SignedAttestation(claim, run.sign("v1", claim.signingBytes())))));
  }

  /** The usual wait is a second. The fault begins {@code age} heights before the judged one. */
  @ParameterizedTest
  @CsvSource({
    "v2, 0, 0, 1500, false, 0, VALID",
    "v2, 0, 0, 1501, false, 0, INVALID",
    "v2, 0, 0, 1000, true, 0, INVALID",
    "v2, 0, 1, 1000, false, 0, INVALID",
    "v1, 0, 1, 4000, true, 0, VALID",
    "v1, 0, 2, 4000, true, 0, INVALID",
    "v1, 1, 1, 1000, false, 0, INVALID",
    "v2, 1, 1, 4000, true, 4001, VALID",
    "v2, 1, 1, 4000, true, 4000, INVALID"
  })
  void onlyTheProposalThatAFaultMeetsMayCostTime(
      String proposer,
      int age,
      int round,
      long waitMillis,
      boolean votesNil,
      long afterMillis,
      Verdict expected) {
    Optional<Duration> after =
        Optional.of(Duration.ofMillis(afterMillis)).filter(Duration::isPositive);
    run.expecting(
        Records.with(
            Scenario.Expectations.NONE,
            "observations",
            List.of(new Observation.KeepsPace("v1", Duration.ofMillis(500), after))));
    long last =
        LongStream.range(4, 8)
            .filter(
                height ->
                    Proposers.ROTATING
                        .proposer(height, 0, HandMadeRun.ALL)
                        .equals(HandMadeRun.key(proposer)))
            .findFirst()
            .orElseThrow();
    for (long height = 1; height <= last; height++) {
      run.pass(height == last ? waitMillis - 1 : 999);
      if (height == last - age) {
        run.add(new Event.RuleStarted("kill"));
      }
      run.pass(1);
      run.votes(
          ChainName.ALPHA,
          HandMadeRun.precommit(height, height == last ? round : 0),
          HandMadeRun.A,
          "v2",
          "v3",
          "v4");
    }
    if (votesNil) {
      run.votes(ChainName.ALPHA, HandMadeRun.prevote(last, 0), null, "v1");
    }
    assertThat(run.verdict("expected-pace/v1")).isEqualTo(expected);
  }

  private void store(long incarnation, OwnMessage last) {
    run.add(
        new Event.StateShared(
            "v1", ChainName.ALPHA, incarnation, last.position(), Optional.of(last)));
  }

  private OwnMessage prevote(long height, Optional<Hash> block) {
    return new OwnMessage.OfVote(
        run.vote("v1", ChainName.ALPHA, HandMadeRun.prevote(height, 0), block.orElse(null)));
  }

  @ParameterizedTest
  @CsvSource({"1, 6, VALID", "1, 5, INVALID", "1, 4, INVALID", "2, 4, VALID", "0, 6, INVALID"})
  void eachStoredStateContinuesTheLastUntilARecovery(
      long incarnation, long height, Verdict verdict) {
    store(1, prevote(5, Optional.of(HandMadeRun.A)));
    store(incarnation, prevote(height, Optional.empty()));
    assertThat(run.verdict("one-history")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"5, VALID", "6, INVALID"})
  void aSignatureIsStoredBeforeItIsGiven(long height, Verdict verdict) {
    store(1, prevote(5, Optional.empty()));
    run.add(new Event.SignatureAnswered("v1", ChainName.ALPHA, prevote(height, Optional.empty())));
    assertThat(run.verdict("one-history")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"500, VALID", "1500, INVALID"})
  void aReportedStateHasAllThatWasStoredBeforeTheRequest(long askedMillis, Verdict verdict) {
    store(1, prevote(5, Optional.empty()));
    run.pass(1_000);
    store(1, prevote(6, Optional.empty()));
    run.pass(1_000);
    run.add(new Event.StateAnswered("v1", ChainName.ALPHA, askedMillis, HandMadeRun.prevote(5, 0)));
    assertThat(run.verdict("one-history")).isEqualTo(verdict);
  }
}
