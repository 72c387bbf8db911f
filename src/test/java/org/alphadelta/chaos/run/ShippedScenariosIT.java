package org.alphadelta.chaos.run;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.alphadelta.ShortRun;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("simulated")
@ResourceLock(Simulated.SANDBOX)
class ShippedScenariosIT {
  static List<String> shipped() {

    return ScenarioSource.SHIPPED.stream()
        .filter(name -> !name.equals(ShippedScenariosTest.FORTY))
        .filter(name -> !ShippedScenariosTest.SIMULATED_ONLY.contains(name))
        .filter(name -> name.matches(ShortRun.size(".*", "lying-to-a-joiner")))
        .toList();
  }

  static List<String> simulated() {
    ChaosCatalog catalog = ChaosCatalog.builtIn();
    return ScenarioSource.SHIPPED.stream()
        .filter(name -> !name.equals(ShippedScenariosTest.FORTY))
        .filter(
            name ->
                catalog
                    .supportedModes(catalog.read(ScenarioSource.shipped(name), Set.of()))
                    .contains(Mode.SIM))
        .filter(name -> name.matches(ShortRun.size(".*", "restored-backup|two-equivocators")))
        .toList();
  }

  /** The engine, which {@link ShippedScenariosTest} uses, has no validator changes. */
  @Test
  @Tag("full")
  void killsAroundChangesAreSurvived() {
    ChaosRun.shipped("kills-around-changes").assertValid();
  }

  @Tag("full")
  @ParameterizedTest
  @MethodSource("simulated")
  void wholeNodesGiveThePromisedVerdict(String name) {
    ChaosRun.shipped(name).assertVerdict(ShippedScenariosTest.expected(name));
  }

  @Tag("full")
  @ParameterizedTest
  @MethodSource("shipped")
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void realProcessesGiveThePromisedVerdict(String name) {
    ChaosRun.shipped(name).on(Mode.REAL).assertVerdict(ShippedScenariosTest.expected(name));
  }
}
