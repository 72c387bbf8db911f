package org.alphadelta.journal.inspect.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The last sentences of a proposal's explanation for each outcome. GoldenStoriesTest covers
 * complete explanations.
 */
class ProposalStoryTest {
  @ParameterizedTest
  @CsvSource({
    "WITHDRAWN, Its proposer withdrew it. [ratifier 1]",
    "LAPSED, 'submitted again once the change is effective. [ratifier 1]'",
    "REJECTED, ' as rejected with these votes: governors 3 yes, 1 no, 0 abstain;'",
  })
  void aClosedProposalSaysWhy(ProposalStatus status, String last) {
    RatifierEvent closed = Histories.closed(Histories.PROPOSAL, 40, status);
    assertThat(last(story(Histories.governor().subList(0, 13), List.of(closed)))).contains(last);
  }

  @Test
  void aProposalThatLapsedInTheBlockOfAnotherApprovalCitesThatApproval() {
    RatifierEvent rival =
        Histories.approved(Histories.hash("rival"), 40, Histories.GOVERNORS, Histories.REMAINING);
    RatifierEvent closed = Histories.closed(Histories.PROPOSAL, 40, ProposalStatus.LAPSED);
    assertThat(last(story(Histories.governor().subList(0, 13), List.of(closed, rival))))
        .contains("a chain can approve only one upgrade.", "[ratifier ");
  }

  /** Old journals have the requests in the stream {@code node}. */
  @ParameterizedTest
  @CsvSource({"audit", "node"})
  void repeatedRefusalsHideNeitherTheStoryNorWhoHasVoted(String stream) {
    var vote =
        new AdminEvent.AdminRequested(
            "alice", "", "cast-vote", "", Optional.of(Histories.PROPOSAL));
    List<AdminEvent> requests =
        new ArrayList<>(Collections.nCopies(600, vote.toOutcome("refused")));
    requests.add(vote.toOutcome(AdminEvent.ACCEPTED));
    requests.add(vote.toOutcome("refused"));
    List<JournalRecord> records =
        new ArrayList<>(Histories.stream("governor", Histories.governor()));
    records.addAll(Histories.stream(stream, requests));

    Story story = ProposalStory.of(Histories.PROPOSAL, RecordSource.of(records), Histories.CODECS);

    assertThat(story.sentences())
        .hasSizeLessThan(50)
        .flatExtracting(Story.Sentence::events)
        .contains(new EventId(stream, 601));
  }

  @Test
  void anOpenProposalNamesItsDeadlines() {
    assertThat(last(story(Histories.governor().subList(0, 10), List.of())))
        .contains("No decision", "height 35", "height 50");
  }

  @Test
  void aYesVoterWithoutUpgradeStepsIsNotReportedAsRemaining() {
    assertThat(story(Histories.governor(), Histories.ratifier()).sentences().getFirst().toString())
        .endsWith(
            "This validator voted yes, but no step of its upgrade is recorded yet."
                + " [governor 13, ratifier 1]");
  }

  @Test
  void aNodeIsNotCalledDownForATimeThatItsJournalMayHaveLost() {
    List<NodeEvent> restart =
        List.of(
            new HomeEvent.AnchorAccepted(400, List.of(), List.of()),
            new NodeEvent.NodeStarted(
                "build", "1", Histories.CHAIN, "unknown", List.of(), List.of()));
    List<JournalRecord> records = new ArrayList<>();
    Histories.linked("ratifier", Histories.ratifier())
        .forEach(linked -> records.add(linked.withBlockTime(300, Histories.CODECS).record()));
    Histories.linked("node", restart, 500).forEach(linked -> records.add(linked.record()));

    Story story = ProposalStory.of(Histories.PROPOSAL, RecordSource.of(records), Histories.CODECS);

    assertThat(story.toString()).contains("is unknown").doesNotContain("was down");
  }

  @Test
  void everySentenceCitesExistingEvents() {
    RecordSource source = RecordSource.of(Histories.records());
    Story story = ProposalStory.of(Histories.PROPOSAL, source, Histories.CODECS);
    List<EventId> known = Histories.records().stream().map(JournalRecord::id).toList();
    assertThat(story.sentences())
        .isNotEmpty()
        .allSatisfy(sentence -> assertThat(sentence.events()).isNotEmpty().isSubsetOf(known));
  }

  @Test
  void evidenceBeginsWithItsOffendersAndCitesEveryProof() {
    List<Story.Sentence> told =
        NodeStories.explainEvidence(RecordSource.of(Histories.records()), Histories.CODECS)
            .sentences();

    assertThat(told.getFirst().events())
        .hasSize(told.size() - 1)
        .contains(new EventId("evidence-alpha", 1));
  }

  @Test
  void evidenceEndsWithASentenceIfItsLimitIsReached() {
    int limit = Evidence.MAX_PER_OFFENDER;
    for (int pieces : List.of(limit - 1, limit)) {
      List<JournalRecord> records =
          Histories.stream(
              "evidence-alpha", Collections.nCopies(pieces, Histories.evidence().getFirst()));

      assertThat(
              NodeStories.explainEvidence(RecordSource.of(records), Histories.CODECS).sentences())
          .hasSize(1 + pieces + (pieces == limit ? 1 : 0));
    }
  }

  private static Story story(List<GovernorEvent> governor, List<RatifierEvent> ratifier) {
    List<JournalRecord> records = new ArrayList<>(Histories.stream("governor", governor));
    Histories.linked("ratifier", ratifier, 2_000).forEach(linked -> records.add(linked.record()));
    return ProposalStory.of(Histories.PROPOSAL, RecordSource.of(records), Histories.CODECS);
  }

  private static String last(Story story) {
    return story.sentences().getLast().toString();
  }
}
