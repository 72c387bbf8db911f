package org.alphadelta.node.chain.mempool;

import static org.alphadelta.node.chain.mempool.ProposalTiming.ENOUGH_PER_VALIDATOR;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProposalTimingTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void lingersOnlyUntilABlockIsLargeEnoughForItsCommittee(int validators) {
    AtomicLong nanos = new AtomicLong();
    ProposalTiming timing = new ProposalTiming(nanos::get, Duration.ofSeconds(1));
    nanos.addAndGet(Duration.ofMillis(50).toNanos());
    timing.onBlockCommitted(false);

    timing.observeLoad(5_000, 0, validators);

    assertThat(timing.remainingWait(validators * ENOUGH_PER_VALIDATOR - 1)).isPositive();
    assertThat(timing.remainingWait(validators * ENOUGH_PER_VALIDATOR)).isZero();
  }
}
