package org.alphadelta.chaos.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.scenario.Mode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("counts the child processes of this JVM")
class RealRunIT {
  @Test
  void anEquivocatorAPartitionLostVotesAndAKillLeaveTheNetworkValid() {
    List<ProcessHandle> before = ProcessHandle.current().children().toList();

    Result result = ChaosRun.shipped("everything-at-once").on(Mode.REAL).assertValid();

    assertThat(result.rules()).hasSize(5).allMatch(rule -> rule.fired() > 0);
    assertThat(ProcessHandle.current().children()).isSubsetOf(before);
  }
}
