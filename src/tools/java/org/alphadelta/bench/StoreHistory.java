package org.alphadelta.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.alphadelta.bench.load.BenchChain;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;

/**
 * Gives the stopped validators of a new network a past on Alpha, much faster than consensus would.
 * The certificates are valid, but the transfers have random bytes for signatures.
 *
 * @param beforeCollection whether to add transfers until the first collection of account pages is
 *     nearly due
 */
record StoreHistory(int transfers, boolean beforeCollection) {
  /** With the usual 1,000 states, a collection would begin many minutes after it is due. */
  static final Retention FEW_STATES = new Retention(100, 0, 0);

  /** The first collection is due at four times the pages of the genesis. */
  private static final double NEARLY_DUE = 3.95;

  boolean isEmpty() {
    return transfers == 0 && !beforeCollection;
  }

  /**
   * Writes transfers among these accounts into the longest chain, and copies it to the other
   * validators.
   */
  void prefillValidatorStores(LiveNetwork network, List<PublicKey> accounts) throws IOException {
    List<Path> stores =
        network.members().stream()
            .map(member -> new HomeLayout(member.home()).blocks(network.pair(), ChainKind.ALPHA))
            .toList();
    Path longest =
        stores.stream().max(Comparator.comparingLong(StoreHistory::readHeight)).orElseThrow();
    try (LevelBlockStore store =
        LevelBlockStore.open(longest, beforeCollection ? FEW_STATES : Retention.STANDARD)) {
      appendBlocks(network, store, new UnsignedBlocks(accounts));
    }
    long height = readHeight(longest);
    for (LiveMember member : network.members()) {
      raiseWatermark(new HomeLayout(member.home()), network.pair().chain(ChainKind.ALPHA), height);
    }
    for (Path other : stores) {
      if (!other.equals(longest)) {
        new FileTree(new FileDisk(), other).delete();
        copyFolder(longest, other);
      }
    }
  }

  /** Copies and syncs gigabytes, so that no measurement pays for that. It has no time limit. */
  static void copyFolder(Path from, Path to) throws IOException {
    Process copy =
        new ProcessBuilder(
                "sh", "-c", "cp -Rp \"$0\" \"$1\" && sync", from.toString(), to.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    if (copy.onExit().join().exitValue() != 0) {
      throw new IOException("cannot copy " + from + " to " + to);
    }
    Directories.adoptHomesIn(to);
  }

  private void appendBlocks(LiveNetwork network, LevelBlockStore store, UnsignedBlocks blocks)
      throws IOException {
    List<KeyPair> keys = network.members().stream().map(LiveMember::validatorKeys).toList();
    ChainHead head = ChainHead.restore(store.begun(network.genesis().alpha()).orElseThrow(), store);
    AlphaView view = new StoredAlphaView(head.origin(), store);
    long pages = beforeCollection ? (long) (NEARLY_DUE * countPages(head)) : 0;
    for (int done = 0;
        done < transfers || countPages(head) < pages;
        done += StoreLoad.BLOCK_TRANSFERS) {
      head =
          BenchChain.buildNextBlock(
                  head,
                  view,
                  keys.getFirst().publicKey(),
                  System.currentTimeMillis(),
                  blocks.nextTransfers(head, StoreLoad.BLOCK_TRANSFERS),
                  keys)
              .storeIn(store);
    }
  }

  /** A node refuses to start if a block holds a signature that its signing state does not cover. */
  private static void raiseWatermark(HomeLayout home, ChainId chain, long height)
      throws IOException {
    FileSignState state =
        new FileSignState(new FileDisk(), home, chain, home.validatorId().orElseThrow());
    try {
      state.store(state.load().orElseThrow().covering(height));
    } finally {
      state.close();
    }
  }

  private static long countPages(ChainHead head) {
    return ((StateNode.Stored) head.state().trees().getFirst().root()).number();
  }

  private static long readHeight(Path folder) {
    try (LevelBlockStore store = LevelBlockStore.open(folder)) {
      return store.height();
    }
  }
}
