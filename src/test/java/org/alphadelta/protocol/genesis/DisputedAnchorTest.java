package org.alphadelta.protocol.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hashes;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.proof.History;
import org.junit.jupiter.api.Test;

class DisputedAnchorTest {
  @Test
  void rivalDeltaHistoriesAreNamedUntilTheNodeLeavesTheSourceChains() {
    Trust trust =
        Trust.of(Pins.of(ChangedUpgrade.SOURCE)).withConfirmedUpgrade(ChangedUpgrade.CERTIFICATE);
    for (String block : List.of("true", "forged")) {
      trust =
          trust.withPeerHistory(
              new History(
                  ChangedUpgrade.CHAINS.delta.chain(),
                  List.of(new BlockId(1, Hashes.hash(block))),
                  Optional.empty()));
    }

    assertThat(trust.findDispute()).isPresent();
    assertThat(trust.withAcceptedGenesis(ChangedUpgrade.TARGET.id()).findDispute()).isEmpty();
  }

  /** Any other refusal would make a joiner drop the honest peer that sent the block. */
  @Test
  void aRivalAlphaHistoryDoesNotRefuteATrueDeltaBlock() {
    History real = ChangedUpgrade.CERTIFICATE.history();
    History forged =
        new History(
            real.chain(),
            List.of(new BlockId(1, Hashes.hash("one")), new BlockId(2, Hashes.hash("two"))),
            Optional.empty());
    Header delta = ChangedUpgrade.CHAINS.deltaBlocks.getFirst().block().header();
    Trust trust = Trust.of(Pins.of(ChangedUpgrade.SOURCE)).withPeerHistory(real);

    assertThat(trust.check(History.of(delta.chain()), delta)).isEmpty();
    assertThat(trust.withPeerHistory(forged).check(History.of(delta.chain()), delta))
        .map(Rejection::code)
        .hasValue(Dispute.CODE);
  }
}
