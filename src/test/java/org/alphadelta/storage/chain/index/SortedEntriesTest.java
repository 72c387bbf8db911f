package org.alphadelta.storage.chain.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.junit.jupiter.api.Test;

class SortedEntriesTest {
  @Test
  void behavesLikeATreeSet() {
    Random random = new Random(1);
    SortedEntries entries = new SortedEntries();
    NavigableSet<IndexEntry> model = new TreeSet<>();
    for (int i = 0; i < 1_000; i++) {
      // Few values, so that buckets, keys and entries repeat, also in the first and last bucket.
      byte[] key = new byte[Hash.LENGTH];
      for (int at : new int[] {0, 1, Hash.LENGTH - 1}) {
        key[at] = (byte) (85 * random.nextInt(4));
      }
      IndexEntry entry = new IndexEntry(Bytes.of(key), random.nextInt(-3, 9));
      assertThat(entries.seek(entry, true)).isEqualTo(Optional.ofNullable(model.ceiling(entry)));
      assertThat(entries.seek(entry, false)).isEqualTo(Optional.ofNullable(model.floor(entry)));
      entries.add(entry);
      model.add(entry);
    }
    assertThat(entries).containsExactlyElementsOf(model);
  }
}
