package org.alphadelta.journal.inspect.verify;

import static org.alphadelta.journal.inspect.Histories.CHAIN;
import static org.alphadelta.journal.inspect.Histories.GOVERNORS;
import static org.alphadelta.journal.inspect.Histories.PAIR;
import static org.alphadelta.journal.inspect.Histories.PROPOSAL;
import static org.alphadelta.journal.inspect.Histories.REMAINING;
import static org.alphadelta.journal.inspect.Histories.approved;
import static org.alphadelta.journal.inspect.Histories.attestation;
import static org.alphadelta.journal.inspect.Histories.closed;
import static org.alphadelta.journal.inspect.Histories.hash;
import static org.alphadelta.journal.inspect.Histories.tally;
import static org.alphadelta.journal.inspect.Histories.vote;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.RecordJson;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.Offence;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

class JournalVerifierTest {
  private static final JournalVerifier VERIFIER =
      new JournalVerifier(Histories.CODECS, Ed25519.verifier(), List.of());

  /** Four streams that a test can modify before they are linked. */
  private static final class History {
    final List<Canonical> genesis = new ArrayList<>(Histories.genesis());
    final List<Canonical> governor = new ArrayList<>(Histories.governor());
    final List<Canonical> ratifier = new ArrayList<>(Histories.ratifier());
    final List<Canonical> evidence = new ArrayList<>(Histories.evidence());

    List<Canonical> events(String stream) {
      return Map.of("genesis", genesis, "governor", governor, "ratifier", ratifier)
          .getOrDefault(stream, evidence);
    }

    List<JournalRecord> records() {
      List<JournalRecord> records = new ArrayList<>();
      records.addAll(Histories.stream("evidence-alpha", evidence));
      records.addAll(Histories.stream("genesis", genesis));
      records.addAll(Histories.stream("governor", governor));
      records.addAll(Histories.stream("ratifier", ratifier));
      return records;
    }
  }

  @Test
  void findsNothingWrongInAnUpgradeThatHappened() {
    VerificationReport report = VERIFIER.verify(RecordSource.of(new History().records()));
    assertThat(report.findings()).isEmpty();
    assertThat(report.verdict()).isEqualTo(VerificationReport.Verdict.OK);
    assertThat(report.verdict().exitCode()).isZero();
    assertThat(report.streams()).isEqualTo(4);
    assertThat(report.events()).isEqualTo(20);
  }

  static Stream<Arguments> impossibleHistories() {
    return Stream.of(
        told("a second decision", "ratifier", h -> h.ratifier.add(h.ratifier.get(0))),
        appended(
            "a second upgrade is approved",
            "ratifier",
            approved(hash("another"), 60, GOVERNORS, REMAINING)),
        replaced(
            "the last tally in stream governor",
            "ratifier",
            0,
            approved(PROPOSAL, 50, new BallotCount(4, 0, 0), REMAINING)),
        replaced(
            "but stream governor records",
            "ratifier",
            0,
            closed(PROPOSAL, 50, ProposalStatus.REJECTED)),
        told(
            "governors_yes counted 2 and needs 3",
            "ratifier",
            h -> {
              h.governor.set(5, vote(3, Role.GOVERNOR, Ballot.NO, 12));
              h.governor.set(9, tally(13, new BallotCount(2, 2, 0), Histories.PUBLICS));
              h.ratifier.set(
                  0,
                  approved(
                      PROPOSAL,
                      50,
                      new BallotCount(2, 2, 0),
                      Actors.committee(List.of(3, 4), List.of())));
            }),
        replaced(
            "among the remaining validators",
            "governor",
            6,
            vote(4, Role.GOVERNOR, Ballot.YES, 12)),
        told(
            "not a governor member",
            "governor",
            h -> h.governor.add(7, vote(6, Role.GOVERNOR, Ballot.ABSTAIN, 12))),
        replaced(
            "approved at height 49, expected 50",
            "ratifier",
            0,
            approved(PROPOSAL, 49, GOVERNORS, REMAINING)),
        appended("follows a Yes", "governor", vote(1, Role.GOVERNOR, Ballot.NO, 20)),
        appended(
            "a vote at height 36, expected 10 to 35",
            "governor",
            vote(6, Role.PUBLIC, Ballot.NO, 36)),
        replaced(
            "the preceding votes add up to",
            "governor",
            3,
            tally(11, new BallotCount(2, 0, 0), BallotCount.NONE)),
        told("which was not recorded before", "governor", h -> h.governor.remove(0)),
        told("is recorded a second time", "governor", h -> h.governor.add(h.governor.get(0))),
        told("is closed a second time", "governor", h -> h.governor.add(h.governor.get(13))),
        told("the readiness of", "governor", h -> h.governor.add(h.governor.get(8))),
        appended(
            "after voting Yes",
            "governor",
            new GovernorEvent.VoteCast(CHAIN, PROPOSAL, Ballot.NO, Optional.empty())),
        replaced(
            "the event says matches=",
            "governor",
            11,
            new GovernorEvent.GenesisRebuilt(CHAIN, PROPOSAL, hash("x"), hash("y"), true)),
        replaced(
            "only 2 of 4 governors",
            "genesis",
            0,
            new GenesisEvent.GenesisAccepted(
                PAIR, 4, List.of(attestation(1), attestation(2), attestation(2)))),
        replaced(
            "invalid signature",
            "genesis",
            1,
            new GenesisEvent.GenesisAttested(
                PAIR,
                new SignedAttestation(attestation(4).attestation(), attestation(1).signature()))),
        replaced(
            "two attestations in the evidence do not contradict",
            "genesis",
            3,
            twice(attestation(1), attestation(1))),
        appended(
            "double attestation is recorded twice",
            "genesis",
            twice(attestation(1, Histories.OTHER_PAIR), attestation(1))),
        replaced(
            "does not prove misbehaviour",
            "evidence-alpha",
            0,
            Histories.offence(Histories.signed("one"), Histories.signed("one"))),
        told(
            "the same evidence is recorded twice",
            "evidence-alpha",
            h -> h.evidence.add(h.evidence.get(0))));
  }

  @Test
  void thatAKeyHadLeftIsOnlyTheJournalsClaim() {
    History history = new History();
    ChainId chain = PAIR.chain(ChainKind.ALPHA);
    history.evidence.add(
        new Offence(chain, new Evidence.DepartedSignature(chain, Histories.signed("one"), 1)));
    assertThat(VERIFIER.verify(RecordSource.of(history.records())).findings())
        .filteredOn(finding -> finding.kind() == Finding.Kind.UNCHECKED)
        .map(Finding::event)
        .contains(Optional.of(new EventId("evidence-alpha", 2)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("impossibleHistories")
  void locatesImpossibleEvents(String sentence, String stream, Consumer<History> spoil) {
    History history = new History();
    spoil.accept(history);
    VerificationReport report = VERIFIER.verify(RecordSource.of(history.records()));
    assertThat(report.verdict()).isEqualTo(VerificationReport.Verdict.WRONG);
    assertThat(report.verdict().exitCode()).isEqualTo(3);
    assertThat(report.findings())
        .anySatisfy(
            f -> {
              assertThat(f.sentence()).contains(sentence);
              assertThat(f.event().orElseThrow().stream()).isEqualTo(stream);
            });
  }

  @Test
  void findsARecordThatIsMissingChangedDoubledOrMoved() {
    List<JournalRecord> records = new History().records();
    int at = indexOf(records, "governor", 5);
    JournalRecord record = records.get(at);
    List<List<JournalRecord>> spoiled =
        List.of(
            without(records, at),
            with(records, at, Records.with(record, "payload", record.payload().slice(0, 3))),
            with(records, at, Records.with(record, "timeMillis", record.timeMillis() + 1)),
            with(records, at, Records.with(record, "previous", CHAIN)),
            with(records, at, records.get(at + 1)),
            with(records, at, records.get(indexOf(records, "genesis", 2))));
    for (List<JournalRecord> list : spoiled) {
      VerificationReport report = VERIFIER.verify(RecordSource.of(list));
      assertThat(report.verdict()).isEqualTo(VerificationReport.Verdict.WRONG);
      assertThat(report.findings().get(0).sentence()).isNotBlank();
    }
    VerificationReport missing = VERIFIER.verify(RecordSource.of(spoiled.get(0)));
    assertThat(missing.findings().get(0).sentence())
        .isEqualTo("wrong governor 6: found sequence number 6, expected 5");
  }

  @Test
  void findsARecordThatWasRewrittenWithAllThatFollow() {
    History history = new History();
    List<JournalRecord> before = history.records();
    history.governor.set(1, vote(1, Role.GOVERNOR, Ballot.YES, 12));
    List<JournalRecord> rewritten = history.records();
    assertThat(VERIFIER.verify(RecordSource.of(rewritten)).verdict())
        .isEqualTo(VerificationReport.Verdict.OK);
    // Only a link that was stored elsewhere reveals the rewrite, because it commits to all earlier
    // records.
    assertThat(lastLink(before)).isNotEqualTo(lastLink(rewritten));
  }

  @Test
  void cannotTellTheMeaningOfAnEventWithoutACodecButStillVerifiesItsLink() {
    EventCodecs few = EventCodecs.of(List.of());
    JournalVerifier verifier = new JournalVerifier(few, Ed25519.verifier(), List.of());
    List<JournalRecord> records = new History().records();
    VerificationReport report = verifier.verify(RecordSource.of(records));
    assertThat(report.verdict()).isEqualTo(VerificationReport.Verdict.UNKNOWN);
    assertThat(report.verdict().exitCode()).isEqualTo(4);
    assertThat(report.findings()).hasSize(20);
    VerificationReport broken = verifier.verify(RecordSource.of(without(records, 6)));
    assertThat(broken.verdict()).isEqualTo(VerificationReport.Verdict.WRONG);
  }

  @Test
  void runsTheAdditionalChecksOfABuild() {
    JournalVerifier verifier =
        new JournalVerifier(
            Histories.CODECS,
            Ed25519.verifier(),
            List.of(
                () ->
                    (record, event, wrong) -> {
                      if (event instanceof GenesisEvent.CacheQuarantined) {
                        wrong.accept("a rule of this build");
                      }
                    }));
    assertThat(verifier.verify(RecordSource.of(new History().records())).findings())
        .containsExactly(
            Finding.of(Finding.Kind.WRONG, new EventId("genesis", 3), "a rule of this build"));
  }

  @Test
  void recordsTravelAsJsonWithoutLosingABit() throws Exception {
    ObjectMapper mapper = new ObjectMapper();
    for (JournalRecord record : new History().records()) {
      ObjectNode json = RecordJson.toDisplayJson(record, Histories.CODECS);
      assertThat(RecordJson.parse(mapper.readTree(json.toString()))).isEqualTo(record);
      assertThat(json.get("sentence").asString()).endsWith(".");
    }
    List<JournalRecord> records = new History().records();
    ObjectNode vote =
        RecordJson.toDisplayJson(records.get(indexOf(records, "governor", 2)), Histories.CODECS);
    assertThat(vote.get("event").toString())
        .isEqualTo(
            "{\"type\":\"VoteRecorded\",\"chain\":\""
                + CHAIN
                + "\",\"proposal\":\""
                + PROPOSAL
                + "\",\"voter\":\""
                + Actors.v(1)
                + "\",\"role\":\"governor\",\"cast\":{\"ballot\":\"yes\",\"height\":\"11\",\"transaction\":\""
                + hash("transaction 111")
                + "\"}}");
  }

  private static Arguments told(String sentence, String stream, Consumer<History> spoil) {
    return Arguments.of(sentence, stream, spoil);
  }

  private static Arguments replaced(String sentence, String stream, int index, Canonical event) {
    return told(sentence, stream, history -> history.events(stream).set(index, event));
  }

  private static Arguments appended(String sentence, String stream, Canonical event) {
    return told(sentence, stream, history -> history.events(stream).add(event));
  }

  private static Hash lastLink(List<JournalRecord> records) {
    return records.get(indexOf(records, "governor", 14)).link();
  }

  private static int indexOf(List<JournalRecord> records, String stream, long sequence) {
    for (int i = 0; i < records.size(); i++) {
      if (records.get(i).stream().equals(stream) && records.get(i).sequence() == sequence) {
        return i;
      }
    }
    throw new AssertionError("no record " + stream + " " + sequence);
  }

  private static List<JournalRecord> without(List<JournalRecord> records, int at) {
    List<JournalRecord> list = new ArrayList<>(records);
    list.remove(at);
    return list;
  }

  private static List<JournalRecord> with(
      List<JournalRecord> records, int at, JournalRecord record) {
    List<JournalRecord> list = new ArrayList<>(records);
    list.set(at, record);
    return list;
  }

  private static GenesisEvent twice(SignedAttestation one, SignedAttestation other) {
    return new GenesisEvent.AttestedTwice(new DoubleAttestation(one, other));
  }
}
