package org.alphadelta.chaos.check.node;

import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.HandMadeRun;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.StopCause;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.protocol.ledger.block.Block;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrueJournalTest {
  private static final Claim FIRST = new Claim.Started("dev", "0.4.0", "nothing is recorded");
  private static final Claim AGAIN =
      new Claim.Started("dev", "0.4.0", "unknown, because no stop is recorded");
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
    run.add(new Event.JournalRead(node, List.of(claims)));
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

  private static Claim missed(String node, long first, long last, boolean own) {
    return new Claim.Missed(ALPHA, HandMadeRun.key(node), first, last, last - first + 1, own);
  }

  private void expect(Verdict verdict) {
    Result.PropertyResult result = HandMadeRun.property(run.result(), "true-journal");
    assertThat(result.verdict()).as(result.toString()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "SIM, 3, 22, VALID",
    "SIM, 2, 22, INVALID",
    "SIM, 3, 15, VALID",
    "REAL, 3, 15, VALID",
    "REAL, 3, 23, INVALID",
    "ENGINE, 3, 23, NOT_CHECKED"
  })
  void aMissedHeightHasNoVote(Mode mode, long first, long last, Verdict verdict) {
    run = new HandMadeRun(mode);
    outage();
    exit("v4", StopCause.PLANNED, AGAIN, missed("v4", first, last, true), STOP);
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "SIM, 5000, 0, true, PLANNED, node-paused, 1, VALID",
    "SIM, 5001, 0, true, PLANNED, node-paused, 1, INVALID",
    "SIM, 5000, 0, true, PLANNED, node-paused, 0, INVALID",
    "SIM, 5000, 0, true, PLANNED, node-paused, 2, INVALID",
    "SIM, 5000, 0, true, KILLED, node-paused, 0, VALID",
    "SIM, 5000, 0, false, PLANNED, node-paused, 0, VALID",
    "SIM, 1500, 0, true, PLANNED, node-paused, 0, VALID",
    "SIM, 0, 5000, true, PLANNED, node-suspended, 1, VALID",
    "SIM, 0, 5000, true, PLANNED, node-suspended, 0, INVALID",
    "SIM, 0, 5000, true, KILLED, node-paused, 1, INVALID",
    "SIM, 5000, 0, true, KILLED, node-suspended, 1, INVALID",
    "REAL, 0, 0, true, PLANNED, node-paused, 1, VALID"
  })
  void aFreezeAndItsConditionGoTogether(
      Mode mode,
      long pausedMillis,
      long suspendedMillis,
      boolean up,
      StopCause cause,
      String code,
      int count,
      Verdict verdict) {
    run = new HandMadeRun(mode);
    run.add(new Event.NodeThawed("v4", pausedMillis, suspendedMillis, up));
    exitWithConditions(cause, code, count);
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"19, INVALID", "20, VALID"})
  void onlyTheRateLimitLeavesPausesOut(int count, Verdict verdict) {
    for (int i = 0; i < 30; i++) {
      run.add(new Event.NodeThawed("v4", 5_000, 0, true));
    }
    exitWithConditions(StopCause.PLANNED, "node-paused", count);
    expect(verdict);
  }

  /** Each condition lasts for 5 s. */
  private void exitWithConditions(StopCause cause, String code, int count) {
    List<Claim> claims = new ArrayList<>(List.of(FIRST));
    for (int i = 0; i < count; i++) {
      claims.add(new Claim.ConditionStarted(0, code, "node"));
      claims.add(new Claim.ConditionEnded(5_000, code, "node", 5_000));
    }
    if (cause == StopCause.PLANNED) {
      claims.add(STOP);
    }
    exit("v4", cause, claims.toArray(Claim[]::new));
  }

  @ParameterizedTest
  @CsvSource({"hung-disk, v4, VALID", "hung-disk, v3, INVALID", "clock-jump, v4, INVALID"})
  void anOrderlyStopOnASoundDiskIsJournaled(String fault, String node, Verdict verdict) {
    run.withFault(fault, node);
    run.add(new Event.RuleFired(fault, node, "strikes", Optional.empty()));
    exit("v4", StopCause.PLANNED, FIRST);
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"mainnet, VALID", "dev, INVALID"})
  void onlyAnotherBuildBeginsAnotherJournal(String build, Verdict verdict) {
    exit("v4", StopCause.PLANNED, FIRST, STOP);
    start();
    exit("v4", StopCause.KILLED, new Claim.Started(build, "0.4.0", "nothing is recorded"));
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"v4, VALID", "v4 v2, INVALID"})
  void aWitnessCallsNobodyAbsentWhoseVoteItHasStored(String named, Verdict verdict) {
    outage();
    exit("v4", StopCause.PLANNED, AGAIN, missed("v4", 3, 22, true), STOP);
    Stream<Claim> absences =
        HandMadeRun.NAMES.stream().filter(named::contains).map(node -> missed(node, 3, 22, false));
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
    exit("v4", StopCause.KILLED, new Claim.Started("dev", "0.4.0", lastEnd));
    expect(verdict);
  }

  @ParameterizedTest
  @CsvSource({"DISK_FAULT, 10, VALID", "DISK_FAULT, 12, INVALID", "PLANNED, 10, INVALID"})
  void onlyASyncThatFailsLaterChangesTheJournaledExitCode(
      StopCause cause, int code, Verdict verdict) {
    run.add(new Event.NodeStopped("v4", cause, "exit code " + code));
    run.add(new Event.JournalRead("v4", List.of(FIRST, new Claim.Stopped(13, "a failed write"))));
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
        StopCause.PLANNED,
        Stream.of(AGAIN, STOP, new Claim.Maintained(2_000, said))
            .limit(said.isEmpty() ? 2 : 3)
            .toArray(Claim[]::new));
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

  @ParameterizedTest
  @CsvSource({"proposal vote, VALID", "backup create, INVALID"})
  void somebodyHasMadeEachRequest(String command, Verdict verdict) {
    run.add(new Event.CommandEnded("v4", command, 0, true));
    exit("v4", StopCause.KILLED, FIRST, new Claim.Requested(0, "cast-vote"));
    expect(verdict);
  }

  @Test
  void aCertificateThatAWitnessFetchesAfterARestoreDoesNotCount() {
    run.pass(900);
    Block first = run.decide(ALPHA, run.next(ALPHA)).block();
    exit("v1", StopCause.PLANNED, FIRST, STOP, missed("v4", 1, 1, false));
    run.add(new Event.BlockStored("v1", ALPHA, run.certify(ALPHA, first, 0, "v2", "v3", "v4")));
    expect(Verdict.VALID);
  }
}
