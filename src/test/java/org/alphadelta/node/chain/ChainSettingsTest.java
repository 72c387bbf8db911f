package org.alphadelta.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;

/** Tests how the genesis parameters become consensus timeouts. */
class ChainSettingsTest {
  @Test
  void onlyAlphaPausesAndBothChainsAllowForAnEmptyBlock() {
    ChainSettings settings = Pairs.settings(Actors.v(1), 1, InstantSource.system(), () -> 0);
    ChainParameters parameters = new ChainParameters(2_000, 5, 20, 2, 100, 3, 1, 1_900, 0, 0);
    assertThat(settings.timeouts(ChainKind.ALPHA, parameters))
        .isEqualTo(new Timeouts(3_000, 500, 500, 2_000, 500, 1_900));
    assertThat(settings.timeouts(ChainKind.DELTA, parameters))
        .isEqualTo(new Timeouts(3_000, 500, 500, 2_000, 500, 0));
  }
}
