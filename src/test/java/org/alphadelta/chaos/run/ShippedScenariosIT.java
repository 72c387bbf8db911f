package org.alphadelta.chaos.run;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.alphadelta.chaos.history.Verdict;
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
  static List<String> simulated() {
    ChaosCatalog catalog = ChaosCatalog.builtIn();
    return ScenarioSource.SHIPPED.stream()
        .filter(name -> !name.equals(ShippedScenariosTest.FORTY))
        .filter(
            name ->
                catalog
                    .supportedModes(catalog.read(ScenarioSource.shipped(name), Set.of()))
                    .contains(Mode.SIM))
        .toList();
  }

  @Tag("full")
  @Tag("long")
  @ParameterizedTest
  @MethodSource("simulated")
  void wholeNodesGiveThePromisedVerdict(String name) {
    ChaosRun.shipped(name).assertVerdict(ShippedScenariosTest.expected(name));
  }

  /** {@code .ci/campaign} runs the scenarios that should be valid on real processes. */
  @Tag("full")
  @Tag("long")
  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void realProcessesShowAViolationToo() {
    ChaosRun.shipped("two-equivocators").on(Mode.REAL).assertVerdict(Verdict.INVALID);
  }
}
