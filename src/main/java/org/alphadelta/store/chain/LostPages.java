package org.alphadelta.store.chain;

import com.google.common.collect.Maps;
import com.google.common.primitives.Shorts;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.Execution;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateNode.Branch;
import org.alphadelta.ledger.tree.StateNode.Leaf;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.alphadelta.ledger.tree.StateTree;
import org.alphadelta.store.disk.StoreDamage;

/**
 * Makes the account pages again that were waiting in memory when a store crashed or was copied. It
 * applies the leaves that {@link PageReplay} has stored with each batch of blocks, so the result
 * does not depend on this release's rules. Release 0.3.0 stored no leaves, and its blocks are
 * executed.
 *
 * <p>It changes nothing. Opening a store and checking a home both use it, so they agree.
 */
final class LostPages {
  private final StoreFiles files;
  private final Function<byte[], Optional<byte[]>> records;
  private final Function<byte[], Optional<byte[]>> savedPages;
  private final Map<Bytes, byte[]> made = new LinkedHashMap<>();

  /** Takes readers of the store's two databases. */
  LostPages(
      StoreFiles files,
      Function<byte[], Optional<byte[]>> records,
      Function<byte[], Optional<byte[]>> savedPages) {
    this.files = files;
    this.records = records;
    this.savedPages = savedPages;
  }

  /** Encodes the unsaved leaves of a tree. Each key and value follows its length, in two bytes. */
  static byte[] encodeLeaves(StateNode root) {
    List<Bytes> fields = new ArrayList<>();
    addLeaves(root, fields);
    ByteBuffer bytes =
        ByteBuffer.allocate(fields.stream().mapToInt(field -> Short.BYTES + field.length()).sum());
    fields.forEach(
        field -> bytes.putShort(Shorts.checkedCast(field.length())).put(field.toArray()));
    return bytes.array();
  }

  private static void addLeaves(StateNode node, List<Bytes> fields) {
    if (node instanceof Branch branch) {
      addLeaves(branch.zero(), fields);
      addLeaves(branch.one(), fields);
    } else if (node instanceof Leaf leaf) {
      fields.add(leaf.key());
      fields.add(leaf.value());
    }
  }

  /**
   * Returns the missing pages by key, in the order of their numbers.
   *
   * @throws StoreDamage if they do not have the stored roots
   */
  Map<Bytes, byte[]> restore(PageReplay.Mark mark) {
    long head = records.apply(BlockKeys.HEAD).map(BlockKeys::number).orElse(0L);
    byte[] newest = AccountPages.key(LevelState.number(requireAccounts(head).root()));
    if (savedPages.apply(newest).isPresent()) {
      return made;
    }
    if (head - mark.saved() > PageReplay.MAX_BLOCKS) {
      throw CheckedRecords.damage(files.pages(), newest, "is missing");
    }
    StateTree tree = requireAccounts(mark.saved());
    StateNode root = tree.root();
    for (long height = mark.saved() + 1; height <= head; height++) {
      tree =
          mark.parameters().isPresent()
              ? execute(mark, height, tree)
              : applyLeaves(height - mark.saved(), tree);
      // Only the last block of a batch has a state.
      Optional<StateTree> stored = accounts(height);
      if (stored.isPresent()) {
        root =
            LevelState.putLostPages(
                AccountPages.batchInto(made), tree.root(), LevelState.number(root));
        tree = stored.get();
        if (!root.equals(tree.root())) {
          throw differs(mark, height);
        }
      }
    }
    return made;
  }

  /**
   * A batch may change a leaf and change it back, which still gives it new pages. So each leaf
   * first gets another value here, and the pages get their original numbers.
   */
  private StateTree applyLeaves(long distance, StateTree before) {
    ByteBuffer bytes =
        ByteBuffer.wrap(records.apply(BlockKeys.unsavedLeaves(distance)).orElse(new byte[0]));
    Map<Bytes, Bytes> leaves = new LinkedHashMap<>();
    while (bytes.hasRemaining()) {
      leaves.put(readField(bytes), readField(bytes));
    }
    return before
        .with(
            Maps.transformValues(
                leaves, value -> value.isEmpty() ? Bytes.of((byte) 0) : Bytes.EMPTY))
        .with(leaves);
  }

  private static Bytes readField(ByteBuffer bytes) {
    byte[] field = new byte[bytes.getShort()];
    bytes.get(field);
    return Bytes.of(field);
  }

  private StateTree execute(PageReplay.Mark mark, long height, StateTree before) {
    BlockRecords blocks = new BlockRecords(records, this::damage);
    Block block =
        records
            .apply(BlockKeys.block(height))
            .flatMap(
                stored -> CommittedBlock.CODEC.decode(blocks.unpack(height, stored)).toOptional())
            .orElseThrow(() -> differs(mark, height))
            .block();
    return records
        .apply(BlockKeys.committee(block.header().committee()))
        .flatMap(stored -> Committee.CODEC.decode(Bytes.of(stored)).toOptional())
        .flatMap(
            committee ->
                Execution.repeat(before, block, committee, mark.parameters().orElseThrow()))
        .orElseThrow(() -> differs(mark, height));
  }

  private Optional<StateTree> accounts(long height) {
    return records
        .apply(BlockKeys.stateRoots(height))
        .map(roots -> StateNodes.trees(roots, mapping -> this::readPage).getFirst());
  }

  private StateTree requireAccounts(long height) {
    return accounts(height).orElseThrow(() -> damage(BlockKeys.stateRoots(height), "is missing"));
  }

  private StateNode readPage(Stored node) {
    byte[] key = AccountPages.key(node.number());
    byte[] page =
        Optional.ofNullable(made.get(Bytes.of(key)))
            .or(() -> savedPages.apply(key))
            .orElseThrow(() -> CheckedRecords.damage(files.pages(), key, "is missing"));
    try {
      return new PackedPage(page, StateNodes.decode(page, node)).node();
    } catch (IllegalArgumentException other) {
      throw CheckedRecords.damage(
          files.pages(), key, "is not part of the state: " + other.getMessage());
    }
  }

  private StoreDamage differs(PageReplay.Mark mark, long height) {
    String advice =
        mark.parameters().isPresent()
            ? ". If another release of adn ran last, start and stop that release once"
            : "";
    return damage(BlockKeys.block(height), "does not lead to its stored state" + advice);
  }

  private StoreDamage damage(byte[] key, String what) {
    return CheckedRecords.damage(files.directory(), key, what);
  }
}
