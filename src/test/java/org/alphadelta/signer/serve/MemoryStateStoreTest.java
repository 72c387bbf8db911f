package org.alphadelta.signer.serve;

class MemoryStateStoreTest extends StateStoreContract {
  private final StateStore register = new MemoryStateStore();

  @Override
  StateStore open() {
    return register;
  }
}
