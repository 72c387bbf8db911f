package org.alphadelta.chaos.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterFaultsTest {
  @Test
  void theCampaignHasEveryFault() throws IOException {
    Path file =
        Path.of(System.getProperty("adn.basedir", "."), "src/test/scenarios/cluster-faults.conf");
    Scenario campaign =
        ChaosCatalog.builtIn()
            .read(new ScenarioSource("test", Files.readString(file)), Set.of(Mode.REAL));

    assertThat(campaign.operations())
        .flatMap(one -> HostFault.of(one).stream().toList())
        .hasSameElementsAs(
            HostFault.with(Trait.FAIL_OVER).filter(fault -> fault.runsOn(Mode.REAL)).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "operations = [{ does = fail-over, node = v1, fault = peers-cut }] | network.relays",
        "operations = [{ does = fail-over, node = v1, fault = suspend }] | --on sim",
        "faults = [{ does = suspend, node = v2 }] | --on sim",
        "faults = [{ does = database-restart, node = v2 }] | network.clustered",
        "faults = [{ does = kill, node = v2, machine = holder }] | network.clustered",
        "faults = [{ does = signer-kill, node = v1 }] | network.remote-signers"
      })
  void refusesAFaultOfAPartThatTheNetworkLacks(String line, String setting) {
    var source =
        new ScenarioSource(
            "test",
            "network { clustered = [v1], relays = false }, operations = [{ does = wait }]\n"
                + line);

    assertThatThrownBy(() -> ChaosCatalog.builtIn().read(source, Set.of(Mode.REAL)))
        .hasMessageContaining(setting);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "operations = [{ does = fail-over, node = v1, fault = move }] | Did you mean 'seat-move'",
        "faults = [{ does = database-failover, node = v1 }] | database-rollback, by = promotion",
        "faults = [{ does = standby-power-loss, node = v1 }] | power-loss, machine = standby"
      })
  void aRemovedAliasLeadsToItsName(String line, String advice) {
    var source = new ScenarioSource("test", "network.clustered = [v1]\n" + line);

    assertThatThrownBy(() -> ChaosCatalog.builtIn().read(source, Set.of()))
        .hasMessageContaining(advice);
  }

  @Test
  void withoutOperationsAFaultImpliesItsClusterAndAimsAtTheHolder() {
    Scenario read =
        ChaosCatalog.builtIn()
            .read(
                new ScenarioSource("test", "faults = [{ does = database-write-error, node = v2 }]"),
                Set.of(Mode.SIM));
    assertThat(read.network().clustered()).containsExactly("v2");
    assertThat(HostFault.targetRole(read.faults().getFirst(), read)).contains("holder");
  }
}
