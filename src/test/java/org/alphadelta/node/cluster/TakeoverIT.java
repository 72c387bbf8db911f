package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.node.root.SeatStatus;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takeovers by polling machines on a real PostgreSQL. */
@Timeout(120)
class TakeoverIT extends OnPostgres {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @TempDir private Path directory;
  private Machine one;
  private Machine two;

  @BeforeEach
  void empty() throws SQLException {
    server().recreateSchema();
    one = new Machine(directory, "m1", server().port());
    two = new Machine(directory, "m2", server().port());
    one.fill();
  }

  private static HeldSeat claim(Machine machine, MachinePoller poller) throws Exception {
    return machine.take((SeatWatch.Free) poller.awaitNextAction());
  }

  @Test
  void aStuckHolderLosesTheSeatAlthoughItsHeartbeatGoesOn() throws Exception {
    try (MachinePoller first = one.looks("01");
        MachinePoller second = two.looks("02")) {
      FileSignState signer = one.firstSigns(claim(one, first));
      await().atMost(PATIENCE).until(() -> second.status().holder().isPresent());
      one.stuck = Optional.of("a disk hangs");

      claim(two, second);

      assertThatThrownBy(() -> Machine.sign(signer, 1)).isInstanceOf(IOException.class);
      SeatStatus.Roster roster =
          await()
              .atMost(PATIENCE)
              .until(() -> second.status().roster(), now -> now.takeovers().size() == 2);
      assertThat(roster.takeovers().getFirst().previous()).hasValue("m1");
      assertThat(roster.takeovers().getFirst().reason()).contains("a disk hangs");
      assertThat(roster.members().getFirst().whyNotReady().orElseThrow()).contains("a disk hangs");
    }
  }

  @Test
  void onlyTheWinnerOfAClaimSpendsItsTry() throws Exception {
    try (Connection open = one.watch()) {
      MachineSession second = new MachineSession(open, "m2", "m2");
      Machine.beat(new MachineSession(open, "m1", "m1"), Map.of(Machine.CHAIN, 7L));
      Machine.beat(second, Map.of());
      SeatWatch.Free claim = new SeatWatch.Free(one.look(), "idle", 2);

      two.take(claim);
      assertThatThrownBy(() -> one.take(claim)).isInstanceOf(SQLException.class);
      second.writeHeightsMissedInTakeover(Machine.CHAIN, 10);
      one.take(); // as a command does

      assertThat(one.look().strikes()).isEqualTo(2);
      assertThat(one.look().machines())
          .map(MachineRow::tried)
          .isEqualTo(List.of(Map.of(), Map.of(Tables.CHAIN, 7L)));
      assertThat(second.readRoster(List.of()).takeovers())
          .singleElement()
          .returns(Optional.of(2L), SeatStatus.Takeover::missedHeights);
    }
  }

  @Test
  void aRestoredServerCountsNoHeartbeatAndRefusesAHolderThatMerelyReconnects() throws Exception {
    HeldSeat seat = one.take();
    server().saveDump();
    server().restoreDump();
    try (Connection again = one.watch()) {
      Sessions.bindToSeat(again, seat.seat());
      assertThatThrownBy(() -> Sql.execute(again, "UPDATE file SET version = 9"))
          .hasMessageContaining("restored");
      Machine.beat(new MachineSession(again, "m1", "m1"), Map.of());
    }
    assertThat(one.look().checked().millis()).containsEntry("m1", 0L);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 1})
  @Tag("full")
  void aKilledHolderIsReplacedAndReturnsAfterTheDatabasesClockHasJumped(int hours)
      throws Exception {
    assumeTrue(SettableClock.findLibrary().isPresent(), "faketime is not installed");
    server().restartWithSettableClock();
    HeldSeat killed = one.take();
    Machine.sign(one.firstSigns(killed), 1);
    try (Connection open = one.watch()) {
      Machine.beat(new MachineSession(open, "m1", "killed"), Map.of());
    }
    server().setClock(Duration.ofHours(hours));
    assertThat(one.database().readOverview().machines())
        .singleElement()
        .matches(row -> !row.runs() && row.secondsAgo() > 3_000);

    try (MachinePoller second = two.looks("02");
        MachinePoller restarted = one.looks("01")) {
      killed.close();
      Machine.sign(two.signs(claim(two, second)), 2);
      await().atMost(PATIENCE).until(() -> restarted.status().holder().equals(Optional.of("m2")));
      two.database().offerSeat(two.epoch(), SeatHandoff.ANY);
      Machine.sign(one.signs(claim(one, restarted)), 3);
      assertThat(one.database().readOverview().signing().secondsAgo().orElseThrow())
          .isBetween(0.0, 60.0);
    }
  }

  @Test
  void aMachineThatCannotReplayTheJournalSaysWhyNothingIsSigned() throws Exception {
    one.unreadable = Optional.of("node 7 is damaged");
    try (MachinePoller poller = one.looks("01")) {
      await()
          .atMost(PATIENCE)
          .until(() -> one.database().readOverview().whyNotSigning().orElse("").contains("node 7"));
      assertThat(poller.status().obstacle().orElseThrow()).contains("node 7");
    }
  }
}
