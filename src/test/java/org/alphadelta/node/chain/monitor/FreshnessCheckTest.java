package org.alphadelta.node.chain.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.node.chain.monitor.Freshness.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreshnessCheckTest {
  /** A block is overdue after 9 s. The heights are at the start, two samples ago, and now. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a joiner without blocks,             0,    0,    0,       0, EMPTY",
    "an observer at 23 of 1090,           0,   20,   23, 2134000, OLD",
    "a restart without peers,            23,   23,   23,   14001, OLD",
    "a quick restart,                    23,   23,   23,   14000, CURRENT",
    "a peer releases old blocks slowly,  23,  100,  101,   60000, OLD",
    "a node that follows,                23,  100,  101,     300, CURRENT",
    "a busy chain,                       23,  100,  300,    5000, CURRENT",
    "catching up with a busy chain,      23,  100,  140,    5001, CATCHING_UP",
    "a proposer with a fast clock,       23,   23,   23,  -10000, CURRENT",
    "a restart with future timestamps,   23,   23,   23, -864000, UNDATED",
    "its first fetched block,            23,   23,   24, -864000, UNDATED",
    "catching up with future timestamps, 23,  100,  140, -864000, CATCHING_UP",
    "following with future timestamps,   23,  100,  101, -864000, CURRENT",
  })
  void judgesTheNewestBlock(
      String story, long first, long earlier, long height, long ageMillis, State expected) {
    FreshnessCheck check = new FreshnessCheck(() -> 9_000, first);
    check.recordHeight(earlier);
    check.recordHeight(height);
    assertThat(check.evaluate(height, ageMillis).state()).as(story).isEqualTo(expected);
  }

  @Test
  void anEndedChainIsCurrentOnlyInAnArchive() {
    assertThat(Freshness.of(State.ENDED).isCurrent()).isFalse();
    assertThat(Freshness.of(State.ENDED).forArchiveNode().isCurrent()).isTrue();
    assertThat(Freshness.of(State.OLD).forArchiveNode().isCurrent()).isFalse();
  }
}
