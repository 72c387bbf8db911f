package org.alphadelta.chaos.run;

import java.nio.file.Path;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A sample of {@code src/test/scenarios/active-clusters}. {@code .ci/full active} runs them all.
 */
@Tag("simulated")
@NotInMainnetBuild
@ResourceLock(Simulated.SANDBOX)
class ActiveClustersIT {
  @Test
  void aFrozenOrWipedMachineCostsNoTime() {
    ChaosRun.shipped("active-cluster").assertValid();
  }

  @Test
  void aBadMachineWinsNoPositionThatItSpoils() {
    ChaosRun.file(Path.of("src/test/scenarios/active-clusters/bad-machine.conf")).assertValid();
  }

  @Test
  void aMachineThatMissesTheVoteAndTheHandoverSignsOnMainnet() {
    ChaosRun.file(Path.of("src/test/scenarios/active-clusters/asleep-until-mainnet.conf"))
        .assertValid();
  }
}
