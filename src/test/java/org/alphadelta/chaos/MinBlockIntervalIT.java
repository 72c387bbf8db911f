package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.BlockTrigger;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keeps a transfer waiting at a validator. The interval of empty blocks is a day, so every block
 * comes from a transfer. A busy machine only makes the measured time longer.
 */
@Simulated
class MinBlockIntervalIT {
  private static final Duration MINIMUM = Duration.ofMillis(900);
  private static final int BLOCKS = 4;

  @TempDir private Path directory;

  @Test
  void aWaitingTransferMakesNoBlockWithinTheMinimumInterval() throws IOException {
    List<String> parameters =
        List.of(
            "--block-interval-ms", String.valueOf(Duration.ofDays(1).toMillis()),
            "--min-block-interval-ms", String.valueOf(MINIMUM.toMillis()),
            "--account", BlockTrigger.fundingArgument(NetworkId.DEVNET));
    try (LiveNetwork network = LiveNetwork.found(directory, 1, List.of(), parameters)) {
      LiveMember validator = network.members().getFirst();
      network.start(validator);
      BlockTrigger outsider = network.trigger(network.pair().chain(ChainKind.ALPHA));
      outsider.advanceAndAwaitHeight(1);

      long beforeBlockTwo = System.nanoTime();
      outsider.advanceAndAwaitHeight(2 + BLOCKS);

      assertThat(Duration.ofNanos(System.nanoTime() - beforeBlockTwo))
          .isGreaterThanOrEqualTo(MINIMUM.multipliedBy(BLOCKS));
    }
  }
}
