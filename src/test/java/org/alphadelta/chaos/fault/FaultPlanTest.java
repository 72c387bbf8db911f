package org.alphadelta.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.history.Scheduler;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the plan together with its {@link RuleSchedule}, on a hand-made history. */
class FaultPlanTest implements Scheduler, Machines {
  private final RunHistory history = new RunHistory();
  private final NavigableMap<Long, List<Runnable>> timers = new TreeMap<>();
  private final List<String> calls = new ArrayList<>();
  private long now;

  @Override
  public long nowMillis() {
    return now;
  }

  @Override
  public void schedule(long millis, Runnable action) {
    timers.computeIfAbsent(now + millis, any -> new ArrayList<>()).add(action);
  }

  @Override
  public void inject(HostFault fault, Rule rule, Draws draws) {
    calls.add("inject");
  }

  @Override
  public void lift(HostFault fault, Rule rule) {
    calls.add("lift");
  }

  private void advanceTo(long millis) {
    while (!timers.isEmpty() && timers.firstKey() <= millis) {
      now = timers.firstKey();
      timers.pollFirstEntry().getValue().forEach(Runnable::run);
    }
    now = millis;
  }

  private static PublicKey key(String node) {
    return PublicKey.of(Sha256.plain(Bytes.utf8(node)).bytes().toArray());
  }

  private FaultPlan plan(String fault) {
    List<CatalogEntry> entries = new ArrayList<>();
    Stream.of(HostFault.values()).map(HostFault::entry).forEach(entries::add);
    Stream.of(NetworkFault.values()).map(NetworkFault::entry).forEach(entries::add);
    String text =
        "calm { height = 40, at-latest = 60s }, end { height = 50, at-most = 120s }, faults = [{ "
            + fault
            + " }]";
    FaultPlan plan =
        new FaultPlan(ScenarioReader.read("test", text, new Catalog(entries)), this, history, this);
    List<Roster.Node> nodes =
        Stream.of("v1", "v2", "v3", "v4")
            .map(name -> new Roster.Node(name, Roster.Part.GOVERNOR, key(name), false))
            .toList();
    history.record(new Event.RunStarted(Mode.ENGINE, new Roster(nodes)));
    plan.begin();
    return plan;
  }

  /** Returns a precommit on its way to v2. */
  private static Transmission precommit(String from, String signer, long height, int round) {
    return carrying(
        from,
        new Vote(
            VoteType.PRECOMMIT, height, round, Optional.of(Sha256.tagged("block")), key(signer)));
  }

  private static Transmission carrying(String from, Vote vote) {
    SignedVote signed = new SignedVote(vote, Signature.of(new byte[Signature.LENGTH]));
    return new Transmission(
        from,
        "v2",
        PairName.SOURCE,
        new PeerMessage.ConsensusFrame(ChainKind.ALPHA, new ConsensusMessage.VoteMessage(signed)));
  }

  private void send(String from, String signer, long height, int round) {
    history.record(new Event.MessageSent(0, precommit(from, signer, height, round)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          does = drop                                                | []
          does = drop, kind = precommit, from = v1, to = v2          | []
          does = drop, kind = prevote                                | [0]
          does = drop, from = v2                                     | [0]
          does = drop, to = v3                                       | [0]
          does = drop, heights = "5", rounds = "1"                   | []
          does = drop, heights = "6-"                                | [0]
          does = drop, rounds = "0"                                  | [0]
          does = drop, chain = delta                                 | [0]
          does = drop, at.height = 5                                 | [0]
          does = corrupt                                             | []
          does = duplicate                                           | [0, 0]
          does = delay, by = 70ms }, { does = duplicate              | [70, 70]
          does = partition, sides = [[v1], [v2]]                     | []
          does = partition, sides = [[v2]]                           | []
          does = partition, sides = [[v1, v2], [v3]]                 | [0]
          does = partition, sides = [[v1], [v3]]                     | [0]
          does = partition, sides = [[v1], [v2]], one-way = true     | []
          does = partition, sides = [[v2], [v1]], one-way = true     | [0]
          """)
  void routesAPrecommitOfHeightFiveAndRoundOne(String fault, String delays) {
    assertThat(plan(fault).applyNetworkFaults(precommit("v1", "v1", 5, 1), 0).delaysMillis())
        .hasToString(delays);
  }

  @Test
  void aFlappingPartitionHealsEveryOtherPeriod() {
    FaultPlan plan = plan("does = partition, sides = [[v1]], flaps-every = 1s");
    List<Boolean> cut = new ArrayList<>();
    for (long millis : List.of(999L, 1_000L, 2_000L)) {
      advanceTo(millis);
      cut.add(plan.applyNetworkFaults(precommit("v1", "v1", 1, 0), 0).lostTo().isPresent());
    }
    assertThat(cut).containsExactly(true, false, true);
  }

  @Test
  void messagesQueueUpOnASlowLink() {
    FaultPlan plan = plan("does = limit-bandwidth, per-second = 1KiB");
    long first = plan.applyNetworkFaults(precommit("v1", "v1", 1, 0), 0).delaysMillis().getFirst();
    assertThat(first).isPositive();
    assertThat(plan.applyNetworkFaults(precommit("v1", "v1", 1, 0), 1).delaysMillis())
        .containsExactly(2 * first);
    assertThat(plan.applyNetworkFaults(precommit("v3", "v3", 1, 0), 2).delaysMillis())
        .containsExactly(first);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          at.height = 5           | 4  | []
          at.height = 5           | 5  | [inject]
          at.height = 5           | 9  | [inject]
          heights = "3-4"         | 4  | [inject]
          heights = "3-4"         | 5  | [inject, lift]
          chain = delta           | 9  | []
          at.signs = precommit    | 9  | []
          """)
  void aHostFaultFollowsTheHeight(String when, long height, String expected) {
    plan("does = kill, node = v1, " + when).ruleSchedule().onHeightReached(ChainName.ALPHA, height);
    assertThat(calls).hasToString(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          signs = precommit, height = 5 | v1 | v1 | [inject]
          signs = precommit, height = 6 | v1 | v1 | []
          signs = prevote               | v1 | v1 | []
          signs = precommit             | v3 | v3 | []
          signs = precommit             | v1 | v3 | []
          signs = precommit, by = v3    | v3 | v3 | [inject]
          round = 1                     | v1 | v1 | [inject]
          round = 2                     | v1 | v1 | []
          """)
  void aTriggerWaitsForAnOwnSignature(String at, String sender, String signer, String expected) {
    plan("does = kill, node = v1, for = 1s, at { " + at + " }");
    send(sender, signer, 5, 1);
    assertThat(calls).hasToString(expected);
  }

  @Test
  void aPrecommitForNilIsNoTrigger() {
    plan("does = kill, node = v1, at.signs = precommit, for = 1s");
    Vote nil = new Vote(VoteType.PRECOMMIT, 5, 0, Optional.empty(), key("v1"));
    history.record(new Event.MessageSent(0, carrying("v1", nil)));
    assertThat(calls).isEmpty();
  }

  @Test
  void aTriggerWithoutAHeightRepeatsForEachNewSignature() {
    plan("does = kill, node = v1, at.signs = precommit, for = 1s");
    send("v1", "v1", 5, 0);
    advanceTo(1_000);
    send("v1", "v1", 5, 0);
    assertThat(calls).containsExactly("inject", "lift");
    send("v1", "v1", 6, 0);
    assertThat(calls).containsExactly("inject", "lift", "inject");
  }

  @Test
  void theCalmPeriodEndsRulesAndLetsNoneStart() {
    FaultPlan plan =
        plan("does = kill, node = v1 }, { does = pause, node = v2, at.height = 9 }, { does = drop");
    advanceTo(60_000);
    plan.ruleSchedule().onHeightReached(ChainName.ALPHA, 9);
    assertThat(calls).containsExactly("inject", "lift");
    assertThat(plan.applyNetworkFaults(precommit("v1", "v1", 9, 0), 0))
        .isEqualTo(Route.UNDISTURBED);
  }
}
