package org.alphadelta.node.health;

import static org.alphadelta.Records.with;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterHealthTest {
  private static final Hash HASH = Hash.of(new byte[Hash.LENGTH]);
  private long nowNanos;
  private final MachineReports reports =
      new MachineReports("m1", List.of("m1", "m2"), () -> nowNanos);

  private static MachineReport report(String state, NetworkId network) {
    return new MachineReport(
        state, Optional.of(new GenesisPairId(network, 0, HASH, Sha256.plain(Bytes.EMPTY))), 7);
  }

  @ParameterizedTest
  @CsvSource({
    "SIGNER_AWAY, NO_SIGNER",
    "SIGNER_REFUSES, REFUSED",
    "CLOCK_WRONG, WRONG_CLOCK",
    "NODE_BEHIND, BEHIND",
    "NO_COMMITTEE_PEERS, TOO_FEW_PEERS",
    "NODE_STUCK, STUCK",
    "GENESIS_MISSING, JOINING",
    "CHAIN_STALLED, STALLED",
    "DISK_LOW, READY",
    "REDUNDANCY_LOST, READY"
  })
  void aMachineCountsOnlyIfItCouldSignAlone(ConditionCode cause, MachineState expected) {
    assertThat(MachineState.of(SampleFacts.causing(cause))).isEqualTo(expected);
  }

  @Test
  void aMachineThatTrailsItsPeersDoesNotCount() {
    var lag =
        new HealthSnapshot.CatchUp(
            MachineState.MAX_LAG_BLOCKS + 1, Optional.empty(), Optional.empty());
    assertThat(
            MachineState.of(
                with(
                    SampleFacts.HEALTHY,
                    "chains",
                    List.of(with(SampleFacts.ALPHA, "catchUp", lag)))))
        .isEqualTo(MachineState.BEHIND);
  }

  @ParameterizedTest
  @CsvSource({
    "ready, ready, YES, false",
    "ready, behind, NO, true",
    "ready, unknown, UNKNOWN, true",
    "ready, of-a-later-release, UNKNOWN, true",
    "no-signer, ready, NO, true",
    "no-signer, unknown, NO, false",
    "no-signer, wrong-clock, NO, false",
    "no-signer, no-signer, NO, false"
  })
  void theVerdictsDoNotGuess(String own, String other, Verdict redundant, boolean warns) {
    reports.recordOwn(report(own, NetworkId.TESTNET));
    reports.record("m2", report(other, NetworkId.TESTNET));

    assertThat(reports.health(Optional.empty()).redundant()).isEqualTo(redundant);
    assertThat(reports.health(Optional.empty()).detectLostMachines(0).isPresent()).isEqualTo(warns);
  }

  @Test
  void aMachineOnEarlierChainsDoesNotCount() {
    reports.recordOwn(report("ready", NetworkId.TESTNET));
    reports.record("m2", report("ready", NetworkId.MAINNET));

    assertThat(reports.health(Optional.empty()).machines())
        .map(ClusterHealth.Machine::state)
        .containsExactly(MachineState.OTHER_CHAINS, MachineState.READY);
  }

  @Test
  void aHungNodeDoesNotRepeatItsLastReport() {
    reports.recordOwn(report("ready", NetworkId.TESTNET));
    nowNanos += MachineReports.LIFETIME.plusMillis(1).toNanos();

    assertThat(reports.own()).isEqualTo(MachineReport.UNKNOWN);
  }

  @Test
  void readyMachinesAreNotRedundantWhileEtcdLacksAMember() {
    MachineReport ready = new MachineReport(MachineState.READY.label(), Optional.empty(), 1);
    Rejection lost = Rejection.of(ConditionCode.ETCD_MEMBER_LOST.label(), "2 of 3 work.");
    var signer =
        new HealthSnapshot.Signer(true, List.of(), Optional.empty(), List.of(lost), List.of());
    assertThat(
            ClusterHealth.of("m1", Map.of("m1", ready, "m2", ready), Optional.of(signer))
                .redundant())
        .isEqualTo(Verdict.NO);
  }
}
