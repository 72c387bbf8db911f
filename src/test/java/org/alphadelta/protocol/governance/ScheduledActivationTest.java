package org.alphadelta.protocol.governance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A chain whose four governors vote on an upgrade at height 40, with a freeze of two blocks. */
class ScheduledActivationTest {
  private static final long ACTIVATION = 40;
  private static final GenesisPair SOURCE = Pairs.testnet(Actors.committee(4, 0), 1000);
  private static final GenesisPair TARGET =
      Pairs.pair(1, Actors.committee(3, 0), 1000, Optional.of(SOURCE.alpha().hash()));
  private static final ChainParameters PARAMETERS = SOURCE.alpha().parameters().chain();

  @ParameterizedTest
  @CsvSource({
    "3, 37, false",
    "3, 38, true",
    "3, 39, true",
    "3, 40, true",
    "3, 41, true",
    "2, 38, false",
    "2, 41, false"
  })
  void anUpgradeIsCertainFromTheFreezeOnAndForGood(int yes, int height, boolean certain) {
    TestChains chains = Pairs.chains(SOURCE);
    chains.upgrade(
        Records.with(Pairs.terms(SOURCE, TARGET, ACTIVATION), "readinessRequired", false),
        List.of(1, 2, 3).subList(0, yes));
    chains.alphaTo(height);
    ChainHead head = chains.alphaHeads.get(height);
    assertThat(
            ScheduledActivation.of(
                head.state().governance(), PARAMETERS, head.committee(), head.height()))
        .isEqualTo(certain ? Optional.of(ACTIVATION) : Optional.empty());
  }
}
