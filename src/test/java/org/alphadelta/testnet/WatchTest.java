package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Generation;
import org.junit.jupiter.api.Test;

/** Tests when a wait times out, with simulated times and heights. */
class WatchTest {
  private static final long SECOND = 1_000_000_000L;

  @Test
  void timesOutWhenAChainHasGrownTooMuch() {
    Watch.Deadline deadline = new Watch.Deadline(0, 0);

    assertThat(deadline.end(at(10), 0)).isEmpty();
    assertThat(deadline.end(at(10 + Watch.MAX_BLOCKS), SECOND)).isEmpty();
    assertThat(deadline.end(at(11 + Watch.MAX_BLOCKS), 2 * SECOND))
        .get()
        .asString()
        .contains("v1 testnet g0 alpha grew from 10 to 511");
  }

  @Test
  void plannedBlocksExtendTheDeadline() {
    Watch.Deadline deadline = new Watch.Deadline(0, 600);
    assertThat(deadline.end(at(0), 0)).isEmpty();
    assertThat(deadline.end(at(600 + Watch.MAX_BLOCKS), SECOND)).isEmpty();
    assertThat(deadline.end(at(601 + Watch.MAX_BLOCKS), 2 * SECOND)).isPresent();
  }

  @Test
  void timesOutWhenAllChainsStall() {
    Watch.Deadline deadline = new Watch.Deadline(0, 0);
    long still = Watch.STALL_TIMEOUT.toSeconds();

    assertThat(deadline.end(at(10), 0)).isEmpty();
    assertThat(deadline.end(at(10), still * SECOND)).isEmpty();
    assertThat(deadline.end(at(10), (still + 1) * SECOND)).get().asString().contains("180 s");
  }

  @Test
  void everyBlockResetsTheStallTimeout() {
    Watch.Deadline deadline = new Watch.Deadline(0, 0);
    long still = Watch.STALL_TIMEOUT.toSeconds();
    for (int i = 0; i < 20; i++) {
      assertThat(deadline.end(at(10 + i), i * (still - 1) * SECOND)).isEmpty();
    }
  }

  @Test
  void reportsThatNoNodeResponds() {
    Watch.Deadline deadline = new Watch.Deadline(0, 0);

    assertThat(
            deadline.end(new StatusPoll(Map.of()), (Watch.STALL_TIMEOUT.toSeconds() + 1) * SECOND))
        .get()
        .asString()
        .contains("no node");
  }

  @Test
  void aPollKnowsEachChainOfEachGeneration() {
    StatusPoll round = new StatusPoll(Map.of("v1", Fixture.status(1, 12, 7)));

    Generation first = new Generation(NetworkId.TESTNET, 0);
    Generation second = new Generation(NetworkId.TESTNET, 1);
    assertThat(round.height("v1", second, ChainKind.ALPHA)).isEqualTo(12);
    assertThat(round.height("v1", second, ChainKind.DELTA)).isEqualTo(7);
    assertThat(round.height("v1", first, ChainKind.ALPHA)).isEqualTo(-1);
    assertThat(round.height("v1", new Generation(NetworkId.DEVNET, 1), ChainKind.ALPHA))
        .isEqualTo(-1);
    assertThat(round.height("v2", second, ChainKind.ALPHA)).isEqualTo(-1);
  }

  private static StatusPoll at(long alpha) {
    return new StatusPoll(Map.of("v1", Fixture.status(0, alpha, 3)));
  }
}
