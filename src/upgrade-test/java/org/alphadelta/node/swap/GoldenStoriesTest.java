package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.PairStarted;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.explain.NodeStories;
import org.alphadelta.journal.inspect.explain.ProposalStory;
import org.alphadelta.journal.inspect.explain.Question;
import org.alphadelta.journal.inspect.explain.Story;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.verify.DecidedFacts;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.junit.jupiter.api.Test;

/**
 * Compares the explanation of every outcome of a proposal, upgrade, join or stop with a golden
 * file. Run with {@code -Dadn.docs.write=true} to regenerate the file.
 */
class GoldenStoriesTest {
  private static final Path GOLDEN =
      Path.of(System.getProperty("adn.basedir", "."), "src/test/resources/golden/stories.txt");

  private static final EventCodecs CODECS = NodeEvents.codecs();

  private final Map<String, String> stories = new LinkedHashMap<>();

  private interface Teller {
    Story tell(RecordSource source, EventCodecs codecs);
  }

  /** Adds an explanation and checks that its sentences cite existing events. */
  private void tell(String title, List<JournalRecord> journal, Teller teller) {
    RecordSource source = RecordSource.of(journal);
    Story story = teller.tell(source, Story.codecsWithNetworks(CODECS, source));
    List<EventId> known = journal.stream().map(JournalRecord::id).toList();
    assertThat(story.sentences())
        .as(title)
        .isNotEmpty()
        .allSatisfy(sentence -> assertThat(sentence.events()).isNotEmpty().isSubsetOf(known));
    stories.put(
        title, String.join("\n", story.sentences().stream().map(Object::toString).toList()));
  }

  private void newest(String title, List<JournalRecord> journal) {
    tell(
        title,
        journal,
        (source, codecs) ->
            new Question(Question.Topic.PROPOSAL, Optional.empty()).answer(source, codecs));
  }

  @Test
  void everyOutcomeIsExplained() throws IOException {
    newest("completed, after an obstacle was gone", JournalBook.upgraded());
    newest("blocked", JournalBook.blocked());
    newest("handed over", JournalBook.handedOver());
    newest("stayed, and was down at the height of the decision", JournalBook.stayed());
    newest("stayed, and was back in time", JournalBook.stayed(Optional.of("03:13:41")));
    newest("withdrawn", JournalBook.closed(ProposalStatus.WITHDRAWN));
    newest("lapsed", JournalBook.closed(ProposalStatus.LAPSED));
    tell(
        "rejected",
        JournalBook.upgraded(),
        (source, codecs) -> ProposalStory.of(JournalBook.REJECTED.id(), source, codecs));
    tell(
        "joined",
        JournalBook.upgraded(),
        (source, codecs) -> NodeStories.explainJoin(Optional.empty(), source, codecs));
    StringBuilder all = new StringBuilder();
    stories.forEach((title, story) -> all.append("# " + title + "\n" + story + "\n\n"));
    if (Boolean.getBoolean("adn.docs.write")) {
      Files.writeString(GOLDEN, all);
    }
    assertThat(Files.readString(GOLDEN)).isEqualTo(all.toString());
  }

  @Test
  void onlyAJournalWithoutBlockTimesLeavesOpenWhetherTheNodeWasDown() {
    newest("old", JournalBook.stayed(Optional.empty()));
    newest("new", JournalBook.stayed());
    assertThat(stories.get("old")).contains("may have been down");
    assertThat(stories.get("new")).contains("The block is dated 2026-01-31T03:12:00.000Z");
  }

  @Test
  void anUpgradedNodeAndALaterJoinerHaveTheGenesisInCommon() {
    GenesisPairId target =
        JournalBook.upgraded().stream()
            .map(record -> ((EventReading.Known) CODECS.decode(record)).event())
            .filter(PairStarted.class::isInstance)
            .map(event -> ((PairStarted) event).target())
            .findFirst()
            .orElseThrow();
    RecordSource joiner =
        RecordSource.of(List.of(first("genesis", new GenesisEvent.GenesisImported(target))));
    DecidedFacts.Both facts =
        DecidedFacts.extractFromBoth(RecordSource.of(JournalBook.upgraded()), joiner, CODECS);
    assertThat(facts.second())
        .hasSize(1)
        .allSatisfy(
            (about, fact) -> assertThat(facts.first().get(about).contradicts(fact)).isFalse());
  }

  @Test
  void aVoterHasTheAddressOfTheNetworkOnWhichItVoted() {
    Hash old = Histories.PROPOSAL;
    RecordSource journal =
        RecordSource.of(
            List.of(
                first(
                    "genesis",
                    new GenesisEvent.GenesisImported(
                        new GenesisPairId(NetworkId.DEVNET, 0, old, old))),
                first(
                    "succession",
                    new ChainSwapEvent.AlphaStarted(
                        old, new GenesisPairId(NetworkId.TESTNET, 0, Histories.CHAIN, old)))));
    assertThat(
            Story.codecsWithNetworks(CODECS, journal)
                .describe(first("governor", Histories.governor().get(1))))
        .contains("axtest1");
  }

  private static JournalRecord first(String stream, Canonical event) {
    return HashChain.start(stream).buildNextRecord(event, CODECS, 0).record();
  }
}
