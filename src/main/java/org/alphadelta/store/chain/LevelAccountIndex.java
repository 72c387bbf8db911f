package org.alphadelta.store.chain;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.ledger.AccountIndex;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.Transaction;
import org.alphadelta.store.disk.StoreDamage;
import org.iq80.leveldb.WriteBatch;

/**
 * The index by account in a chain's LevelDB. Each account has a numbered list of heights, which
 * grows at one end and is pruned at the other. A binary search takes the place of an iterator,
 * which could not notice a lost record.
 *
 * @param database reads the value of a key
 * @param damaged reports what is wrong with the record of a key
 */
record LevelAccountIndex(
    Function<byte[], Optional<byte[]>> database, BiFunction<byte[], String, StoreDamage> damaged)
    implements AccountIndex {
  /** The numbers of an account's entries, from {@code first} up to but excluding {@code end}. */
  private record Span(long first, long end) {}

  @Override
  public long floor() {
    long head = number(BlockKeys.HEAD).orElse(0L);
    return Math.max(number(BlockKeys.PRUNED).orElse(0L), number(BlockKeys.INDEXABLE).orElse(head));
  }

  @Override
  public long height() {
    return Math.max(floor(), number(BlockKeys.INDEXED).orElse(0L));
  }

  @Override
  public LongStream upFrom(PublicKey owner, long least) {
    Span span = span(owner);
    return LongStream.range(firstAbove(owner, span, least - 1), span.end())
        .map(at -> entry(owner, at));
  }

  @Override
  public LongStream downFrom(PublicKey owner, long most) {
    Span span = span(owner);
    return LongStream.iterate(
            firstAbove(owner, span, most) - 1, at -> at >= span.first(), at -> at - 1)
        .map(at -> entry(owner, at));
  }

  @Override
  public BitSet newAccounts(long height) {
    return database
        .apply(BlockKeys.newAccounts(height))
        .map(BitSet::valueOf)
        .orElseGet(BitSet::new);
  }

  private long firstAbove(PublicKey owner, Span span, long height) {
    long low = span.first();
    long high = span.end();
    // The last entry comes first, because most readers have already seen it.
    for (long probe = high - 1; low < high; probe = (low + high) >>> 1) {
      if (entry(owner, probe) > height) {
        high = probe;
      } else {
        low = probe + 1;
      }
    }
    return low;
  }

  private long entry(PublicKey owner, long at) {
    byte[] key = BlockKeys.accountEntry(owner, at);
    Optional<Long> height = number(key);
    if (height.isEmpty() && at >= span(owner).first()) {
      throw damaged.apply(key, "is missing");
    }
    return height.orElse(0L);
  }

  private Span span(PublicKey owner) {
    return database
        .apply(BlockKeys.accountSpan(owner))
        .map(ByteBuffer::wrap)
        .map(value -> new Span(value.getLong(), value.getLong()))
        .orElse(new Span(0, 0));
  }

  private Optional<Long> number(byte[] key) {
    return database.apply(key).map(BlockKeys::number);
  }

  /** Begins the changes of one batch. Call it once, while that batch is being filled. */
  Changes in(WriteBatch batch) {
    return new Changes(batch);
  }

  /** Changes to the index that become durable with their batch. */
  final class Changes {
    private final WriteBatch batch;
    private final Map<PublicKey, Span> spans = new HashMap<>();

    private Changes(WriteBatch batch) {
      this.batch = batch;
    }

    /**
     * Notes which transfers of the new blocks create an account. This is needed even while the
     * index is off, because their fees cannot be derived once the state is gone.
     */
    void noteNewAccounts(List<Block> blocks, ChainState before) {
      if (number(BlockKeys.INDEXABLE).isEmpty()) {
        batch.put(BlockKeys.INDEXABLE, BlockKeys.number(blocks.getFirst().height() - 1));
      }
      Set<PublicKey> existing = new HashSet<>();
      blocks.forEach(block -> noteNewAccounts(block, before, existing));
    }

    private void noteNewAccounts(Block block, ChainState before, Set<PublicKey> existing) {
      BitSet creating = new BitSet();
      for (int i = 0; i < block.transactions().size(); i++) {
        Transaction transaction = block.transactions().get(i).transaction();
        if (transaction.payload() instanceof Payload.TransferPublic transfer) {
          creating.set(
              i,
              before.existing(transfer.recipient()).isEmpty()
                  && existing.add(transfer.recipient()));
        } else {
          existing.add(transaction.sender());
        }
      }
      if (!creating.isEmpty()) {
        batch.put(BlockKeys.newAccounts(block.height()), creating.toByteArray());
      }
    }

    /** Adds the block that follows the newest covered one. */
    void add(Block block) {
      for (PublicKey owner : parties(block)) {
        Span span = current(owner);
        batch.put(BlockKeys.accountEntry(owner, span.end()), BlockKeys.number(block.height()));
        put(owner, new Span(span.first(), span.end() + 1));
      }
      batch.put(BlockKeys.INDEXED, BlockKeys.number(block.height()));
    }

    /** Removes the oldest block that is not pruned yet. */
    void prune(Block block) {
      if (block.transactions().isEmpty()) {
        return;
      }
      batch.delete(BlockKeys.newAccounts(block.height()));
      if (block.height() > floor() && block.height() <= height()) {
        for (PublicKey owner : parties(block)) {
          Span span = current(owner);
          batch.delete(BlockKeys.accountEntry(owner, span.first()));
          put(owner, new Span(span.first() + 1, span.end()));
        }
      }
    }

    private Span current(PublicKey owner) {
      return spans.computeIfAbsent(owner, LevelAccountIndex.this::span);
    }

    private void put(PublicKey owner, Span span) {
      spans.put(owner, span);
      batch.put(
          BlockKeys.accountSpan(owner),
          ByteBuffer.allocate(2 * Long.BYTES).putLong(span.first()).putLong(span.end()).array());
    }

    private static List<PublicKey> parties(Block block) {
      return block.transactions().stream()
          .map(AccountIndex::parties)
          .flatMap(List::stream)
          .distinct()
          .toList();
    }
  }
}
