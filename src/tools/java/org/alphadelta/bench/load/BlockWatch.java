package org.alphadelta.bench.load;

import java.io.IOException;
import java.util.Optional;
import java.util.function.LongFunction;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.wire.PeerMessage.ChainStatus;

/**
 * Follows a chain of one node. The node announces its new heights over a peer connection, and this
 * class then fetches the blocks over HTTP, unless this process has them.
 */
public final class BlockWatch implements AutoCloseable {
  private final WireClient peer;
  private final RestConnection blocks;
  private final ChainId chain;
  private final LongFunction<Optional<CertifiedBlock>> known;
  private long height;

  /**
   * Starts following a node.
   *
   * @param peer a connection to the node that nothing else reads from
   */
  public BlockWatch(
      WireClient peer,
      LiveMember node,
      boolean isRemote,
      ChainId chain,
      LongFunction<Optional<CertifiedBlock>> known)
      throws IOException {
    this.known = known;
    this.chain = chain;
    this.peer = peer;
    this.blocks = new RestConnection(node.restPort(), RestConnection.sourceAddress(isRemote, 0));
    this.height = node.height(chain.kind());
  }

  /**
   * Waits for the node's next peer message. If it announces new blocks, returns true, after passing
   * them in order to clients that need them.
   */
  public boolean awaitMessageAndDeliverNewBlocks(LoadGenerator clients) throws IOException {
    long before = height;
    if (peer.next() instanceof ChainStatus(ChainKind kind, long newest, var hash, var clock)
        && kind == chain.kind()) {
      while (height < newest && clients.detectsCommitsFromBlocks()) {
        height++;
        String prefix = "/" + chain.network().label() + "/" + kind.label() + "/block/";
        String path = prefix + height + "?canonical=true";
        Optional<CertifiedBlock> block = known.apply(height);
        clients.onBlock(
            block.isPresent()
                ? CommittedBlock.of(block.get())
                : CommittedBlock.CODEC.decode(blocks.fetchWithRetry(path)).orThrow());
      }
      height = Math.max(height, newest);
    }
    return height > before;
  }

  @Override
  public void close() throws IOException {
    peer.close();
    blocks.close();
  }
}
