package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.JournalHome;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands take a validator's ballot from the chain, and not from what it has cast. */
@Tag("slow")
class UncountedVoteTest {
  private static final String LOST = "cast a Yes that no block counted";

  @TempDir private Path directory;
  private final Cli cli = new Cli();

  @Test
  void aYesThatNoBlockCountedIsNoVote() throws IOException {
    Path home = JournalHome.of(directory.resolve("cut-off"), Histories.withLostYes(List.of()));

    String story = cli.type("journal explain upgrade --home %s", home).exitsWith(0).out();

    assertThat(story.lines().findFirst().orElseThrow()).contains("stays on the source chain", LOST);
    assertThat(story.replace("that voted yes", ""))
        .contains("adn upgrade follow")
        .doesNotContain("voted yes");
    assertThat(cli.type("upgrade status --home %s", home).exitsWith(0).err()).contains(LOST);
  }

  @Test
  void anEarlierNoStillCounts() throws IOException {
    Path home =
        JournalHome.of(directory.resolve("late"), Histories.withLostYes(List.of(Ballot.NO)));
    Path other = JournalHome.of(directory.resolve("other"), Histories.withLostYes(List.of()));

    assertThat(cli.type("journal explain upgrade --home %s", home).out())
        .contains("voted no, and then " + LOST);
    assertThat(
            cli.type("journal diff %s %s -o json", home, other)
                .json()
                .at("/own_votes/0/a")
                .asString())
        .isEqualTo("no");
  }

  @Test
  void anApprovalConfirmsAYesWhoseBlockIsNotRecordedYet() throws IOException {
    List<JournalRecord> records =
        new ArrayList<>(
            Histories.stream(
                "governor",
                List.of(
                    new GovernorEvent.VoteCast(
                        Histories.CHAIN,
                        Histories.PROPOSAL,
                        Ballot.YES,
                        Optional.of(Actors.v(1))))));
    Histories.linked("ratifier", Histories.ratifier(), 2_000)
        .forEach(linked -> records.add(linked.record()));
    Path home = JournalHome.of(directory.resolve("behind"), records);

    assertThat(cli.type("journal explain upgrade --home %s", home).out())
        .contains("This validator voted yes")
        .doesNotContain(LOST);
  }
}
