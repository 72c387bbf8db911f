package org.alphadelta.node.chain.consensus;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.protocol.consensus.engine.ValueIdCheck;
import org.alphadelta.protocol.ledger.BlockExecutor;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * The newest blocks that consensus has built or accepted, in decoded form. They spare the ledger a
 * second decoding, and supply the transactions that other members lack. They outlast their height,
 * because a quorum does not wait for such a member. Not thread-safe.
 */
public final class HeldBlocks implements ValueIdCheck {
  /** The ledger keeps the same objects. */
  static final int MAX_BLOCKS = BlockExecutor.MAX_BLOCKS;

  private record Held(Block block, Bytes body, Multiset<PublicKey> served) {}

  private final SequencedMap<Hash, Held> held = new LinkedHashMap<>();

  /** Keeps a block that matches its header. {@code body} is its encoding. */
  void add(Block block, Bytes body) {
    held.putIfAbsent(block.hash(), new Held(block, body, LinkedHashMultiset.create()));
    if (held.size() > MAX_BLOCKS) {
      held.pollFirstEntry();
    }
  }

  @Override
  public boolean matches(Hash value, Bytes body) {
    Held known = held.get(value);
    if (known != null) {
      return known.body().equals(body);
    }
    Optional<Block> block = Block.decodeIfMatches(value, body);
    block.ifPresent(named -> add(named, body));
    return block.isPresent();
  }

  @Override
  public boolean matchesUncached(Hash value, Bytes body) {
    return Block.matchesHash(value, body);
  }

  /** Returns a block that the engine has accepted, and keeps it. */
  Optional<Block> decodeAndCache(Hash value, Bytes body) {
    return matches(value, body) ? get(value) : Optional.empty();
  }

  /** Starts a height, and keeps only the blocks of the height before it. */
  void startHeight(long height) {
    held.values().removeIf(one -> one.block().height() != height - 1);
  }

  Optional<Block> get(Hash value) {
    return Optional.ofNullable(held.get(value)).map(Held::block);
  }

  /** Returns a block's transactions once for each machine that a member may have, and then none. */
  List<SignedTransaction> serveTransactions(Hash value, PublicKey member) {
    Held known = held.get(value);
    return known != null && known.served().add(member, 1) < MachineAddress.MAX_MACHINES
        ? known.block().transactions()
        : List.of();
  }
}
