package org.alphadelta.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that Maven refuses to create two build variants at once. */
@Tag("mission")
class BothFlagsIT {
  @Test
  void refusesTwoBuildsAtOnceInOneLine() throws Exception {
    ChildMaven.Outcome outcome = ChildMaven.run("-Dmainnet", "-Dnetwork-upgrades", "validate");

    assertThat(outcome.exitCode()).isNotZero();
    assertThat(outcome.lines())
        .filteredOn(line -> line.contains("-Dmainnet") || line.contains("-Dnetwork-upgrades"))
        .singleElement()
        .asString()
        .contains("-Dmainnet", "-Dnetwork-upgrades", "exclude each other");
  }
}
