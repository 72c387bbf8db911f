package org.alphadelta.bench;

import java.io.IOException;
import java.util.function.Consumer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.WireClient;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.wire.PeerMessage.ChainStatus;

/**
 * Follows the Alpha chain of one node. The node announces its new heights over a peer connection,
 * and this class then fetches the blocks over HTTP.
 */
final class BlockWatch implements AutoCloseable {
  private final WireClient peer;
  private final RestConnection blocks;
  private long height;

  /**
   * Starts following a node.
   *
   * @param peer a connection to the node that nothing else reads from
   */
  BlockWatch(WireClient peer, LiveMember node) throws IOException {
    this.peer = peer;
    this.blocks = new RestConnection(node.restPort());
    this.height = node.height(ChainKind.ALPHA);
  }

  /**
   * Waits for the node's next peer message. If it announces new blocks, passes them to {@code
   * reader} in order.
   */
  void next(GenesisPairId pair, Consumer<Block> reader) throws IOException {
    if (peer.next() instanceof ChainStatus(ChainKind kind, long newest, var hash, var clock)
        && kind == ChainKind.ALPHA) {
      while (height < newest) {
        height++;
        String path = "/" + pair.network().label() + "/alpha/block/" + height + "?canonical=true";
        reader.accept(CertifiedBlock.CODEC.decode(blocks.get(path).body()).orThrow().block());
      }
    }
  }

  @Override
  public void close() throws IOException {
    peer.close();
    blocks.close();
  }
}
