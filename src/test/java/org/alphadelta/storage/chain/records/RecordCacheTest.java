package org.alphadelta.storage.chain.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.junit.jupiter.api.Test;

class RecordCacheTest {
  private static final Bytes HEAD = Bytes.of(BlockKeys.HEAD);
  private static final Optional<Bytes> OLD = Optional.of(Bytes.utf8("old"));
  private static final Optional<Bytes> NEW = Optional.of(Bytes.utf8("new"));

  private final RecordCache cache = new RecordCache();

  @Test
  void aWriteIsVisibleAsSoonAsTheDatabaseHasIt() {
    assertThat(head(OLD)).isEqualTo(OLD);
    cache.invalidateForWrite(Set.of(HEAD));

    assertThat(head(OLD)).isEqualTo(OLD);
    assertThat(head(NEW)).isEqualTo(NEW);
  }

  @Test
  void anOvertakenWriterLeavesNoOldValue() {
    long overtaken = cache.invalidateForWrite(Set.of(HEAD));
    cache.putIfCurrent(cache.invalidateForWrite(Set.of(HEAD)), Map.of(HEAD, NEW));
    cache.putIfCurrent(overtaken, Map.of(HEAD, OLD));

    assertThat(head(Optional.empty())).isEqualTo(NEW);
  }

  private Optional<Bytes> head(Optional<Bytes> inDatabase) {
    return cache.get(BlockKeys.HEAD, key -> inDatabase.map(Bytes::toArray)).map(Bytes::of);
  }
}
