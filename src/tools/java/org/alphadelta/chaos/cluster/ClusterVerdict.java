package org.alphadelta.chaos.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.List;

/**
 * The result of one run of {@code adn chaos cluster}, which injects faults into a validator that
 * runs on several machines.
 *
 * @param faults the faults that were injected and removed again
 * @param takeovers for each fault after which another machine took over signing, the milliseconds
 *     until that machine's first vote
 * @param missedHeights heights on both chains that were decided without the validator's vote
 * @param resumed whether every machine recovered and the chains advanced
 * @param problems one sentence per violation
 */
record ClusterVerdict(
    int planned,
    List<MachineFault> faults,
    int doubleSignatures,
    int lostBlocks,
    List<Long> takeovers,
    long missedHeights,
    boolean resumed,
    List<String> problems) {
  ClusterVerdict {
    faults = List.copyOf(faults);
    takeovers = takeovers.stream().sorted().toList();
    problems = List.copyOf(problems);
  }

  boolean ok() {
    return faults.size() == planned
        && doubleSignatures == 0
        && lostBlocks == 0
        && resumed
        && problems.isEmpty();
  }

  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("rounds", faults.size());
    json.put("kills", count(MachineFault.KILL));
    json.put("pauses", count(MachineFault.PAUSE));
    json.put(
        "partitions",
        count(MachineFault.DATABASE_CUT)
            + count(MachineFault.PEERS_CUT)
            + count(MachineFault.MACHINES_CUT));
    json.put("database_restarts", count(MachineFault.DATABASE_RESTART));
    json.put(
        "database_restores",
        count(MachineFault.DATABASE_RESTORE) + count(MachineFault.DISK_SNAPSHOT));
    json.put("failovers", count(MachineFault.FAILOVER) + count(MachineFault.HOLDER_AND_PRIMARY));
    json.put("double_signatures", doubleSignatures);
    json.put("lost_blocks", lostBlocks);
    json.put("takeovers", takeovers.size());
    json.putObject("takeover_ms").put("p50", median()).put("max", longest());
    json.put("missed_heights", missedHeights);
    json.put("resumed", resumed);
    return json;
  }

  private int count(MachineFault fault) {
    return Collections.frequency(faults, fault);
  }

  private long median() {
    return takeovers.isEmpty() ? 0 : takeovers.get((takeovers.size() - 1) / 2);
  }

  private long longest() {
    return takeovers.isEmpty() ? 0 : takeovers.getLast();
  }
}
