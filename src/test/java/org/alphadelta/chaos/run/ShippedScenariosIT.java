package org.alphadelta.chaos.run;

import java.util.List;
import org.alphadelta.chaos.scenario.Mode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("full")
class ShippedScenariosIT {
  static List<String> shipped() {

    return ScenarioSource.SHIPPED.stream()
        .filter(name -> !ShippedScenariosTest.SIMULATED_ONLY.contains(name))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void realProcessesGiveThePromisedVerdict(String name) {
    ChaosRun.shipped(name).on(Mode.REAL).assertVerdict(ShippedScenariosTest.expected(name));
  }
}
