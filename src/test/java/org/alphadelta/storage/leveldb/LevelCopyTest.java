package org.alphadelta.storage.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies a LevelDB while another thread fills and compacts it. */
@Tag("full")
class LevelCopyTest {
  private static final int WRITES = 1_500;
  private static final int KEYS = 200;
  private static final int VALUE_BYTES = 32 * 1024;

  @TempDir private Path directory;
  private final AtomicInteger written = new AtomicInteger();

  @Test
  void everyCopyIsIntactAndHoldsAllWritesFromBeforeIt() throws IOException {
    LevelCopy copy = new LevelCopy(directory.resolve("open"), directory.resolve("copy"));
    try (LevelDatabase database = LevelDatabase.open(copy.from())) {
      CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> fill(database));
      try {
        do {
          long before = written.get();
          copy.updateWithLinks();
          AtomicLong newest = new AtomicLong();
          LevelFiles.checkAll(
                  copy.to(),
                  (file, offset, sequence, key, value) ->
                      newest.accumulateAndGet(sequence, Math::max))
              .requireUndamaged();
          assertThat(newest.get()).isGreaterThanOrEqualTo(before);
        } while (!writer.isDone());
      } finally {
        writer.join();
      }
    }
  }

  private void fill(LevelDatabase database) {
    Random random = new Random(1);
    for (int i = 1; i <= WRITES; i++) {
      byte[] key = {(byte) random.nextInt(KEYS)};
      byte[] value = new byte[VALUE_BYTES];
      random.nextBytes(value);
      database.commit(batch -> batch.put(key, value));
      written.set(i);
    }
  }
}
