package org.alphadelta.inspect.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.RatifierEvent;
import org.alphadelta.inspect.Histories;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a proposal's story ends, whatever became of it; whole stories are in the documentation. */
class ProposalStoryTest {
  @ParameterizedTest
  @CsvSource({
    "WITHDRAWN, Its proposer withdrew it. [ratifier 1]",
    "LAPSED, 'A chain approves one upgrade only, and another one came first. [ratifier 1]'",
    "REJECTED, ' as rejected with governors 3 yes, 1 no, 0 abstain and'",
  })
  void aClosedProposalSaysWhy(ProposalStatus status, String last) {
    RatifierEvent closed =
        new RatifierEvent.ProposalClosed(
            Histories.CHAIN,
            Histories.PROPOSAL,
            40,
            Histories.hash("block"),
            Histories.GOVERNORS,
            Histories.PUBLICS,
            status);
    assertThat(last(story(Histories.governor().subList(0, 13), List.of(closed)))).contains(last);
  }

  @Test
  void anOpenProposalSaysWhatDecides() {
    assertThat(last(story(Histories.governor().subList(0, 10), List.of())))
        .startsWith("No decision is recorded: votes count up to height 35, and height 50 decides.");
  }

  @Test
  void aYesWithoutAnUpgradeIsNotCalledAStay() {
    assertThat(last(story(Histories.governor(), Histories.ratifier())))
        .isEqualTo(
            "This validator voted yes, but no step of its upgrade is recorded yet."
                + " [governor 13, ratifier 1]");
  }

  @Test
  void everySentenceRestsOnEventsThatExist() {
    RecordSource source = RecordSource.of(Histories.records());
    Story story =
        ProposalStory.of(Histories.PROPOSAL, source, Histories.CODECS, BlockTimes.UNKNOWN);
    List<EventId> known = Histories.records().stream().map(JournalRecord::id).toList();
    assertThat(story.sentences())
        .isNotEmpty()
        .allSatisfy(sentence -> assertThat(sentence.events()).isNotEmpty().isSubsetOf(known));
  }

  private static Story story(List<GovernorEvent> governor, List<RatifierEvent> ratifier) {
    List<JournalRecord> records = new ArrayList<>();
    Histories.linked("governor", governor).forEach(linked -> records.add(linked.record()));
    Histories.linked("ratifier", ratifier, 2_000).forEach(linked -> records.add(linked.record()));
    return ProposalStory.of(
        Histories.PROPOSAL, RecordSource.of(records), Histories.CODECS, BlockTimes.UNKNOWN);
  }

  private static String last(Story story) {
    return story.sentences().getLast().toString();
  }
}
