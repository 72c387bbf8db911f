package org.alphadelta.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.config.BuildInfo.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildInfoTest {
  @ParameterizedTest
  @CsvSource({
    "MAINNET, MAINNET, true",
    "MAINNET, TESTNET, false",
    "MAINNET, DEVNET, false",
    "NETWORK_UPGRADES, MAINNET, false",
    "NETWORK_UPGRADES, TESTNET, true",
    "NETWORK_UPGRADES, DEVNET, true",
    "DEV, MAINNET, false",
    "DEV, TESTNET, false",
    "DEV, DEVNET, true"
  })
  void aBuildRunsItsNetworksOnly(Kind build, NetworkId network, boolean runs) {
    assertThat(build.canRun(network)).isEqualTo(runs);
    assertThat(build.describeNetworks().contains(network.label())).isEqualTo(runs);
  }
}
