package org.alphadelta.core.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.core.Hash;
import org.junit.jupiter.api.Test;

class PackedHashesTest {
  /** These hashes share a slot, and the first is all zeros like unused space. */
  @Test
  void tellsHashesApartByTheirLastByteWhileItGrows() {
    List<Hash> hashes =
        IntStream.range(0, 200).mapToObj(i -> Hash.ofHex("%064x".formatted(i))).toList();
    PackedHashes set = new PackedHashes();
    for (Hash hash : hashes) {
      assertThat(set.contains(hash)).isFalse();
      set.add(hash);
    }
    assertThat(hashes).allMatch(set::contains);

    set.clear();
    assertThat(hashes).noneMatch(set::contains);
  }
}
