package org.alphadelta.protocol.ledger;

import java.util.Optional;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;

/** An in-memory block store that also holds the state and counts header reads. */
final class MemoryStore extends SimStore {
  private Optional<ChainState> newest = Optional.empty();
  int headersRead;

  @Override
  public ChainState append(CertifiedBlock block, Committee next, ChainState state) {
    newest = Optional.of(state);
    return super.append(block, next, state);
  }

  @Override
  public Optional<Header> header(long height) {
    headersRead++;
    return super.header(height);
  }

  @Override
  public ChainState state() {
    return newest.orElseThrow();
  }
}
