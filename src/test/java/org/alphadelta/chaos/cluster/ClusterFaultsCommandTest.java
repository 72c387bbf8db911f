package org.alphadelta.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.real.FailOver;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.ClusterFault;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ClusterFaultsCommandTest {
  private static Scenario scenario(int rounds, List<ClusterFault> faults) {
    return CommandLine.populateCommand(new ClusterFaultsCommand(), "--seed=1", "--rounds=" + rounds)
        .scenario(faults);
  }

  @Test
  void everyFaultComesOnceBeforeAnyComesAgain() {
    List<ClusterFault> faults = List.of(ClusterFault.KILL, ClusterFault.PAUSE, ClusterFault.CLOCK);
    List<ClusterFault> order =
        scenario(7, faults).life().stream().map(one -> one.fault().orElseThrow()).toList();

    assertThat(order).hasSize(7);
    assertThat(order.subList(0, 3)).containsExactlyInAnyOrderElementsOf(faults);
    assertThat(order.subList(3, 6)).containsExactlyInAnyOrderElementsOf(faults);
  }

  @Test
  void countsFaultsTakeoversAndMissedHeights() {
    ClusterFigures figures =
        new ClusterFigures(scenario(18, List.of(ClusterFault.values())), line -> {});
    figures.voted("v1", ChainName.ALPHA, 3, 50);
    figures.accept(new Entry(0, 100, new Event.Inspected("v1", FailOver.STRUCK, true, "")));
    figures.voted("v1b", ChainName.ALPHA, 3, 101); // repeats the old holder's vote
    figures.voted("v1b", ChainName.ALPHA, 6, 109);
    figures.accept(new Entry(0, 200, new Event.Inspected("v1b", FailOver.STRUCK, true, "")));
    figures.voted("v1b", ChainName.ALPHA, 7, 300);
    figures.voted("v1c", ChainName.ALPHA, 8, 304);
    for (int number = 1; number <= 18; number++) {
      figures.accept(new Entry(0, 400, new Event.OperationEnded(number, Optional.empty())));
    }
    figures.accept(new Entry(0, 400, new Event.RunEnded(Event.EndCause.FINISHED)));

    assertThat(
            figures
                .json(property -> property.equals("final-is-kept") ? 1 : 0)
                .toString()
                .replace("\"", ""))
        .isEqualTo(
            "{rounds:18,kills:1,pauses:1,partitions:3,database_restarts:1,database_restores:2,"
                + "failovers:2,double_signatures:0,lost_blocks:1,takeovers:2,"
                + "takeover_ms:{p50:4,max:9},missed_heights:2,resumed:true}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "life = [{ does = fail-over, node = v1, fault = peers-cut }] | network.relays",
        "faults = [{ does = database-restart, node = v2 }] | network.clustered",
        "faults = [{ does = signer-kill, node = v1 }] | network.remote-signers"
      })
  void refusesAFaultOfAPartThatTheNetworkLacks(String line, String setting) {
    var source =
        new ScenarioSource(
            "test",
            "network { clustered = [v1], relays = false }, life = [{ does = wait }]\n" + line);

    assertThatThrownBy(() -> ChaosCatalog.builtIn().read(source, Set.of(Mode.REAL)))
        .hasMessageContaining(setting);
  }
}
