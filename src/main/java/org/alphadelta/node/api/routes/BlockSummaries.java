package org.alphadelta.node.api.routes;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Caches what lists show of a block, because otherwise every request would decode many blocks with
 * all their transactions. Thread-safe.
 */
final class BlockSummaries {
  /** The number of recent blocks that are searched for a validator's last signature. */
  static final int BLOCKS = 20;

  /** The most transactions that a summary keeps. */
  static final int KEPT_TRANSACTIONS = 20;

  /**
   * The work after which a request reads no further block. Each transaction and each signature in a
   * block counts as 1, and the block itself as {@link #BLOCK_WORK}.
   */
  static final int WORK_PER_REQUEST = 4_000;

  private static final int BLOCK_WORK = 10;
  private static final int CACHE_BYTES = 8 << 20;

  /**
   * A block without most of its transactions.
   *
   * @param round empty if this node has no commit certificate of the block
   * @param signers the validators in that certificate
   * @param newest the block's last transactions, in the order of the block
   */
  record Summary(
      Hash hash,
      Header header,
      Optional<Integer> round,
      List<PublicKey> signers,
      int transactions,
      List<SignedTransaction> newest) {
    private static Summary of(CommittedBlock committed) {
      List<SignedTransaction> all = committed.block().transactions();
      return new Summary(
          committed.block().hash(),
          committed.block().header(),
          committed.certificate().map(CommitCertificate::round),
          Json.mapList(signatures(committed), VoteSignature::validator),
          all.size(),
          List.copyOf(all.subList(Math.max(0, all.size() - KEPT_TRANSACTIONS), all.size())));
    }

    /** Estimates the memory that this summary takes. */
    private int bytes() {
      int encoded = newest.stream().mapToInt(one -> one.canonical().length()).sum();
      return 1024 + 100 * signers.size() + 3 * encoded;
    }
  }

  private static List<VoteSignature> signatures(CommittedBlock committed) {
    return committed.certificate().map(CommitCertificate::signatures).orElse(List.of());
  }

  private record At(ChainId chain, long height) {}

  private final Cache<At, Summary> cache =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(CACHE_BYTES)
          .weigher((At at, Summary summary) -> summary.bytes())
          .build();

  /** Returns a reader for one request. */
  Reader reader(LedgerView view) {
    return new Reader(view);
  }

  /**
   * Returns, for each validator, the newest height at which it appears in a recent commit
   * certificate. This is only a hint, because another node's certificate for the same block may
   * list different signers.
   */
  Map<PublicKey, Long> readLastSignedHeights(LedgerView view) {
    Reader reader = reader(view);
    Map<PublicKey, Long> seen = new TreeMap<>();
    for (long height = view.height(); height > Math.max(0, view.height() - BLOCKS); height--) {
      for (PublicKey signer : reader.readSummary(height).map(Summary::signers).orElse(List.of())) {
        seen.putIfAbsent(signer, height);
      }
    }
    return seen;
  }

  /** Reads the blocks of one chain, and counts the work of decoding them. Not thread-safe. */
  final class Reader {
    private final LedgerView view;
    private int work;

    private Reader(LedgerView view) {
      this.view = view;
    }

    /** Returns whether the request has done its share of work. */
    boolean isBudgetExhausted() {
      return work >= WORK_PER_REQUEST;
    }

    /**
     * Returns the summary of a block, or empty if the node does not store the block. The block is
     * read outside the cache's lock, because threads of the actors call {@link
     * #readLastSignedHeights}.
     */
    Optional<Summary> readSummary(long height) {
      At at = new At(view.chain(), height);
      Summary known = cache.getIfPresent(at);
      if (known != null) {
        return Optional.of(known);
      }
      Optional<Summary> found = read(height).map(Summary::of);
      found.ifPresent(summary -> cache.put(at, summary));
      return found;
    }

    /**
     * Returns a block's transactions from {@code start} to before {@code end}, or empty if it has
     * been pruned in the meantime.
     */
    Optional<List<SignedTransaction>> readTransactions(Summary summary, int start, int end) {
      int omitted = summary.transactions() - summary.newest().size();
      return start >= omitted
          ? Optional.of(summary.newest().subList(start - omitted, end - omitted))
          : read(summary.header().height())
              .map(found -> found.block().transactions().subList(start, end));
    }

    private Optional<CommittedBlock> read(long height) {
      Optional<CommittedBlock> found = view.block(height);
      found.ifPresent(
          one -> work += BLOCK_WORK + one.block().transactions().size() + signatures(one).size());
      return found;
    }
  }
}
