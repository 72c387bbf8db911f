package org.alphadelta.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.engine.Engine;
import org.alphadelta.protocol.consensus.message.Step;
import org.junit.jupiter.api.Test;

class RoundTimerTest {
  private final NodeMetrics metrics = new NodeMetrics();
  private long nanos;
  private final RoundTimer timer = new RoundTimer(metrics.chains(), ChainKind.ALPHA, () -> nanos);

  @Test
  void recordsEachRoundThatConsensusEnds() {
    at(0, 1, Optional.empty(), false);
    at(10, 1, Optional.of(0), false);
    at(11, 1, Optional.of(0), false);
    at(12, 1, Optional.of(1), false);
    at(15, 1, Optional.of(1), true);
    at(16, 1, Optional.of(1), true);
    at(20, 2, Optional.of(0), false); // block sync delivers this height
    at(40, 3, Optional.of(0), false);
    at(41, 3, Optional.of(0), true);

    Scrape scrape = Scrape.of(metrics);
    assertThat(scrape.sum("adn_round_duration_seconds_count", "alpha")).isEqualTo(3);
    assertThat(scrape.sum("adn_round_duration_seconds_sum", "alpha")).isEqualTo(2 + 3 + 1);
  }

  private void at(int seconds, long height, Optional<Integer> round, boolean decided) {
    nanos = Duration.ofSeconds(seconds).toNanos();
    timer.recordDurationIfRoundEnded(new Engine.View(height, round, Step.PROPOSE, false, decided));
  }
}
