package org.alphadelta.protocol.ledger.pool;

import com.google.common.collect.Iterables;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** A {@link CompactBlock} with those of its transactions that have been found. Immutable. */
public final class PartialBlock {
  private final CompactBlock compact;

  /** The transactions by position, with null for each missing one. */
  private final SignedTransaction[] found;

  private PartialBlock(CompactBlock compact, SignedTransaction[] found) {
    this.compact = compact;
    this.found = found;
  }

  /** Looks for a block's transactions among the attached ones, and then among {@code known}. */
  public static PartialBlock of(CompactBlock compact, Iterable<SignedTransaction> known) {
    return new PartialBlock(compact, new SignedTransaction[compact.count()])
        .with(Iterables.concat(compact.attached(), known));
  }

  /** Fills gaps with the candidates whose short ids fit. Each costs at most one hash. */
  public PartialBlock with(Iterable<SignedTransaction> candidates) {
    Map<Bytes, Integer> gaps = new LinkedHashMap<>();
    missingPositions().stream().forEach(position -> gaps.put(compact.idAt(position), position));
    SignedTransaction[] more = found.clone();
    for (SignedTransaction candidate : candidates) {
      if (gaps.isEmpty()) {
        break;
      }
      Integer position = gaps.remove(CompactBlock.shortId(compact.salt(), candidate));
      if (position != null) {
        more[position] = candidate;
      }
    }
    return new PartialBlock(compact, more);
  }

  public Header header() {
    return compact.header();
  }

  /** Returns the positions of the transactions that have not been found. */
  public BitSet missingPositions() {
    BitSet missing = new BitSet(found.length);
    for (int position = 0; position < found.length; position++) {
      missing.set(position, found[position] == null);
    }
    return missing;
  }

  /**
   * Returns the block. It is empty if a transaction is missing, or if the transactions are too
   * large for a block or not those of the header.
   */
  public Optional<Block> tryAssemble() {
    if (!missingPositions().isEmpty()
        || Arrays.stream(found).mapToLong(SignedTransaction::size).sum()
            > BlockLimits.MAX_TRANSACTION_BYTES_TOTAL) {
      return Optional.empty();
    }
    return Optional.of(new Block(header(), List.of(found))).filter(Block::matchesHeader);
  }
}
