package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.node.health.ClusterHealth;
import org.alphadelta.node.health.MachineState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class MachineReadinessTest {
  @RegisterExtension private static final LoopbackServers servers = new LoopbackServers();

  @ParameterizedTest
  @CsvSource({"READY, true", "NO_MEMBER, true", "NO_ETCD, false", "NOT_VOTING, false"})
  void aMachineIsJudgedByItsOwnState(MachineState own, boolean passes) {
    List<ClusterHealth.Machine> machines =
        List.of(
            new ClusterHealth.Machine("m1", MachineState.READY, Optional.empty(), 1),
            new ClusterHealth.Machine("m2", own, Optional.empty(), 1));
    servers.node.cluster = Optional.of(new ClusterHealth("m2", machines, List.of(), List.of()));

    assertThat(findMachineCheck("/readyz?verbose&cluster")).hasValue(passes);
    assertThat(findMachineCheck("/readyz?verbose")).isEmpty();
  }

  @Test
  void aNodeWithoutAClusterIsNoReadyMachine() {
    servers.node.cluster = Optional.empty();

    assertThat(findMachineCheck("/readyz?verbose&cluster")).hasValue(false);
  }

  private static Optional<Boolean> findMachineCheck(String target) {
    for (JsonNode check : LoopbackServers.json(servers.get(target)).path("checks")) {
      if (check.path("name").asString().equals("machine")) {
        return Optional.of(check.path("ok").asBoolean());
      }
    }
    return Optional.empty();
  }
}
