package org.alphadelta.app.upgrade;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NotInMainnetBuild
@Simulated
class HandoverPauseIT {
  private static final ChainTiming TIMING = new ChainTiming(1_000, 16);

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aValidatorWaitsOnlyForAPeerThatLacksTheLastBlocks(boolean isPeerBehind) throws IOException {
    try (LiveNetwork network =
        LiveNetwork.found(
            directory, NetworkId.TESTNET, 4, List.of(), TIMING.options(NetworkId.TESTNET))) {
      network.members().forEach(network::start);
      await("Delta's first block", () -> network.proposer(1).height(ChainKind.DELTA) > 0);
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(
              network, network.pair(), TIMING, network.members(), TIMING.inheritingOptions());
      upgrade.approve(network.members());
      LiveMember validator = network.proposer(upgrade.activation());
      LiveMember peer = network.proposer(upgrade.activation() - 2);
      await("the last height", () -> peer.height(ChainKind.ALPHA) >= upgrade.activation() - 1);
      network.simulated(peer).pause(isPeerBehind);

      await(
          "the handover",
          () -> !network.isAlive(validator) || validator.has("succession", "handed-over"));
      boolean hasEnded = Waiting.until(Duration.ofSeconds(3), () -> !network.isAlive(validator));

      assertThat(hasEnded).isEqualTo(!isPeerBehind);
      await("the exit", () -> !network.isAlive(validator));
      assertThat(network.exitCode(validator)).contains(ExitCode.OTHER_BUILD);
      network.simulated(peer).pause(false);
    }
  }
}
