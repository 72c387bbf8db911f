package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.ChainSwapEvent.Activated;
import org.alphadelta.journal.ChainSwapEvent.AlphaStable;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ProposalRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.TallyRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteRecorded;
import org.alphadelta.protocol.governance.governor.RatifierEvent.ProposalApproved;
import org.alphadelta.protocol.wire.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies the journal of an upgraded validator, and forgeries of it by an attacker who can relink
 * records but has no keys.
 */
class ForgedJournalTest {
  private static final EventCodecs CODECS = NodeEvents.codecs();
  private static final JournalVerifier VERIFIER =
      new JournalVerifier(
          CODECS, Ed25519.verifier(), List.of(() -> new SuccessionCheck(Ed25519.verifier())));
  private static final List<JournalRecord> WRITTEN =
      JournalBook.upgraded().stream().sorted(Comparator.comparing(JournalRecord::stream)).toList();

  /** Replaces one event with any number of events. */
  private interface Change extends Function<Canonical, List<Canonical>> {}

  @Test
  void aForgerWhoChangesNothingIsNotAccused() {
    assertThat(VERIFIER.verify(RecordSource.of(forged(e -> List.of(e)))).findings()).isEmpty();
  }

  static Stream<Arguments> forgeries() {
    return Stream.of(
        told(
            "governor",
            "contradicts the signed votes",
            on(VoteRecorded.class, e -> vote(e, Ballot.NO))),
        told(
            "governor",
            "not a public member",
            on(
                VoteRecorded.class,
                e -> new VoteRecorded(e.chain(), e.proposal(), e.voter(), Role.PUBLIC, e.cast()))),
        told(
            "governor",
            "the preceding votes add up to",
            on(
                TallyRecorded.class,
                e ->
                    new TallyRecorded(
                        e.chain(),
                        e.proposal(),
                        e.height(),
                        new BallotCount(0, 1, 0),
                        e.publics()))),
        told("governor", "terms differ", on(ProposalRecorded.class, e -> later(e))),
        told(
            "governor", "lacks Yes votes", e -> e instanceof VoteRecorded ? List.of() : List.of(e)),
        told(
            "succession",
            "the ratifier did not approve it",
            e -> e instanceof ProposalApproved ? List.of() : List.of(e)),
        told(
            "ratifier",
            "remaining validators differ",
            on(
                ProposalApproved.class,
                e ->
                    new ProposalApproved(
                        e.chain(),
                        e.proposal(),
                        e.height(),
                        Hash.of(new byte[Hash.LENGTH]),
                        e.governors(),
                        e.publics(),
                        e.stayers(),
                        Optional.empty()))),
        told(
            "succession",
            "certificate is invalid",
            on(
                Activated.class,
                e ->
                    new Activated(
                        e.proposal(),
                        e.source(),
                        e.height(),
                        e.block(),
                        unsigned(e.certificate()),
                        false))),
        told(
            "succession",
            "stable at height 1, expected at least 3",
            on(AlphaStable.class, e -> new AlphaStable(e.proposal(), 1, e.head()))),
        told(
            "succession",
            "DeltaGenesisVerified of proposal",
            e -> e instanceof AlphaStable ? List.of() : List.of(e)));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("forgeries")
  void detectsEveryForgedEventDespiteValidLinks(String stream, String what, Change change) {
    List<JournalRecord> forged = forged(change);
    assertThat(forged).allSatisfy(r -> assertThat(r.link()).isEqualTo(r.expectedLink()));
    VerificationReport report = VERIFIER.verify(RecordSource.of(forged));
    assertThat(report.verdict()).isEqualTo(VerificationReport.Verdict.WRONG);
    assertThat(report.findings())
        .anySatisfy(
            finding -> {
              assertThat(finding.kind()).isEqualTo(Finding.Kind.WRONG);
              assertThat(finding.what()).contains(what);
              assertThat(finding.event().orElseThrow().stream()).isEqualTo(stream);
            });
  }

  private static Arguments told(String stream, String what, Change change) {
    return Arguments.of(stream, what, change);
  }

  private static <E extends Canonical> Change on(Class<E> kind, UnaryOperator<E> change) {
    return event -> List.of(kind.isInstance(event) ? change.apply(kind.cast(event)) : event);
  }

  private static VoteRecorded vote(VoteRecorded e, Ballot ballot) {
    return new VoteRecorded(
        e.chain(),
        e.proposal(),
        e.voter(),
        e.role(),
        new CastBallot(ballot, e.cast().height(), e.cast().transaction()));
  }

  private static ProposalRecorded later(ProposalRecorded e) {
    Proposal p = e.proposal();
    return new ProposalRecorded(
        e.chain(),
        new Proposal(
            p.id(),
            new Samples(1).of(org.alphadelta.protocol.governance.ProposalTerms.class),
            p.proposer(),
            p.sequence(),
            p.createdAtHeight(),
            p.votingEndsHeight(),
            p.governors(),
            p.publics(),
            p.status()));
  }

  private static UpgradeCertificate unsigned(UpgradeCertificate c) {
    return Records.with(c, "attestations", List.of());
  }

  /** Returns the whole journal with changed events and recomputed links. */
  private static List<JournalRecord> forged(Change change) {
    List<JournalRecord> forged = new ArrayList<>();
    HashChain chain = HashChain.start("none");
    for (JournalRecord record : WRITTEN) {
      chain = chain.stream().equals(record.stream()) ? chain : HashChain.start(record.stream());
      Canonical event = ((EventReading.Known) CODECS.decode(record)).event();
      for (Canonical each : change.apply(event)) {
        HashLinked<Canonical> next = chain.buildNextRecord(each, CODECS, record.timeMillis());
        chain = chain.withRecord(next);
        forged.add(next.record());
      }
    }
    return forged;
  }
}
