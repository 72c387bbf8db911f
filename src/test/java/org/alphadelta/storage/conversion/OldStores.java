package org.alphadelta.storage.conversion;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;
import org.alphadelta.storage.chain.BlockRecords;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.OpenState;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.chain.TreeRecords;
import org.alphadelta.storage.chain.index.PrunedIds;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.records.SampleStores;
import org.alphadelta.storage.chain.segments.WaitingBlocks;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.leveldb.LevelEngine;

/** Gives {@link SampleStores} the layout of 0.3.0, for the cases that no recorded home has. */
final class OldStores {
  private OldStores() {}

  static void makeOld(Path directory) {
    makeBlocksOld(directory);
    OpenState.makePagesOld(directory, StoredBlocks.readHeight(directory));
  }

  /** Puts the blocks of a closed store where releases 0.2.0 and 0.3.0 had them. */
  private static void makeBlocksOld(Path directory) {
    Map<Bytes, byte[]> old = new TreeMap<>();
    BiConsumer<byte[], byte[]> put = (key, value) -> old.put(Bytes.of(key), value);
    long base =
        StoredBlocks.readValue(directory, BlockKeys.PRUNED_HEADERS)
            .map(BlockKeys::decodeNumber)
            .orElse(0L);
    long height = StoredBlocks.readHeight(directory);
    try (LevelBlockStore store =
        LevelBlockStore.open(directory, Retention.STANDARD.withAccountIndex(true))) {
      for (long at = base + 1; at <= height; at++) {
        putOldBlock(store, SampleStores.block(at).block(), put);
      }
      putOldIds(store, put);
    }
    try (CheckedRecords records =
        CheckedRecords.open(directory, LevelEngine.Tuning.PLAIN, damage -> {})) {
      records.commit(
          batch -> {
            LongStream.rangeClosed(1, height)
                .forEach(at -> batch.delete(BlockKeys.certificate(at)));
            WaitingBlocks.keys().forEach(batch::delete);
            batch.delete(BlockKeys.SEGMENTS).delete(BlockKeys.WINDOW);
            old.forEach((key, value) -> batch.put(key.toArray(), value));
            return batch.put(BlockKeys.HEAD, BlockKeys.encodeNumber(height));
          });
    }
    for (String folder : List.of("segments", "index", PrunedIds.FOLDER)) {
      new FileTree(new FileDisk(), directory.resolve(folder)).delete();
    }
  }

  private static void putOldBlock(
      LevelBlockStore store, Block block, BiConsumer<byte[], byte[]> put) {
    long at = block.height();
    put.accept(BlockKeys.header(at), block.header().canonical().toArray());
    put.accept(BlockKeys.subtrees(at), TreeRecords.pack(store.subtrees(at)));
    put.accept(BlockKeys.heightOf(block.hash()), BlockKeys.encodeNumber(at));
    if (at > store.prunedHeight()) {
      List<PublicKey> members = store.committee(block.header().committee()).orElseThrow().keys();
      put.accept(
          BlockKeys.block(at),
          store
              .certifiedBlock(at)
              .map(own -> BlockRecords.pack(own, members))
              .orElse(BlockRecords.pack(block)));
      BitSet created = store.accountIndex().orElseThrow().transfersCreatingAccounts(at);
      if (!created.isEmpty()) {
        put.accept(OldKeys.newAccounts(at), created.toByteArray());
      }
    }
  }

  private static void putOldIds(LevelBlockStore store, BiConsumer<byte[], byte[]> put) {
    long slots = 0;
    for (long at = 1; at <= store.height(); at++) {
      for (SignedTransaction one : SampleStores.block(at).block().transactions()) {
        Optional<TransactionLocation> place = store.transaction(one.id());
        place.ifPresent(
            known -> put.accept(BlockKeys.transaction(one.id()), BlockKeys.encodeLocation(known)));
        if (place.isPresent() && store.block(at).isEmpty()) {
          put.accept(OldKeys.prunedTransaction(slots++), one.id().bytes().toArray());
          put.accept(OldKeys.PRUNED_TRANSACTIONS, BlockKeys.encodeNumber(slots));
        }
      }
    }
  }
}
