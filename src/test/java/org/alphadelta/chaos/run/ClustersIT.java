package org.alphadelta.chaos.run;

import java.nio.file.Path;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A sample of {@code src/test/scenarios/clusters}. {@code .ci/campaign} runs them all. */
@Tag("simulated")
@NotInMainnetBuild
@ResourceLock(Simulated.SANDBOX)
class ClustersIT {
  @Test
  @Tag("full")
  void aFrozenOrWipedMachineCostsNoTime() {
    ChaosRun.file(Path.of("src/test/scenarios/clusters/frozen-and-wiped.conf")).assertValid();
  }

  @Test
  @Tag("full")
  void aLostHostCostsAnElectionAtMost() {
    ChaosRun.shipped("failover").assertValid();
  }

  @Test
  @Tag("full")
  void theChainsOutliveADeadHungOrSlowHostAndTheStatusNamesIt() {
    ChaosRun.file(Path.of("src/test/scenarios/clusters/half-dead-hosts.conf")).assertValid();
  }

  @Test
  void aRestoredEtcdSuspendsTheValidatorUntilItsRecovery() {
    ChaosRun.file(Path.of("src/tools/resources/chaos/check/etcd-faults.conf")).assertValid();
  }

  @Test
  @Tag("full")
  void aRecoveredClusterThatIsTheWholeCommitteeFollowsTheRunbookAtEachUpgrade() {
    ChaosRun.file(Path.of("src/test/scenarios/clusters/sole-cluster-recovered.conf")).assertValid();
  }

  @Test
  @Tag("full")
  void aBadMachineWinsNoPositionThatItSpoils() {
    ChaosRun.file(Path.of("src/test/scenarios/clusters/bad-machine.conf")).assertValid();
  }

  @Test
  void aMachineThatMissesTheVoteAndTheHandoverSignsOnMainnet() {
    ChaosRun.file(Path.of("src/test/scenarios/clusters/asleep-until-mainnet.conf")).assertValid();
  }
}
