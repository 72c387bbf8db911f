package org.alphadelta.cli.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Role;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.ExportFile;
import org.alphadelta.journal.inspect.read.RecordJson;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests which differences between two journals count as contradictions. */
class JournalDiffTest {
  @TempDir private Path directory;

  private Path export(String name, List<GovernorEvent> events, long timeMillis) throws IOException {
    List<String> lines =
        Histories.linked(Streams.GOVERNOR, events, timeMillis).stream()
            .map(linked -> RecordJson.toExportJson(linked.record()).toString())
            .toList();
    return Files.write(directory.resolve(name), lines);
  }

  private String diff(int exitCode, List<GovernorEvent> one, List<GovernorEvent> other)
      throws IOException {
    Cli.Outcome outcome =
        new Cli()
            .run("journal", "diff", export("a", one, 1), export("b", other, 2))
            .exitsWith(exitCode);
    return outcome.out().replace(directory + "/", "");
  }

  @Test
  void ignoresEventTimesAndOrder() throws IOException {
    List<GovernorEvent> other = Histories.governor();
    Collections.swap(other, 5, 7);
    assertThat(diff(0, Histories.governor(), other)).hasLineCount(1);
  }

  @Test
  void aChangedVoteIsNoContradictionForANodeThatIsBehind() throws IOException {
    assertThat(diff(0, Histories.governor().subList(0, 3), Histories.governor()))
        .contains("[governor 5]")
        .doesNotContain("only a");
    assertThat(diff(0, Histories.rejected().subList(0, 3), Histories.rejected()))
        .doesNotContain("only a");
  }

  @Test
  void namesTheVotesOfAYesVoterAndANoVoterWithoutCallingThemAContradiction() throws IOException {
    Path yes = export("a", withOwnVote(Ballot.YES), 1);
    Path no = export("b", withOwnVote(Ballot.NO), 1);
    assertThat(new Cli().run("journal", "diff", yes, no).exitsWith(0).out())
        .contains(yes + " voted yes", no + " voted no");
    JsonNode votes =
        new Cli().run("journal", "diff", yes, no, "-o", "json").json().path("own_votes");
    assertThat(votes.findValuesAsString("a")).containsExactly("yes");
    assertThat(votes.findValuesAsString("b")).containsExactly("no");
    assertThat(new Cli().run("journal", "diff", no, no, "-o", "json").json().path("own_votes"))
        .isEmpty();
  }

  private static List<GovernorEvent> withOwnVote(Ballot ballot) {
    List<GovernorEvent> events = new ArrayList<>(Histories.governor());
    events.removeIf(GovernorEvent.Own.class::isInstance);
    events.add(
        new GovernorEvent.VoteCast(
            events.getFirst().chain(), Histories.PROPOSAL, ballot, Optional.empty()));
    return events;
  }

  @Test
  void aVoteIsFinalOnceItsProposalHasEnded() throws IOException {
    List<GovernorEvent> other = Histories.governor();
    other.set(6, Histories.vote(4, Role.GOVERNOR, Ballot.ABSTAIN, 13));
    assertThat(diff(3, Histories.governor(), other)).startsWith("first difference: vote of ");
  }

  @Test
  void theVoteThatDiffersIsNamedAlsoOfARejectedProposal() throws IOException {
    List<GovernorEvent> other = new ArrayList<>(Histories.rejected());
    GovernorEvent.VoteRecorded vote = (GovernorEvent.VoteRecorded) other.get(3);
    other.set(3, Records.with(vote, "role", Role.PUBLIC));
    assertThat(diff(3, Histories.rejected(), other))
        .startsWith("first difference: vote of ")
        .contains("[governor 4]");
  }

  @Test
  void anEventThatThisBuildDoesNotKnowIsNotHidden() throws IOException {
    Path one = export("a", Histories.governor(), 1);
    Path other = export("b", Histories.governor(), 1);
    Hash none = JournalRecord.NOTHING_BEFORE;
    JournalRecord veto =
        new JournalRecord(
                "veto",
                1,
                none,
                "veto.cast.1",
                Bytes.EMPTY,
                2,
                none,
                Correlation.proposal(Histories.PROPOSAL),
                Optional.empty())
            .withComputedLink();
    Files.writeString(other, RecordJson.toExportJson(veto).toString(), StandardOpenOption.APPEND);
    assertThat(new Cli().run("journal", "diff", one, other).out()).contains("[veto 1]");
    assertThat(new Cli().run("journal", "explain", "proposal", "--file", other).out())
        .contains("[veto 1]");
  }

  @Test
  void anExportIsReadFromAnyRecordOn() throws IOException {
    ExportFile file =
        ExportFile.open(export("a", Collections.nCopies(3_100, Histories.governor().get(1)), 1));
    for (long from : List.of(1L, 2L, 500L, 501L, 502L, 3_100L)) {
      List<StoredEntry> first = new ArrayList<>();
      file.read(Streams.GOVERNOR, from, entry -> !first.add(entry));
      assertThat(first).extracting(StoredEntry::sequence).containsExactly(from);
    }
    assertThat(file.readLastSequence(Streams.GOVERNOR)).isEqualTo(3_100);
  }
}
