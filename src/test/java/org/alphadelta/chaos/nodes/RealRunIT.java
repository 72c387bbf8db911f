package org.alphadelta.chaos.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.scenario.Mode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("needs both cores, and counts the child processes of this JVM")
class RealRunIT {
  /** A short form of the shipped {@code everything-at-once}. */
  private static final String SCENARIO =
      """
      network.block-interval = 200ms
      byzantine.v4 = [{ does = equivocate-votes, sides = [[v1], [v2, v3]], heights = "3-10" }]
      faults = [
        { does = partition, sides = [[v1], [v2, v3]], at.height = 4, for = 1s }
        { does = drop, kind = precommit, to = [v1], heights = "5-7", rounds = "0" }
        { does = kill, node = v3, at.height = 8, for = 1s }
      ]
      calm { height = 11, at-latest = 2m }
      end { height = 17, at-most = 4m }
      """;

  @Test
  void anEquivocatorAPartitionLostVotesAndAKillLeaveTheNetworkValid() {
    List<ProcessHandle> before = ProcessHandle.current().children().toList();

    Result result = ChaosRun.text(SCENARIO).on(Mode.REAL).assertValid();

    assertThat(result.rules()).hasSize(4).allMatch(rule -> rule.fired() > 0);
    assertThat(ProcessHandle.current().children()).isSubsetOf(before);
  }
}
