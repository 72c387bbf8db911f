package org.alphadelta.storage.chain.records;

import java.nio.file.Path;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.storage.leveldb.LevelEngine;

/** Writes false records with true checksums into a closed block store. */
public final class ForgedRecords {
  private ForgedRecords() {}

  public static void split(Path store, SplitProof split) {
    try (CheckedRecords records =
        CheckedRecords.open(store, LevelEngine.Tuning.PLAIN, damage -> {})) {
      records.commit(batch -> batch.put(BlockKeys.SPLIT, split.canonical().toArray()));
    }
  }
}
