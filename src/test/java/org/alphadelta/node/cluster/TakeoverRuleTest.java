package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.node.chain.monitor.MemberHeights.Duty;
import org.alphadelta.node.cluster.TakeoverRule.Readiness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three machines that poll once a second. Blocks are due every second. */
class TakeoverRuleTest {
  private static final int HOUR = 3_600;

  private final Tables tables = new Tables();
  private final Map<String, TakeoverRule> rules = new TreeMap<>();
  private final List<String> holders = new ArrayList<>();
  private Readiness readiness = Readiness.READY;
  private boolean othersReady;
  private String stuck = "";
  private boolean busy;
  private boolean isolated;
  private Map<String, Duty> duties = votedAt(10);
  private long millis;

  private static Map<String, Duty> votedAt(long height) {
    return Map.of(Tables.CHAIN, new Duty(height, height, 3_000));
  }

  /** Returns the seconds, from now, at which the seat is taken. */
  private List<Integer> takeovers(int seconds, Runnable eachSecond) {
    List<Integer> times = new ArrayList<>();
    for (int second = 0; second < seconds; second++) {
      millis += 1_000;
      eachSecond.run();
      tables.progress = new MachineRow.Progress(stuck, busy, isolated, 1, false, "", duties);
      SeatPoll poll = tables.poll();
      for (String name : Tables.NAMES) {
        Optional<SeatWatch.Free> claim = claim(name, poll);
        if (claim.isPresent() && tables.epoch == poll.seat().epoch()) {
          tables.seat(name);
          tables.strikes = claim.get().strikes();
          tables.tried.put(name, poll.highestPerChain(MachineRow::heights));
          holders.add(name);
          times.add(second);
        }
      }
    }
    return times;
  }

  private Optional<SeatWatch.Free> claim(String name, SeatPoll poll) {
    Optional<SeatWatch.Call> vacant =
        poll.seat().holder().isEmpty()
            ? Optional.of(new SeatWatch.Free(poll, "vacant", 0))
            : Optional.empty();
    var own =
        new TakeoverRule.Standby(readiness, othersReady, Map.of(Machine.CHAIN, tables.height));
    return rules
        .computeIfAbsent(name, TakeoverRule::new)
        .decideClaim(new SeatWatch.Seen(poll, vacant), own, millis);
  }

  private List<Integer> halted(int seconds) {
    return takeovers(seconds, () -> {});
  }

  private List<Integer> withoutVotes(int seconds) {
    return takeovers(seconds, () -> tables.height++);
  }

  private List<Integer> voting(int seconds, int behind) {
    return takeovers(seconds, () -> duties = votedAt(++tables.height - behind));
  }

  @Test
  void aHolderThatVotesKeepsTheSeat() {
    assertThat(voting(HOUR, 0)).isEmpty();
    assertThat(voting(HOUR, 4)).as("late, but keeping up").isEmpty();
    assertThat(
            takeovers(
                HOUR,
                () -> duties = Map.of(Tables.CHAIN, new Duty(tables.height + 1, millis, 3_000))))
        .as("in round after round")
        .isEmpty();
  }

  @Test
  void inAnHourOfAHaltEachMachineTakesTheSeatOnce() {
    duties = votedAt(0); // a new holder may never get to vote
    assertThat(halted(HOUR)).startsWith(8);
    rules.clear();
    assertThat(halted(HOUR)).as("after all machines have restarted").isEmpty();
    assertThat(holders).containsExactlyInAnyOrderElementsOf(Tables.NAMES);

    tables.height++;
    assertThat(halted(10)).as("the next halt").containsExactly(8);
  }

  @Test
  void aHaltThroughAbsentValidatorsMovesNothing() {
    isolated = true;
    readiness = Readiness.UNREADY;
    assertThat(halted(HOUR)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "UNREADY, 3, true, 5",
    "UNREADY, 2, true, -1",
    "UNREADY, 3, false, -1",
    "KEYLESS, 3, true, -1"
  })
  void aMuchBetterConnectedStandbyNeedsNoQuorum(Readiness own, int hears, boolean cut, int second) {
    isolated = cut;
    readiness = own;
    tables.standbys = new MachineRow.Progress("", false, true, hears, false, "", Map.of());
    assertThat(halted(60).stream().findFirst().orElse(-1)).isEqualTo(second);
  }

  @Test
  void spentTriesProtectNoStuckOrIsolatedHolder() {
    assertThat(halted(HOUR)).hasSize(3);
    isolated = true;
    assertThat(halted(6)).containsExactly(5);
    tables.strikes = 7;
    stuck = "a disk hangs";
    assertThat(halted(4)).containsExactly(3);
  }

  @Test
  void fruitlessTakeoversBecomeRareUntilTheValidatorHasVotedForTenMinutes() {
    assertThat(withoutVotes(HOUR)).startsWith(8, 22, 46, 90);
    assertThat(withoutVotes(HOUR)).hasSizeBetween(5, 6);
    assertThat(voting(60, 0)).isEmpty();
    assertThat(withoutVotes(60)).isEmpty();
    assertThat(voting(601, 0)).isEmpty();
    assertThat(withoutVotes(10)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "2, 0"})
  void strikesDoNotProtectAHolderThatLosesMostOfItsPeers(int standbysHear, int takeovers) {
    tables.strikes = 7;
    tables.standbys = new MachineRow.Progress("", false, false, standbysHear, false, "", Map.of());
    assertThat(voting(5, 0)).isEmpty();
    isolated = true;
    assertThat(halted(6)).hasSize(takeovers);
    assertThat(halted(300)).as("the next holder is cut off too").isEmpty();
  }

  @Test
  void votesAtOldHeightsDoNotCount() {
    tables.height = 1_000;
    assertThat(voting(10, 500)).containsExactly(8);
  }

  @Test
  void aBusyHolderGetsAMinuteAndThenTimeForItsFirstVote() {
    busy = true;
    assertThat(withoutVotes(64)).containsExactly(63);
    assertThat(withoutVotes(60)).isEmpty();
    busy = false;
    assertThat(withoutVotes(5)).isEmpty();
  }

  @Test
  void aHolderThatNeverOpensItsChainsLosesTheSeat() {
    duties = Map.of();
    assertThat(halted(HOUR)).startsWith(60).hasSize(3);
  }

  @Test
  void aHolderThatMustNotVoteKeepsTheSeat() {
    duties = Map.of(Tables.CHAIN, new Duty(Long.MAX_VALUE, 0, 0));
    isolated = true;
    assertThat(withoutVotes(HOUR)).isEmpty();
    assertThat(halted(HOUR)).isEmpty();
  }

  @Test
  void aStandbyOnOlderChainsDoesNotJudge() {
    duties = Map.of("newer", new Duty(0, 0, 3_000));
    isolated = true;
    assertThat(halted(HOUR)).isEmpty();
  }

  @Test
  void nobodyIsDisplacedWhileSignaturesMayBeLost() {
    stuck = "a disk hangs";
    tables.doubt = "restored";
    assertThat(halted(60)).isEmpty();
    tables.doubt = "";
    tables.server = "unchecked";
    assertThat(halted(60)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "vacant, READY, true, 0",
    "vacant, UNREADY, true, 3",
    "vacant, UNREADY, false, 0",
    "vacant, KEYLESS, true, -1",
    "vacant, KEYLESS, false, 0",
    "vacant, UNFIT, false, -1",
    "witnessed, KEYLESS, true, 0",
    "stuck, READY, true, 3",
    "stuck, UNREADY, true, 6",
    "stuck, UNREADY, false, 3",
    "stuck, KEYLESS, false, -1",
    "stuck, UNFIT, false, -1"
  })
  void readyMachinesGoFirst(String seat, Readiness own, boolean others, int second) {
    readiness = own;
    othersReady = others;
    stuck = "a disk hangs";
    tables.holder = seat.equals("stuck") ? "m1" : "";
    tables.server = seat.equals("witnessed") ? "second" : "first";
    assertThat(halted(60).stream().findFirst().orElse(-1)).isEqualTo(second);
  }
}
