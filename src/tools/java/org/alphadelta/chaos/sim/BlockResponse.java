package org.alphadelta.chaos.sim;

import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.ledger.BlockStore;
import org.alphadelta.wire.PeerMessage;

/** Creates an honest node's response to a request for blocks. */
final class BlockResponse {
  private BlockResponse() {}

  static PeerMessage blocks(BlockStore store, ChainKind kind, PeerMessage.BlocksRequest request) {
    return new PeerMessage.BlocksResponse(kind, store.answer(request.from(), request.count()));
  }
}
