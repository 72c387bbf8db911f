package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import com.google.common.base.Splitter;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.supervisor.NetworkRun;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each row has one fault, the traces that it must leave in the journals, and those that it may
 * leave. Any other trace on any machine is a failure. {@code -Dfaults.only=REGEX} selects rows by
 * name.
 *
 * <p>A trace is the code of a condition, or one of these words:
 *
 * <pre>
 * killed     a start that finds no stop before it
 * stopped    a start after an orderly stop
 * failed     a stop with an exit code other than 0
 * recovered  a recovery of the signing state
 * missed     several heights in a row that the validator has missed, or one after a lost disk
 * </pre>
 */
@Tag("simulated")
@NotInMainnetBuild
@ResourceLock(Simulated.SANDBOX)
class ScriptedFaultsIT {

  private static final String ALONE = "network { governors = 1, relays = false }\n";
  private static final String TWO = "network { governors = 2, relays = false }\n";
  private static final String RELAYED = "network { block-interval = 500ms, link-delay = 10ms }\n";
  private static final String FOUR = RELAYED + "network.relays = false\n";
  private static final String CLUSTER = "network.clustered = [v1]\n";
  private static final String HOSTS = CLUSTER + "network.machines = 3\n";
  private static final String OF_ETCD =
      "v1 v1b: etcd-away etcd-slow etcd-member-lost missed no-recent-vote redundancy-lost; *: margin-lost";
  private static final String SIGNER = "network.remote-signers = [v1]\n";

  /** These conditions last exactly as long as their fault. */
  private static final Set<String> PERIODS =
      Set.of("node-paused", "node-suspended", "disk-slow", "node-stuck");

  /** A node samples once a second, and may need the disk before it notices a fault. */
  private static final long PERIOD_ERROR_MILLIS = 3_000;

  /** The last sync that {@link Row#SLOW_FSYNC} delays can outlast the fault by this much. */
  private static final long SLOW_SYNC_MILLIS = 3_000;

  /** A node counts as stuck for this long after a hang, while it reads its messages. */
  private static final long RECOVERY_MILLIS = 3_000;

  /** A busy computer does this to any real process. */
  private static final String OF_REAL_MACHINES = "*: node-paused disk-slow actor-slow disk-low";

  private static final Set<Row> COMMON =
      EnumSet.of(Row.KILL_OF_ONE_OF_TWO, Row.PAUSE_OF_ONE_OF_TWO, Row.MACHINE_KILL);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  /** With a network of four validators, the chains go on. With fewer, they stall. */
  enum Row {
    // Processes and clocks
    KILL(
        FOUR,
        "kill, node = v2",
        6,
        "v2: killed missed",
        "*: margin-lost",
        "never-reports = { node = v1, condition = chain-stalled }"),
    KILL_OF_ONE_OF_TWO(
        TWO,
        "kill, node = v2",
        20,
        "v2: killed; v1: chain-stalled quorum-unheard too-few-peers",
        "",
        "reports = { node = v1, condition = chain-stalled, names = [v2] }"),
    SHUTDOWN(FOUR, "shutdown, node = v2", 6, "v2: stopped missed", "*: margin-lost"),
    POWER_LOSS(ALONE, "power-loss, node = v1", 3, "v1: killed", ""),
    TOTAL_POWER_LOSS(TWO, "total-power-loss", 3, "v1 v2: killed", ""),
    RESTART_STORM(ALONE, "restart-storm, node = v1", 6, "v1: killed", ""),
    PAUSE(
        FOUR, "pause, node = v2", 6, "v2: node-paused missed", "v2: chain-stalled; *: margin-lost"),
    PAUSE_OF_ONE_OF_TWO(
        TWO,
        "pause, node = v2",
        57,
        "v2: node-paused; v1: chain-stalled quorum-unheard",
        "v2: chain-stalled; v1: too-few-peers"),
    SUSPEND(
        FOUR,
        "suspend, node = v2",
        25,
        "v2: node-suspended missed",
        "v2: node-behind; *: margin-lost"),
    CLOCK_JUMP(
        FOUR,
        "clock-jump, node = v2, by = 60s",
        40,
        "v2: clock-jumped clock-wrong",
        "",
        "reports = { node = v2, condition = clock-wrong }"),

    // Disks
    FULL_DISK(ALONE, "full-disk, node = v1", 3, "v1: failed", "v1: disk-low"),
    IO_ERROR(ALONE, "io-error, node = v1", 3, "v1: failed", ""),
    FAILED_FSYNC(ALONE, "failed-fsync, node = v1", 3, "v1: failed", ""),
    SLOW_FSYNC(
        FOUR,
        "slow-fsync, node = v2, by = " + SLOW_SYNC_MILLIS + "ms",
        12,
        "v2: disk-slow missed",
        "v2: node-behind no-recent-vote; *: margin-lost"),
    /** No call hangs, but each is slow. */
    SLIGHTLY_SLOW_FSYNC(
        FOUR,
        "slow-fsync, node = v2, by = 300ms",
        12,
        "v2: disk-slow missed",
        "v2: node-behind; *: margin-lost"),

    TORN_WRITE(ALONE, "torn-write, node = v1", 3, "v1: killed", ""),
    /** The damaged file was the only record of the last vote, so no height is known as missed. */
    FLIPPED_BIT(
        FOUR,
        "flipped-bit, node = v2",
        3,
        "v2: killed",
        "v2: failed recovered missed; *: margin-lost"),
    RESTORED_DISK(
        FOUR,
        "restored-disk, node = v2",
        3,
        "v2: killed",
        "v2: failed recovered missed; *: margin-lost"),
    KILL_AT_SYNC(ALONE, "kill-at-sync, node = v1", 3, "v1: killed", ""),
    FAIL_AT_SYNC(ALONE, "fail-at-sync, node = v1", 3, "v1: failed", ""),
    POWER_LOSS_AT_SYNC(ALONE, "power-loss-at-sync, node = v1", 3, "v1: killed", ""),
    COMMAND_POWER_LOSS(
        ALONE, "command-power-loss, node = v1, command = \"backup create\"", 3, "v1: killed", ""),
    /** The node stops reading its links, so the pings of its peers wait too. */
    HUNG_DISK(
        FOUR,
        "hung-disk, node = v2",
        75,
        "v2: disk-slow node-stuck missed",
        "v2: chain-stalled node-behind; *: margin-lost link-slow",
        "reports = { node = v2, condition = node-stuck }"),
    FROZEN_DISK(
        FOUR,
        "hung-disk, node = v2, every-access = true",
        75,
        "v2: disk-slow node-stuck missed",
        "v2: chain-stalled node-behind; *: margin-lost link-slow"),

    // Signers
    SIGNER_KILL(
        FOUR + SIGNER,
        "signer-kill, node = v1",
        6,
        "v1: signer-away missed",
        "v1: no-recent-vote; *: margin-lost"),
    ONLY_SIGNER_KILL(
        ALONE + SIGNER,
        "signer-kill, node = v1",
        40,
        "v1: signer-away chain-stalled",
        "",
        "reports = { node = v1, condition = signer-away }"),
    SIGNER_POWER_LOSS(
        ALONE + SIGNER, "signer-power-loss, node = v1", 6, "v1: signer-away", "v1: chain-stalled"),
    SIGNER_POWER_LOSS_AT_SYNC(
        ALONE + SIGNER, "signer-power-loss-at-sync, node = v1", 3, "", "v1: signer-away"),
    SIGNER_CUT(
        FOUR + SIGNER,
        "signer-cut, node = v1",
        12,
        "v1: signer-away missed",
        "v1: no-recent-vote; *: margin-lost"),
    LOST_DISK(
        FOUR + SIGNER, "lost-disk", 0, "v1: missed", "v1: recovered node-behind; *: margin-lost"),

    // The machines of a cluster
    WIPE(TWO + CLUSTER, "wipe, node = v1b", 20, "v1: redundancy-lost", "v1b: node-behind"),
    MACHINE_KILL(
        TWO + CLUSTER,
        "kill, node = v1",
        20,
        "v1: killed; v1b: redundancy-lost",
        "v1: node-behind",
        "stays-live = [v1, v1b]"),
    /** The link to the built-in signer times out, and is back a moment after the pause. */
    MACHINE_PAUSE(
        TWO + CLUSTER,
        "pause, node = v1",
        20,
        "v1: node-paused; v1b: redundancy-lost",
        "v1: node-behind redundancy-lost signer-away"),
    MACHINES_CUT(TWO + CLUSTER, "machines-cut, node = v1", 20, "v1 v1b: redundancy-lost", ""),
    PEERS_CUT(
        RELAYED + CLUSTER,
        "peers-cut, node = v1",
        20,
        "v1: quorum-unheard",
        "v1: chain-stalled node-behind not-signing; v1 v1b: redundancy-lost; *: link-slow"),
    /** Two machines are left, so their redundancy is not lost. */
    HOST_KILL(
        TWO + HOSTS,
        "host-kill, node = v1",
        20,
        "v1: killed; v1b v1c: etcd-member-lost",
        "v1: node-behind; v1 v1b v1c: etcd-slow"),
    HOST_PAUSE(
        TWO + HOSTS,
        "host-pause, node = v1",
        20,
        "v1: node-paused; v1b v1c: etcd-member-lost",
        "v1: node-behind redundancy-lost signer-away; v1 v1b v1c: etcd-slow"),
    ONE_SIGNER_KILL(
        TWO + CLUSTER + "network.redundant-signers = [v1]\n",
        "signer-kill, node = v1b",
        20,
        "v1 v1b: signer-lost",
        ""),
    // The etcd of a cluster
    ETCD_KILL(
        FOUR + CLUSTER,
        "etcd-kill, node = v1",
        20,
        "v1 v1b: etcd-away missed",
        OF_ETCD,
        "stays-live = [v1, v1b]"),
    ETCD_SLOW_DISK(
        TWO + HOSTS,
        "etcd-slow-disk, node = v1",
        25,
        "v1 v1b v1c: etcd-member-lost",
        "v1 v1b v1c: etcd-slow"),
    ETCD_HUNG_DISK(
        TWO + HOSTS,
        "etcd-hung-disk, node = v1",
        20,
        "v1 v1b v1c: etcd-member-lost",
        "v1 v1b v1c: etcd-slow"),
    ETCD_SLOW(
        FOUR + CLUSTER,
        "etcd-slow, node = v1",
        20,
        "v1 v1b: etcd-slow",
        "v1 v1b: missed; *: margin-lost"),
    ETCD_LOST_ANSWERS(FOUR + CLUSTER, "etcd-lost-answers, node = v1", 20, "", OF_ETCD),
    ETCD_LATE_WRITES(FOUR + CLUSTER, "etcd-late-writes, node = v1", 20, "", OF_ETCD),
    // The network
    DROP(
        RELAYED,
        "drop, to = [v2]",
        12,
        "v2: quorum-unheard missed",
        "v2: chain-stalled node-behind; *: margin-lost"),
    DUPLICATE(RELAYED, "duplicate", 6, "", ""),
    REORDER(RELAYED, "reorder", 6, "", ""),
    DELAY(
        RELAYED,
        "delay, to = [v2], by = 2s",
        20,
        "v2: link-slow",
        "v2: missed node-behind quorum-unheard; v1 v3 v4: link-slow; *: margin-lost"),
    CORRUPT(
        RELAYED,
        "corrupt, to = [v2]",
        12,
        "v2: quorum-unheard missed",
        "v2: chain-stalled node-behind no-committee-peers too-few-peers; *: margin-lost"),
    LIMIT_BANDWIDTH(
        RELAYED,
        "limit-bandwidth, to = [v2], per-second = 1KiB",
        20,
        "v2: link-slow",
        "v2: missed node-behind chain-stalled quorum-unheard; v1 v3 v4: link-slow; *: margin-lost"),
    /** It is over before a chain counts as stalled. */
    BRIEF_PARTITION(
        RELAYED,
        "partition, sides = [[v1, v2]]",
        3,
        "v1 v2 v3 v4: quorum-unheard",
        "*: chain-stalled missed"),

    PARTITION(
        RELAYED,
        "partition, sides = [[v2]]",
        20,
        "v2: quorum-unheard chain-stalled missed",
        "v2: node-behind; *: link-slow margin-lost");

    private final String network;
    private final String fault;
    private final int seconds;
    private final String required;
    private final String allowed;
    private final String expect;

    Row(String network, String fault, int seconds, String required, String allowed) {
      this(network, fault, seconds, required, allowed, "");
    }

    Row(String network, String fault, int seconds, String required, String allowed, String expect) {
      this.network = network;
      this.fault = fault;
      this.seconds = seconds;
      this.required = required;
      this.allowed = allowed;
      this.expect = expect;
    }

    String faultName() {
      return fault.replaceAll(",.*", "");
    }

    /** A row without seconds has no rule, because an operation injects its fault. */
    String scenario() {
      // The calm period ends all faults, so the scenario must outlast this one.
      String operation =
          switch (faultName()) {
            case "lost-disk" -> "lose-disk, node = v1";
            case "command-power-loss" -> "backup, node = v1";
            default -> "wait, until = " + (15 + seconds) + "s";
          };
      String rule =
          seconds == 0 ? "" : "{ during = 2, does = %s, for = %ds }".formatted(fault, seconds);
      return network
          + """
          load.transfers-per-second = 0
          operations = [{ does = wait, blocks = 4 }, { does = %s }, { does = wait, blocks = 3 }]
          faults = [%s]
          expect { %s }
          """
              .formatted(operation, rule, expect);
    }
  }

  @Test
  void everyFaultHasARow() {
    assertThat(Stream.of(Row.values()).map(Row::faultName))
        .containsAll(Stream.of(HostFault.values()).map(HostFault::label).toList())
        .containsAll(Stream.of(NetworkFault.values()).map(NetworkFault::label).toList());
  }

  private static Stream<Row> chooseRows() {
    return Stream.of(Row.values())
        .filter(row -> row.name().matches(System.getProperty("faults.only", ".*")));
  }

  static Stream<Row> commonRows() {
    return chooseRows().filter(COMMON::contains);
  }

  static Stream<Row> otherRows() {
    return chooseRows().filter(row -> !COMMON.contains(row));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("commonRows")
  void aCommonFaultLeavesItsTraces(Row row) {
    checkRow(row, Mode.SIM);
  }

  @Tag("full")
  @Tag("long")
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("otherRows")
  void everyOtherFaultLeavesItsTraces(Row row) {
    checkRow(row, Mode.SIM);
  }

  @Tag("full")
  @Test
  void aRealProcessThatHaltsTheChainsJournalsItsPause() {
    checkRow(Row.PAUSE_OF_ONE_OF_TWO, Mode.REAL);
  }

  private void checkRow(Row row, Mode mode) {
    Set<String> required = parseTraces(row.required);
    Set<String> allowed = parseTraces(row.required + ";" + row.allowed);
    if (mode == Mode.REAL) {
      var scenario =
          ChaosCatalog.builtIn().read(new ScenarioSource(row.name(), row.scenario()), Set.of(mode));
      assumeThatCode(() -> NetworkRun.requirePossible(scenario)).doesNotThrowAnyException();
      allowed.addAll(parseTraces(OF_REAL_MACHINES));
    }

    Outcome outcome = ChaosRun.text(row.scenario()).on(mode).run(directory);
    Traces traces = new Traces();
    HistoryFile.read(outcome.directory().orElseThrow().history(), traces::add);
    String story =
        "%s struck at %d ms and left %s in %s"
            .formatted(row, traces.faultMillis, traces.starts, directory);

    assertThat(outcome.verdict())
        .as("%s: %s", story, outcome.result().summary())
        .isEqualTo(Verdict.VALID);
    assertThat(Sets.difference(required, traces.starts.keySet()))
        .as("missing: %s", story)
        .isEmpty();
    assertThat(Sets.difference(traces.starts.keySet(), allowed))
        .as("not allowed: %s", story)
        .isEmpty();
    for (String trace : required) {
      if (PERIODS.stream().anyMatch(trace::endsWith)) {
        assertThat(traces.starts.get(trace))
            .as("start of %s: %s", trace, story)
            .anyMatch(millis -> isNear(millis, traces.faultMillis));
        long lastedMillis =
            1_000L * row.seconds + (trace.endsWith("node-stuck") ? RECOVERY_MILLIS : 0);
        long endMillis =
            row == Row.SLOW_FSYNC
                ? traces.lastFiredMillis + SLOW_SYNC_MILLIS
                : traces.faultMillis + lastedMillis;
        assertThat(traces.ends.get(trace))
            .as("end of %s: %s", trace, story)
            .anyMatch(millis -> isNear(millis, endMillis));
      }
    }
  }

  private static boolean isNear(long millis, long expectedMillis) {
    return Math.abs(millis - expectedMillis) <= PERIOD_ERROR_MILLIS;
  }

  /** Turns "v1 v2: a; v1: b" into "v1 a", "v2 a" and "v1 b". A star stands for all machines. */
  private static Set<String> parseTraces(String text) {
    Splitter words = Splitter.on(' ').omitEmptyStrings();
    Set<String> traces = new TreeSet<>();
    for (String group : Splitter.on(';').omitEmptyStrings().split(text)) {
      List<String> sides = Splitter.on(':').splitToList(group.replace("*", "v1 v1b v1c v2 v3 v4"));
      for (String machine : words.split(sides.getFirst())) {
        words.split(sides.getLast()).forEach(trace -> traces.add(machine + " " + trace));
      }
    }
    return traces;
  }

  /** The traces of a run, with the times that the journals give them, or else 0. */
  private static final class Traces {
    private final ListMultimap<String, Long> starts =
        MultimapBuilder.treeKeys().arrayListValues().build();
    private final ListMultimap<String, Long> ends =
        MultimapBuilder.treeKeys().arrayListValues().build();

    /** These nodes start again at once, so they may miss only one height. */
    private final Set<String> rebuilt = new TreeSet<>();

    private long faultMillis = Long.MAX_VALUE;
    private long lastFiredMillis;

    void add(Entry entry) {
      switch (entry.event()) {
        case Event.OperationStarted e when e.number() == 2 -> faultMillis = entry.millis();
        case Event.NodeRebuilt e -> rebuilt.add(e.node());
        case Event.RuleFired e -> lastFiredMillis = entry.millis();

        case Event.JournalRead e -> e.claims().forEach(claim -> addClaim(e, claim));
        default -> {}
      }
    }

    private void addClaim(Event.JournalRead read, Claim claim) {
      String of = read.node() + " ";
      switch (claim) {
        // Real nodes start seconds apart, and wait for each other before the run's clock starts.
        case Claim.ConditionStarted e when e.millis() == 0 -> {}
        case Claim.ConditionStarted e -> starts.put(of + e.code(), e.millis());
        case Claim.ConditionEnded e -> ends.put(of + e.code(), e.millis());

        case Claim.Started e when e.lastEnd().startsWith("unknown") ->
            starts.put(of + "killed", 0L);
        case Claim.Started e when e.lastEnd().startsWith("exit code 0") ->
            starts.put(of + "stopped", 0L);
        case Claim.Stopped e when e.exitCode() != 0 -> starts.put(of + "failed", 0L);
        case Claim.Maintained e when e.what().startsWith("recovered") ->
            starts.put(of + "recovered", e.millis());
        // Three validators may decide a height before the healthy fourth has voted.
        case Claim.Missed e when e.own() && (e.count() > 1 || rebuilt.contains(read.node())) ->
            starts.put(of + "missed", 0L);
        default -> {}
      }
    }
  }
}
