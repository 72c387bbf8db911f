package org.alphadelta.journal.inspect.verify;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.explain.ChangeStory;
import org.alphadelta.journal.inspect.explain.Question;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.node.runtime.Causes;
import org.alphadelta.node.runtime.Observed;
import org.alphadelta.node.runtime.OpenStores;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.voting.ChangeVoter;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeRules;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.ValidatorChanges;
import org.alphadelta.protocol.governance.governor.ChangeEvent;
import org.alphadelta.protocol.governance.governor.ChangeVoterState;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.junit.jupiter.api.Test;

/** Verifies and explains the journal of a chain on which v4 rotates to v7, and then leaves. */
class ChangeCheckTest {
  private final TestChains chains = Pairs.chains(Pairs.testnet(4));
  private final Hash chain = chains.alpha.chain().genesis();
  private final List<ChangeEvent> events = new ArrayList<>();

  ChangeCheckTest() {
    settle(
        4,
        new ValidatorChange.Rotate(
            v(4), Application.sign(chains.alpha.chain(), Actors.pair(7), Optional.of(v(4)))));
    settle(7, new ValidatorChange.Leave(v(7)));
    events.addAll(
        ChangeVoterState.EMPTY.unjournaledSteps(
            chain, changes(), ValidatorChanges.EMPTY, chains.alpha.committees()));
    events.addAll(
        ChangeVoterState.EMPTY.unjournaledDeltaCommitteeChanges(
            chain, changes(), chains.delta.committees()));
  }

  private void settle(int sender, ValidatorChange request) {
    Pairs.include(chains, sender, new Payload.ProposeChange(request));
    chains.alphaTo(chains.alpha.height() + 2 * ChangeRules.DELAY_BLOCKS);
    chains.deltaBlock();
  }

  private ValidatorChanges changes() {
    return chains.alpha.state().governance().changes();
  }

  @Test
  void acceptsTheTrueStepsAndAJournalThatIsBehind() {
    assertThat(events).hasSize(8);
    assertThat(findings(events)).isEmpty();
    assertThat(findings(events.subList(0, 2))).isEmpty();
  }

  @Test
  void findsAStepThatIsRepeatedOrThatTheChainDoesNotHave() {
    List<ChangeEvent> forged = new ArrayList<>(events);
    forged.set(0, Records.with((ChangeEvent.ChangeProposed) events.getFirst(), "proposer", v(1)));
    forged.set(7, Records.with((ChangeEvent.DeltaFollowed) events.getLast(), "closingHeight", 9L));

    assertThat(findings(forged)).containsExactly("wrong 1", "wrong 8");
    assertThat(findings(List.of(events.getFirst(), events.getFirst()))).contains("order 2");
  }

  @Test
  void stepsThatAreRecordedLateHaveTheTimesOfTheirBlocksAndAgreeWithUndatedOnes() {
    OpenStores stores = new OpenStores();
    stores.add(chains.alpha.chain(), chains.inMemory(ChainKind.ALPHA));
    stores.add(chains.delta.chain(), chains.inMemory(ChainKind.DELTA));
    List<JournalRecord> dated = recorded(stores);
    List<JournalRecord> undated = recorded(new OpenStores());

    for (int i = 0; i < events.size(); i++) {
      FromBlock.Place place = ((FromBlock) events.get(i)).place();
      var store =
          events.get(i) instanceof ChangeEvent.Step
              ? chains.inMemory(ChainKind.ALPHA)
              : chains.inMemory(ChainKind.DELTA);
      assertThat(Histories.CODECS.occurredMillis(dated.get(i)))
          .isEqualTo(store.header(place.height()).orElseThrow().timeMillis());
      assertThat(dated.get(i).manifest()).endsWith(".2");
      assertThat(Histories.CODECS.findEventTimeMillis(undated.get(i))).isEmpty();
    }
    assertThat(stores.findBlockTimeMillis(FromBlock.Place.onAlpha(1, Histories.CHAIN))).isEmpty();
    var facts =
        DecidedFacts.extractFromBoth(
            RecordSource.of(dated), RecordSource.of(undated), Histories.CODECS);
    assertThat(facts.first()).hasSameSizeAs(events).isEqualTo(facts.second());
  }

  private List<JournalRecord> recorded(OpenStores stores) {
    return ChangeVoter.initialState()
        .buildNextRecords(Observed.allAt(events, 7), Histories.CODECS, new Causes(), stores)
        .stream()
        .map(HashLinked::record)
        .toList();
  }

  @Test
  void leavesOutTheChangesOfOtherValidators() {
    Hash other = Histories.PROPOSAL;
    events.add(
        new ChangeEvent.ChangeProposed(
            chain, other, 90, v(7), new ValidatorChange.Remove(v(2), Optional.empty())));
    events.add(new ChangeEvent.BallotCounted(chain, other, 91, v(7), Ballot.YES));
    RecordSource journal = RecordSource.of(Histories.stream(Streams.VALIDATORS, events));

    assertThat(ChangeStory.ofValidator(v(7), journal, Histories.CODECS).toString())
        .doesNotContain(other.brief());
    assertThat(ChangeStory.ofValidator(v(2), journal, Histories.CODECS).sentences()).hasSize(3);
  }

  @Test
  void explainsAValidatorUnderAllItsKeys() {
    RecordSource journal = RecordSource.of(Histories.stream(Streams.VALIDATORS, events));

    for (int key : List.of(4, 7)) {
      assertThat(ChangeStory.ofValidator(v(key), journal, Histories.CODECS).sentences()).hasSize(9);
    }
    assertThat(
            new Question(Question.Topic.PROPOSAL, Optional.empty())
                .answer(journal, Histories.CODECS)
                .sentences())
        .isEmpty();
    assertThat(ChangeStory.ofValidator(v(1), journal, Histories.CODECS).sentences()).isEmpty();
    assertThat(ChangeStory.ofChange(Optional.empty(), journal, Histories.CODECS).sentences())
        .extracting(sentence -> sentence.events().getFirst().sequence())
        .containsExactly(8L, 4L, 5L, 6L, 8L);
  }

  private List<String> findings(List<ChangeEvent> journal) {
    List<String> found = new ArrayList<>();
    ChangeCheck check = new ChangeCheck();
    for (JournalRecord record : Histories.stream(Streams.VALIDATORS, journal)) {
      check.checkEvent(
          record,
          journal.get((int) record.sequence() - 1),
          what -> found.add("order " + record.sequence()));
    }
    Findings findings = new Findings();
    check.compareWithAlphaState(
        chain,
        changes(),
        chains.alpha.committees(),
        held(ChainKind.ALPHA, chains.alpha.height()),
        findings);
    check.compareWithDeltaCommittees(
        chain,
        changes(),
        chains.delta.committees(),
        held(ChainKind.DELTA, chains.delta.height()),
        findings);
    findings
        .all()
        .forEach(one -> found.add(one.kind().label() + " " + one.event().orElseThrow().sequence()));
    return found;
  }

  private static HeldChain held(ChainKind kind, long height) {
    return new HeldChain(Path.of("blocks"), kind, height, 0, false);
  }
}
