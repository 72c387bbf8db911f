package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that one of two validators catches up after losing its data. The chain is stalled without
 * it, so it cannot learn the current height from a new block.
 */
@NotInMainnetBuild
@Simulated
class CatchUpIT {
  private static final Duration PATIENCE = Duration.ofSeconds(180);

  /** The number of blocks to catch up, which is more than fit in two block sync responses. */
  private static final long FAR = 120;

  private static final long NEVER_SIGNED = 1_000_000;

  @TempDir private Path directory;

  @Test
  void whoIsFarBehindCatchesUpWithOneWhoStandsStill() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory.resolve("homes"), 2, 1)) {
      LiveMember lost = network.members().get(0);
      LiveMember still = network.members().get(1);
      Path fresh = directory.resolve("fresh");
      Directories.copy(lost.home(), fresh);
      network.members().forEach(network::start);
      assertThat(Waiting.until(PATIENCE, () -> still.height(ChainKind.ALPHA) >= FAR)).isTrue();
      network.stop(List.of(lost));
      Directories.delete(lost.home());
      Directories.copy(fresh, lost.home());
      HomeLayout home = new HomeLayout(lost.home());
      SignStates.readAll(home)
          .values()
          .forEach(
              state -> FileSignState.overwrite(new FileDisk(), home, state.covering(NEVER_SIGNED)));
      network.start(lost);
      for (ChainKind kind : ChainKind.values()) {
        long there = still.height(kind);
        assertThat(Waiting.until(PATIENCE, () -> lost.height(kind) >= there))
            .as("%s: found %s, expected %s", kind, lost.height(kind), there)
            .isTrue();
      }
    }
  }
}
