package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.StopCause;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.core.chain.FromBlock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrueJournalTest {
  private static final Claim FIRST = new Claim.Started("dev", "0.3.0", "nothing is recorded");
  private static final Claim AGAIN =
      new Claim.Started("dev", "0.3.0", "unknown, because no stop is recorded");
  private static final Claim STOP = new Claim.Stopped(0, "told to stop");

  private HandMadeRun run = new HandMadeRun(Mode.SIM);
  private long height;

  /** Decides a block each second. The certificates never have the vote of v4. */
  private void blocks(int count, boolean withFourth) {
    for (int i = 0; i < count; i++) {
      run.pass(900);
      height++;
      if (withFourth) {
        run.votes(ALPHA, HandMadeRun.prevote(height, 0), null, "v4");
      }
      run.grow(ALPHA, 1);
    }
  }

  private void exit(String node, StopCause cause, Claim... claims) {
    run.add(
        new Event.NodeStopped(node, cause, "exit code " + (cause == StopCause.PLANNED ? 0 : 137)));
    run.add(new Event.JournalRead(node, false, List.of(claims)));
  }

  private void start() {
    run.add(new Event.NodeStarted("v4"));
    run.add(new Event.ChainOpened("v4", ALPHA, 0, Optional.empty()));
  }

  /** Lets v4 miss the heights 3 to 22. */
  private void outage() {
    blocks(2, true);
    exit("v4", StopCause.KILLED, FIRST);
    blocks(20, false);
    start();
    blocks(25, true);
  }

  private static Claim missed(String node, long first, long last, String cause) {
    return new Claim.Missed(
        ALPHA,
        HandMadeRun.key(node),
        first,
        last,
        last - first + 1,
        Optional.of(cause).filter(any -> !cause.isEmpty()));
  }

  private void expect(Verdict verdict) {
    Result.PropertyResult result = HandMadeRun.property(run.result(), "true-journal");
    assertThat(result.verdict()).as(result.toString()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "SIM, 3, 22, down, VALID",
    "SIM, 2, 22, down, INVALID",
    "SIM, 3, 15, down, INVALID",
    "SIM, 3, 22, disk, INVALID",
    "SIM, 3, 22, signer, INVALID",
    "SIM, 3, 22, peers, INVALID",
    "SIM, 3, 22, no-seat, INVALID",
    "SIM, 3, 22, watermark, INVALID",
    "SIM, 3, 22, unknown, INVALID",
    "REAL, 3, 15, paused, VALID",
    "REAL, 3, 23, down, INVALID",
    "ENGINE, 3, 23, down, NOT_CHECKED"
  })
  void anOutageNeedsItsHeightsAndItsCause(
      Mode mode, long first, long last, String cause, Verdict verdict) {
    run = new HandMadeRun(mode);
    outage();
    exit("v4", StopCause.PLANNED, AGAIN, missed("v4", first, last, cause), STOP);
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"20, VALID", "30, INVALID"})
  void aRestartedWitnessLetsAMemberConnect(int absent, Verdict verdict) {
    blocks(2, true);
    exit("v4", StopCause.KILLED, FIRST);
    exit("v1", StopCause.KILLED, FIRST);
    run.pass(1_000);
    run.add(new Event.NodeStarted("v1"));
    run.add(new Event.ChainOpened("v1", ALPHA, 0, Optional.empty()));
    blocks(absent, false);
    start();
    blocks(35, true);
    exit("v4", StopCause.PLANNED, AGAIN, missed("v4", 3, 2 + absent, "down"), STOP);
    exit("v1", StopCause.PLANNED, AGAIN, STOP);
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"mainnet, VALID", "dev, INVALID"})
  void onlyAnotherBuildBeginsAnotherJournal(String build, Verdict verdict) {
    exit("v4", StopCause.PLANNED, FIRST, STOP);
    start();
    exit("v4", StopCause.KILLED, new Claim.Started(build, "0.3.0", "nothing is recorded"));
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"v4, VALID", "v4b, INVALID"})
  void theSeatIsLackingOnlyIfItsHolderCannotVote(String dead, Verdict verdict) {
    run.clustered = List.of("v4");
    for (int i = 1; i <= 30; i++) {
      run.add(new Event.SeatRead("v4", Optional.of("v4"), false, 0, 0, List.of()));
      blocks(1, i <= 25);
      if (i == 25) {
        exit(dead, StopCause.POWER_LOSS, FIRST);
      }
    }
    run.add(
        new Event.JournalRead(
            "v4",
            true,
            List.of(
                new Claim.Seat(0, "v4", true, "the seat was free"),
                missed("v4", 26, 27, "no-seat"))));
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"0, unknown, VALID", "0, behind, INVALID", "5, unknown, INVALID"})
  void aRunThatDiesWhileCatchingUpTakesTheCauseAlong(int later, String cause, Verdict verdict) {
    blocks(2, true);
    exit("v4", StopCause.KILLED, FIRST);
    blocks(10, false);
    start();
    exit("v4", StopCause.POWER_LOSS, AGAIN);
    blocks(later, false);
    start();
    blocks(2, true);
    exit("v4", StopCause.PLANNED, AGAIN, missed("v4", 3, 12 + later, cause), STOP);
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"mainnet, unknown, VALID", "mainnet, disk, INVALID", "dev, unknown, INVALID"})
  void theTimeBeforeAHandoverMayBeUnknown(String build, String cause, Verdict verdict) {
    exit("v4", StopCause.KILLED, FIRST);
    blocks(10, false);
    start();
    blocks(2, true);
    exit(
        "v4",
        StopCause.PLANNED,
        new Claim.Started(build, "0.3.0", "unknown"),
        missed("v4", 1, 10, cause),
        STOP);
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"v4, 15, VALID", "v4, 10, INVALID", "v3, 15, INVALID"})
  void anIntrudersSignatureHidesTheHeightsBelowIt(String victim, long signed, Verdict verdict) {
    outage();
    var vote = run.vote(victim, ALPHA, HandMadeRun.prevote(signed, 0), null);
    run.add(new Event.SignerMisused(victim, ALPHA, new OwnMessage.OfVote(vote)));
    exit("v4", StopCause.PLANNED, AGAIN, missed("v4", 16, 22, "down"), STOP);
    expect(verdict);
  }

  @Test
  void anUnreadJournalLacksNothing() {
    outage();
    expect(Verdict.VALID);
  }

  @ParameterizedTest
  @CsvSource({"v4, 1, VALID", "v3, 1, INVALID", "v4, 30, INVALID"})
  void aCauseMustHaveStruckThatNodeAtThatTime(String node, int blocksLater, Verdict verdict) {
    run.withFault("slow-fsync", node);
    run.add(new Event.RuleFired("slow-fsync", node, "", Optional.empty()));
    blocks(blocksLater, true);
    blocks(1, false);
    exit("v4", StopCause.PLANNED, FIRST, missed("v4", height, height, "disk"), STOP);
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"v4, VALID", "v4 v2, INVALID", "'', INVALID"})
  void aWitnessNamesExactlyTheAbsentValidator(String named, Verdict verdict) {
    outage();
    exit("v4", StopCause.PLANNED, AGAIN, missed("v4", 3, 22, "down"), STOP);
    Stream<Claim> absences =
        HandMadeRun.NAMES.stream().filter(named::contains).map(node -> missed(node, 3, 22, ""));
    exit(
        "v1",
        StopCause.PLANNED,
        Stream.concat(Stream.of(FIRST, STOP), absences).toArray(Claim[]::new));
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "PLANNED, true, 'exit code 0, told to stop', VALID",
    "PLANNED, true, unknown, INVALID",
    "PLANNED, false, unknown, INVALID",
    "KILLED, false, unknown, VALID",
    "KILLED, false, nothing is recorded, INVALID",
    "KILLED, false, 'exit code 0, told to stop', INVALID",
    "KILLED, true, 'exit code 0, told to stop', INVALID"
  })
  void aStopIsToldAsItHappened(
      StopCause cause, boolean journaled, String lastEnd, Verdict verdict) {
    blocks(2, true);
    exit("v4", cause, Stream.of(FIRST, STOP).limit(journaled ? 2 : 1).toArray(Claim[]::new));
    start();
    exit("v4", StopCause.KILLED, new Claim.Started("dev", "0.3.0", lastEnd));
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"0.2.0, 0.2.0, VALID", "0.3.0, 0.2.0, INVALID", "0.2.0, 0.3.0, INVALID"})
  void onlyRelease020RestartsForTheSeatAndGuessesAtAKill(
      String first, String second, Verdict verdict) {
    blocks(2, true);
    exit(
        "v4",
        StopCause.KILLED,
        new Claim.Started("dev", first, "nothing is recorded"),
        new Claim.Stopped(0, "restarting to take the seat "),
        new Claim.Started("dev", first, "exit code 0"));
    start();
    exit(
        "v4",
        StopCause.KILLED,
        new Claim.Started("dev", second, "no end is recorded, so it was killed"));
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "backup restore, restored, VALID",
    "backup restore, '', INVALID",
    "backup restore, moved home, INVALID",
    "backup create, restored, INVALID",
    "backup create, '', VALID"
  })
  void aRestoreAndItsEventGoTogether(String command, String said, Verdict verdict) {
    blocks(2, true);
    exit("v4", StopCause.KILLED, FIRST);
    run.add(new Event.CommandEnded("v4", command, 2_000, true));
    start();
    exit(
        "v4",
        StopCause.KILLED,
        Stream.of(AGAIN, new Claim.Maintained(2_000, said))
            .limit(said.isEmpty() ? 1 : 2)
            .toArray(Claim[]::new));
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "v4, the seat was free, VALID",
    "v4, v4b was silent, INVALID",
    "v4, the database had restarted, INVALID",
    "v4b, the seat was free, INVALID"
  })
  void aTakeoverNeedsItsMachineAndATrueReason(String machine, String reason, Verdict verdict) {
    run.clustered = List.of("v4");
    for (int i = 0; i < 5; i++) {
      run.add(new Event.SeatRead("v4", Optional.of("v4"), false, 0, 0, List.of()));
      blocks(1, true);
    }
    exit("v4", StopCause.KILLED, FIRST);
    run.add(new Event.JournalRead("v4", true, List.of(new Claim.Seat(0, machine, true, reason))));
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "proposal vote, 0, VALID",
    "proposal vote, 9000, INVALID",
    "backup create, 0, INVALID"
  })
  void aRequestAndItsEventGoTogether(String command, long millis, Verdict verdict) {
    run.add(new Event.CommandEnded("v4", command, 0, true));
    exit("v4", StopCause.KILLED, FIRST, new Claim.Requested(millis, "cast-vote"));
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"900, VALID", "901, INVALID", "0, INVALID"})
  void anEventFromABlockHasThatBlocksTime(long millis, Verdict verdict) {
    blocks(1, true);
    exit(
        "v4",
        StopCause.KILLED,
        FIRST,
        new Claim.BlockTime(
            "vote-recorded",
            FromBlock.Place.onAlpha(1, HandMadeRun.SOURCE.alpha().hash()),
            millis));
    expect(verdict);
  }
}
