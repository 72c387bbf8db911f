package org.alphadelta.chaos.run;

import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each row has one fault, and what the nodes must and must not say about it. */
@Tag("simulated")
@NotInMainnetBuild
@ResourceLock(Simulated.SANDBOX)
class ScriptedFaultsIT {
  private static final String QUIET = "load.transfers-per-second = 0\n";
  private static final String ALONE = "network { governors = 1, relays = false }\n";
  private static final String CLUSTER = ALONE + "network.clustered = [v1]\n";

  /** With a network of four validators, the chains go on. With fewer, they stall. */
  enum Row {
    KILL(
        "",
        "kill, node = v2, for = 6s",
        "misses-heights = [v2], never-reports = { node = v1, condition = chain-stalled }"),
    PAUSE(
        "",
        "pause, node = v2, for = 6s",
        "misses-heights = [v2], never-reports = { node = v2, condition = clock-wrong }"),
    PARTITION(
        "",
        "partition, sides = [[v2]], for = 20s",
        "misses-heights = [v2], never-reports = { node = v2, condition = node-stuck }"),
    HUNG_DISK(
        "",
        "hung-disk, node = v2, for = 40s",
        "reports = { node = v2, condition = node-stuck }, misses-heights = [v2]"),
    CLOCK_JUMP(
        "",
        "clock-jump, node = v2, by = 60s, for = 40s",
        "reports = { node = v2, condition = clock-wrong }, never-reports = { node = v1, condition = clock-wrong }"),
    SIGNER_KILL(
        "network.remote-signers = [v2]\n",
        "signer-kill, node = v2, for = 6s",
        "misses-heights = [v2]"),
    ONLY_SIGNER_KILL(
        ALONE + "network.remote-signers = [v1]\n",
        "signer-kill, node = v1, for = 40s",
        "reports = { node = v1, condition = signer-away }, never-reports = { node = v1, condition = node-stuck }"),
    KILL_OF_ONE_OF_TWO(
        "network { governors = 2, relays = false }\n",
        "kill, node = v2, for = 20s",
        "reports = { node = v1, condition = chain-stalled, names = [v2] }"),
    HOLDER_KILL(
        CLUSTER,
        "kill, node = v1, machine = holder, for = 6s",
        "fails-over = { node = v1, within = 5s, reason = session }, stays-live = [v1, v1b]"),
    HOLDER_PAUSE(
        CLUSTER,
        "pause, node = v1, machine = holder, for = 20s",
        "fails-over = { node = v1, within = 5s, reason = silent }"),
    HOLDER_DATABASE_CUT(
        CLUSTER,
        "database-cut, node = v1, machine = holder, for = 20s",
        "fails-over = { node = v1, within = 5s }, stays-live = [v1, v1b]"),
    HOLDER_HUNG_DISK(
        CLUSTER,
        "hung-disk, node = v1, machine = holder, for = 40s",
        "fails-over = { node = v1, within = 25s }, stays-live = [v1, v1b]"),
    DATABASE_KILL(
        CLUSTER,
        "database-kill, node = v1, for = 40s",
        "reports = [{ node = v1, condition = database-trouble }, { node = v1b, condition = database-trouble }], stays-live = [v1, v1b]");

    final String scenario;

    Row(String network, String fault, String expect) {
      scenario =
          QUIET
              + network
              + "life = [{ does = wait }, { does = wait, until = %s }]\nfaults = [{ during = 2, does = %s }]\nexpect { %s }"
                  .formatted(lastUntil(fault), fault, expect);
    }

    /** The calm period ends all faults, so the life must outlast this one. */
    private static String lastUntil(String fault) {
      return (15 + Integer.parseInt(fault.replaceAll(".*for = |s$", ""))) + "s";
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"KILL_OF_ONE_OF_TWO", "HOLDER_KILL"})
  void theNodesNameACommonFault(Row row) {
    ChaosRun.text(row.scenario).assertValid();
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"KILL_OF_ONE_OF_TWO", "HOLDER_KILL"})
  void theNodesNameEveryOtherFault(Row row) {
    ChaosRun.text(row.scenario).assertValid();
  }
}
