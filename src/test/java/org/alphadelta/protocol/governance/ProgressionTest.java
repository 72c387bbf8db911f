package org.alphadelta.protocol.governance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.chain.NetworkId;
import org.junit.jupiter.api.Test;

class ProgressionTest {
  /**
   * All allowed upgrades up to generation 2, as source network, source generation, target network
   * and target generation.
   */
  private static final List<String> ALLOWED =
      List.of(
          "testnet 0 mainnet 0",
          "testnet 1 mainnet 0",
          "testnet 2 mainnet 0",
          "devnet 0 mainnet 0",
          "devnet 1 mainnet 0",
          "devnet 2 mainnet 0",
          "devnet 0 testnet 0",
          "devnet 1 testnet 0",
          "devnet 2 testnet 0",
          "testnet 0 testnet 1",
          "testnet 1 testnet 2",
          "testnet 2 testnet 3",
          "devnet 0 devnet 1",
          "devnet 1 devnet 2",
          "devnet 2 devnet 3");

  @Test
  void allowsExactlyTheListedTargets() {
    List<String> allowed = new ArrayList<>();
    for (NetworkId source : NetworkId.values()) {
      for (NetworkId target : NetworkId.values()) {
        for (int from = 0; from < 3; from++) {
          for (int to = 0; to < 5; to++) {
            if (Progression.allowsUpgrade(source, from, target, to)) {
              allowed.add(source + " " + from + " " + target + " " + to);
            }
          }
        }
      }
    }
    assertThat(allowed).containsExactlyInAnyOrderElementsOf(ALLOWED);
  }

  @Test
  void theLastGenerationHasNoNext() {
    assertThat(
            Progression.allowsUpgrade(
                NetworkId.TESTNET, Integer.MAX_VALUE, NetworkId.TESTNET, Integer.MIN_VALUE))
        .isFalse();
  }

  @Test
  void saysWhatWouldHaveBeenAllowed() {
    assertThat(Progression.describeAllowedTargets(NetworkId.MAINNET, 0)).contains("none");
    assertThat(Progression.describeAllowedTargets(NetworkId.DEVNET, 1))
        .isEqualTo("mainnet g0, testnet g0 or devnet g2");
  }
}
