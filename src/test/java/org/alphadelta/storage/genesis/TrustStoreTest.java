package org.alphadelta.storage.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.genesis.ChangedUpgrade;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustStoreTest {
  @Test
  void aChainIsOpenOnlyAboveTheBlocksThatAreKnownNow(@TempDir Path home) {
    Pins pins = Pins.of(ChangedUpgrade.SOURCE);
    var store = new TrustStore(new FileDisk(), new HomeLayout(home), pins, TestChains.VERIFIER);
    History shown = ChangedUpgrade.CERTIFICATE.history();
    ChainId chain = shown.chain();
    long last = shown.blocks().toList().getLast().height();
    assertThat(store.isOpenFrom(chain, 1)).isTrue();

    store.updateAndSave(trust -> trust.withPeerHistory(shown));

    assertThat(store.isOpenFrom(chain, last)).isFalse();
    assertThat(store.isOpenFrom(chain, last + 1)).isTrue();
    assertThat(store.isOpenFrom(chain, last)).isFalse();
  }
}
