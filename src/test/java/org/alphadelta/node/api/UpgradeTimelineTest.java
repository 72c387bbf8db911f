package org.alphadelta.node.api;

import static org.alphadelta.Records.with;
import static org.alphadelta.journal.inspect.Histories.CHAIN;
import static org.alphadelta.journal.inspect.Histories.CODECS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.journal.BrowsingRoutes;
import org.alphadelta.node.api.journal.LiveJournal;
import org.alphadelta.node.api.journal.ServedJournal;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.ledger.pool.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The timeline chooses the upgrade that matters, and says what its journal cannot know. */
class UpgradeTimelineTest {
  private static final FakeNode NODE = new FakeNode();
  private static final Hash OLDER = Histories.hash("older");
  private static final Hash NEWER = Histories.hash("newer");

  private final MemoryJournal journal = new MemoryJournal();
  private final List<HttpOperation> routes = new BrowsingRoutes(journal).endpoints();

  @ParameterizedTest(name = "{0} yes and {1} no against {2} yes at height {3}: {4}")
  @CsvSource({
    "3, 1, 1, 50, older",
    "2, 2, 1, 50, newer",
    "1, 0, 1, 60, older",
    "1, 0, 1, 40, newer"
  })
  void withoutANodeTheTalliesChooseBetweenOpenProposals(
      int yes, int no, int rivalsYes, long rivalsActivation, String shown) {
    setStream(
        "governor",
        List.of(
            proposed(OLDER, 50),
            tally(OLDER, yes, no),
            proposed(NEWER, rivalsActivation),
            tally(NEWER, rivalsYes, 0)));

    assertThat(shownProposal()).isEqualTo(Histories.hash(shown));
  }

  @Test
  void aNodeChoosesBetweenOpenProposalsItself() {
    setStream("governor", List.of(proposed(OLDER, 50), proposed(NEWER, 50), tally(NEWER, 2, 0)));
    NodeStatus now = FakeStatus.running(NODE.world);
    journal.status =
        Optional.of(
            with(
                now, "assessment", with(now.assessment(), "openProposals", List.of(OLDER, NEWER))));

    assertThat(shownProposal()).isEqualTo(OLDER);
  }

  @Test
  void anOpenProposalComesBeforeAnUpgradeUnlessThatHasReplacedItsChains() {
    GovernorEvent onOtherChains = with(proposed(OLDER, 50), "chain", Histories.hash("other"));
    setStream("governor", List.of(onOtherChains, proposed(NEWER, 50), proposed(CHAIN, 60)));
    setStream(
        "ratifier",
        List.of(Histories.approved(NEWER, 50, Histories.GOVERNORS, Histories.REMAINING)));
    assertThat(shownProposal()).isEqualTo(OLDER);

    setStream("governor", List.of(proposed(NEWER, 50), proposed(CHAIN, 60), tally(CHAIN, 1, 0)));
    setStream(
        "ratifier",
        List.of(
            Histories.approved(NEWER, 50, Histories.GOVERNORS, Histories.REMAINING),
            Histories.closed(OLDER, 50, ProposalStatus.REJECTED)));
    assertThat(shownProposal()).isEqualTo(NEWER);
  }

  @Test
  void onlyTheNewestFailuresAreKept() {
    List<Hash> ids = IntStream.range(0, 201).mapToObj(i -> Histories.hash("failure " + i)).toList();
    setStream("governor", Json.mapList(ids, id -> proposed(id, 50)));
    setStream(
        "ratifier", Json.mapList(ids, id -> Histories.closed(id, 50, ProposalStatus.REJECTED)));

    assertThat(timeline().path("upgrades").findValuesAsString("proposal_id"))
        .isEqualTo(Json.mapList(ids.subList(1, 201).reversed(), Hash::hex));
  }

  @Test
  void aCertificateThatLeadsAwayFromTheNodesChainsIsNotItsUpgrade() {
    var verifier = new JournalVerifier(CODECS, Ed25519.verifier(), List.of());

    assertThat(NODE.genesis().toCompletableFuture().join().orElseThrow().certificates()).hasSize(1);
    assertThat(new LiveJournal(NODE, CODECS, verifier).certificates()).isEmpty();
  }

  @Test
  void afterARetirementItIsUnknownHowTheNodeCameToItsChains() {
    setStream(
        "node", List.of(new NodeEvent.JournalBegan(List.of(new HashChain("node", 9, CHAIN)))));
    journal.certificates = List.of(NODE.world.certificate());

    JsonNode timeline = timeline();

    assertThat(timeline.path("warnings").toString()).contains("retired");
    assertThat(timeline.at("/shown/sentence").asString())
        .contains("approved")
        .doesNotContain("node");
    assertThat(timeline.findValuesAsString("stage")).containsExactly("approved", "approved");
    assertThat(awaitAnswer("/v1/journal/explain/{topic}").path("sentences").toString())
        .contains("retired");
  }

  private static GovernorEvent.ProposalRecorded proposed(Hash id, long activationHeight) {
    Proposal any = NODE.world.proposal;
    return new GovernorEvent.ProposalRecorded(
        CHAIN,
        with(
            with(any, "id", id), "terms", with(any.terms(), "activationHeight", activationHeight)));
  }

  private static GovernorEvent tally(Hash id, int yes, int no) {
    return new GovernorEvent.TallyRecorded(
        CHAIN, id, 5, new BallotCount(yes, no, 0), BallotCount.NONE);
  }

  private void setStream(String stream, List<? extends Canonical> events) {
    journal.records.removeIf(record -> record.stream().equals(stream));
    journal.records.addAll(Histories.stream(stream, events));
  }

  private Hash shownProposal() {
    return Hash.ofHex(timeline().at("/shown/outline/proposal_id").asString());
  }

  private JsonNode timeline() {
    return awaitAnswer("/v1/journal/timeline");
  }

  private JsonNode awaitAnswer(String template) {
    HttpOperation route =
        routes.stream().filter(one -> one.template().equals(template)).findFirst().orElseThrow();
    Call call =
        new Call(
            "GET",
            List.of(),
            Map.of("topic", "upgrade"),
            Map.of(),
            "",
            Bytes.EMPTY,
            Optional.empty(),
            Source.LOCAL);
    return await()
        .until(
            () -> Json.parse(route.handler().handle(call).body().utf8()),
            answer -> answer.path("state").asString().equals("done"));
  }

  private static final class MemoryJournal implements ServedJournal {
    private final List<JournalRecord> records = new ArrayList<>();
    private Optional<NodeStatus> status = Optional.empty();
    private List<UpgradeCertificate> certificates = List.of();

    @Override
    public boolean isLive() {
      return false;
    }

    @Override
    public SortedMap<String, Long> lastSequences() {
      SortedMap<String, Long> ends = new TreeMap<>();
      records.forEach(record -> ends.put(record.stream(), record.sequence()));
      return ends;
    }

    @Override
    public RecordSource records() {
      return RecordSource.of(List.copyOf(records));
    }

    @Override
    public EventCodecs codecs() {
      return CODECS;
    }

    @Override
    public VerificationReport verify(RecordSource source) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Optional<NodeStatus> status() {
      return status;
    }

    @Override
    public List<UpgradeCertificate> certificates() {
      return certificates;
    }
  }
}
