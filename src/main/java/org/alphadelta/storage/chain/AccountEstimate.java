package org.alphadelta.storage.chain;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Branch;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;

/**
 * Estimates the number of accounts in a chain's store from a few hundred records. Accounts are
 * placed by the hash of their key, so all subtrees of one depth are about equally large. The files
 * are read as by {@link StoredBlocks}, so the node may be running. The estimate serves to plan disk
 * space, so a receipt counts as several accounts.
 */
public final class AccountEstimate {
  /** The number of records that are read at each depth. The error is a few percent. */
  private static final int SAMPLE = 128;

  /** A receipt takes about as much disk space as this many accounts. */
  private static final int RECEIPT_WEIGHT = 3;

  private AccountEstimate() {}

  /** Returns the estimate for the newest state on disk, or 0 if the directory holds no store. */
  public static long of(Path directory) {
    try (StoredPages stored = new StoredPages(new StoreFiles(directory))) {
      return estimate(stored);
    }
  }

  private static long estimate(StoredPages stored) {
    List<Stored> level = stored.readRoot().stream().toList();
    double weight = 1;
    double accounts = 0;
    while (!level.isEmpty()) {
      List<Stored> sample = level.subList(0, Math.min(SAMPLE, level.size()));
      weight *= (double) level.size() / sample.size();
      List<StateNode> ends =
          readPages(stored, sample).flatMap(AccountEstimate::bottomNodes).toList();
      accounts += weight * ends.stream().mapToInt(AccountEstimate::accountsIn).sum();
      level = references(ends.stream());
    }
    return Math.round(accounts);
  }

  private static int accountsIn(StateNode end) {
    if (end instanceof Leaf leaf) {
      return Receipt.isTreeKey(leaf.key()) ? RECEIPT_WEIGHT : 1;
    }
    return 0;
  }

  /** Leaves out records that a running node has deleted meanwhile. */
  private static Stream<StateNode> readPages(StoredPages stored, List<Stored> sample) {
    return sample.stream()
        .flatMap(
            node -> stored.get(node.number()).map(page -> StateNodes.decode(page, node)).stream());
  }

  private static Stream<StateNode> bottomNodes(StateNode page) {
    return page instanceof Branch branch
        ? Stream.concat(bottomNodes(branch.zero()), bottomNodes(branch.one()))
        : Stream.of(page);
  }

  private static List<Stored> references(Stream<StateNode> nodes) {
    return nodes.filter(Stored.class::isInstance).map(Stored.class::cast).toList();
  }
}
