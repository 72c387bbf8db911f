package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.bootstrap.GenesisSource;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.junit.jupiter.api.Test;

/** Uses three successive pairs and a fourth pair that is only prepared. */
class StartGateTest {
  private static final GenesisPair FIRST = Pairs.testnet(4);
  private static final GenesisPair SECOND = Pairs.successor(FIRST, 4, 1000);
  private static final GenesisPair THIRD = Pairs.successor(SECOND, 4, 1000);
  private static final GenesisPair PREPARED = Pairs.successor(THIRD, 4, 1000);
  private static final GenesisFetcher.Verified VERIFIED =
      new GenesisFetcher.Verified(FIRST, Pairs.attestations(FIRST, 1, 3), GenesisSource.PEERS);
  private static final StartGate RECOVERED =
      StartGate.closed(true)
          .withGovernorRecovered()
          .withRatifierRecovered()
          .withUpgradeRecovered(Optional.empty());

  @Test
  void opensOnceAllActorsHaveRecovered() {
    StartGate gate = StartGate.closed(true);
    assertThat(gate.isOpen()).isFalse();
    gate = gate.withVerifiedGenesis(VERIFIED);
    assertThat(gate.isOpen()).isFalse();
    gate = gate.withGovernorRecovered();
    assertThat(gate.isOpen()).isFalse();
    gate = gate.withRatifierRecovered();
    assertThat(gate.isOpen()).isFalse();
    assertThat(gate.withUpgradeRecovered(Optional.empty()).isOpen()).isTrue();
  }

  @Test
  void aBuildWithoutUpgradesDoesNotWaitForThem() {
    assertThat(
            StartGate.closed(false)
                .withGovernorRecovered()
                .withRatifierRecovered()
                .withVerifiedGenesis(VERIFIED)
                .isOpen())
        .isTrue();
  }

  @Test
  void withoutAnUpgradeRunsTheVerifiedGenesis() {
    assertThat(RECOVERED.isOpen()).isFalse();
    StartGate gate = RECOVERED.withVerifiedGenesis(VERIFIED);
    assertThat(gate.chooseStart(List.of())).isEqualTo(new StartGate.Start(FIRST, List.of(), false));
    assertThat(gate.attestations(FIRST.id())).isEqualTo(Pairs.attestations(FIRST, 1, 3));
    assertThat(gate.attestations(SECOND.id())).isEmpty();
  }

  @Test
  void upgradedPairTakesPrecedenceOverTheVerifiedGenesis() {
    StartGate gate = RECOVERED.withUpgradeRecovered(Optional.of(THIRD.id()));
    assertThat(gate.isOpen()).isTrue();
    List<GenesisPair> home = List.of(PREPARED, FIRST, THIRD, SECOND);
    StartGate.Start start = new StartGate.Start(THIRD, List.of(SECOND, FIRST), true);
    assertThat(gate.chooseStart(home)).isEqualTo(start);
    assertThat(gate.withVerifiedGenesis(VERIFIED).chooseStart(home)).isEqualTo(start);
  }

  @Test
  void aPointerStaysOnlyWhereAnUpgradeHasMovedItAhead() {
    StartGate.Start start = new StartGate.Start(THIRD, List.of(), false);

    assertThat(start.mayKeepCurrentPairFile(PREPARED.id(), true)).isTrue();
    assertThat(start.mayKeepCurrentPairFile(PREPARED.id(), false)).isFalse();
    assertThat(start.mayKeepCurrentPairFile(FIRST.id(), true)).as("before a gap").isFalse();
  }

  @Test
  void predecessorsEndAtTheFirstMissingPair() {
    assertThat(
            RECOVERED
                .withUpgradeRecovered(Optional.of(THIRD.id()))
                .chooseStart(List.of(THIRD, FIRST))
                .predecessors())
        .isEmpty();
  }

  @Test
  void throwsIfThePairToRunIsNotInTheHome() {
    StartGate gate =
        RECOVERED.withUpgradeRecovered(Optional.of(SECOND.id())).withVerifiedGenesis(VERIFIED);
    assertThatThrownBy(() -> gate.chooseStart(List.of(FIRST)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(SECOND.id().toString());
  }
}
