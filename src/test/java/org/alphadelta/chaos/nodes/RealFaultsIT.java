package org.alphadelta.chaos.nodes;

import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.scenario.Mode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every fault fires on real processes, and leaves the network valid. */
@Tag("full")
@Tag("long")
class RealFaultsIT {
  static Stream<String> faults() {
    return Stream.concat(
        Stream.of(NetworkFault.values())
            .map(
                fault ->
                    fault.label() + (fault == NetworkFault.PARTITION ? ", sides = [[v2]]" : "")),
        Stream.of(HostFault.values())
            .filter(fault -> fault.entry().runsOn().contains(Mode.REAL))
            .filter(fault -> !fault.has(Trait.CLUSTER) && !fault.has(Trait.NEEDS_SIGNER))
            .map(fault -> fault.label() + ", node = v2"));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void firesAlone(String fault) {
    ChaosRun.text("faults = [{ does = " + fault + ", at.height = 5, for = 3s }]")
        .on(Mode.REAL)
        .assertValid();
  }
}
