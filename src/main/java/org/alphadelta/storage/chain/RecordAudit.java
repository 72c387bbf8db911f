package org.alphadelta.storage.chain;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelEntries;
import org.alphadelta.storage.leveldb.LevelFiles;

/**
 * Verifies all {@link CheckedRecords} of a closed block store, without changing a file. Memory use
 * does not depend on the size of the store.
 */
public final class RecordAudit {
  private final BiConsumer<byte[], byte[]> onRecord;
  private byte[] previous = new byte[0];
  private Optional<LevelFiles.Damage> damage = Optional.empty();

  /** The sum of a digest of each record, minus the same sum over the witnesses. */
  private long unwitnessed;

  private RecordAudit(BiConsumer<byte[], byte[]> onRecord) {
    this.onRecord = onRecord;
  }

  /** Verifies LevelDB's files and, if they are intact, the records in them. */
  public static LevelFiles.Report check(Path directory) {
    return check(directory, (key, content) -> {});
  }

  /** Like {@link #check(Path)}, and passes on each record's key and content, in key order. */
  public static LevelFiles.Report check(Path directory, BiConsumer<byte[], byte[]> onRecord) {
    RecordAudit audit = new RecordAudit(onRecord);
    LevelFiles.Report files = LevelFiles.checkBlocks(directory, audit::onEntry);
    return files.damages().isEmpty()
        ? new LevelFiles.Report(audit.damages(directory), files.torn())
        : files;
  }

  private List<LevelFiles.Damage> damages(Path directory) {
    if (damage.isEmpty() && unwitnessed != 0) {
      String what = "a record is missing or out of date; see docs/monitoring/damage.md";
      return List.of(new LevelFiles.Damage(directory, 0, what));
    }
    return damage.stream().toList();
  }

  private void onEntry(LevelEntries.Entry entry) {
    boolean newest = !Arrays.equals(entry.key(), previous);
    previous = entry.key();
    if (newest && damage.isEmpty() && entry.value().isPresent()) {
      try {
        verifyRecord(entry.file(), entry.key(), entry.value().get());
      } catch (StoreDamage found) {
        damage = Optional.of(new LevelFiles.Damage(entry.file(), entry.offset(), found.what()));
      }
    }
  }

  private void verifyRecord(Path file, byte[] key, byte[] stored) {
    if (BlockKeys.isChecksumCopy(key)) {
      unwitnessed -= digest(key, stored);
      return;
    }
    onRecord.accept(key, CheckedRecords.verifyAndStripChecksum(file, key, stored));
    if (BlockKeys.hasChecksumCopy(key)) {
      unwitnessed += digest(BlockKeys.checksumCopy(key), CheckedRecords.checksumIn(stored));
    }
  }

  private static long digest(byte[] witness, byte[] checksum) {
    return ByteBuffer.wrap(CheckedRecords.checksum(witness, checksum)).getInt();
  }
}
