package org.alphadelta.signer.store;

import org.alphadelta.signer.serve.MemoryStateStore;
import org.alphadelta.signer.state.StateStore;

class MemoryStateStoreTest extends StateStoreContract {
  private final StateStore register = new MemoryStateStore();

  @Override
  StateStore open() {
    return register;
  }
}
