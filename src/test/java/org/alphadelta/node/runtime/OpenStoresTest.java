package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.chain.Header;
import org.junit.jupiter.api.Test;

class OpenStoresTest {
  @Test
  void datesAStoredBlockAfterItsStoreIsGone() {
    var chains = Pairs.chains(Pairs.testnet(4));
    chains.alphaTo(2);
    SimStore store = new SimStore();
    chains.storeAlpha(store);
    Header header = store.header(2).orElseThrow();
    OpenStores stores = new OpenStores();
    stores.add(header.chain(), store);
    stores.recordBlockTime(header.chain(), header);
    assertThat(stores.findBlockTimeMillis(header.chain(), 1)).isPresent();

    stores.remove(store);

    assertThat(stores.findBlockTimeMillis(header.chain(), 2)).contains(header.timeMillis());
    assertThat(stores.findBlockTimeMillis(header.chain(), 1)).isEmpty();
    assertThat(stores.findBlockTimeMillis(chains.delta.chain(), 2)).isEmpty();
  }
}
